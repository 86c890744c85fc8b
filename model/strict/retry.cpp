#include "model/strict/retry.h"

#include <algorithm>
#include <initializer_list>

#include "model/strict/codes.h"

namespace sidestep::model::strict {

namespace {

bool is_code(ObservationKind what, std::int32_t code, std::initializer_list<std::int32_t> codes) {
  return what == ObservationKind::broker_error &&
         std::find(codes.begin(), codes.end(), code) != codes.end();
}

}  // namespace

/// [ST-19]
std::int64_t attempts_allowed(const Begin& begin) {
  return begin.oneway ? 1 : 1 + std::int64_t{begin.retries};
}

/// [ST-20]
std::int64_t attempt_timeout_of(const Begin& begin) {
  return std::max<std::int64_t>(
      10, begin.cap > 0 ? begin.cap : begin.timeout / attempts_allowed(begin));
}

/// [ST-35]
LastError error_of(ObservationKind what, std::int32_t code) {
  switch (what) {
    case ObservationKind::broker_error: return {Ending::broker_error, code};
    case ObservationKind::no_time: return {Ending::call_timeout, 0};
    case ObservationKind::connect_refused:
    case ObservationKind::connect_timed_out:
    case ObservationKind::name_not_resolved: return {Ending::client_error, kClientConnectFailed};
    case ObservationKind::silent: return {Ending::client_error, kClientTimeout};
    case ObservationKind::no_address:
    case ObservationKind::bad_argument:
    case ObservationKind::flow_control: return {Ending::client_error, kClientBrokerNotExist};
    default: return {Ending::client_error, -1};
  }
}

/// [ST-28]
bool is_final(ObservationKind what, std::int32_t code, bool named) {
  if (what == ObservationKind::bad_argument || what == ObservationKind::flow_control) return true;
  if (what != ObservationKind::broker_error) return false;
  if (named && (code == kNoBuyerId || code == kNotInCurrentUnit)) return true;
  return !is_code(what, code,
                  {kSystemError, kSystemBusy, kServiceNotAvailable, kNoPermission, kTopicNotExist,
                   kInvalidParameter, kNoBuyerId, kNotInCurrentUnit, kFlowControl,
                   kNotLeaderForQueue, kGoAway});
}

std::optional<Ending> ending_if_aborted(ObservationKind what) {
  if (what == ObservationKind::interrupted) return Ending::interrupted;
  if (what == ObservationKind::cancelled) return Ending::cancelled;
  return std::nullopt;
}

bool is_go_away(ObservationKind what, std::int32_t code) { return is_code(what, code, {kGoAway}); }

/// [ST-29]
bool refuses_message(ObservationKind what, std::int32_t code) {
  return what == ObservationKind::no_address ||
         is_code(what, code, {kNoPermission, kTopicNotExist, kNoBuyerId, kNotInCurrentUnit});
}

/// [ST-31]
bool suggests_stale_route(ObservationKind what, std::int32_t code) {
  return what == ObservationKind::no_address ||
         is_code(what, code,
                 {kSystemError, kSystemBusy, kServiceNotAvailable, kNoPermission, kTopicNotExist,
                  kInvalidParameter, kNotLeaderForQueue});
}

/// [ST-37]
bool is_throttled(const Begin& begin, ObservationKind what, std::int32_t code) {
  return begin.retry_until_timeout &&
         is_code(what, code, {kSystemBusy, kServiceNotAvailable, kFlowControl});
}

bool is_connect_failure(ObservationKind what) {
  return what == ObservationKind::connect_refused || what == ObservationKind::connect_timed_out ||
         what == ObservationKind::name_not_resolved;
}

/// [ST-19]
bool reached_no_broker(ObservationKind what) {
  return is_connect_failure(what) || what == ObservationKind::no_address ||
         what == ObservationKind::no_time;
}

}  // namespace sidestep::model::strict
