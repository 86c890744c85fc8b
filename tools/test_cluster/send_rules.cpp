#include "tools/test_cluster/send_rules.h"

#include "sidestep/protocol/codes.h"
#include "sidestep/protocol/text.h"
#include "sidestep/validation.h"

namespace sidestep::test_cluster {
namespace {

constexpr std::int32_t kMalformed = protocol::to_int(protocol::ResponseCode::system_error);
constexpr std::int32_t kIllegal = protocol::to_int(protocol::ResponseCode::message_illegal);

template <class T>
T value_or_refusal(protocol::Result<T> result) {
  if (!result) throw Refusal(kMalformed, protocol::describe(result.error()));
  return *std::move(result);
}

}  // namespace

AcceptedSend accept_send(const protocol::Command& command) {
  AcceptedSend send{value_or_refusal(read_send_request(command))};
  const protocol::SendRequest& request = send.request;
  // Clients send their traces to a reserved topic.
  const bool is_reserved = is_system_topic(request.topic) || request.topic == core::kTemplateTopic;
  if (const auto problem = validate_topic(request.topic); problem && !is_reserved)
    throw Refusal(kMalformed, "topic: " + *problem);
  if (request.properties.size() > INT16_MAX)
    throw Refusal(kIllegal, "properties: have more than 32767 bytes");
  if (std::ssize(request.body) > kDefaultMaxMessageSize)
    throw Refusal(kIllegal, "body: has more than 4 MiB");
  const bool is_delayed = delay_level(request.properties) > 0;
  if (!request.batch) return send;
  if (is_delayed) throw Refusal(kIllegal, "properties.DELAY: a batch cannot be delayed");
  if ((request.sys_flag & protocol::sys_flag::kPrepared) != 0)
    throw Refusal(kIllegal, "sys flag: a batch cannot be part of a transaction");
  send.batch = value_or_refusal(read_batch(request.body));
  return send;
}

protocol::Properties stored_properties(std::string_view text) {
  protocol::Properties properties;
  while (!text.empty()) {
    const std::string_view entry = text.substr(0, text.find(protocol::kValueEnd));
    text.remove_prefix(std::min(entry.size() + 1, text.size()));
    const std::size_t end = entry.find(protocol::kNameEnd);
    if (end != std::string_view::npos && end > 0 && end + 1 < entry.size())
      properties[std::string(entry.substr(0, end))] = entry.substr(end + 1);
  }
  return properties;
}

std::int32_t delay_level(std::string_view properties) {
  if (properties.find("DELAY") == std::string_view::npos) return 0;  // saves time in benchmarks
  const std::string text = stored_properties(properties)["DELAY"];
  const auto level = text.empty() ? 0 : protocol::to_integer<std::int32_t>(text);
  if (!level) throw Refusal(kMalformed, "properties.DELAY: must be an integer");
  return *level;
}

}  // namespace sidestep::test_cluster
