#include "proptests/generators/edge_cases.h"

#include <map>
#include <string>
#include <type_traits>
#include <vector>

#include "spec/format/words.h"

namespace sidestep::proptests {

using namespace core;
using support::Random;

namespace {

/// Moments are below it.
constexpr std::int64_t kEndOfTime = std::int64_t{1} << 61;

/// Replaces one part of an event by a value that is rare or not allowed.
class EventMutator {
 public:
  explicit EventMutator(Random& random) : random_(random) {}

  void operator()(SetClock& event) {
    event.now = random_.of<std::int64_t>({0, -1, kEndOfTime, kEndOfTime - 1, kEndOfTime - 3000});
  }
  void operator()(SupplyEntropy& event) { event.shuffle = brokers(); }
  void operator()(SetCursor& event) {
    if (random_.percent(50)) event.topic.reset();
    mutate_slot(event.slot);
  }
  void operator()(TurnSwitch&) {}
  void operator()(SetRoute& event) {
    switch (random_.below(7)) {
      case 0: event.topic = topic(); break;
      case 1: mutate_slot(event.slot); break;
      case 2: event.for_send = !event.for_send; break;
      case 3:
        event.route.reset();
        event.failure = random_.of(all_of<RouteQueryFailure>());
        break;
      case 4: event.default_queue_nums = random_.of<std::int32_t>({4, 1, 8, 0, -1}); break;
      default:
        if (event.route) mutate(*event.route);
    }
  }
  void operator()(Validate& event) {
    event = random_message(random_);
    if (random_.percent(50)) event.max_message_size = random_.of<std::int64_t>({10, 4194304});
    if (random_.percent(50))
      event.body_size = random_.of<std::int64_t>({1, 0, 10, 11, 4194304, 4194305});
  }
  void operator()(Begin& event) {
    switch (random_.below(7)) {
      case 0: mutate_slot(event.slot); break;
      case 1: (*this)(event.message); break;
      case 2: event.timeout = span(); break;
      case 3: event.cap = span(); break;
      case 4:
        event.retries = random_.of<std::int32_t>({-1, -2, 1000, 1001, INT32_MAX, INT32_MIN});
        break;
      case 5: event.message.topic = topic(); break;
      default: event.queue = QueueName{broker(), static_cast<std::int32_t>(random_.below(4))};
    }
  }
  void operator()(Select& event) {
    switch (random_.below(6)) {
      case 0: event.topic = topic(); break;
      case 1: mutate_slot(event.slot); break;
      case 2: event.last = broker(); break;
      case 3: event.reset = !event.reset; break;
      case 4: event.tried = brokers(); break;
      default: event.refused = brokers();
    }
  }
  void operator()(Observe& event) {
    switch (random_.below(10)) {
      case 0: event.broker = broker(); break;
      case 1: event.broker.reset(); break;
      case 2: mutate_slot(event.slot); break;
      case 3: event.sent = random_.of<std::int64_t>({-1, 0, event.sent + 1000, kEndOfTime}); break;
      case 4: event.what = random_.of(all_of<ObservationKind>()); break;
      case 5: event.explicit_queue = !event.explicit_queue; break;
      case 6: event.attempt = random_.of<std::int32_t>({-1, 0, 1, 2, 3}); break;
      case 7: mutate_flag(event.isolation); break;
      case 8: mutate_flag(event.reachable); break;
      default:
        event.isolation.reset();
        event.reachable.reset();
        event.what = random_.of(all_of<ObservationKind>());
    }
  }
  void operator()(Timer& event) { mutate_slot(event.slot); }
  void operator()(Detect& event) {
    event.resolved = brokers();
    event.alive = brokers();
  }
  void operator()(Remove& event) { event.broker = broker(); }
  void operator()(Pick&) {}
  void operator()(Inspect&) {}

