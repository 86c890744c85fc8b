// Checks a message before it is sent, for all rules. Java: Validators.checkMessage.
// Spec: spec/validation.md. The header needs no compiled library.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/common/outcomes.h"

namespace sidestep {

/// Why a message must not be sent.
struct MessageError {
  std::string_view part;  ///< "topic" or "body"
  std::string problem;    ///< such as "must not be empty"
};

/// [VA-12] The default limit for a body, in bytes.
inline constexpr std::int64_t kDefaultMaxMessageSize = 4194304;

/// [VA-8] Whether only RocketMQ itself may send to this topic.
inline bool is_system_topic(std::string_view topic) {
  static constexpr std::string_view kTopics[] = {
      "OFFSET_MOVED_EVENT",
      "RMQ_SYS_ROCKSDB_TRANS_HALF_TOPIC",
      "RMQ_SYS_ROCKSDB_TRANS_OP_HALF_TOPIC",
      "RMQ_SYS_TRACE_TOPIC",
      "RMQ_SYS_TRANS_HALF_TOPIC",
      "RMQ_SYS_TRANS_OP_HALF_TOPIC",
      "SCHEDULE_TOPIC_XXXX",
      "SELF_TEST_TOPIC",
      "TRANS_CHECK_MAX_TIME_TOPIC",
  };
  return std::ranges::count(kTopics, topic) > 0;
}

namespace detail {

inline std::string describe_byte(char c) {
  const auto byte = static_cast<unsigned char>(c);
  if (byte >= ' ' && byte <= '~') return {'\'', c, '\''};
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  return std::string("the byte 0x") + kDigits[byte / 16U] + kDigits[byte % 16U];
}

}  // namespace detail

/// Checks that a topic name is not empty [VA-3], has only legal characters [VA-5] and at most 127
/// of them [VA-4], and is neither the template topic [VA-7] nor a system topic.
/// Returns the error, or nullopt if the name is valid.
inline std::optional<std::string> validate_topic(std::string_view topic) {
  constexpr std::string_view kLegal =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789%|_-";
  if (topic.empty()) return "must not be blank";
  const std::size_t illegal = topic.find_first_not_of(kLegal);
  if (illegal != std::string_view::npos)
    return "contains " + detail::describe_byte(topic[illegal]) + ", which topic names may not have";
  if (topic.size() > 127) return "must have at most 127 characters";
  if (topic == core::kTemplateTopic) return "is the template topic, which takes no messages";
  if (is_system_topic(topic)) return "is reserved for RocketMQ itself";
  return std::nullopt;
}

/// [VA-1] The first check that a message fails; nullopt if it is valid. Sizes are in bytes, and
/// the body must have from 1 to `max_message_size` [VA-11].
inline std::optional<MessageError> validate_message(
    std::string_view topic, std::int64_t body_size,
    std::int64_t max_message_size = kDefaultMaxMessageSize) {
  if (const auto problem = validate_topic(topic)) return {{"topic", *problem}};
  if (body_size <= 0) return {{"body", "must not be empty"}};
  if (body_size <= max_message_size) return std::nullopt;
  const std::string limit = std::to_string(max_message_size);
  return {{"body", "is larger than max_message_size, " + limit + " bytes"}};
}

}  // namespace sidestep
