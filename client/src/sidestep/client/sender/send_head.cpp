#include "send_head.h"

#include <algorithm>
#include <charconv>

#include "sidestep/protocol/failure.h"
#include "sidestep/protocol/frame.h"
#include "sidestep/protocol/header.h"
#include "sidestep/protocol/signature.h"
#include "sidestep/protocol/text.h"

namespace sidestep::client {

namespace {

/// Writes a number of at most 20 characters, and a text after it. Returns the end.
char* put_number(char* at, std::int64_t number, std::string_view after) {
  return std::ranges::copy(after, std::to_chars(at, at + 20, number).ptr).out;
}

}  // namespace

/// Quotes inside a JSON string are escaped, so a search for a quoted member name cannot match user
/// data.
protocol::Result<SendHead> SendHead::prepare(const protocol::Command& request) {
  const protocol::Result<std::string> frame = protocol::encode_head(request, 0);
  if (!frame) return frame.error();
  const std::size_t own = frame->find(R"(,"f":)"), shared = frame->find(R"(,"j":)");
  const std::size_t opaque = frame->find(R"(,"opaque":)");
  SendHead head;
  head.start_ = frame->substr(0, own) + R"(,"f":")";
  head.middle_ = frame->substr(shared, opaque - shared) + R"(,"opaque":)";
  head.end_ = frame->substr(frame->find(',', opaque + 1));
  for (const auto& [name, value] : request.ext) {
    if (name == protocol::access::kSignature) {
      const std::string member = '"' + name + R"(":")";
      head.signature_at_ = frame->find(member) + member.size();
      head.signature_size_ = frame->find('"', head.signature_at_) - head.signature_at_;
    } else if (name < "f") {  // the SendFields are "f" to "i"
      head.signed_start_ += value;
    } else if (name > "i") {
      head.signed_end_ += value;
    }
  }
  return head;
}

std::string SendHead::signed_bytes(const SendFields& own, std::string_view body) const {
  char numbers[60];
  const char* end =
      put_number(put_number(put_number(numbers, own.sys_flag, {}), own.born, {}), own.flag, {});
  std::string bytes;
  bytes.reserve(signed_start_.size() + sizeof numbers + own.properties.size() + signed_end_.size() +
                body.size());
  bytes.append(signed_start_).append(std::string_view(numbers, end)).append(own.properties);
  bytes.append(signed_end_).append(body);
  return bytes;
}

protocol::Result<std::string> SendHead::encode(const SendFields& own, std::int32_t opaque,
                                               std::size_t body_size,
                                               std::string_view signature) const {
  return protocol::catch_as_result([&] {
    protocol::require_utf8(own.properties, "header.extFields.i");
    char numbers[96];
    const char* end = put_number(
        put_number(put_number(numbers, own.sys_flag, R"(","g":")"), own.born, R"(","h":")"),
        own.flag, R"(","i":)");
    std::string head;
    head.reserve(start_.size() + sizeof numbers + own.properties.size() + middle_.size() +
                 end_.size());
    head.append(start_);
    if (signature_at_ > 0) head.replace(signature_at_, signature_size_, signature);
    protocol::put_text(head.append(std::string_view(numbers, end)), own.properties);
    end = put_number(numbers, opaque, {});
    protocol::write_frame_prefix(
        head.append(middle_).append(std::string_view(numbers, end)).append(end_),
        protocol::HeaderForm::json, body_size, protocol::kFrameLimit);
    return head;
  });
}

}  // namespace sidestep::client
