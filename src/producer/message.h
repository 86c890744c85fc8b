// A message, and the options of a send.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "../core/declarations.h"
#include "../protocol/properties.h"

namespace sidestep::producer {

struct Message {
  std::string topic;
  std::string body;
  std::string tags{};               ///< one word
  std::vector<std::string> keys{};  ///< search keys; each is one word
  std::int32_t delay_level = 0;     ///< 0: no delay; from 1 on: one of the broker's delay levels
  /// ms until consumers get the message; brokers before 5.0 deliver it at once
  std::int64_t delay = 0;
  /// the same as a time of day, in ms since 1970; set at most one of the three
  std::int64_t deliver_at = 0;
  /// the broker answers only after flushing and replicating as configured
  bool wait_stored = true;
  std::int32_t flag = 0;  ///< free for the user
  /// your own properties; names that RocketMQ itself uses are refused
  protocol::Properties properties{};
};

/// Chooses a message queue: returns an index into `queues`, which is never empty. After any other
/// index or an exception, the send ends with `invalid_message`. A blocking send runs its selector
/// on the caller's thread. Async sends run their selectors on helper threads, several at a time, so
/// they may overtake each other. Only by_key() keeps their order, unless Settings::validate checks
/// them on helper threads.
using Selector = std::function<std::size_t(std::span<const core::QueueName> queues)>;

/// Chooses the same queue for equal keys, as long as the topic keeps its number of queues. Also
/// sets the message's sharding key.
Selector by_key(std::string_view key);

/// The selector that by_key() returns.
struct KeySelector {
  std::string key;
  std::int32_t hash;
  std::size_t operator()(std::span<const core::QueueName> queues) const;
};

struct OptionsRef;

struct SendOptions {
  std::optional<std::int64_t> timeout{};   ///< ms for the whole send; absent: Settings::timeout
  std::optional<core::QueueName> queue{};  ///< send only to this queue
  Selector selector{};  ///< chooses the queue for all attempts; set either `queue` or `selector`

  operator OptionsRef() const;  ///< for async_send(); refers to this object
};

}  // namespace sidestep::producer
