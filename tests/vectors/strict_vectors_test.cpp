// Runs the shipped vectors of `strict` on the pure fault table and selection, as a port does.
#include <gtest/gtest.h>

#include "sidestep/strict.h"
#include "tools/common/files.h"
#include "tools/vectors/steps.h"

namespace sidestep::testing::vectors {
namespace {

core::strict::Meaning meaning_in(const json::value& step) {
  const auto name = member<std::string>(step, "outcome");
  for (int number = 0; number < static_cast<int>(AttemptOutcome::written); ++number) {
    const auto what = static_cast<AttemptOutcome>(number);
    if (name_of(what) == name) return core::strict::meaning_of(what, member_or(step, "code", 0));
  }
  throw std::runtime_error("unknown outcome: " + name);
}

core::strict::AttemptStatus status_in(const json::value& tried) {
  using enum core::strict::AttemptStatus;
  if (!tried.as_object().contains("outcome")) return open;
  return meaning_in(tried).remedy == core::strict::Remedy::other_broker ? refused : ended;
}

class StrictSubject {
 public:
  StrictSubject(const json::value& options, core::Millis now) : now_(now) {
    state_.table.tolerance = member_or(options, "tolerance", core::strict::kDefaultTolerance);
    state_.random = [this] { return random_; };
  }

  std::optional<json::value> execute(const json::value& step) {
    const auto call = member<std::string>(step, "call");
    if (call == "select") return select(topic_in(step), log_in(step));
    if (call == "isAvailable")
      return !state_.isolated(topic_in(step), now_).contains(member<std::string>(step, "broker"));
    if (call == "route")
      state_.set_queues(topic_in(step), detail::queues_of(member<Route>(step, "writeQueueNums")));
    if (call == "start") start(step);
    if (call == "update") update(step);
    if (call == "attempt") {
      start(step);
      now_ += member<core::Millis>(step, "latencyMs");
      update(step);
    }
    if (call == "wait") now_ += member<core::Millis>(step, "ms");
    if (call == "setRandom") random_ = member<std::int32_t>(step, "value");
    return std::nullopt;
  }

 private:
  detail::StrictTopic& topic_in(const json::value& step) {
    return state_.add(member<std::string>(step, "topic"))->second;
  }
  core::BrokerId broker_in(const json::value& step) {
    return state_.hold(member<std::string>(step, "broker"));
  }

  core::strict::AttemptLog log_in(const json::value& step) {
    core::strict::AttemptLog log;
    for (const json::value& tried : member_or<json::array>(step, "tried", {}))
      log.attempts.push_back({{broker_in(tried)}, status_in(tried)});
    log.refusals_expire_at = now_ + member_or(step, "refusalsExpireInMs", core::kTimeEnd);
    log.reconnects = member_or(step, "reconnects", false);
    return log;
  }

  void start(const json::value& step) {
    const core::BrokerId broker = broker_in(step);
    state_.table = table_after_start(state_.table, broker, now_);
  }

  void update(const json::value& step) {
    const core::strict::FaultUpdate result{broker_in(step), meaning_in(step).result,
                                           member<core::Millis>(step, "latencyMs")};
    state_.table = update_fault_item(state_.table, result, now_);
  }

  json::value select(detail::StrictTopic& topic, const core::strict::AttemptLog& log) {
    const auto [position, next_cursor] =
        select_for(log, state_.table, topic.rotation, state_.cursor_of(topic), now_);
    if (position == core::strict::kNoPosition) return nullptr;
    topic.cursor = static_cast<std::int32_t>(next_cursor);
    ++state_.table.selections;
    const MessageQueue& queue = topic.route.queues[topic.rotation.entries[position].list_position];
    return json::value_from(::testing::PrintToString(queue));
  }

  detail::StrictState state_;
  std::int32_t random_ = 0;
  core::Millis now_;
};

TEST(StrictVectors, Selection) {
  const json::value file = json::parse(common::read_file(VECTORS "strict_selection.json"));
  const auto start = member<core::Millis>(file, "clockStartMs");
  ASSERT_FALSE(file.at("cases").as_array().empty());
  for (const json::value& test : file.at("cases").as_array()) {
    const json::array& steps = test.at("steps").as_array();
    for (const auto& [i, got] : run_steps(StrictSubject(test.at("options"), start), steps))
      EXPECT_TRUE(meets_expectation(steps[i].as_object(), got))
          << test.at("name") << ": " << steps[i] << " got " << got;
  }
}

}  // namespace
}  // namespace sidestep::testing::vectors
