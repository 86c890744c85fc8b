#include "producer/message_ref.h"

namespace sidestep::producer {

Message MessageRef::copy() const {
  return {topic, body, tags, keys, delay_level, delay, deliver_at, wait_stored, flag, properties};
}

std::optional<core::QueueName> QueueRef::copy() const {
  return is_set_ ? std::optional(core::QueueName{std::string(broker_), id_}) : std::nullopt;
}

SendOptions OptionsRef::copy() const { return {timeout, queue.copy(), selector}; }

SendOptions::operator OptionsRef() const {
  return {timeout, queue ? QueueRef(*queue) : QueueRef(), selector};
}

}  // namespace sidestep::producer
