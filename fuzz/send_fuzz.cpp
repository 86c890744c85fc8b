// Sends: the send loop alone must keep the promises S8 to S10 of formal/properties/strict.md. So every send has one result in time, gives
// up only if it must, and says that the message is stored if and only if a broker said so.
#include "fuzz/send_caller.h"

using namespace sidestep::core;
using namespace sidestep::fuzz;

namespace {

void check_attempt(const Caller& caller, const SendAttempt& attempt) {
  require(caller.left() >= 10 && attempt.limit >= 10 && attempt.limit <= caller.left(),
          "S9: an attempt may take longer than the time left");
  require(caller.arrived < caller.allowed(), "S9: too many attempts may reach a broker");
  require(attempt.number == caller.attempts + 1, "S9: an attempt has the wrong number");
  require(attempt.queue == caller.expected_queue, "S1: the attempt goes to another queue than the selected or named one");
}

void check_end(const Caller& caller, const SendEnd& end) {
  const bool stored = end.ending == Ending::answered, handed_over = end.ending == Ending::handed_over;
  require(stored == (caller.status != kNotStored) && (!stored || end.code == caller.status),
          "S10: the result differs from what the broker said");
  require(handed_over == (caller.request.mode == Mode::oneway && caller.handed),
          "S10: the result differs from what became of a oneway message");
  require(end.attempts == caller.attempts, "S9: the result counts the attempts wrongly");
  const bool must_end = caller.left() < 10 || caller.arrived >= caller.allowed() || caller.no_candidate || caller.is_final();  // [ST-18]
  require(handed_over || must_end, "S8: the send gives up too early");
}

/// Carries out an event, and the selections that it leads to.
void step(Caller& caller, SendEvent event, const InputRecord& record) {
  const bool was_done = caller.send.phase == SendPhase::done;
  caller.note(event);
  SendAction action = caller.step(event);
  while (action.kind == SendActionKind::select) action = caller.step(caller.select(record));
  const bool finished = action.kind == SendActionKind::finish, waits = action.kind == SendActionKind::wait;
  require(!was_done || action.kind == SendActionKind::ignore, "S9: the send has a second result");
  if (was_done) return;
  require(finished || event.kind != SendEventKind::timer || caller.left() > 0, "S9: the send goes on after its timeout");
  require(!(caller.is_due() && waits && caller.send.phase == SendPhase::in_flight),
          "S9: the send waits longer than the limit of its attempt");
  if (action.kind == SendActionKind::attempt) check_attempt(caller, action.attempt);
  if (action.kind == SendActionKind::attempt) caller.mark(action.attempt);
  if (finished) check_end(caller, action.end);
}

/// Only time passes from now on. The send must still end.
void run_to_end(Caller& caller) {
  while (caller.send.phase != SendPhase::done) {
    caller.now = caller.next_end();
    step(caller, send_timer(caller.now), {});
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  InputReader input(data, size);
  while (!input.ended()) {
    Caller caller;
    step(caller, caller.begin(input.next()), {});
    while (!input.ended() && caller.send.phase != SendPhase::done) {
      const InputRecord record = input.next();
      step(caller, caller.event_of(record), record);
    }
    run_to_end(caller);
    step(caller, send_observed(caller.now, What::answer, 0), {});
  }
  return 0;
}
