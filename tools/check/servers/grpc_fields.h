// The codes and field numbers of the protobuf package apache.rocketmq.v2 that the proxies use.
#pragma once

#include <protozero/types.hpp>

namespace sidestep::check::pb {

using Tag = protozero::pbf_tag_type;

enum Code : std::int32_t {
  kOk = 20000,
  kBadRequest = 40000,
  kIllegalTopic = 40002,
  kIllegalMessageTag = 40004,
  kIllegalMessageKey = 40005,
  kIllegalMessageGroup = 40006,
  kIllegalMessagePropertyKey = 40007,
  kIllegalMessageId = 40009,
  kMessagePropertyConflictWithType = 40014,
  kMessageCorrupted = 40016,
  kClientIdRequired = 40017,
  kForbidden = 40300,
  kTopicNotFound = 40402,
  kMessageBodyTooLarge = 41301,
  kMessageBodyEmpty = 41302,
  kTooManyRequests = 42900,
  kMessagePropertiesTooLarge = 43101,
  kInternalServerError = 50001
};

/// The same in every response, in SendResultEntry and in TelemetryCommand.
inline constexpr Tag kStatus = 1;

struct Address {
  static constexpr Tag host = 1, port = 2;
};
struct Broker {
  static constexpr Tag name = 1, id = 2, endpoints = 3;
};
struct Duration {
  static constexpr Tag seconds = 1, nanos = 2;
};
struct Endpoints {
  static constexpr Tag scheme = 1, addresses = 2;
};
struct ExponentialBackoff {
  static constexpr Tag initial = 1, max = 2, multiplier = 3;
};
struct MapEntry {
  static constexpr Tag key = 1, value = 2;
};
struct Message {
  static constexpr Tag topic = 1, user_properties = 2, system_properties = 3, body = 4;
};
struct MessageQueue {
  static constexpr Tag topic = 1, id = 2, permission = 3, broker = 4, accept_message_types = 5;
};
struct Publishing {
  static constexpr Tag max_body_size = 2, validate_message_type = 3;
};
struct QueryRouteRequest {
  static constexpr Tag topic = 1, endpoints = 2;
};
struct QueryRouteResponse {
  static constexpr Tag message_queues = 2;
};
struct Resource {
  static constexpr Tag name = 2;
};
struct RetryPolicy {
  static constexpr Tag max_attempts = 1, exponential_backoff = 2;
};
struct SendMessageRequest {
  static constexpr Tag messages = 1;
};
struct SendMessageResponse {
  static constexpr Tag entries = 2;
};
struct SendResultEntry {
  static constexpr Tag message_id = 2;
};
struct Settings {
  static constexpr Tag client_type = 1, access_point = 2, backoff_policy = 3, request_timeout = 4,
                       publishing = 5, user_agent = 7, metric = 8;
};
struct Status {
  static constexpr Tag code = 1, message = 2;
};
struct SystemProperties {
  static constexpr Tag tag = 1, keys = 2, message_id = 3, body_encoding = 5, message_type = 6,
                       delivery_timestamp = 11, message_group = 17, lite_topic = 21, priority = 22;
};
struct TelemetryCommand {
  static constexpr Tag settings = 2;
};

}  // namespace sidestep::check::pb
