// What a user may write in braces in a call of async_send().
//
// In `co_await producer.async_send({.topic = "T"}, {}, use_awaitable)`, GCC 12 copies the members
// of the braced temporaries bit by bit, and destroys both copies. So the members of these types are
// numbers and references, for which this has no effect. Delete this file when the project
// drops GCC 12, which is the compiler of Debian 12.
#pragma once

#include <chrono>
#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "message.h"

namespace sidestep::client {

template <class T>
inline const T kEmpty{};

/// The members are those of Message.
struct MessageRef {
  const std::string& topic;
  const std::string& body = kEmpty<std::string>;
  const std::string& tags = kEmpty<std::string>;
  const std::vector<std::string>& keys = kEmpty<std::vector<std::string>>;
  std::int32_t delay_level = 0;
  Duration delay{};
  std::chrono::system_clock::time_point deliver_at{};
  bool wait_stored = true;
  std::int32_t flag = 0;
  const protocol::Properties& properties = kEmpty<protocol::Properties>;
  const std::string& id = kEmpty<std::string>;

  /// Returns a Message that owns its data.
  operator Message() const;
};

/// A Message, a reference to one, or its members in braces.
template <class T>
concept IsMessage = std::convertible_to<T, Message>;

/// A message queue: `{{"broker-a", 0}}` as for SendOptions::queue, or the name of a variable.
class QueueRef {
 public:
  QueueRef() = default;
  /// Refers to the name of the broker, which must outlive this object.
  QueueRef(std::string_view broker, std::int32_t id) : broker_(broker), id_(id), is_set_(true) {}
  /// The members of a MessageQueue.
  struct Members {
    std::string_view broker_name;
    std::int32_t queue_id = 0;
  };
  /// Takes the inner braces.
  QueueRef(Members queue) : QueueRef(queue.broker_name, queue.queue_id) {}
  /// Takes a variable. In a co_await, GCC 12 would destroy a temporary's name twice.
  template <class Queue>
    requires std::same_as<std::remove_const_t<Queue>, MessageQueue>
  QueueRef(Queue& queue) : QueueRef(queue.broker_name, queue.queue_id) {}

  /// Returns the queue, or nullopt if none is set.
  std::optional<MessageQueue> copy() const;

 private:
  std::string_view broker_;
  std::int32_t id_ = 0;
  bool is_set_ = false;
};

/// The members are those of SendOptions, which convert to this type.
struct OptionsRef {
  std::optional<SaturatedDuration> timeout{};
  QueueRef queue{};
  const Selector& selector = kEmpty<Selector>;

  /// Returns SendOptions that own their data.
  SendOptions copy() const;
};

}  // namespace sidestep::client
