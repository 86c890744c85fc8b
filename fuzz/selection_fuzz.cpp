// Selections and fault items: the rule alone must keep the promises S1 to S7 of formal/properties/strict.md. So an isolated broker is never
// chosen while the send has a better one.
#include <algorithm>
#include <span>

#include "fuzz/selection_state.h"

using namespace sidestep::core;
using namespace sidestep::fuzz;

namespace {

/// S1, S2 and S5: the position of the queue that must be chosen, found without the core. kNoPosition: there is no candidate.
std::uint32_t expected_position(const SelectionState& state) {
  std::uint32_t strained = 0, best = kNoPosition, lowest = UINT32_MAX;
  const auto all = std::span(state.expected, state.brokers);
  for (const ExpectedHealth& broker : all) strained += broker.health(state.now) > 0 || broker.busy(state.now) ? 1 : 0;
  std::uint32_t ignored = strained > (state.brokers < 10 ? 1 : state.brokers / 5) ? 1 : 0;  // [SE-36]
  if (std::ranges::all_of(all, [&](const ExpectedHealth& broker) { return broker.health(state.now) == 2 || broker.busy(state.now); }))
    ignored = 2;  // [SE-37]
  for (std::uint32_t turn = 0; turn < state.size; ++turn) {
    const std::uint32_t p = (state.start() + turn) % state.size;
    const Mark mark = state.marks[state.queues[p].broker];
    const std::uint32_t health = state.expected[state.queues[p].broker].health(state.now);
    const std::uint32_t rank = mark.refused ? UINT32_MAX : mark.tried * 3 + (health <= ignored ? 0 : health);
    if (rank < lowest) best = p;
    lowest = std::min(rank, lowest);
  }
  return best;
}

/// Makes a selection, and then perhaps an attempt at its broker. Fault 2: the first queue of the list is taken whatever its broker's
/// health. Fault 3: unreachable brokers are preferred.
void select(SelectionState& state, const InputRecord& record) {
  SelectionRequest request;
  request.now = planted == 2 && state.start() == 0 ? kTimeEnd - 1 : state.now;
  request.cursor = state.cursor;
  request.draws = {&state.draw, 1};
  NoTrace trace;
  const std::uint32_t expected = expected_position(state);
  if (planted == 3) state.swap_reachable();
  const Selection selection = select_strict(state.view(), request, trace);
  if (planted == 3) state.swap_reachable();
  const bool chose = selection.kind == SelectionKind::queue;
  require(chose == (expected != kNoPosition), "S3: a queue is chosen if and only if there is a candidate");
  require(!chose || selection.position == expected, "S1, S2: another candidate is better, or has its turn first");
  require(!chose || selection.queue == state.queues[expected], "S3: the chosen queue is not the one at its position");
  const bool moved = selection.cursor.set && static_cast<std::uint32_t>(selection.cursor.value) == (expected + 1) % state.size;
  require(chose ? moved : selection.cursor.value == state.cursor.value && selection.cursor.set == state.cursor.set,
          "S4, S5: the cursor is wrong");
  state.cursor = selection.cursor;
  if (chose && (record.x & 1U) != 0) state.note_attempt(selection.queue.broker, record);
  if (chose && (record.x & 6U) == 6) state.marks[selection.queue.broker].refused = true;
}

void run(SelectionState& state, const InputRecord& record) {
  switch (record.kind % 8) {
    case 0:
    case 1: return state.observe(record, Source::send);
    case 2: return state.observe(record, Source::probe);
    case 3: return state.pass_time(record);
    case 4: return record.kind == 252 ? state.select_as_java(record) : state.begin_send(record);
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
