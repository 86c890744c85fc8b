#include "sidestep/testing/java_release.h"

#include <charconv>
#include <memory>

#include "sidestep/support/random.h"

namespace sidestep::testing {

namespace {

using Version = std::array<std::uint32_t, 3>;

/// The numbers at the start of a name such as 4.9.8, 5.2 or 4.0.0-incubating. A missing one is 0.
std::optional<Version> version_of(std::string_view name) {
  Version version{};
  for (std::size_t i = 0; i < version.size(); ++i) {
    const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), version[i]);
    if (error != std::errc{} && i == 0) return std::nullopt;
    name.remove_prefix(static_cast<std::size_t>(end - name.data()));
    if (!name.starts_with('.')) break;
    name.remove_prefix(1);
  }
  return version;
}

std::string advice_for_unknown(const std::string& name) {
  const std::vector<JavaRelease> releases = java_releases();
  const std::string oldest = releases.front().name, newest = releases.back().name;
  const std::optional<Version> version = version_of(name);
  if (!version)
    return "use classic, modern, round-robin, or a Java release from " + oldest + " to " + newest;
  const auto next = std::ranges::find_if(
      releases, [&](const JavaRelease& release) { return version_of(release.name) >= version; });
  if (next == releases.end()) return "the newest known release is " + newest;
  if (version_of(next->name) == version) return "write " + next->name;
  if (next == releases.begin()) return "the oldest release is " + oldest;
  return "the nearest releases are " + next[-1].name + " and " + next->name;
}

/// Makes the calls of a script on the model.
class JavaStrategy {
 public:
  JavaStrategy(model::Behaviour behaviour, const IsolationRule& rule,
               bool send_latency_fault_enable, support::Random& random)
      : rule_(rule),
        strategy_{behaviour, send_latency_fault_enable,
                  [&random] { return static_cast<std::int32_t>(random.below(1U << 30U)); },
                  [this](const std::string& broker) {
                    return tie_breakers_.try_emplace(broker, strategy_.random()).first->second;
                  }} {}

  void operator()(const SetRoute& route) {
    std::map<std::string, std::int32_t> write_queues;
    for (const Broker& broker : route.brokers) write_queues[broker.name] = broker.queues;
    topics_.insert_or_assign(route.topic, model::Topic(write_queues));
  }

  /// A port's isolation after a failure need not come from its tables, so `rule_` decides.
  void operator()(const Update& update) {
    const Millis time = update.failed ? rule_.after_failure : rule_.after_latency(update.latency);
    strategy_.isolate(update.broker, update.latency, time, update.reachable);
  }

  void operator()(const Wait& wait) { strategy_.now += wait.time; }

  /// As in Java's synchronous send, a retry resets the counter.
  void operator()(const Select& select) {
    tie_breakers_.clear();
    const bool resets = !select.last.empty();
    answers.push_back(name_of(strategy_.select(topics_.at(select.topic), select.last, resets)));
  }

  Answers answers;

 private:
  const IsolationRule& rule_;
  std::map<std::string, std::uint32_t> tie_breakers_;  ///< the shuffle of the current selection
  model::Strategy strategy_;
  std::map<std::string, model::Topic> topics_;
};

}  // namespace

std::vector<JavaRelease> java_releases() {
  std::vector<JavaRelease> releases;
  const auto add = [&](model::Behaviour behaviour, std::initializer_list<const char*> names) {
    for (const char* name : names) releases.push_back({name, behaviour});
  };
  add(model::v4_0_0, {"4.0.0", "4.1.0", "4.2.0", "4.3.0", "4.3.1", "4.3.2", "4.4.0", "4.5.0",
                      "4.5.1", "4.5.2", "4.6.0", "4.6.1", "4.7.0", "4.7.1"});
  add(model::v4_8_0,
      {"4.8.0", "4.9.0", "4.9.1", "4.9.2", "4.9.3", "4.9.4", "4.9.5", "4.9.6", "4.9.7"});
  add(model::v4_9_8, {"4.9.8"});
  add(model::v4_8_0, {"5.0.0", "5.1.0"});
  add(model::v5_1_1, {"5.1.1", "5.1.2", "5.1.3"});
  add(model::v5_1_4, {"5.1.4"});
  add(model::v5_2_0, {"5.2.0", "5.3.0", "5.3.1", "5.3.2", "5.3.3", "5.4.0", "5.5.0", "5.5.1"});
  return releases;
}

JavaRelease java_release(const std::string& name) {
  if (name == "classic") return java_release("4.2.0");
  if (name == "modern") return java_release("5.5.1");
  for (const JavaRelease& release : java_releases())
    if (release.name == name) return release;
  throw InputError(name + ": no such rule; " + advice_for_unknown(name));
}

IsolationRule isolation_rule_of(model::Behaviour behaviour) {
  IsolationRule rule{.levels = default_table(behaviour), .is_modern = behaviour >= model::v5_1_4};
  rule.after_failure = rule.after_latency(latency_of_a_failure(behaviour));
  return rule;
}

PortedRule ported_rule(const std::string& name) {
  if (name == "strict")
    throw InputError("strict: test a port with spec/vectors/strict_selection.json; here, " +
                     advice_for_unknown(name));
  if (name == "round-robin") return {java_release("modern"), {}};  // no defect to inherit
  const JavaRelease release = java_release(name);
  return {release, isolation_rule_of(release.behaviour)};
}

Runner java_runner(model::Behaviour behaviour, const IsolationRule& rule) {
  const auto random = std::make_shared<support::SeededRandom>(1, 0);
  return [behaviour, rule, random](const Script& script) {
    JavaStrategy strategy(behaviour, rule, script.send_latency_fault_enable, *random);
    for (const Call& call : script.calls) std::visit(strategy, call);
    return std::optional(std::move(strategy.answers));
  };
}

}  // namespace sidestep::testing
