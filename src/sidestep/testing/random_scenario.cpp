// Turns bytes into a scenario.
#include <algorithm>

#include "sidestep/support/byte_random.h"
#include "sidestep/testing/scenario.h"

namespace sidestep::testing {

namespace {

/// Some steps repeat a selection for each queue many times, so they leave out larger topics.
constexpr std::size_t kMaxQueuesToRepeat = 12;

class Generator {
 public:
  Generator(const support::InputRecord& start, const IsolationRule& rule, bool has_clock)
      : random_(start),
        rule_(rule),
        has_clock_(has_clock),
        scenario_{random_.percent(85), {}},
        cluster_(rule, scenario_.send_latency_fault_enable),
        is_large_(random_.percent(6)),
        percent_of_retries_(random_.of<std::size_t>({0, 40, 80})) {
    topics_.resize(random_.of<std::size_t>({1, 1, 1, 2, 2, 3}));
    for (const std::string& topic : topics_) add(any_route(topic));
  }

  void add_step(const support::InputRecord& bytes) {
    random_.read(bytes);
    const std::uint64_t kind = random_.below(100);
    if (kind < 10)
      isolate_a_whole_topic();
    else if (kind < 45)
      add(any_update(any_broker()));
    else if (kind < 60 && has_clock_)
      wait_and_select();
    else if (kind >= 60 && kind < 66)
      add(any_route(random_.of(topics_)));
    else if (kind >= 66 && kind < 74)
      add(Select{random_.of(topics_), any_last_broker()});
    else if (kind >= 86)
      change_a_route_in_use();
    else
      add_rounds();
  }

  Scenario finish() {
    add_rounds();
    // These take many calls or hide later updates, so each comes at most once, and at the end.
    if (random_.percent(12)) send_between_refreshes();
    if (random_.percent(30)) respond_very_late();
    if (random_.percent(10)) use_many_brokers();
    if (random_.percent(15) && has_clock_) keep_failing();
    return scenario_;
  }

 private:
  void add(const Call& call) {
    cluster_.apply(call);
    scenario_.steps.emplace_back(call);
    if (const auto* update = std::get_if<Update>(&call)) updated_.insert(update->broker);
    if (const auto* route = std::get_if<SetRoute>(&call)) routes_[route->topic] = route->brokers;
  }

  std::vector<std::string> routed_brokers() const {
    std::set<std::string> names;
    for (const auto& route : routes_)
      for (const Broker& broker : route.second) names.insert(broker.name);
    return {names.begin(), names.end()};
  }
  std::string any_broker() { return random_.of(routed_brokers()); }
  std::string any_last_broker() { return random_.percent(percent_of_retries_) ? any_broker() : ""; }

  /// The brokers in the routes, and those of the first `numbers` that may join one, shuffled.
  std::vector<std::string> usable_brokers(int numbers) {
    // A broker that had an update must not return after it has left: see script_of().
    std::vector<std::string> names = routed_brokers();
    for (int number = 0; number < numbers; ++number) {
      const std::string name = broker_name(number);
      if (!updated_.contains(name) && std::ranges::count(names, name) == 0) names.push_back(name);
    }
    random_.shuffle(names);
    return names;
  }

  SetRoute any_route(const std::string& topic) {
    std::vector<std::string> names = usable_brokers(is_large_ ? 17 : 4);
    const std::size_t wanted = is_large_ ? random_.of<std::size_t>({2, 3, 9, 17})
                                         : random_.of<std::size_t>({1, 2, 2, 3, 3, 4});
    names.resize(std::min(names.size(), wanted));
    std::ranges::sort(names);

    SetRoute route{topic, {}};
    const bool has_long_rows = is_large_ && wanted <= 3;
    for (const std::string& name : names) {
      const int queues =
          has_long_rows ? random_.of({1, 16, 33, 70}) : random_.of({1, 1, 2, 2, 3, 4, 8});
      route.brokers.push_back({name, queues});
    }
    return route;
  }

  /// A latency at which the tables begin a level.
  Millis any_level() {
    std::vector<Millis> latencies;
    latencies.reserve(rule_.levels.size());
    for (const auto& level : rule_.levels) latencies.push_back(level.first);
    return latencies.empty() ? kFast : random_.of(latencies);
  }

  Update any_update(const std::string& broker) {
    const bool failed = random_.percent(50);
    const Millis latency = random_.percent(55)
                               ? any_level() + random_.of({0, 0, 1, 400})
                               : random_.of<Millis>({0, kFast, kFast, 60, 100, 100000});
    return {broker, latency, failed, !random_.percent(failed ? 60 : 10)};
  }

  /// Mostly waits until the end of an isolation, or until the ms before it.
  void wait_and_select() {
    std::vector<Millis> times;
    for (const std::string& broker : routed_brokers()) {
      const Millis left = cluster_.isolation_left(broker);
      if (left > 0) times.insert(times.end(), {left - 1, left, left / 2, left + 1000});
    }
    if (times.empty()) times = {1, 1000, 60000, kMaxWait};
    add(Wait{std::clamp<Millis>(random_.of(times), 1, kMaxWait)});
    if (random_.percent(70)) scenario_.steps.emplace_back(Rounds{topics_});
  }

  /// The fallback begins only when all brokers of a topic, or all but one, are isolated.
  void isolate_a_whole_topic() {
    std::vector<Broker> brokers = routes_.at(random_.of(topics_));
    random_.shuffle(brokers);
    if (random_.percent(30)) brokers.pop_back();
    for (const Broker& broker : brokers)
      add(Update{.broker = broker.name, .latency = any_level(), .reachable = random_.percent(50)});
    scenario_.steps.emplace_back(Rounds{topics_, any_last_broker()});
  }

