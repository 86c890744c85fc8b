#include "producer/message.h"

#include "detail/utf16.h"
#include "producer/message_ref.h"

namespace sidestep::producer {

Selector by_key(std::string_view key) {
  std::uint32_t hash = 0;  // Java's String.hashCode
  for (const char16_t unit : detail::to_utf16(key)) hash = 31U * hash + unit;
  return KeySelector{std::string(key), static_cast<std::int32_t>(hash)};
}

/// Same formula as Java's SelectMessageQueueByHash: Java producers choose the same queue for the
/// same key.
std::size_t KeySelector::operator()(std::span<const MessageQueue> queues) const {
  const auto remainder = std::int64_t{hash} % std::ssize(queues);
  return static_cast<std::size_t>(remainder < 0 ? -remainder : remainder);
}

Message MessageRef::copy() const {
  return {topic,      body,        tags, keys,       delay_level, delay,
          deliver_at, wait_stored, flag, properties, id};
}

std::optional<MessageQueue> QueueRef::copy() const {
  return is_set_ ? std::optional(MessageQueue{std::string(broker_), id_}) : std::nullopt;
}

SendOptions OptionsRef::copy() const { return {timeout, queue.copy(), selector}; }

SendOptions::operator OptionsRef() const {
  return {timeout, queue ? QueueRef(*queue) : QueueRef(), selector};
}

}  // namespace sidestep::producer
