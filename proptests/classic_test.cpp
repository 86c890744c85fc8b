// The statements about core/classic.h on random histories, and that header against the row of
// 4.2.0.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>

#include <random>

#include "core/releases/select.h"
#include "core/rule.h"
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
  play_classic(random_history(), [&](const Classic& state, ClassicCall call) {
    const statements::Holds holds = statement->holds(state, call);
    is_at_stake = is_at_stake || holds.has_value();
    if (holds == false)
      RC_FAIL(state.in_words() + "\ncall: broker " + std::to_string(call.broker) + ", latency " +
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

TEST(Classic, a_planted_fault_makes_each_statement_false) {
  for (const statements::Statement& statement : statements::kAll) {
    std::mt19937_64 random(1);
    bool is_false = false;
    for (int history = 0; history < 500 && !is_false; ++history) {
      play_classic(random_bytes(random), [&](Classic state, ClassicCall call) {
        state.fault = statement.false_with;
        is_false = is_false || statement.holds(state, call) == false;
      });
    }
    EXPECT_TRUE(is_false) << statement.name;
  }
}

// ---- The row of 4.2.0, which the vectors tie to the published jar ----

struct NoTrace {
  void rule(core::JavaReason) {}
  void probe(std::int32_t, std::uint32_t, core::JavaReason) {}
};

/// The same state in the types of core/releases.
struct Row {
  const core::SelectionChoices& choices = core::find_rule("classic")->selection->choices;
  std::vector<core::JavaFaultItem> items;
  std::vector<core::BrokerId> order;

  explicit Row(const Classic& state) {
    for (const core::classic::FaultItem& item : state.items) {
      if (item.present) order.push_back(static_cast<core::BrokerId>(items.size()));
      items.push_back({.isolated_until = item.start_timestamp,
                       .latency = item.current_latency,
                       .present = item.present});
    }
    std::ranges::sort(order, {}, [&](core::BrokerId broker) { return state.lots[broker]; });
  }

  core::JavaFaultTable table() const {
    return {items.data(), static_cast<std::uint32_t>(items.size())};
  }
  core::TableOrder table_order() const {
    return {order.data(), static_cast<std::uint32_t>(order.size())};
  }

  void assert_same_items(Classic& state) const {
    for (core::BrokerId b = 0; b < state.brokers(); ++b) {
      RC_ASSERT(statements::is_same(state.items[b],
                                    {items[b].present, items[b].latency, items[b].isolated_until}));
      RC_ASSERT(state.is_available(b, state.now) ==
                core::available(items[b], state.now, choices.availability));
    }
  }
};

void compare_selection(Classic state, core::BrokerId last) {
  Row row(state);
  std::vector<core::Queue> list = state.list;
  NoTrace trace;
  const core::JavaSelectionResult expected = core::select_java(
      {{list.data(), static_cast<std::uint32_t>(list.size())},
       row.table(),
       row.table_order(),
       state.write_queue_nums.data()},
      {state.now, {state.counter, true}, {state.pick_counter, true}, {}, last, false, state.is_on},
      row.choices, trace);
  if (expected.overwritten != core::kNoPosition) list[expected.overwritten] = expected.queue;
  if (expected.evicted != core::kNoBroker) row.items[expected.evicted] = {};

  const std::size_t position = state.select(last);
  RC_ASSERT(position == expected.position);
  RC_ASSERT(state.list == list);
  RC_ASSERT(state.counter == expected.cursor.value);
  RC_ASSERT(state.pick_counter == expected.pick_cursor.value);
  row.assert_same_items(state);
}

void compare_update(Classic state, ClassicCall call) {
  Row row(state);
  const core::JavaLatencyTable table{state.latency_max.data(), state.not_available_duration.data(),
                                     static_cast<std::uint32_t>(state.latency_max.size()),
                                     core::kJavaLongLatencyTable.error_latency};
  core::JavaFaultItem& item = row.items[call.broker];
  if (state.is_on)
    item = update_java(item, {state.now, call.latency, call.isolation}, table, row.choices.update);
  state.update(call.broker, call.latency, call.isolation);
  row.assert_same_items(state);
}

void compare_pick(Classic state) {
  const Row row(state);
  const core::PickResult expected = core::pick(
      row.table(), row.table_order(), {state.pick_counter, true}, {}, state.now, row.choices);
  const core::BrokerId picked = state.pick();
  RC_ASSERT(picked == expected.broker);
  RC_ASSERT(state.pick_counter == expected.counter.value);
}

RC_GTEST_PROP(Classic, equals_the_row_of_4_2_0, ()) {
  play_classic(random_history(), [](const Classic& state, ClassicCall call) {
    compare_selection(state, core::kNoBroker);
    compare_selection(state, call.broker);
    compare_update(state, call);
    compare_pick(state);
  });
}

static_assert(std::ranges::equal(core::classic::kLatencyMax, core::kJavaLongLatency));
static_assert(std::ranges::equal(core::classic::kNotAvailableDuration, core::kJavaLongIsolation));

}  // namespace
}  // namespace sidestep::proptests
