#include "model/strict/retry.h"

#include <algorithm>
#include <initializer_list>

#include "model/strict/codes.h"

namespace sidestep::model::strict {

namespace {

bool is_code(AttemptOutcome what, std::int32_t code, std::initializer_list<std::int32_t> codes) {
  return what == AttemptOutcome::broker_error &&
         std::find(codes.begin(), codes.end(), code) != codes.end();
}

}  // namespace

/// [ST-19]
std::int64_t attempts_allowed(const Begin& begin) {
  return begin.oneway ? 1 : 1 + std::int64_t{begin.retries};
}

/// [ST-20]
std::int64_t attempt_timeout_of(const Begin& begin) {
  return std::max<std::int64_t>(10, begin.attempt_timeout > 0
                                        ? begin.attempt_timeout
                                        : begin.timeout / attempts_allowed(begin));
}

/// [ST-35]
LastError error_of(AttemptOutcome what, std::int32_t code) {
  switch (what) {
    case AttemptOutcome::broker_error: return {SendOutcome::broker_error, code};
    case AttemptOutcome::connect_refused:
    case AttemptOutcome::connect_timed_out:
    case AttemptOutcome::name_not_resolved:
      return {SendOutcome::client_error, kClientConnectFailed};
    case AttemptOutcome::timed_out: return {SendOutcome::client_error, kClientTimeout};
    case AttemptOutcome::no_address:
    case AttemptOutcome::bad_argument:
    case AttemptOutcome::flow_control: return {SendOutcome::client_error, kClientBrokerNotExist};
    default: return {SendOutcome::client_error, -1};
  }
}

/// [ST-28]
bool is_final(AttemptOutcome what, std::int32_t code, bool named) {
  if (what == AttemptOutcome::bad_argument || what == AttemptOutcome::flow_control) return true;
  if (what != AttemptOutcome::broker_error) return false;
  if (named && (code == kNoBuyerId || code == kNotInCurrentUnit)) return true;
  return !is_code(what, code,
                  {kSystemError, kSystemBusy, kServiceNotAvailable, kNoPermission, kTopicNotExist,
                   kInvalidParameter, kNoBuyerId, kNotInCurrentUnit, kFlowControl,
                   kNotLeaderForQueue, kGoAway});
}

std::optional<SendOutcome> outcome_if_aborted(AttemptOutcome what) {
  if (what == AttemptOutcome::interrupted) return SendOutcome::interrupted;
  if (what == AttemptOutcome::cancelled) return SendOutcome::cancelled;
  return std::nullopt;
}

bool is_go_away(AttemptOutcome what, std::int32_t code) { return is_code(what, code, {kGoAway}); }

/// [ST-29]
bool refuses_message(AttemptOutcome what, std::int32_t code) {
  return what == AttemptOutcome::no_address ||
         is_code(what, code, {kNoPermission, kTopicNotExist, kNoBuyerId, kNotInCurrentUnit});
}

/// [ST-31]
bool suggests_stale_route(AttemptOutcome what, std::int32_t code) {
  return what == AttemptOutcome::no_address ||
         is_code(what, code,
                 {kSystemError, kSystemBusy, kServiceNotAvailable, kNoPermission, kTopicNotExist,
                  kInvalidParameter, kNotLeaderForQueue});
}

/// [ST-37]
bool is_throttled(const Begin& begin, AttemptOutcome what, std::int32_t code) {
  return begin.retry_until_timeout &&
         is_code(what, code, {kSystemBusy, kServiceNotAvailable, kFlowControl});
}

bool is_connect_failure(AttemptOutcome what) {
  return what == AttemptOutcome::connect_refused || what == AttemptOutcome::connect_timed_out ||
         what == AttemptOutcome::name_not_resolved;
}

/// [ST-19]
bool reached_no_broker(AttemptOutcome what) {
  return is_connect_failure(what) || what == AttemptOutcome::no_address;
}

}  // namespace sidestep::model::strict
