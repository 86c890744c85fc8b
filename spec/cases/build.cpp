#include "build.h"

namespace sidestep::vectors {

std::vector<RouteBroker> brokers(std::size_t n, std::int32_t queues) {
  std::vector<RouteBroker> all;
  for (std::size_t i = 0; i < n; ++i)
    all.push_back({std::string(1, static_cast<char>('a' + i)), queues});
  return all;
}

core::RouteData route_of(const std::vector<RouteBroker>& brokers) {
  core::RouteData data;
  data.queue_datas.emplace();
  data.broker_datas.emplace();
  for (const RouteBroker& b : brokers) {
    data.queue_datas->push_back({b.name, b.queues, b.queues, b.perm, 0});
    core::BrokerData broker{b.name, {}};
    broker.broker_addrs.emplace();
    (*broker.broker_addrs)[b.master ? 0 : 1] = "127.0.0.1:10911";
    data.broker_datas->push_back(broker);
  }
  return data;
}

core::RouteData changed(const std::vector<RouteBroker>& brokers, void (*change)(core::RouteData&)) {
  core::RouteData data = route_of(brokers);
  change(data);
  return data;
}

Event route(core::RouteData data, const std::string& topic) {
  core::SetRoute e;
  e.topic = topic;
  e.route = std::move(data);
  return e;
}
Event route(const std::vector<RouteBroker>& brokers, const std::string& topic) {
  return route(route_of(brokers), topic);
}
Event template_route(core::RouteData data, std::int32_t n) {
  core::SetRoute e;
  e.topic = "T";
  e.route = std::move(data);
  e.default_queue_nums = n;
  return e;
}
Event clock(Millis now) { return core::SetClock{now}; }
Event cursor(std::int32_t value, const std::string& topic, std::int32_t slot) {
  return core::SetCursor{topic, slot, value};
}
Event pick_cursor(std::int32_t value) { return core::SetCursor{std::nullopt, 0, value}; }
Event entropy(std::vector<std::int32_t> random_numbers) {
  return core::SupplyEntropy{std::move(random_numbers), std::nullopt};
}
Event shuffle(std::vector<std::string> order) { return core::SupplyEntropy{{}, std::move(order)}; }

Event select(const std::string& topic) {
  core::Select e;
  e.topic = topic;
  return e;
}
Event retry(const std::string& last, std::vector<std::string> tried, const std::string& topic) {
  core::Select e;
  e.topic = topic;
  e.last = last;
  e.reset = true;
  e.tried = std::move(tried);
  if (e.tried.empty()) e.tried.push_back(last);
  return e;
}
Event select_refused(std::vector<std::string> refused, std::vector<std::string> tried) {
  core::Select e;
  e.topic = "T";
  e.refused = std::move(refused);
  e.tried = std::move(tried);
  return e;
}

namespace {

Event observation(const std::string& broker, Millis sent, core::ObservationKind what,
                  std::int32_t code, bool isolation, bool reachable) {
  core::Observe e;
  e.broker = broker;
  e.sent = sent;
  e.what = what;
  e.code = code;
  e.isolation = isolation;
  e.reachable = reachable;
  return e;
}

}  // namespace

Event answered(const std::string& broker, Millis sent) {
  return observation(broker, sent, core::ObservationKind::answer, 0, false, true);
}
Event failed(const std::string& broker, Millis sent, bool reachable) {
  return reachable
             ? observation(broker, sent, core::ObservationKind::broker_error,
                           core::kServiceNotAvailable, true, true)
             : observation(broker, sent, core::ObservationKind::connect_refused, 0, true, false);
}
Event observed(const std::string& broker, Millis sent, core::ObservationKind what,
               std::int32_t code) {
  const bool fine = what == core::ObservationKind::answer;
  return observation(broker, sent, what, code, !fine, fine);
}

Event state() { return core::Inspect{}; }
Event remove(const std::string& broker) { return core::Remove{broker}; }
Event turn(bool on) { return core::TurnSwitch{on}; }
Event pick() { return core::Pick{}; }
Event detect(std::vector<std::string> resolved, std::vector<std::string> alive) {
  return core::Detect{std::move(resolved), std::move(alive)};
}
void append(std::vector<Event>& events, const std::vector<Event>& more) {
  events.insert(events.end(), more.begin(), more.end());
}

std::vector<Event> then(std::vector<Event> events, const std::vector<Event>& more) {
  append(events, more);
  return events;
}

Draft draft(std::string id, std::string group, std::string why,
            std::vector<std::string> requirements, std::vector<Event> events, For rules) {
  Draft d;
  d.c.id = group + "/" + std::move(id);
  d.c.group = std::move(group);
  d.c.why = std::move(why);
  d.c.requirements = std::move(requirements);
  d.c.events = std::move(events);
  d.rules = rules;
  return d;
}

Draft route_case(const std::string& id, const std::string& why,
                 std::vector<std::string> requirements, core::RouteData data, For rules) {
  return draft(id, "route", why, std::move(requirements), {route(std::move(data)), state()}, rules);
}
Draft switched_off(Draft d) {
  d.c.settings.latency_switch = false;
  d.c.id += "/off";
  return d;
}
Draft with_detector(Draft d) {
  d.c.settings.detector = true;
  return d;
}
Draft with_latency_table(Draft d, core::LatencyTable latency_table) {
  d.c.settings.latency_table = std::move(latency_table);
  return d;
}
Draft with_tolerance(Draft d, Millis tolerance) {
  d.c.settings.tolerance = tolerance;
  return d;
}

Draft with_answers_for_strict(Draft d) {
  d.strict_events = d.c.events;
  for (Event& event : d.strict_events) {
    const auto* seen = std::get_if<core::Observe>(&event);
    if (seen != nullptr && seen->broker && event == failed(*seen->broker, seen->sent, true))
      event = answered(*seen->broker, seen->sent);
  }
  return d;
}

std::vector<Draft> only_for_java(std::vector<Draft> all) {
  for (Draft& d : all) d.rules = For::java;
  return all;
}

}  // namespace sidestep::vectors
