// The statements about core/classic.h on random histories.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>

#include <random>

#include "proptests/classic_statements.h"

namespace sidestep::proptests {
namespace {

std::vector<FourBytes> random_history() {
  const auto step = rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<FourBytes>());
  return *rc::gen::container<std::vector<FourBytes>>(step);
}

/// Checks the statement after which the running test is named.
void check_random_history() {
  const std::string_view name = testing::UnitTest::GetInstance()->current_test_info()->name();
  const auto* statement = std::ranges::find(statements::kAll, name, &statements::Statement::name);
  RC_ASSERT(statement != std::end(statements::kAll));
  bool is_at_stake = false;
  run_classic(random_history(), [&](const Classic& state, ClassicCall call) {
    const statements::Holds holds = statement->holds(state, call);
    is_at_stake = is_at_stake || holds.has_value();
    if (holds == false)
      RC_FAIL(state.to_text() + "\ncall: broker " + std::to_string(call.broker) + ", latency " +
              std::to_string(call.latency) + (call.isolation ? ", failed" : ""));
  });
  RC_TAG(is_at_stake ? "the condition is met" : "the condition is not met");
}

RC_GTEST_PROP(Classic, first_attempts_avoid_isolated_brokers, ()) { check_random_history(); }
RC_GTEST_PROP(Classic, first_attempts_take_turns, ()) { check_random_history(); }
RC_GTEST_PROP(Classic, retries_avoid_the_last_broker, ()) { check_random_history(); }
RC_GTEST_PROP(Classic, updates_isolate_as_the_tables_say, ()) { check_random_history(); }
RC_GTEST_PROP(Classic, selections_only_remove_items, ()) { check_random_history(); }
RC_GTEST_PROP(Classic, picks_from_the_better_half, ()) { check_random_history(); }
RC_GTEST_PROP(Classic, chosen_queue_exists, ()) { check_random_history(); }
RC_GTEST_PROP(Classic, available_brokers_take_turns, ()) { check_random_history(); }

TEST(Classic, an_injected_bug_makes_each_statement_false) {
  for (const statements::Statement& statement : statements::kAll) {
    std::mt19937_64 random(1);
    bool is_false = false;
    for (int history = 0; history < 500 && !is_false; ++history) {
      run_classic(random_bytes(random), [&](Classic state, ClassicCall call) {
        state.bug = statement.false_with;
        is_false = is_false || statement.holds(state, call) == false;
      });
    }
    EXPECT_TRUE(is_false) << statement.name;
  }
}

}  // namespace
}  // namespace sidestep::proptests
