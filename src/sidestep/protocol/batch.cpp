#include "sidestep/protocol/batch.h"

#include <limits>

#include "sidestep/protocol/bytes.h"

namespace sidestep::protocol {
namespace {

std::string part_of(std::size_t number, const char* member) {
  return "messages[" + std::to_string(number) + "]." + member;
}

void require_size(std::size_t size, std::size_t max_size, const std::string& part) {
  if (size > max_size)
    fail(ErrorKind::out_of_range, part,
         "has " + std::to_string(size) + " bytes, but at most " + std::to_string(max_size) +
             " are allowed");
}

void write_message(std::string& out, const BatchMessage& message, std::size_t number) {
  require_size(message.properties.size(), std::numeric_limits<std::int16_t>::max(),
               part_of(number, "properties"));
  const std::size_t total = kBatchOverhead + message.body.size() + message.properties.size();
  require_size(total, std::numeric_limits<std::int32_t>::max(), part_of(number, "body"));
  append_to_batch(out, message.flag, message.body, message.properties);
}

}  // namespace

void append_to_batch(std::string& batch, std::int32_t flag, std::string_view body,
                     std::string_view properties) {
  char head[kBatchBodyOffset] = {};  // magic and checksum, at 4 and 8, stay 0
  store_big_endian(head,
                   static_cast<std::int32_t>(kBatchOverhead + body.size() + properties.size()));
  store_big_endian(head + 12, flag);
  store_big_endian(head + 16, static_cast<std::int32_t>(body.size()));
  batch.append(head, sizeof head);
  batch += body;
  append_big_endian(batch, static_cast<std::int16_t>(properties.size()));
  batch += properties;
}

Result<std::string> write_batch(const std::vector<BatchMessage>& messages) {
  return catch_as_result([&] {
    std::string out;
    for (std::size_t number = 0; number < messages.size(); ++number)
      write_message(out, messages[number], number);
    return out;
  });
}

}  // namespace sidestep::protocol
