#include "model/strict/errors.h"

#include <algorithm>

#include "model/strict/codes.h"

namespace sidestep::model::strict {

bool AttemptEnd::has_code(std::initializer_list<std::int32_t> codes) const {
  return what == AttemptOutcome::broker_error && std::ranges::count(codes, code) > 0;
}

bool AttemptEnd::is_failed_connect() const {
  return what == AttemptOutcome::name_not_resolved || what == AttemptOutcome::connect_refused ||
         what == AttemptOutcome::connect_timed_out;
}

bool AttemptEnd::is_local_error() const {
  return what == AttemptOutcome::bad_argument || what == AttemptOutcome::flow_control;
}

Result AttemptEnd::result() const {
  using enum AttemptOutcome;
  if (what == response) return code == kSuccess ? Result::stored : Result::not_durable;
  if (has_code({kSystemBusy})) return Result::busy;
  if (has_code({kServiceNotAvailable})) return Result::failed;
  if (what == broker_error || what == no_address) return Result::rejected;
  if (what == timed_out || what == interrupted || what == cancelled) return Result::unanswered;
  return what == closed_reused || is_local_error() ? Result::none : Result::failed;
}

bool AttemptEnd::may_leave_copy() const {
  if (what == AttemptOutcome::broker_error) return code == kSystemError;
  return what != AttemptOutcome::no_address && !is_failed_connect() && !is_local_error();
}

bool AttemptEnd::is_never_charged() const {
  return what == AttemptOutcome::no_address || is_failed_connect() || has_code({kGoAway});
}

bool AttemptEnd::has_throttling_code() const {
  return has_code({kSystemBusy, kServiceNotAvailable, kFlowControl});
}

bool AttemptEnd::needs_new_connection() const {
  return what == AttemptOutcome::closed_reused || has_code({kGoAway});
}

bool AttemptEnd::needs_fresh_route() const {
  return has_code({kServiceNotAvailable, kInvalidParameter, kNotLeaderForQueue});
}

bool AttemptEnd::is_refusal() const {
  return has_code({kNoPermission, kTopicNotExist, kNoBuyerId, kNotInCurrentUnit});
}

bool AttemptEnd::is_final() const {
  if (what != AttemptOutcome::broker_error) return is_local_error();
  const bool needs_back_off = has_code({kSystemError, kSystemBusy, kFlowControl});
  return !needs_back_off && !needs_new_connection() && !needs_fresh_route() && !is_refusal();
}

std::int32_t AttemptEnd::client_code() const {
  if (is_failed_connect()) return kClientConnectFailed;
  if (what == AttemptOutcome::timed_out) return kClientTimeout;
  if (what == AttemptOutcome::no_address || is_local_error()) return kClientBrokerNotExist;
  return kOtherClientError;
}

}  // namespace sidestep::model::strict
