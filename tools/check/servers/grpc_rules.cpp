#include "tools/check/servers/grpc_rules.h"

#include "sidestep/protocol/frame.h"
#include "sidestep/validation.h"
#include "tools/check/servers/grpc_fields.h"
#include "tools/check/servers/protobuf.h"

namespace sidestep::check {
namespace {

using test_cluster::Refusal;
using System = pb::SystemProperties;

/// The defaults of a proxy. Sizes are in bytes.
constexpr std::size_t kMaxGroupSize = 63, kMaxUserProperties = 128, kMaxLabelsSize = 16384;

bool is_blank(const std::string& text) {
  return std::ranges::all_of(text, [](unsigned char c) { return std::isspace(c) != 0; });
}

bool has_control_character(const std::string& text) {
  return std::ranges::any_of(text, [](unsigned char c) { return std::iscntrl(c) != 0; });
}

/// A tag, a key or a group may be empty.
void accept_word(const std::string& word, const std::string& name, pb::Code code) {
  if (!word.empty() && (is_blank(word) || has_control_character(word)))
    throw Refusal(code, name + ": is blank, or has a control character");
}

std::string accept_topic(const std::string& resource) {
  std::string topic = field_at(resource, {pb::Resource::name});
  if (const auto problem = validate_topic(topic))
    throw Refusal(pb::kIllegalTopic, "topic.name: " + *problem);
  return topic;
}

bool is_reserved(std::string_view name) {
  // The proxy's list of RocketMQ's properties lacks these.
  static const std::set<std::string_view> kUnlisted{"CHECK_IMMUNITY_TIME_IN_SECONDS",
                                                    "DUP_INFO",
                                                    "INNER_BASE",
                                                    "INNER_NUM",
                                                    "PROPERTY_FORWARD_QUEUE_ID",
                                                    "REDIRECT",
                                                    "TRACE_CONTEXT",
                                                    "TRANSACTION_CHECK_TIMES",
                                                    "TRANS_OFFSET",
                                                    "__transactionId__"};
  return is_system_property(name) && !kUnlisted.contains(name) && !name.starts_with("__RMQ.");
}

Labels accept_labels(const std::string& message, const std::string& system) {
  Labels labels;
  const std::string tag = field_at(system, {System::tag});
  accept_word(tag, "tag", pb::kIllegalMessageTag);
  if (tag.find('|') != std::string::npos) throw Refusal(pb::kIllegalMessageTag, "tag: contains |");
  if (!tag.empty()) labels[{Label::tag, tag}] = "";
  std::size_t size = tag.size();
  for (const std::string& key : all_fields(system, System::keys)) {
    accept_word(key, "keys", pb::kIllegalMessageKey);
    if (!key.empty()) labels[{Label::key, key}] = "";
    size += key.size();
  }
  const std::vector<std::string> entries = all_fields(message, pb::Message::user_properties);
  for (const std::string& entry : entries) {
    const std::string name = field_at(entry, {pb::MapEntry::key});
    const std::string value = field_at(entry, {pb::MapEntry::value});
    if (is_reserved(name) || has_control_character(name + value))
      throw Refusal(pb::kIllegalMessagePropertyKey,
                    "user_properties." + name + ": is reserved, or has a control character");
    if (!value.empty()) labels[{Label::property, name}] = value;
    size += name.size() + value.size();
  }
  if (entries.size() > kMaxUserProperties || size > kMaxLabelsSize)
    throw Refusal(pb::kMessagePropertiesTooLarge,
                  "user_properties: are more than 128, or exceed 16 KiB with the tag and the keys");
  return labels;
}

/// The field from which a proxy derives the message's type. Empty for a normal message.
std::string field_of_type(const std::string& system) {
  constexpr std::int64_t kTransaction = 4;
  if (number_at(system, System::message_type) == kTransaction) return "message_type";
  if (has_field(system, System::delivery_timestamp)) return "delivery_timestamp";
  if (!field_at(system, {System::message_group}).empty()) return "message_group";
  if (has_field(system, System::priority)) return "priority";
  return field_at(system, {System::lite_topic}).empty() ? "" : "lite_topic";
}

void accept_type(const std::string& system, const std::string& topic) {
  const std::string group = field_at(system, {System::message_group});
  accept_word(group, "message_group", pb::kIllegalMessageGroup);
  if (group.size() > kMaxGroupSize)
    throw Refusal(pb::kIllegalMessageGroup, "message_group: has more than 63 bytes");
  const bool is_fifo = topic == kKeyTopic;
  const std::string decisive = field_of_type(system);
  if (decisive == (is_fifo ? "message_group" : "")) return;
  throw Refusal(pb::kMessagePropertyConflictWithType,
                (decisive.empty() ? "message_group: is missing" : decisive + ": is set") +
                    ", but " + topic + " has the type " + (is_fifo ? "FIFO" : "NORMAL"));
}

Arrival accept_message(const std::string& message, const std::string& topic) {
  constexpr std::int64_t kGzip = 2;
  const std::string system = field_at(message, {pb::Message::system_properties});
  const std::string body = field_at(message, {pb::Message::body});
  if (body.empty()) throw Refusal(pb::kMessageBodyEmpty, "body: is empty");
  if (std::ssize(body) > kDefaultMaxMessageSize)
    throw Refusal(pb::kMessageBodyTooLarge, "body: has more than 4 MiB");
  Arrival arrival{.body = "",
                  .id = field_at(system, {System::message_id}),
                  .labels = accept_labels(message, system)};
  if (is_blank(arrival.id)) throw Refusal(pb::kIllegalMessageId, "message_id: is missing");
  accept_type(system, topic);
  const bool is_compressed = number_at(system, System::body_encoding) == kGzip;
  set_body(arrival,
           is_compressed ? test_cluster::decompress_gzip(body, protocol::kFrameLimit) : body);
  return arrival;
}

}  // namespace

void accept_client_id(const std::string& id) {
  if (is_blank(id)) throw Refusal(pb::kClientIdRequired, "x-mq-client-id: is missing");
}

std::string accept_route_query(const std::string& request) {
  const std::string endpoints = field_at(request, {pb::QueryRouteRequest::endpoints});
  for (const std::string& address : all_fields(endpoints, pb::Endpoints::addresses)) {
    if (number_at(endpoints, pb::Endpoints::scheme) == 0)
      throw Refusal(pb::kInternalServerError, "endpoints.scheme: is missing");
    const std::string host = field_at(address, {pb::Address::host});
    if (std::ranges::count(host, ':') == 1 || host.find("]:") != std::string::npos)
      throw Refusal(pb::kInternalServerError, "endpoints.addresses.host: contains a port");
  }
  return accept_topic(field_at(request, {pb::QueryRouteRequest::topic}));
}

AcceptedMessages accept_messages(const std::string& request) {
  const std::vector<std::string> messages = all_fields(request, pb::SendMessageRequest::messages);
  if (messages.empty()) throw Refusal(pb::kMessageCorrupted, "messages: is empty");
  AcceptedMessages accepted{accept_topic(field_at(messages.front(), {pb::Message::topic}))};
  for (const std::string& message : messages)
    accepted.arrivals.push_back(accept_message(message, accepted.topic));
  return accepted;
}

}  // namespace sidestep::check
