// core/modern.h against the row of 5.2.0, which the vectors tie to the published jars. Each call
// starts in a random state, and both must give the same result and the same next state.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>

#include <algorithm>

#include "core/modern.h"
#include "core/releases/select.h"
#include "core/rule.h"
#include "proptests/any.h"

namespace sidestep::proptests {
namespace {

/// One random state, in the types of the header and in those of core/releases.
struct HeaderAndRow {
  static constexpr core::BrokerId kBrokerCount = 4;
  const core::SelectionChoices& choices = core::find_rule("modern")->selection->choices;
  const core::Millis now = any_of({0, 50000});
  std::vector<core::Queue> list;
  core::modern::FaultItem items[kBrokerCount];
  core::JavaFaultItem row_items[kBrokerCount];
  const core::JavaFaultTable row_table{row_items, kBrokerCount};
  core::modern::MQFaultStrategy header;

  HeaderAndRow() {
    for (std::int32_t id = any_below(7); id >= 0; --id)
      list.push_back({any_below(kBrokerCount), id});
    for (core::BrokerId b = 0; b < kBrokerCount; ++b) {
      if (any_below(4) == 0) continue;
      const core::Millis end = core::max(0, now + any_of({-1, 0, 1, 2000, 5500, 40000}));
      items[b] = {true, any_below(3), end, any_bool()};
      row_items[b] = {end, items[b].current_latency, 0, true, items[b].reachable};
    }
    header.latency_fault_tolerance = {items, kBrokerCount};
    header.tp_info = {list.data(), static_cast<std::int32_t>(list.size()), {any_counter()}};
    header.send_latency_fault_enable = any_below(4) > 0;
  }

  void assert_same_items() const {
    for (core::BrokerId b = 0; b < kBrokerCount; ++b) {
      RC_ASSERT(items[b].present == row_items[b].present);
      RC_ASSERT(items[b].current_latency == row_items[b].latency);
      RC_ASSERT(items[b].start_timestamp == row_items[b].isolated_until);
      RC_ASSERT(header.latency_fault_tolerance.is_reachable(b) == row_items[b].reachable);
      RC_ASSERT(header.latency_fault_tolerance.is_available(b, now) ==
                core::available(row_items[b], now, choices.availability));
    }
  }

  // A selection of the row reports its steps. Nobody reads them here.
  void rule(core::JavaReason) {}
  void probe(std::int32_t, std::uint32_t, core::JavaReason) {}
};

RC_GTEST_PROP(ModernRow, selects_like_the_header, ()) {
  HeaderAndRow both;
  const std::int32_t random_number = any_counter();
  const core::JavaSelectionRequest request{
      .now = both.now,
      .cursor = {both.header.tp_info.send_which_queue.value, true},
      .pick_cursor = {},
      .random_numbers = {&random_number, 1},
      .last = any_bool() ? core::kNoBroker : any_below(both.kBrokerCount),
      .reset = any_bool(),
      .latency_switch = both.header.send_latency_fault_enable};
  const core::JavaSelectionResult expected = core::select_java(
      {{both.list.data(), static_cast<std::uint32_t>(both.list.size())}, both.row_table, {}, {}},
      request, both.choices, both);
  const std::int32_t position =
      both.header.select_one_message_queue(request.last, request.reset, random_number, both.now);
  RC_ASSERT(static_cast<std::uint32_t>(position) == expected.position);
  RC_ASSERT(both.header.tp_info.send_which_queue.value == expected.cursor.value);
  both.assert_same_items();
}

RC_GTEST_PROP(ModernRow, updates_like_the_header, ()) {
  HeaderAndRow both;
  core::JavaLatencyTable table = core::kJavaShortLatencyTable;
  const core::Millis latencies[] = {100, 10000, 10001}, durations[] = {2000, 1, 0};
  if (any_below(4) == 0) {
    table.latency = both.header.latency_max = latencies;
    table.isolation = both.header.not_available_duration = durations;
    table.size = std::size(latencies);
    both.header.levels = std::ssize(latencies);
  }
  const core::BrokerId broker = any_below(both.kBrokerCount);
  const core::Millis latency = table.latency[any_below(table.size)] - any_below(2);
  const core::JavaUpdate update{both.now, latency, any_bool(), any_bool()};
  if (both.header.send_latency_fault_enable)
    both.row_items[broker] =
        update_java(both.row_items[broker], update, table, both.choices.update);
  both.header.update_fault_item(broker, latency, update.isolation, update.reachable, both.now);
  both.assert_same_items();
}

RC_GTEST_PROP(ModernRow, picks_like_the_header, ()) {
  const HeaderAndRow both;
  std::vector<std::uint32_t> lots;
  std::vector<core::BrokerId> order;
  for (core::BrokerId b = 0; b < both.kBrokerCount; ++b) {
    lots.push_back(any_below(8U));
    if (both.items[b].present) order.push_back(b);
  }
  std::ranges::sort(order, {}, [&](core::BrokerId b) { return std::pair(lots[b], b); });
  const core::TableOrder shuffled{order.data(), static_cast<std::uint32_t>(order.size())};
  RC_ASSERT(both.header.latency_fault_tolerance.pick_one_at_least(lots.data()) ==
            core::pick(both.row_table, shuffled, {}, {}, both.now, both.choices).broker);
}

}  // namespace
}  // namespace sidestep::proptests
