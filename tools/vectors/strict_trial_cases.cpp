// Trials in `strict`: the first message after the isolation of an unreachable broker [FT-28].
#include "send_cases.h"

namespace sidestep::vectors {

namespace {

using core::Mode;
using core::What;

/// Another send, which gets a slot of its own.
Event begun_in(std::int32_t slot, Mode mode = Mode::sync) {
  core::Begin event = message(mode);
  event.slot = slot;
  return event;
}

/// The topic has a queue on a and one on b. At 10000 this was seen of a, and now is `now`. The next queue is that of a.
Draft after(const What what, Millis now, const std::string& id, const std::string& why, const std::vector<Event>& more) {
  std::vector<Event> events = {clock(10000), route(brokers(2, 1)), observed("a", 8000, what), clock(now), cursor(0)};
  append(events, more);
  return draft("strict " + id, "send_loop", why, {"FT-28"}, std::move(events), For::strict);
}

}  // namespace

std::vector<Draft> strict_trial_cases() {
  const Event again = cursor(0);
  const Event other = cursor(1);
  core::Begin named = to_queue(Mode::sync, "a", 0);
  named.slot = 1;
  core::Begin one_retry = message();
  one_retry.retries = 1;
  return {
      after(What::silent, 20000, "trial",
            "when the isolation of a silent broker is over, one message tries it, and the next ones go elsewhere",
            {begun_in(0), state(), again, begun_in(1), again, begun_in(2), clock(20005), seen(What::answer), state(), again, begun_in(3)}),
      after(What::silent, 19999, "no trial during the isolation", "a trial begins when the isolation is over, not before",
            {named, state()}),
      after(What::silent, 20000, "silent trial", "a trial without an answer isolates the broker again",
            {begun_in(0), clock(21000), timer(), state()}),
      after(What::silent, 20000, "cancelled trial", "a trial without a result isolates the broker only for the limit of the attempt",
            {begun_in(0), seen(What::cancelled), clock(20999), again, begun_in(1), clock(21000), again, begun_in(2), again, begun_in(3)}),
      after(What::connect_refused, 40000, "trial after a refused connect",
            "a broker that refused connects gets a trial, however long ago that was", {begun_in(0), again, begun_in(1), state()}),
      after(What::silent, 20000, "error code to a trial", "an error code does not end the isolation of a trial",
            {begun_in(0), seen(What::broker_error, core::kSystemError), state()}),
      after(What::silent, 20000, "trial at a named queue",
            "a trial at a queue that the user named isolates the broker for the whole timeout", {named, begun_in(0), state()}),
      after(What::silent, 20000, "oneway message after an isolation", "a oneway message is no trial, because it gets no answer",
            {begun_in(0, Mode::oneway), again, begun_in(1, Mode::oneway), state()}),
      after(What::answer, 15000, "no trial after a slow answer", "a broker that was only slow gets its share at once",
            {begun_in(0), again, begun_in(1), state()}),
      after(What::silent, 20000, "trial by a retry", "the second attempt of a send can be a trial, too",
            {other, begun_in(0), seen(What::closed_fresh), state()}),
      after(What::silent, 20000, "look-up before a trial", "a trial begins with the attempt, not with the selection before a look-up",
            {other, one_retry, seen(What::broker_error, core::kNoPermission), state()}),
      after(What::silent, 20000, "trial while others are strained",
            "if another broker is isolated, the broker gets more messages during its trial",
            {begun_in(0), observed("b", 19990, What::connect_refused), again, begun_in(1), begun_in(2)}),
      after(What::silent, 20000, "probe during a trial", "a trial says that its broker can be reached, so no probe of it starts",
            {begun_in(0), detect({"a", "b"}), state()}),
      with_ladder(after(What::silent, 20000, "trial with a short isolation of errors",
                        "a trial isolates its broker no longer than an error does", {begun_in(0), state()}),
                  {{100}, {5000}, 1}),
      with_ladder(after(What::connect_refused, 10000, "errors that isolate nobody", "if errors isolate nobody, there are no trials",
                        {begun_in(0), again, begun_in(1), state()}),
                  {{100}, {5000}, 0}),
  };
}

}  // namespace sidestep::vectors
