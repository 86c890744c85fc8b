// What the send loop of a Java release leaves to the producer: an end for each wait, and a result
// that says what has happened.
#include <algorithm>

#include "core/releases/send.h"
#include "producer/sends/sends.h"

namespace sidestep::producer {

/// [PR-58] The release decides when an attempt times out. It has no limit for a route query or a
/// oneway attempt.
void Sends::java_timer(Send& send) {
  if (send.waits_for_route) return give_up_java_route_query(send, core::Ending::call_timeout);
  const OpenAttempt& attempt = send.open.front();
  core::Outcome outcome = rule_.step(core::Timer{send.slot});
  if (const auto* waiting = std::get_if<core::Waiting>(&outcome)) {
    if (waiting->left > 0) return arm(send, rule_.now() + waiting->left);
    const auto stuck =
        attempt.connection ? ObservationKind::silent : ObservationKind::connect_timed_out;
    outcome = report(send, stuck);
  }
  end_attempt(attempt, ObservationKind::silent);
  perform(send, outcome);
}

/// [PR-58] Only the result of the route query ends the release's wait, and frees the slot. Old
/// releases then ask for the template topic.
void Sends::give_up_java_route_query(Send& send, core::Ending ending) {
  core::SetRoute failed;
  failed.topic = send.topic();
  failed.slot = send.slot;
  failed.for_send = true;
  failed.failure = RouteQueryFailure::timed_out;
  if (std::holds_alternative<core::RouteQuery>(rule_.step(failed))) rule_.step(failed);
  core::Finished finished;
  finished.ending = ending;
  finish(send, finished);
}

/// [PR-59] Java wraps the cause, or throws an unchecked error. It may also hide that the message is
/// stored [SL-36], or that a oneway message never left [SL-43]. So the records of the attempts
/// decide.
core::Finished Sends::real_ending(const Send& send, core::Finished finished) {
  using core::Ending;
  const auto ends_as = [&finished](Ending ending, std::int32_t code) {
    finished.ending = ending;
    finished.code = code;
    return finished;
  };
  const std::vector<AttemptRecord>& attempts = send.result.attempts;
  const auto stored = std::ranges::find(attempts.rbegin(), attempts.rend(), ObservationKind::answer,
                                        &AttemptRecord::observation);
  if (stored != attempts.rend()) return ends_as(Ending::answered, stored->code);
  if (finished.ending == Ending::invalid || finished.ending == Ending::not_running ||
      finished.ending == Ending::cancelled)
    return finished;
  if (attempts.empty()) {
    finished.route_query = send.route_query_failure;
    const bool no_route =
        finished.route_query || finished.fault || finished.code == core::kClientNoRoute;
    return no_route ? ends_as(Ending::client_error, core::kClientNoRoute)
                    : ends_as(Ending::call_timeout, 0);
  }
  finished.fault.reset();
  const AttemptRecord& last = attempts.back();
  if (finished.ending == Ending::handed_over && last.sent) return finished;
  if (last.observation == ObservationKind::broker_error)
    return ends_as(Ending::broker_error, last.code);
  return ends_as(Ending::client_error, core::java_error_code(last.observation));
}

}  // namespace sidestep::producer
