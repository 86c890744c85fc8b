#include "model/retry_strict.h"

#include <algorithm>
#include <initializer_list>

#include "model/codes.h"

namespace sidestep::model {

using core::Ending;
using core::What;

namespace {

bool is_code(What what, std::int32_t code, std::initializer_list<std::int32_t> codes) {
  return what == What::broker_error && std::find(codes.begin(), codes.end(), code) != codes.end();
}

}  // namespace

LastError error_of(What what, std::int32_t code) {
  switch (what) {
    case What::broker_error: return {Ending::broker_error, code};
    case What::no_time: return {Ending::call_timeout, 0};
    case What::connect_refused:
    case What::connect_timed_out:
    case What::name_not_resolved: return {Ending::client_error, kClientConnectFailed};
    case What::silent: return {Ending::client_error, kClientTimeout};
    case What::no_address:
    case What::bad_argument:
    case What::flow_control: return {Ending::client_error, kClientBrokerNotExist};
    default: return {Ending::client_error, -1};
  }
}

bool is_final(What what, std::int32_t code, bool named) {
  if (what == What::bad_argument || what == What::flow_control) return true;  // [ST-34]
  if (what != What::broker_error) return false;
  if (named && (code == kNoBuyerId || code == kNotInCurrentUnit)) return true;
  return !is_code(what, code,
                  {kSystemError, kSystemBusy, kServiceNotAvailable, kNoPermission, kTopicNotExist, kInvalidParameter, kNoBuyerId,
                   kNotInCurrentUnit, kFlowControl, kGoAway});  // [ST-28]
}

bool is_answer(What what) { return what == What::answer || what == What::broker_error; }

std::optional<Ending> ending_if_aborted(What what) {
  if (what == What::interrupted) return Ending::interrupted;
  if (what == What::cancelled) return Ending::cancelled;
  return std::nullopt;
}

bool is_go_away(What what, std::int32_t code) { return is_code(what, code, {kGoAway}); }

/// [ST-29]
bool refuses_message(What what, std::int32_t code) {
  return what == What::no_address || is_code(what, code, {kNoPermission, kTopicNotExist, kNoBuyerId, kNotInCurrentUnit});
}

/// [ST-30]
bool suggests_stale_route(What what, std::int32_t code) {
  return what == What::no_address ||
         is_code(what, code, {kSystemError, kSystemBusy, kServiceNotAvailable, kNoPermission, kTopicNotExist, kInvalidParameter});
}

bool failed_to_connect(What what, bool handed_off) {
  if (what == What::silent) return !handed_off;
  return what == What::connect_refused || what == What::connect_timed_out || what == What::name_not_resolved;
}

bool reached_no_broker(What what, bool handed_off) {
  return failed_to_connect(what, handed_off) || what == What::no_address || what == What::no_time;
}

}  // namespace sidestep::model
