// The events outside of sends. Those of a send are in generate_sends.cpp.
#include "proptests/generators/generate_events.h"

#include <algorithm>
#include <limits>

#include "spec/format/words.h"

namespace sidestep::proptests {

namespace {

/// Limits of both latency tables, of isolations and of timeouts, in ms.
const std::vector<std::int64_t> kDurations = {50,     100,    550,   1000,  1800,  2000,  3000,
                                              5000,   6000,   10000, 15000, 30000, 60000, 120000,
                                              180000, 600000, 10,    200,   500,   7000};

constexpr std::int64_t kTimeLimit = std::int64_t{1} << 61;

NamePool random_name_pool(support::Random& random, const GenerateOptions& options) {
  static const std::vector<std::string> kPlain = {"a", "b", "c", "d", "e"};
  static const std::vector<std::string> kUnusual = {"a", "a10", "a2", "B", "b"};
  NamePool names;
  names.brokers = random.percent(75) ? kPlain : kUnusual;
  names.brokers.resize(static_cast<std::size_t>(random.between(1, 5)));
  names.strict = options.rule->strict();
  if (names.strict && random.percent(5)) {
    for (std::int64_t left = random.between(10, 16) - std::ssize(names.brokers); left > 0; --left)
      names.brokers.push_back("f" + std::to_string(left));
  }
  names.topics = {"T1", "T1", "T2"};
  names.static_topics = names.strict || options.rule->selection->choices.static_topics;
  return names;
}

}  // namespace

EventSource::EventSource(support::Random& random, const GenerateOptions& options,
                         const core::Settings& settings)
    : random_(random),
      names_(random_name_pool(random, options)),
      options_(options),
      executor_(*options.rule, settings) {
  static const std::vector<WeightedKind> kAll = {
      {"select", 34, &EventSource::select},     {"observe", 22, &EventSource::observe},
      {"clock", 12, &EventSource::clock},       {"cursor", 6, &EventSource::cursor},
      {"route", 5, &EventSource::route},        {"entropy", 5, &EventSource::entropy},
      {"pick", 4, &EventSource::pick},          {"remove", 2, &EventSource::remove},
      {"detect", 5, &EventSource::detect},      {"validate", 2, &EventSource::validate},
      {"begin", 8, &EventSource::begin},        {"timer", 3, &EventSource::timer},
      {"switch", 1, &EventSource::turn_switch},
  };
  kinds_.reserve(kAll.size());
  for (const WeightedKind& kind : kAll) {
    if (!offered(kind.word)) continue;
    kinds_.push_back(&kind);
    total_weight_ += kind.weight;
  }
}

std::optional<core::Event> EventSource::next() {
  core::Event event = draw();
  // draw() may return another kind of event than it chose first
  if (!offered(spec::word(event))) return std::nullopt;
  if (spec::ill_formed(step(event))) return std::nullopt;
  return event;
}

core::Outcome EventSource::step(const core::Event& event) {
  core::Outcome outcome = executor_.step(event);
  if (!spec::ill_formed(outcome)) track(event, outcome);
  return outcome;
}

core::Event EventSource::draw() {
  if (routes_.empty() && offered("route")) return route();
  if (!sends_.empty() && random_.percent(60))
    return send_event(
        std::next(sends_.begin(), random_.percent(50) ? 0 : std::ssize(sends_) - 1)->first);
  if (kinds_.empty()) return core::Inspect{};
  auto kind = kinds_.begin();
  for (std::size_t left = random_.below(total_weight_); left >= (*kind)->weight; ++kind)
    left -= (*kind)->weight;
  return (this->*(*kind)->make)();
}

core::Snapshot EventSource::state() {
  return std::get<core::Snapshot>(executor_.step(core::Inspect{}));
}

std::string EventSource::broker() {
  return random_.percent(97) ? random_.of(names_.brokers) : "unknown";
}

std::int64_t EventSource::duration() {
  const std::int64_t edge = random_.of(kDurations);
  return std::max<std::int64_t>(0, edge + random_.between(-1, 1));
}

core::Event EventSource::clock() {
  std::vector<std::int64_t> ends;
  for (const auto& [name, item] : state().items) {
    if (item.until) ends.push_back(*item.until);
    if (item.next_check != 0) ends.push_back(item.next_check);
  }
  for (const auto& [slot, end] : ends_) ends.push_back(end);
  std::int64_t now = now_;
  if (!ends.empty() && random_.percent(50))
    now = random_.of(ends) + random_.between(-1, 1);
  else if (random_.percent(50))
    now += duration();
  else
    now += random_.between(0, 700);
  if (random_.percent(2)) now = now_ - duration();
  if (now_ == 0 && random_.percent(70)) now = 1000000;
  if (random_.percent(1)) now = kTimeLimit / 2 + random_.between(0, 1000);
  return core::SetClock{std::clamp<std::int64_t>(now, 0, kTimeLimit - 1)};
}

core::Event EventSource::entropy() {
  core::SupplyEntropy event;
  for (std::size_t i = random_.below(5); i > 0; --i)
    event.random_numbers.push_back(random_.int32_edge());
  if (random_.percent(35)) event.shuffle = random_.some(names_.brokers, 80);
  return event;
}

core::Event EventSource::cursor() {
  core::SetCursor event;
  event.slot = slot();
  event.value = random_.int32_edge();
  const bool of_pick = !strict() && offered("pick") && random_.percent(20);
  if (of_pick)
    event.slot = 0;
  else
    event.topic = random_.percent(96) && !routes_.empty() ? routes_.begin()->first
                                                          : random_.of(names_.topics);
  if (!of_pick && !routes_.contains(*event.topic)) return route();
  return event;
}

core::Event EventSource::route() {
  core::SetRoute event;
  event.topic = random_.of(names_.topics);
  const auto old = routes_.find(event.topic);
  if (random_.percent(4)) {
    event.failure = random_.of(
        std::vector{core::RouteQueryFailure::unknown_topic, core::RouteQueryFailure::timed_out});
    return event;
  }
  const bool follows = old != routes_.end() && random_.percent(50);
  if (follows)
    event.route = strict() ? next_route(random_, old->second) : changed_route(random_, old->second);
  else
    event.route = random_route(random_, names_);
  if (random_.percent(8))
    event.default_queue_nums = static_cast<std::int32_t>(random_.between(0, 5));
  return event;
}

core::Event EventSource::validate() { return random_message(random_); }

core::Event EventSource::select() {
  core::Select event;
  event.topic =
      random_.percent(75) && !routes_.empty() ? routes_.begin()->first : random_.of(names_.topics);
  if (!routes_.contains(event.topic) && !random_.percent(10))
    event.topic = routes_.empty() ? "T1" : routes_.begin()->first;
  event.slot = slot();
  if (strict()) {
    if (random_.percent(50)) event.tried = random_.some(names_.brokers, 40);
    if (random_.percent(15)) event.refused = random_.some(names_.brokers, 40);
    return event;
  }
  if (random_.percent(60)) event.last = broker();
  if (choices().fallback == core::Fallback::tiers) event.reset = random_.percent(20);
  return event;
}

core::Event EventSource::observe() { return strict() ? strict_observation() : java_observation(); }

core::Event EventSource::java_observation() {
  core::Observe event;
  event.broker = broker();
  const std::int64_t latency = random_.percent(70) ? duration() : random_.between(-3, 60);
  event.sent = std::clamp<std::int64_t>(now_ - latency, 0, kTimeLimit - 1);
  event.isolation = random_.percent(40);
  event.reachable = random_.percent(60);
  event.what =
      *event.isolation ? core::ObservationKind::connect_refused : core::ObservationKind::answer;
  return event;
}

core::Event EventSource::strict_observation() {
  core::Observe event = random_observation();
  event.broker = broker();
  const std::int64_t latency = random_.percent(50) ? duration() : random_.between(-3, 60);
  event.sent = std::clamp<std::int64_t>(now_ - latency, 0, kTimeLimit - 1);
  return event;
}

core::Event EventSource::detect() {
  if (strict() || !choices().detector) return core::Inspect{};
  core::Detect event;
  event.resolved = random_.some(names_.brokers, 85);
  event.alive = random_.some(names_.brokers, 50);
  return event;
}

core::Event EventSource::remove() { return core::Remove{broker()}; }

core::Event EventSource::turn_switch() { return core::TurnSwitch{random_.percent(60)}; }

core::Event EventSource::pick() {
  if (strict()) return core::Inspect{};
  return core::Pick{};
}

void EventSource::track(const core::Event& event, const core::Outcome& outcome) {
  if (const auto* clock = std::get_if<core::SetClock>(&event)) now_ = clock->now;
  if (const auto* route = std::get_if<core::SetRoute>(&event);
      route != nullptr && route->route && std::holds_alternative<core::Published>(outcome))
    routes_[route->topic] = *route->route;
  std::optional<std::int32_t> slot;
  if (const auto* begin = std::get_if<core::Begin>(&event)) {
    slot = begin->slot;
    send_topics_[*slot] = begin->message.topic.value_or("");
  }
  if (const auto* route = std::get_if<core::SetRoute>(&event); route != nullptr && route->for_send)
    slot = route->slot;
  if (const auto* observe = std::get_if<core::Observe>(&event);
      observe != nullptr && !observe->broker)
    slot = observe->slot;
  if (const auto* timer = std::get_if<core::Timer>(&event)) slot = timer->slot;
  if (const auto* observe = std::get_if<core::Observe>(&event);
      slot && observe != nullptr && observe->what != core::ObservationKind::handed_off) {
    std::set<std::int32_t>& open = open_attempts_[*slot];
    if (!open.empty()) open.erase(observe->attempt != 0 ? observe->attempt : *open.rbegin());
  }
  if (slot) track_action(*slot, outcome);
}

void EventSource::track_action(std::int32_t slot, const core::Outcome& action) {
  const auto* waiting = std::get_if<core::Waiting>(&action);
  const auto* attempt = std::get_if<core::Attempt>(&action);
  const auto* route_query = std::get_if<core::RouteQuery>(&action);
  if (waiting == nullptr && attempt == nullptr && route_query == nullptr) {
    sends_.erase(slot);
    ends_.erase(slot);
    open_attempts_.erase(slot);
    return;
  }
  if (strict())
    ends_[slot] = now_ + (waiting != nullptr   ? waiting->limit
                          : attempt != nullptr ? attempt->limit
                                               : route_query->limit);
  if (strict() && attempt != nullptr) open_attempts_[slot].insert(attempt->attempt);
  if (strict() || waiting == nullptr) sends_.insert_or_assign(slot, action);
}

}  // namespace sidestep::proptests
