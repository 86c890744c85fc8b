#include "core/executor/steps.h"

#include <utility>

#include "core/common/validate.h"
#include "core/executor/choose.h"

namespace sidestep::core {

QueueName queue_name_of(const ProducerState& producer, const ActivePublishInfo& from, Queue queue,
                        std::size_t position) {
  return from.info.owners.empty() ? QueueName{producer.names.name(queue.broker), queue.id}
                                  : from.info.queues[position];
}

std::vector<QueueName> queue_names_of(const ProducerState& producer,
                                      const ActivePublishInfo& from) {
  std::vector<QueueName> list;
  list.reserve(from.list.size());
  for (std::size_t i = 0; i < from.list.size(); ++i)
    list.push_back(queue_name_of(producer, from, from.list[i], i));
  return list;
}

Fault bad_event(std::string part) {
  return Fault{FaultKind::bad_event, std::move(part), std::nullopt};
}

Outcome set_clock(ProducerState& producer, const SetClock& event) {
  if (!is_valid_time(event.now)) return bad_event("now");
  producer.now = event.now;
  return Done{};
}

Outcome supply_entropy(ProducerState& producer, const SupplyEntropy& event) {
  producer.entropy.supply(event.random_numbers);
  if (event.shuffle) producer.shuffle = *event.shuffle;
  return Done{};
}

Outcome set_cursor(ProducerState& producer, const SetCursor& event) {
  if (event.slot < 0) return bad_event("slot");
  const std::int32_t slot = cursor_slot(event.slot, *producer.rule);
  Counter& counter = event.topic ? producer.topics[*event.topic].active->cursors[slot]
                                 : producer.pick_cursors[slot];
  counter = Counter{event.value, true};
  return Done{};
}

Outcome turn_switch(ProducerState& producer, const TurnSwitch& event) {
  producer.settings.latency_switch = event.on;
  return Done{};
}

MessageFacts facts_of(const Validate& message) {
  return {message.message,
          message.topic ? message.topic->data() : nullptr,
          message.topic ? message.topic->size() : 0,
          message.topic.has_value(),
          message.body_size.has_value(),
          message.body_size.value_or(0),
          message.max_message_size};
}

Outcome validate_message(const ProducerState& producer, const Validate& event) {
  const Verdict verdict = validate(facts_of(event), producer.rule->validation->choices);
  if (verdict.ok) return Done{};
  return Fault{verdict.kind, "", verdict.code};
}

Counter counter_of(const std::map<std::int32_t, Counter>& counters, std::int32_t slot) {
  const auto found = counters.find(slot);
  return found == counters.end() ? Counter{} : found->second;
}

Outcome remove_item(ProducerState& producer, const Remove& event) {
  producer.remove_fault_item(event.broker);
  return Done{};
}

Outcome snapshot(ProducerState& producer) {
  Snapshot result;
  for (const auto& [name, topic] : producer.topics) {
    TopicState& state = result.topics[name];
    state.queues = queue_names_of(producer, *topic.active);
    for (const auto& [slot, cursor] : topic.active->cursors) {
      state.cursors[slot] = cursor.value;
    }
  }
  show_fault_items(producer, result);
  return result;
}

}  // namespace sidestep::core
