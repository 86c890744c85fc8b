// Helpers for the cases of the send loop.
#include "send_cases.h"

namespace sidestep::vectors {

using core::Mode;
using core::ObservationKind;

namespace {

template <class E>
std::string word_of(E value) {
  for (const auto& [enumerator, name] : kWords<E>) {
    if (enumerator == value) return std::string(name);
  }
  return "?";
}

core::SetRoute for_send() {
  core::SetRoute e;
  e.topic = "T";
  e.for_send = true;
  return e;
}

}  // namespace

core::Begin message(Mode mode) {
  core::Begin e;
  e.message.topic = "T";
  e.message.body_size = 1;
  e.mode = mode;
  return e;
}
Event begun(Mode mode) { return message(mode); }
core::Begin limited(Millis timeout, std::int32_t retries, Millis cap, Mode mode) {
  core::Begin e = message(mode);
  e.timeout = timeout;
  e.retries = retries;
  e.cap = cap;
  return e;
}
core::Begin to_queue(Mode mode, const std::string& broker, std::int32_t id) {
  core::Begin e = message(mode);
  e.queue = core::QueueName{broker, id};
  return e;
}
Event found(const std::vector<RouteBroker>& brokers,
            std::optional<std::int32_t> default_queue_nums) {
  core::SetRoute e = for_send();
  e.route = route_of(brokers);
  e.default_queue_nums = default_queue_nums;
  return e;
}
Event found(core::RouteData data) {
  core::SetRoute e = for_send();
  e.route = std::move(data);
  return e;
}
Event route_query_fails(core::RouteQueryFailure failure) {
  core::SetRoute e = for_send();
  e.failure = failure;
  return e;
}
Event seen(ObservationKind what, std::int32_t code) {
  core::Observe e;
  e.what = what;
  e.code = code;
  return e;
}
Event timer() { return core::Timer{}; }
std::string word(ObservationKind what) { return word_of(what); }
std::string word(core::RouteQueryFailure failure) { return word_of(failure); }
std::string word(Mode mode) { return word_of(mode); }

std::vector<Event> three_brokers() {
  return {clock(10000), route({{"a", 1}, {"b", 1}, {"c", 1}}), cursor(0)};
}

Draft story(const std::string& id, const std::string& why, std::vector<std::string> requirements,
            const std::vector<Event>& events, For rules) {
  std::vector<Event> all = three_brokers();
  all.insert(all.end(), events.begin(), events.end());
  all.push_back(state());
  return draft(id, "send_loop", why, std::move(requirements), all, rules);
}

const std::vector<ObservationKind>& whats() {
  static const std::vector<ObservationKind> all = [] {
    std::vector<ObservationKind> found;
    for (const auto& entry : kWords<ObservationKind>) found.push_back(entry.first);
    return found;
  }();
  return all;
}

}  // namespace sidestep::vectors
