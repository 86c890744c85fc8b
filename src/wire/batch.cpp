#include "wire/batch.h"

#include <limits>

#include "wire/bytes.h"

namespace sidestep::wire {
namespace {

// The bytes of a message's fixed fields: total size, magic, checksum, flag, size of the body, size of the properties.
constexpr std::size_t kFixedFieldsSize = 5 * sizeof(std::int32_t) + sizeof(std::int16_t);

std::string part_of(std::size_t number, const char* member) { return "messages[" + std::to_string(number) + "]." + member; }

void require_size(std::size_t size, std::size_t max_size, const std::string& part) {
  if (size > max_size)
    fail(ErrorKind::out_of_range, part, "has " + std::to_string(size) + " bytes, but at most " + std::to_string(max_size) + " are allowed");
}

void write_message(std::string& out, const BatchMessage& message, std::size_t number) {
  require_size(message.properties.size(), std::numeric_limits<std::int16_t>::max(), part_of(number, "properties"));
  const std::size_t total = kFixedFieldsSize + message.body.size() + message.properties.size();
  require_size(total, std::numeric_limits<std::int32_t>::max(), part_of(number, "body"));
  append_big_endian(out, static_cast<std::int32_t>(total));
  append_big_endian(out, std::int32_t{0});  // magic
  append_big_endian(out, std::int32_t{0});  // checksum
  append_big_endian(out, message.flag);
  append_big_endian(out, static_cast<std::int32_t>(message.body.size()));
  out += message.body;
  append_big_endian(out, static_cast<std::int16_t>(message.properties.size()));
  out += message.properties;
}

BatchMessage read_message(ByteReader& reader, std::size_t number) {
  const auto total = reader.integer<std::int32_t>(part_of(number, "size"));
  if (total < static_cast<std::int32_t>(kFixedFieldsSize))
    fail(ErrorKind::out_of_range, part_of(number, "size"),
         std::to_string(total) + " is less than the " + std::to_string(kFixedFieldsSize) + " bytes of the fixed fields");
  ByteReader message(reader.take(static_cast<std::size_t>(total) - sizeof(std::int32_t), part_of(number, "size")));
  message.take(2 * sizeof(std::int32_t), part_of(number, "size"));  // magic and checksum, which brokers ignore
  BatchMessage read{.flag = message.integer<std::int32_t>(part_of(number, "flag")), .body = {}};
  read.body = message.length_prefixed<std::int32_t>(part_of(number, "body"));
  read.properties = message.length_prefixed<std::int16_t>(part_of(number, "properties"));
  message.require_end(part_of(number, "size"));
  return read;
}

}  // namespace

Result<std::string> write_batch(const std::vector<BatchMessage>& messages) {
  return attempt([&] {
    std::string out;
    for (std::size_t number = 0; number < messages.size(); ++number) write_message(out, messages[number], number);
    return out;
  });
}

Result<std::vector<BatchMessage>> read_batch(std::string_view body) {
  return attempt([&] {
    std::vector<BatchMessage> messages;
    for (ByteReader reader(body); !reader.empty();) messages.push_back(read_message(reader, messages.size()));
    return messages;
  });
}

}  // namespace sidestep::wire
