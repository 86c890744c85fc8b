#include "net/given.h"

namespace sidestep::net {

Message GivenMessage::copy() const { return {topic, body, tags, keys, delay_level, delay, deliver_at, wait_stored, flag, properties}; }

std::optional<core::QueueName> GivenQueue::copy() const {
  return is_set_ ? std::optional(core::QueueName{std::string(broker_), id_}) : std::nullopt;
}

SendOptions GivenOptions::copy() const { return {timeout, queue.copy(), selector}; }

SendOptions::operator GivenOptions() const { return {timeout, queue ? GivenQueue(*queue) : GivenQueue(), selector}; }

}  // namespace sidestep::net
