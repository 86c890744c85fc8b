#include "sidestep/protocol/decoder.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "sidestep/protocol/bytes.h"
#include "sidestep/protocol/header.h"
#include "sidestep/protocol/other_protocols.h"

namespace sidestep::protocol {
namespace {

constexpr std::size_t kFieldSize = 4;  // bytes of the frame's length, and of the field after it
constexpr std::size_t kMaxIdleBuffer = 1048576;  // a larger buffer is freed once it is empty

/// The four bytes after a frame's length: the header's type and length.
struct HeaderInfo {
  std::size_t size = 0;
  HeaderForm form = HeaderForm::json;
};

void check_length(std::uint32_t length, std::size_t limit) {
  if (length < kFieldSize)
    fail(ErrorKind::frame_too_short, "length",
         "length " + std::to_string(length) + " leaves no room for a header");
  if (length > limit - kFieldSize)
    fail(ErrorKind::frame_too_long, "length",
         "length " + std::to_string(length) + " is above the limit " +
             std::to_string(limit - kFieldSize));
}

HeaderInfo read_header_info(std::uint32_t field, std::uint32_t length) {
  const std::uint32_t type = field >> 24;
  const std::uint32_t header = field & 0xFFFFFF;
  if (header > length - kFieldSize)
    fail(ErrorKind::header_too_long, "header length",
         "header length " + std::to_string(header) + " reaches beyond its frame of length " +
             std::to_string(length));
  if (type > static_cast<std::uint32_t>(HeaderForm::binary))
    fail(ErrorKind::serialize_type, "serialize type",
         "type " + std::to_string(type) + " is neither 0 (JSON) nor 1 (binary)");
  if (header == 0) fail(ErrorKind::cut, "header", "is empty");
  return {header, static_cast<HeaderForm>(type)};
}

}  // namespace

std::span<char> Decoder::prepare(std::size_t size) {
  if (buffer_.size() - end_ < size && begin_ > 0) {
    std::memmove(buffer_.data(), buffer_.data() + begin_, pending());
    end_ -= begin_;
    begin_ = 0;
  }
  if (buffer_.size() - end_ < size) buffer_.resize(std::max(end_ + size, end_ * 2));
  return {buffer_.data() + end_, size};
}

void Decoder::commit(std::size_t size) { end_ += size; }

void Decoder::feed(std::string_view bytes) {
  if (failed_) return;
  std::ranges::copy(bytes, prepare(bytes.size()).begin());
  commit(bytes.size());
}

Result<std::optional<Command>> Decoder::next(ResponseFields* fields) {
  if (failed_) return *failed_;
  Result<std::optional<Command>> taken = catch_as_result([&] { return take(fields); });
  if (taken) return taken;
  failed_ = taken.error();
  if (first_) failed_->text += other_protocol_hint({buffer_.data() + begin_, pending()});
  begin_ = 0;
  end_ = 0;
  buffer_ = std::vector<char>();
  return *failed_;
}

std::optional<Command> Decoder::take(ResponseFields* fields) {
  const std::string_view bytes(buffer_.data() + begin_, pending());
  if (bytes.size() < kFieldSize) return std::nullopt;
  const auto length = load_big_endian<std::uint32_t>(bytes.data());
  check_length(length, limit_);
  if (bytes.size() < 2 * kFieldSize) return std::nullopt;
  const HeaderInfo info =
      read_header_info(load_big_endian<std::uint32_t>(bytes.data() + kFieldSize), length);
  if (bytes.size() < kFieldSize + length) return std::nullopt;
  const std::string_view header = bytes.substr(2 * kFieldSize, info.size);
  Command command =
      info.form == HeaderForm::json ? read_json_header(header, fields) : read_binary_header(header);
  if (fields != nullptr && info.form == HeaderForm::binary)
    *fields = ResponseFields::of(std::exchange(command.ext, {}));
  command.body = bytes.substr(2 * kFieldSize + info.size, length - kFieldSize - info.size);
  consume(kFieldSize + length);
  return command;
}

void Decoder::consume(std::size_t size) {
  first_ = false;
  begin_ += size;
  if (begin_ < end_) return;
  begin_ = 0;
  end_ = 0;
  if (buffer_.size() > kMaxIdleBuffer) buffer_ = std::vector<char>();
}

}  // namespace sidestep::protocol
