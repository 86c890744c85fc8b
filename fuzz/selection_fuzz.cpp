// Selections and fault items: the rule alone must keep its promises (docs/properties.md). Above all, an isolated broker is never chosen
// while an alternative exists.
#include <algorithm>

#include "core/java/select.h"
#include "core/java/selection_rows.h"
#include "fuzz/selection_state.h"

using namespace sidestep::core;
using namespace sidestep::fuzz;

namespace {

/// Fault 1: a confirmation does not count for a failing broker.
void observe(SelectionState& state, const InputRecord& record) {
  const auto [broker, what, code, sent] = state.observation_of(record);
  const AttemptResult result = result_of(what, code);
  const Millis latency = state.now.time - sent;
  FaultItem& item = state.items[broker];
  item = record_attempt(item, {sent, state.now.selections});
  if (what == What::handed_off) return;
  const bool overlooked = planted == 1 && result == AttemptResult::stored && is_failing(item);
  item = record_result(item, overlooked ? AttemptResult::neutral : result, latency, state.now.time);

  const Millis threshold = threshold_of(state.view());
  const bool isolated = is_isolated(item, threshold, state.now);
  require(!isolated || result != AttemptResult::stored || latency > kDefaultTolerance, "a quick confirmation does not end an isolation");
  require(!is_isolated(item, threshold, {item.attempted_at + 30000, item.selections + 30}), "an isolation does not end");
}

/// [ST-14] Walks through the turn from the cursor, without the arithmetic and the shortcut of the core.
void check_choice(const SelectionState& state, std::uint32_t cursor, std::uint32_t chosen) {
  const SelectionView view = state.view();
  const Millis threshold = threshold_of(view);
  const auto is_candidate = [&](BrokerId b) { return !state.marks[b].excluded; };
  const auto is_available = [&](BrokerId b) { return !is_isolated(state.items[b], threshold, state.now); };
  if (chosen == kNoPosition)
    return require(std::ranges::none_of(state.queues, is_candidate, &Queue::broker), "no queue is chosen although there is a candidate");
  require(chosen < view.turn.size && is_candidate(state.broker_at(chosen)), "the chosen queue is no queue of a candidate");

  const BrokerId taken = state.broker_at(chosen);
  bool is_available_somewhere = false;
  for (BrokerId b = 0; b < state.brokers; ++b) {
    const bool is_alternative = is_candidate(b) && state.marks[b].tried == 0 && is_available(b);
    require(!is_alternative || is_available(taken), "an isolated broker is chosen while an alternative exists");
    require(!is_candidate(b) || state.marks[b].tried >= state.marks[taken].tried, "a send returns to a broker too early");
    is_available_somewhere = is_available_somewhere || is_available(b);
  }
  require(is_available_somewhere, "all brokers are isolated");
  for (std::uint32_t place = cursor; place != chosen; place = (place + 1) % view.turn.size) {
    const BrokerId passed = state.broker_at(place);
    require(passed != taken && (view.is_retry || !is_candidate(passed) || !is_available(passed)), "a healthy queue loses its share");
  }
}

/// Makes a selection. The send may then try the broker, and the broker may refuse the message.
/// Fault 2: at the start of the turn, no broker has a fault item. Fault 3: a send forgets where it has been. Fault 4: the last place of the
/// turn is left out.
void select(SelectionState& state, const InputRecord& record) {
  static constexpr FaultItem kNewItems[SelectionState::kMaxBrokers];
  static constexpr Mark kNoMarks[SelectionState::kMaxBrokers];
  SelectionView view = state.view();
  const std::uint32_t cursor = place_of(state.cursor, view.turn.size);
  if (planted == 2 && cursor == 0) view.table = kNewItems;
  if (planted == 3) view.marks = kNoMarks;
  const std::uint32_t chosen = select_strict(view, planted == 4 && cursor + 1 == view.turn.size ? 0 : cursor).place;
  check_choice(state, cursor, chosen);
  if (chosen == kNoPosition) return;
  state.cursor = static_cast<std::int32_t>(chosen + 1);
  ++state.now.selections;
  Mark& mark = state.marks[state.broker_at(chosen)];
  if ((record.x & 1U) != 0) mark.tried = ++state.attempts;
  if ((record.x & 6U) == 6) mark.excluded = true;
}

/// The newest Java client chooses a queue of the list, too. It also avoids isolated brokers as long as its index does not wrap.
void select_as_java(const SelectionState& state, const InputRecord& record) {
  static constexpr SelectionChoices kNewest = selection_row::r5_2_0();
  const Millis threshold = threshold_of(state.view());
  const auto is_available = [&](BrokerId b) { return !is_isolated(state.items[b], threshold, state.now); };
  JavaFaultItem items[SelectionState::kMaxBrokers];
  for (BrokerId b = 0; b < state.brokers; ++b)
    items[b] = {.isolated_until = is_available(b) ? 0 : kTimeEnd - 1, .reachable = !is_failing(state.items[b])};
  JavaSelectionRequest request;
  request.now = state.now.time;
  request.cursor = {record.x, true};
  request.last = record.target % state.brokers;
  NoTrace trace;
  const JavaSelectionView view{{state.queues.data(), state.turn.view().size}, {items, state.brokers}, {}, nullptr};
  const JavaSelectionResult selection = select_java(view, request, kNewest, trace);
  require(selection.fault == JavaFault::none && std::ranges::count(state.queues, selection.queue) == 1,
          "Java chooses no queue of the list");
  for (BrokerId b = 0; b < state.brokers; ++b)
    if (b != request.last && is_available(b))
      require(selection.queue.broker != request.last && is_available(selection.queue.broker),
              "Java chooses the last or an isolated broker");
}

void run(SelectionState& state, const InputRecord& record) {
  switch (record.kind % 8) {
    case 0:
    case 1:
    case 2: return observe(state, record);
    case 3: return state.pass_time(record);
    case 4: return record.kind == 252 ? select_as_java(state, record) : state.begin_send(record);
    default: return select(state, record);
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  InputReader input(data, size);
  SelectionState state(input.next());
  while (!input.ended()) run(state, input.next());
  return 0;
}
