// The client encodes its messages without a command. The bytes must be the same.
#include "sidestep/client/sender/send_head.h"

#include "proptests/generators.h"
#include "sidestep/protocol/frame.h"
#include "sidestep/protocol/requests.h"

namespace sidestep::proptests {
namespace {

/// Valid UTF-8, with characters that need an escape, and with what SendHead searches for.
std::string any_header_text() {
  const auto piece = rc::gen::element<std::string>("a", "\"", "\\", ",", "\x01", "\u4e2d",
                                                   R"(,"f":)", R"(,"j":)", R"(,"opaque":)");
  std::string text;
  for (const std::string& each : *rc::gen::container<std::vector<std::string>>(piece)) text += each;
  return text;
}

RC_GTEST_PROP(SendHead, writes_the_same_bytes_as_encode_head,
              (std::int32_t queue_id, std::int32_t sys_flag, std::int64_t born, std::int32_t flag,
               std::int32_t opaque, bool batch, bool oneway, bool names_broker)) {
  protocol::SendRequest request{
      .group = any_header_text(), .topic = any_header_text(), .queue_id = queue_id, .batch = batch};
  if (names_broker) request.broker_name = any_header_text();
  protocol::Command command = to_command(request);
  command.oneway = oneway;
  const auto head = client::SendHead::prepare(command);
  RC_ASSERT(head.has_value());

  request.sys_flag = sys_flag;
  request.born = born;
  request.flag = flag;
  request.properties = any_header_text();
  command.ext = to_command(request).ext;
  command.opaque = opaque;
  RC_ASSERT(*head->encode({sys_flag, born, flag, request.properties}, opaque, 5) ==
            *protocol::encode_head(command, 5));
}

}  // namespace
}  // namespace sidestep::proptests
