// Selections and fault items: the rule alone must keep the promises S1 to S7 of formal/properties/strict.md. So an isolated broker is never
// chosen while the send has a better one.
#include <algorithm>
#include <span>

#include "fuzz/selection_world.h"

using namespace sidestep::core;
using namespace sidestep::fuzz;

namespace {

/// S1, S2 and S5: the position of the queue that must be chosen, found without the core. kNoPosition: there is no candidate.
std::uint32_t wanted(const World& w) {
  std::uint32_t strained = 0, best = kNoPosition, lowest = UINT32_MAX;
  const auto all = std::span(w.told, w.brokers);
  for (const Told& told : all) strained += told.health(w.now) > 0 || told.busy(w.now) ? 1 : 0;
  std::uint32_t ignored = strained > (w.brokers < 10 ? 1 : w.brokers / 5) ? 1 : 0;                                           // [SE-36]
  if (std::ranges::all_of(all, [&](const Told& told) { return told.health(w.now) == 2 || told.busy(w.now); })) ignored = 2;  // [SE-37]
  for (std::uint32_t turn = 0; turn < w.size; ++turn) {
    const std::uint32_t p = (w.start() + turn) % w.size;
    const Mark mark = w.marks[w.queues[p].broker];
    const std::uint32_t health = w.told[w.queues[p].broker].health(w.now);
    const std::uint32_t rank = mark.refused ? UINT32_MAX : mark.tried * 3 + (health <= ignored ? 0 : health);
    if (rank < lowest) best = p;
    lowest = std::min(rank, lowest);
  }
  return best;
}

/// Makes a selection, and then perhaps an attempt at its broker. Fault 2: the first queue of the list is taken whatever its broker's
/// health. Fault 3: unreachable brokers are preferred.
void select(World& w, const Event& e) {
  SelectionRequest request;
  request.now = planted == 2 && w.start() == 0 ? kTimeEnd - 1 : w.now;
  request.cursor = w.cursor;
  request.draws = {&w.draw, 1};
  NoTrace trace;
  const std::uint32_t expected = wanted(w);
  if (planted == 3) w.swap_reachable();
  const Selection s = select_strict(w.view(), request, trace);
  if (planted == 3) w.swap_reachable();
  const bool chose = s.kind == SelectionKind::queue;
  require(chose == (expected != kNoPosition), "S3: a queue is chosen if and only if there is a candidate");
  require(!chose || s.position == expected, "S1, S2: another candidate is better, or has its turn first");
  require(!chose || s.queue == w.queues[expected], "S3: the chosen queue is not the one at its position");
  const bool moved = s.cursor.set && static_cast<std::uint32_t>(s.cursor.value) == (expected + 1) % w.size;
  require(chose ? moved : s.cursor.value == w.cursor.value && s.cursor.set == w.cursor.set, "S4, S5: the cursor is wrong");
  w.cursor = s.cursor;
  if (chose && (e.x & 1U) != 0) w.note_attempt(s.queue.broker, e);
  if (chose && (e.x & 6U) == 6) w.marks[s.queue.broker].refused = true;
}

void run(World& w, const Event& e) {
  switch (e.kind % 8) {
    case 0:
    case 1: return w.observe(e, Source::send);
    case 2: return w.observe(e, Source::probe);
    case 3: return w.pass_time(e);
    case 4: return e.kind == 252 ? w.select_as_java(e) : w.begin_send(e);
    default: return select(w, e);
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  Events events(data, size);
  World world(events.next());
  while (!events.ended()) run(world, events.next());
  return 0;
}