  /// A selector may cache what it knows about a topic, and overlook a route that resembles the
  /// previous one. Two independent random routes rarely do, so this step makes one small change.
  void change_a_route_in_use() {
    const std::string topic = random_.of(topics_);
    std::vector<Broker> brokers = routes_.at(topic);
    // Caches are mostly filled while the topic's own brokers are healthy.
    if (has_clock_ && random_.percent(70)) wait_until_healthy(brokers);
    const std::optional<std::string> newcomer = any_newcomer(brokers);
    add(Select{topic});

    random_.shuffle(brokers);
    const std::uint64_t change = random_.below(100);
    if (change < 50 && newcomer)
      brokers.back().name = *newcomer;
    else if (change < 65 && newcomer)
      brokers.push_back({*newcomer, brokers.back().queues});
    else if (change < 80 && brokers.size() > 1)
      brokers.pop_back();
    else
      std::swap(brokers.front().queues, brokers.back().queues);
    std::ranges::sort(brokers, {}, &Broker::name);
    add(SetRoute{topic, brokers});
    scenario_.steps.emplace_back(Rounds{{topic}});
  }

  Millis longest_isolation(const std::vector<Broker>& brokers) const {
    Millis longest = 0;
    for (const Broker& broker : brokers)
      longest = std::max(longest, cluster_.isolation_left(broker.name));
    return std::min(longest, kMaxWait);
  }

  void wait_until_healthy(const std::vector<Broker>& brokers) {
    if (const Millis longest = longest_isolation(brokers); longest > 0) add(Wait{longest});
  }

  /// A broker that is not one of these. Mostly it has just had an update as part of another topic.
  std::optional<std::string> any_newcomer(const std::vector<Broker>& brokers) {
    std::vector<std::string> names = usable_brokers(is_large_ ? 18 : 6);
    for (const Broker& broker : brokers) std::erase(names, broker.name);
    if (names.empty()) return std::nullopt;
    if (random_.percent(85)) {
      add(SetRoute{"W", {{names.front(), 1}}});
      add(any_update(names.front()));
    }
    return names.front();
  }

  void add_rounds() {
    Rounds rounds{topics_, any_last_broker(), random_.percent(15) ? any_broker() : ""};
    if (random_.percent(60)) rounds.topics = {random_.of(topics_)};
    if (!rounds.responding.empty()) {
      updated_.insert(rounds.responding);
      cluster_.apply(Update{rounds.responding, kFast});
    }
    scenario_.steps.emplace_back(rounds);
  }

  void send_between_refreshes() {
    const std::string topic = random_.of(topics_);
    if (queues_of(routes_.at(topic)).size() <= kMaxQueuesToRepeat)
      scenario_.steps.emplace_back(Rounds{.topics = {topic}, .refreshes = true});
  }

  void respond_very_late() {
    const std::string topic = random_.of(topics_);
    const std::vector<Broker>& brokers = routes_.at(topic);
    if (has_clock_) wait_until_healthy(brokers);
    const Millis latency = kOverflowingLatencies[random_.below(kOverflowingLatencies.size())];
    add(Update{random_.of(brokers).name, latency});
    scenario_.steps.emplace_back(Rounds{{topic}});
  }

  void use_many_brokers() {
    const SetRoute route{"M", numbered_brokers(random_.of({kAbove32, kAbove64}))};
    add(route);
    const auto percent_of_failures = random_.of<std::size_t>({10, 50, 95});
    for (const Broker& broker : route.brokers) {
      const bool fails = broker == route.brokers.back() || random_.percent(percent_of_failures);
      add(Update{broker.name, kFast, fails});
    }
    scenario_.steps.emplace_back(Rounds{{route.topic}});
  }

  /// A long outage: a broker has the same fault whenever its isolation has ended.
  void keep_failing() {
    const std::string topic = random_.of(topics_);
    const std::vector<Broker>& brokers = routes_.at(topic);
    const std::size_t queues = queues_of(brokers).size();
    if (queues > kMaxQueuesToRepeat) return;
    const Update fault{random_.of(brokers).name, any_level(), /*failed=*/random_.percent(70)};
    cluster_.apply(fault);
    Repeat outage{{Wait{longest_isolation(brokers)}, fault}, random_.of({kAbove32, kAbove64})};
    outage.turn.insert(outage.turn.end(), queues, Select{topic});
    scenario_.steps.emplace_back(outage);
  }

  support::ByteRandom random_;
  const IsolationRule& rule_;
  bool has_clock_;
  Scenario scenario_;
  Cluster cluster_;
  bool is_large_;  ///< up to 17 brokers, or up to 70 queues on a broker
  std::size_t percent_of_retries_;
  std::vector<std::string> topics_{"T", "U", "V"};
  std::map<std::string, std::vector<Broker>> routes_;
  std::set<std::string> updated_;
};

}  // namespace

Scenario scenario_of(support::InputReader bytes, const IsolationRule& rule, bool has_clock) {
  Generator generator(bytes.next(), rule, has_clock);
  while (!bytes.ended()) generator.add_step(bytes.next());
  return generator.finish();
}

Scenario random_scenario(support::Random& random, const IsolationRule& rule, bool has_clock) {
  std::vector<std::uint8_t> bytes(4 * (2 + random.below(10)));
  for (std::uint8_t& byte : bytes) byte = static_cast<std::uint8_t>(random.below(256));
  return scenario_of({bytes.data(), bytes.size()}, rule, has_clock);
}

}  // namespace sidestep::testing
