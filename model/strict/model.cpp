// One function for each event.
#include "model/strict/model.h"

namespace sidestep::model::strict {
namespace {

Action perform(Producer& producer, const SetClock& event) {
  producer.now = event.now;
  return NoAction{};
}

/// [ST-6] A route may also list brokers without a queue.
std::vector<std::string> brokers_of_route(const Topic& topic) {
  std::vector<std::string> brokers = brokers_in(topic);
  brokers.insert(brokers.end(), topic.list.brokers.begin(), topic.list.brokers.end());
  return brokers;
}

bool is_in_a_route(const Producer& producer, const std::string& broker) {
  return std::ranges::any_of(producer.topics, [&](const auto& topic) {
    return contains(brokers_of_route(topic.second), broker);
  });
}

Action perform(Producer& producer, const SetRoute& event) {
  Topic& topic = producer.topics[event.topic];
  topic.has_route = true;
  const std::vector<std::string> old_brokers = brokers_of_route(topic);
  topic.list = event.list;
  for (const std::string& broker : old_brokers)
    if (!is_in_a_route(producer, broker)) producer.items.erase(broker);
  return NoAction{};
}

Action perform(Producer& producer, const SetCursor& event) {
  if (Topic& topic = producer.topics[event.topic]; topic.has_route) topic.cursor = event.value;
  return NoAction{};
}

Action perform(Producer& producer, const Forget& event) {
  producer.items.erase(event.broker);
  return NoAction{};
}

Action perform(Producer& producer, const Begin& event) {
  const auto [send, is_new] = producer.sends.try_emplace(event.slot, Send{event, producer.now});
  if (!is_new) return NoAction{};
  if (!event.queries_routes) producer.topics[event.topic].has_route = true;
  if (event.blocking && event.attempt_timeout == 0)
    send->second.begin.attempt_timeout = event.timeout;  // [ST-51] it cannot hedge
  return start(producer, send->second);
}

Action perform(Producer& producer, const auto& event_of_send) {
  const auto send = producer.sends.find(event_of_send.slot);
  if (send == producer.sends.end()) return NoAction{};
  return adjust(producer, event_of_send.slot, resume(producer, send->second, event_of_send));
}

/// The fault item of any other broker is forgotten.
bool is_in_use(const Producer& producer, const std::string& broker) {
  if (is_in_a_route(producer, broker)) return true;
  for (const auto& [slot, send] : producer.sends)
    if (send.has_tried(broker) || send.owner_of_named == broker) return true;
  return false;
}

}  // namespace

Action step(Producer& producer, const Event& event) {
  const Action action = std::visit([&](const auto& one) { return perform(producer, one); }, event);
  std::erase_if(producer.items, [&](const auto& item) { return !is_in_use(producer, item.first); });
  return action;
}

}  // namespace sidestep::model::strict