 private:
  void mutate(RouteData& route) {
    static const std::vector<std::string> kOrderConfs = {
        "a:4;;b:2", "a::2",  "a:2147483648", "a:70000", "a:1;b:-",
        "a:+-1",    "a:++1", "b:1:;a:2",     ":",       ""};
    const auto change_one = [&](auto& parts, auto change) {
      if (parts && !parts->empty()) change((*parts)[random_.below(parts->size())]);
    };
    switch (random_.below(8)) {
      case 0: route.order_topic_conf = random_.of(kOrderConfs); break;
      case 1: route.queue_datas.reset(); break;
      case 2: route.broker_datas.reset(); break;
      case 3:
        change_one(route.queue_datas, [](QueueData& data) { data.broker_name.reset(); });
        break;
      case 4:
        change_one(route.queue_datas, [&](QueueData& data) {
          data.write_queue_nums = random_.of<std::int32_t>({0, -1, 70000});
        });
        break;
      case 5:
        change_one(route.broker_datas, [](BrokerData& data) { data.broker_name.reset(); });
        break;
      case 6:
        change_one(route.broker_datas, [](BrokerData& data) { data.broker_addrs.reset(); });
        break;
      default:
        route.topic_queue_mapping.emplace();
        for (const std::string& name : brokers())
          (*route.topic_queue_mapping)[name] = mapping(name);
    }
  }
  QueueMapping mapping(const std::string& name) {
    QueueMapping part{name, random_.of<std::string>({"__global__", "s1", "s2"}),
                      random_.between(-2, 2), random_.of<std::int32_t>({3, 4, 1, 0, -1, 70000}),
                      std::nullopt};
    if (random_.percent(5)) part.bname.reset();
    if (random_.percent(5)) part.scope.reset();
    if (random_.percent(5)) return part;
    part.curr_id_map.emplace();
    for (std::size_t left = random_.below(4); left > 0; --left)
      (*part.curr_id_map)[static_cast<std::int32_t>(random_.between(-1, 4))] = 0;
    return part;
  }
  void mutate_slot(std::int32_t& slot) { slot = random_.of<std::int32_t>({-1, 0, 1, 2}); }
  void mutate_flag(std::optional<bool>& flag) {
    flag = flag ? std::nullopt : std::optional(random_.percent(50));
  }

  template <class E>
  static std::vector<E> all_of() {
    std::vector<E> all;
    for (const auto& [value, text] : kWords<E>) all.push_back(value);
    return all;
  }
  std::int64_t span() {
    return random_.of<std::int64_t>(
        {-1, 0, 1, kEndOfTime, kEndOfTime - 1, -kEndOfTime, INT64_MAX, INT64_MIN});
  }
  std::string topic() { return random_.of<std::string>({"T1", "T2", "T3"}); }
  /// The order of these names is not that of their hashes; "d" and "D" share a bucket of Java's
  /// table.
  std::string broker() {
    return random_.of<std::string>({"a", "b", "c", "d", "D", "a10", "a2", "é", ""});
  }
  std::vector<std::string> brokers() {
    std::vector<std::string> names;
    for (std::size_t left = random_.below(6); left > 0; --left) names.push_back(broker());
    return names;
  }

  Random& random_;
};

/// An event of a kind that this rule's clients may not have.
Event any_kind(Random& random) {
  return random.of<Event>(
      {Pick{}, Detect{}, Observe{}, Timer{}, SetCursor{}, Inspect{}, SetRoute{}});
}

const GenerateOptions& all_events(const Rule& rule) {
  static const auto kOptions = [] {
    std::map<const Rule*, GenerateOptions> all;
    for (const Rule& each : rules())
      all[&each] = {&each, {spec::kEventWords.begin(), spec::kEventWords.end()}};
    return all;
  }();
  return kOptions.at(&rule);
}

}  // namespace

Settings edge_case_settings(Random& random, const Rule& rule) {
  Settings settings = random_settings(random, rule);
  if (!random.percent(25)) return settings;
  settings.latency_switch = random.percent(50);
  settings.detector = random.percent(50);
  settings.latency_table = random.of<LatencyTable>(
      {{{0, 50, 50}, {10, 0, 700}}, {{}, {}}, {{0, 3000}, {0, kEndOfTime - 1}}});
  if (rule.strict()) settings.tolerance = random.of<std::int64_t>({1, 50, 1000000});
  return settings;
}

EdgeCaseEvents::EdgeCaseEvents(Random& random, const Rule& rule, const Settings& settings)
    : random_(random), source_(random, all_events(rule), settings) {}

Event EdgeCaseEvents::draw() {
  Event event = random_.percent(4) ? any_kind(random_) : source_.draw();
  if (random_.percent(20)) std::visit(EventMutator(random_), event);
  return event;
}

spec::Case edge_case(Random& random, const Rule& rule, std::size_t length) {
  spec::Case c;
  c.settings = edge_case_settings(random, rule);
  EdgeCaseEvents source(random, rule, c.settings);
  while (c.events.size() < length) {
    c.events.push_back(source.draw());
    source.step(c.events.back());
  }
  return c;
}

}  // namespace sidestep::proptests
