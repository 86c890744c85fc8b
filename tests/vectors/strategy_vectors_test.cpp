// Runs the shipped selection and exact vectors on the public classes.
#include <gtest/gtest.h>

#include "sidestep/fault_strategy.h"
#include "sidestep/testing/calls.h"
#include "tools/common/files.h"
#include "tools/vectors/steps.h"

namespace sidestep::testing::vectors {
namespace {

using std::chrono::milliseconds;

template <class Rule>
class PublicSubject {
 public:
  PublicSubject(const json::value& options, std::uint32_t seed)
      : random_(detail::random_source(seed)),
        strategy_({.latency_max = levels(options, "latencyMax"),
                   .not_available_duration = levels(options, "notAvailableDuration"),
                   .random = [this] { return random_(); }}) {
    if (const json::value* on = options.as_object().if_contains("sendLatencyFaultEnable"))
      strategy_.set_send_latency_fault_enable(on->as_bool());
  }

  std::optional<json::value> execute(const json::value& step) {
    const auto call = member<std::string>(step, "call");
    const auto broker = member_or<std::string>(step, "broker", "");
    const auto topic = member_or<std::string>(step, "topic", "");
    LatencyFaultTolerance<Rule>& table = strategy_.latency_fault_tolerance();
    if (call == "isAvailable") return table.is_available(broker, now_);
    if constexpr (kIsModern) {
      if (call == "isReachable") return table.is_reachable(broker);
    }
    if (call == "pickOneAtLeast") return json::value_from(table.pick_one_at_least(now_));
    if (call == "select")
      return json::value_from(::testing::PrintToString(select(topics_.at(topic), step)));
    if (call == "route") {
      const auto route = member<Route>(step, "writeQueueNums");
      topics_.try_emplace(topic, strategy_, route).first->second.set_route(route);
    }
    if (call == "update") update(broker, step);
    if (call == "wait") now_ += milliseconds(step.at("ms").as_int64());
    if (call == "remove") table.remove(broker);
    if (call == "setEnabled") strategy_.set_send_latency_fault_enable(member<bool>(step, "value"));
    if (call == "setCounter") topics_.at(topic).set_send_which_queue(member<int>(step, "value"));
    if (call == "setRandom") random_ = [value = member<int>(step, "value")] { return value; };
    return std::nullopt;
  }

 private:
  static constexpr bool kIsModern = std::same_as<Rule, Modern>;

  static LatencyLevels levels(const json::value& options, const char* name) {
    if (!options.as_object().contains(name)) return std::nullopt;
    const auto numbers = member<std::vector<std::int64_t>>(options, name);
    return std::vector<milliseconds>(numbers.begin(), numbers.end());
  }

  MessageQueue select(TopicPublishInfo<Rule>& topic, const json::value& step) {
    const auto last = member_or<std::string>(step, "lastBroker", "");
    if constexpr (kIsModern)
      return strategy_.select_one_message_queue(topic, last, member_or(step, "resetIndex", false),
                                                now_);
    else
      return strategy_.select_one_message_queue(topic, last, now_);
  }

  void update(const std::string& broker, const json::value& step) {
    const milliseconds latency(step.at("latencyMs").as_int64());
    const bool isolation = member<bool>(step, "isolation");
    if constexpr (kIsModern)
      strategy_.update_fault_item(broker, latency, isolation, member<bool>(step, "reachable"),
                                  now_);
    else
      strategy_.update_fault_item(broker, latency, isolation, now_);
  }

  detail::RandomSource random_;
  MQFaultStrategy<Rule> strategy_;
  std::map<std::string, TopicPublishInfo<Rule>> topics_;
  Time now_{milliseconds(kClockStartMs)};
};

template <class Rule>
void check_steps(const std::string& name, std::uint32_t runs,
                 const std::string& skipped_flag = "") {
  const json::array cases = json::parse(common::read_file(VECTORS + name)).at("cases").as_array();
  ASSERT_FALSE(cases.empty());
  for (const json::value& test : cases) {
    if (test.as_object().contains("javaRelease")) continue;  // neither classic nor modern
    if (member<Names>(test, "flags").contains(skipped_flag)) continue;
    const json::array& steps = test.at("steps").as_array();
    for (std::uint32_t seed = 0; seed < runs; ++seed) {
      for (const auto& [i, got] : run_steps(PublicSubject<Rule>(test.at("options"), seed), steps))
        ASSERT_TRUE(meets_expectation(steps[i].as_object(), got))
            << test.at("name") << ": " << steps[i] << " got " << got;
    }
  }
}

TEST(SelectionVectors, Classic) { check_steps<Classic>("classic_selection.json", 1, "JavaFails"); }
TEST(SelectionVectors, Modern) { check_steps<Modern>("modern_selection.json", 1); }

// The option `random` supplies the start of a counter itself, so nothing takes its absolute value.
TEST(ExactVectors, Classic) {
  check_steps<Classic>("classic_exact.json", kStartsPerCase, "NegativeRandom");
}
TEST(ExactVectors, Modern) { check_steps<Modern>("modern_exact.json", kStartsPerCase); }

}  // namespace
}  // namespace sidestep::testing::vectors
