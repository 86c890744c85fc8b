// A message, and the options of a send.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <sidestep/protocol/properties.h>
#include "durations.h"

namespace sidestep::client {

using sidestep::MessageQueue;

/// A message to send. `topic` and `body` are required [VA-1].
struct Message {
  std::string topic;
  std::string body;
  std::string tags{};               ///< one word
  std::vector<std::string> keys{};  ///< search keys; each is one word

  /// 0: no delay; from 1 on: one of the broker's delay levels. Set at most one of `delay_level`,
  /// `delay` and `deliver_at`. The last two need a broker from 5.0 on [PR-155].
  std::int32_t delay_level = 0;
  Duration delay{};                                    ///< until consumers get the message
  std::chrono::system_clock::time_point deliver_at{};  ///< an absolute delivery time

  bool wait_stored = true;  ///< the broker responds after flushing and replicating as configured
  std::int32_t flag = 0;    ///< application-defined
  protocol::Properties properties{};  ///< your own; names that RocketMQ itself uses are refused
  /// Empty: the producer generates the message id. For a resend, the id of the earlier send, as in
  /// SendResult::messages: 32 or 56 upper-case hex digits. [PR-68]
  std::string id{};
};

/// Chooses a message queue: returns an index into `queues`, which is never empty. After any other
/// index or an exception, the send ends with `invalid_message`. It runs on the producer's
/// thread, so it must be fast.
using Selector = std::function<std::size_t(std::span<const MessageQueue> queues)>;

/// Chooses the same queue for equal keys, as long as the topic keeps its number of queues. Also
/// sets the message's sharding key.
Selector by_key(std::string_view key);

/// The selector that by_key() returns.
struct KeySelector {
  std::string key;
  /// Returns the index of the key's queue. `queues` must not be empty.
  std::size_t operator()(std::span<const MessageQueue> queues) const;
};

struct OptionsRef;

/// The timeout and the destination of one send.
struct SendOptions {
  /// For the whole send, at most kMaxDuration; absent: as in Settings.
  std::optional<SaturatedDuration> timeout{};
  std::optional<MessageQueue> queue{};  ///< send only to this queue
  Selector selector{};  ///< chooses the queue for all attempts; set either `queue` or `selector`

  operator OptionsRef() const;  ///< for async_send(); refers to this object
};

}  // namespace sidestep::client
