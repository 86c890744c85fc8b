// What the sends of all three rules share, so that one transport loop serves them all:
//
//   sidestep::Step step = send.start(now());
//   while (!step.end) {
//     if (step.queue) {
//       const auto [what, code] = my_transport(*step.queue, step.deadline);
//       step = send.report(step.attempt, what, code, now());
//     } else {
//       std::this_thread::sleep_until(step.deadline);
//       step = send.timer(now());
//     }
//   }
#pragma once

#include <optional>

#include "core/common/codes.h"
#include "core/common/send_events.h"
#include "strategy_types.h"

namespace sidestep {

using core::Ending;             ///< how a send ended: answered, client_error and so on
using core::ObservationKind;    ///< how an attempt ended: answer, connect_refused, silent and so on
using core::RouteQueryFailure;  ///< why a name server gave no route

struct SendOptions {
  /// [ST-18] [SL-21] For the whole send, except that Classic gives it to each attempt.
  Duration timeout = std::chrono::seconds(3);
  /// [ST-19] [SL-20] Further attempts, 0 or more. `strict` counts those that may reach a broker.
  std::int32_t retries = 2;
  /// True: your transport waits for one attempt, and gives it up at the deadline. False: an event
  /// loop runs many sends, and calls timer() at the deadline. `strict` then keeps the attempt open
  /// while it makes the next one [ST-23].
  bool blocking = true;
  /// [ST-20] [SL-23] The longest time from an attempt's start to its deadline. 0 means no limit,
  /// except that `strict` without `blocking` takes timeout / (1 + retries). Classic accepts only 0.
  Duration attempt_timeout{};
  /// [ST-24] [SL-12] Send only to this queue, as for a message with a key.
  std::optional<MessageQueue> queue{};
  bool oneway = false;        ///< the send ends when you report `handed_off`
  bool retry_not_ok = false;  ///< [ST-27] [SL-36] retry after a store status other than OK
  /// True: you ask a name server whenever Step::query says so. The topic then needs no route yet.
  bool queries_routes = false;
};

/// [ST-17] [SL-16] Whose route a send waits for.
enum class Query : std::uint8_t { none, topic, template_topic };

/// What you do next.
struct Step {
  std::optional<MessageQueue> queue{};  ///< if set: send the message to this queue now
  std::string broker{};                 ///< its broker, or for a static topic its owner [QL-16]
  std::int32_t attempt = 0;             ///< the number of that attempt, for report()
  /// Call report() or timer() by then. If you are over 100 ms late, `strict` assumes that your
  /// process was paused, and blames no broker [ST-26]; its report() names the one exception.
  Time deadline{};
  bool refresh_route = false;          ///< [ST-30] the route may be out of date; see set_route()
  Query query = Query::none;           ///< if set: look up this route, and call looked_up()
  std::optional<core::SendEnd> end{};  ///< if set: the send is over, with this ending and code

  /// Whether the send is over, and a broker has confirmed the message.
  bool stored() const { return end && end->ending == Ending::stored; }
};

namespace detail {

inline void check_options(const SendOptions& options) {
  require(options.retries >= 0, "retries", "is negative; give 0 or more");
  millis(options.timeout, "timeout");
  require(millis(options.attempt_timeout, "attempt_timeout") > 0 ||
              options.attempt_timeout == Duration::zero(),
          "attempt_timeout", "is less than 1 ms; give more, or 0 for the default");
}

/// Checks the arguments of report() for a send that has made `attempts` attempts.
inline void check_report(std::int32_t attempt, std::int32_t attempts, ObservationKind what,
                         std::int32_t code) {
  require(attempt >= 1 && attempt <= attempts, "attempt",
          "was not made; give Step::attempt of a step with a queue");
  require(what <= ObservationKind::handed_off, "what", "is no ObservationKind");
  const bool is_status = code == core::kSuccess ||
                         (code >= core::kFlushDiskTimeout && code <= core::kFlushSlaveTimeout);
  if (what == ObservationKind::response)
    require(is_status, "code", "is no store status; report a broker_error");
  else if (what == ObservationKind::broker_error)
    require(!is_status, "code", "is a store status; report an answer");
  else
    require(code == 0, "code", "belongs only to an answer or a broker_error; give 0");
}

}  // namespace detail
}  // namespace sidestep
