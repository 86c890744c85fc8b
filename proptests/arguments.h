// Arguments for the sends of all three rules: random ones, and bad ones with the expected errors.
#pragma once

#include <functional>

#include "proptests/describe.h"
#include "sidestep/send_types.h"
#include "sidestep/support/random.h"

namespace sidestep::proptests {

/// The largest time and the longest duration that the public classes accept, in ms.
inline constexpr core::Millis kLatestTime = std::chrono::years(100) / std::chrono::milliseconds(1);

/// Thrown when the public classes do not behave as expected.
struct Mismatch : std::logic_error {
  using std::logic_error::logic_error;
};

/// `what` names the value in the message.
void expect_equal(const auto& actual, const auto& expected, const auto&... what) {
  if (actual != expected)
    throw Mismatch(text(what..., " is ", actual, ", but should be ", expected));
}

/// How an attempt has ended, and the code.
inline std::pair<AttemptOutcome, std::int32_t> random_result(support::Random& random) {
  using enum AttemptOutcome;
  const auto any = static_cast<AttemptOutcome>(random.between(0, static_cast<int>(written)));
  const auto what =
      random.of({response, response, broker_error, broker_error, connect_refused, any, any});
  if (what == response) return {what, random.of({0, 0, 0, 0, 10, 11, 12})};
  if (what != broker_error) return {what, 0};
  return {what, random.of({1, 1, 2, 3, 13, 14, 16, 17, 29, 204, 205, 215, 501, 1500, -1})};
}

struct BadCall {
  std::string_view name;
  std::string_view part;  ///< the bad argument, which FaultStrategyError must name
  std::function<void()> make;
};

inline void expect_error(const BadCall& call) {
  try {
    call.make();
  } catch (const FaultStrategyError& error) {
    // For a route, part() may be followed by a broker name.
    const std::string part = error.part();
    return expect_equal(part.substr(0, part.find('[')), call.part, "the bad part of ", call.name);
  }
  throw Mismatch(text(call.name, " accepts a bad `", call.part, "`"));
}

/// Just outside the range of 0 to 100 years, or far outside.
inline Duration bad_duration(support::Random& random) {
  const Duration longest = std::chrono::years(100);
  return random.of({Duration(-1), longest + Duration(1), Duration::min(), Duration::max()});
}

/// It also has a valid broker, so a call that changes state before validating is detected.
inline Route bad_route(support::Random& random) {
  Route route{{"a", 7}};
  if (random.percent(25))
    route[""] = 1;
  else
    route["z"] = random.of<std::int32_t>({-1, 65536 - 7 + 1, INT32_MIN, INT32_MAX});
  return route;
}

/// `new_send` makes a send from SendParameters. `send` is an open one that has made `attempts`
/// attempts; it may be null if that is 0.
std::vector<BadCall> bad_calls_of_sends(auto new_send, auto* send, std::int32_t attempts, Time now,
                                        Duration bad) {
  using enum AttemptOutcome;
  std::vector<BadCall> calls{
      {"Send", "timeout", [=] { new_send({.timeout = bad}); }},
      {"Send", "retries", [=] { new_send({.retries = -1}); }},
      {"Send", "attempt_timeout", [=] { new_send({.attempt_timeout = bad}); }},
      {"start", "now", [=] { new_send({}).start(Time(bad)); }},
      {"timer before start", "send", [=] { new_send({}).timer(now); }}};
  if (attempts == 0) return calls;
  calls.insert(
      calls.end(),
      {{"a second start", "send", [=] { send->start(now); }},
       {"timer", "now", [=] { send->timer(Time(bad)); }},
       {"report", "now", [=] { send->report(attempts, connect_refused, 0, Time(bad)); }},
       {"report of attempt 0", "attempt", [=] { send->report(0, response, 0, now); }},
       {"report", "attempt", [=] { send->report(attempts + 1, response, 0, now); }},
       {"report", "what", [=] { send->report(attempts, AttemptOutcome{255}, 0, now); }},
       {"report of a response", "code", [=] { send->report(attempts, response, 1, now); }},
       {"report of an error", "code", [=] { send->report(attempts, broker_error, 0, now); }},
       {"report of silence", "code", [=] { send->report(attempts, timed_out, 1, now); }}});
  return calls;
}

}  // namespace sidestep::proptests
