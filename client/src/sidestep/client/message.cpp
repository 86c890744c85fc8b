
#include "message_ref.h"
#include "sidestep/send_types.h"

namespace sidestep::client {

Selector by_key(std::string_view key) { return KeySelector{std::string(key)}; }

std::size_t KeySelector::operator()(std::span<const MessageQueue> queues) const {
  return position_of_key(key, queues.size());
}

MessageRef::operator Message() const {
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

}  // namespace sidestep::client
