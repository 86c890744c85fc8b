#include "sidestep/protocol/frame.h"

#include "sidestep/protocol/bytes.h"
#include "sidestep/protocol/header.h"
#include "sidestep/protocol/text.h"

namespace sidestep::protocol {
namespace {

constexpr std::size_t kHeaderLimit = 0xFFFFFF;  // 24 bits

void check_texts(const Command& command) {
  if (command.remark) require_utf8(*command.remark, "header.remark");
  for (const auto& [name, value] : command.ext) {
    require_utf8(name, "header.extFields");
    require_utf8(value, "header.extFields.", name);
  }
}

std::string head(const Command& command, std::size_t body_size, std::size_t limit) {
  check_texts(command);
  std::string head =
      command.form == HeaderForm::json ? write_json_header(command) : write_binary_header(command);
  head.insert(0, kFramePrefix, '\0');
  write_frame_prefix(head, command.form, body_size, limit);
  return head;
}

}  // namespace

void write_frame_prefix(std::string& head, HeaderForm form, std::size_t body_size,
                        std::size_t limit) {
  const std::size_t header = head.size() - kFramePrefix;
  const std::size_t frame = head.size() + body_size;
  if (header > kHeaderLimit || frame > limit)
    fail(ErrorKind::frame_too_long, "length",
         "a frame of " + std::to_string(frame) + " bytes is above the limit " +
             std::to_string(limit));
  store_big_endian(&head[0], static_cast<std::uint32_t>(frame - 4));
  store_big_endian(&head[4],
                   (static_cast<std::uint32_t>(form) << 24) | static_cast<std::uint32_t>(header));
}

Result<std::string> encode_head(const Command& command, std::size_t body_size, std::size_t limit) {
  return catch_as_result([&] { return head(command, body_size, limit); });
}

Result<std::string> encode(const Command& command, std::size_t limit) {
  return catch_as_result([&] { return head(command, command.body.size(), limit) + command.body; });
}

}  // namespace sidestep::protocol
