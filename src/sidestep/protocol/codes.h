// Request and response codes that a producer may send or receive, with the names that RocketMQ's
// servers and documentation use.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>

#include "../core/common/codes.h"

namespace sidestep::protocol {

/// Requests that producers send, and requests that servers send to producers.
enum class RequestCode : std::int32_t {
  send_message = 10,
  heart_beat = 34,
  unregister_client = 35,
  end_transaction = 37,
  check_transaction_state = 39,
  get_routeinfo_by_topic = 105,
  send_message_v2 = 310,
  send_batch_message = 320,
};

/// The responses to a producer's requests. The core defines the values
/// on which the rules depend.
enum class ResponseCode : std::int32_t {
  success = core::kSuccess,
  system_error = core::kSystemError,
  system_busy = core::kSystemBusy,
  request_code_not_supported = 3,
  flush_disk_timeout = core::kFlushDiskTimeout,
  slave_not_available = core::kSlaveNotAvailable,
  flush_slave_timeout = core::kFlushSlaveTimeout,
  message_illegal = core::kMessageIllegal,
  service_not_available = core::kServiceNotAvailable,
  version_not_supported = 15,
  no_permission = core::kNoPermission,
  topic_not_exist = core::kTopicNotExist,
  invalid_parameter = core::kInvalidParameter,
  no_buyer_id = core::kNoBuyerId,
  not_in_current_unit = core::kNotInCurrentUnit,
  broker_not_exist = 211,
  flow_control = core::kFlowControl,
  not_leader_for_queue = core::kNotLeaderForQueue,
  illegal_operation = 604,
  go_away = core::kGoAway,
};

/// The numeric value, as in Command::code.
constexpr std::int32_t to_int(RequestCode code) { return static_cast<std::int32_t>(code); }
constexpr std::int32_t to_int(ResponseCode code) { return static_cast<std::int32_t>(code); }

inline constexpr std::pair<ResponseCode, std::string_view> kResponseNames[] = {
    {ResponseCode::success, "SUCCESS"},
    {ResponseCode::system_error, "SYSTEM_ERROR"},
    {ResponseCode::system_busy, "SYSTEM_BUSY"},
    {ResponseCode::request_code_not_supported, "REQUEST_CODE_NOT_SUPPORTED"},
    {ResponseCode::flush_disk_timeout, "FLUSH_DISK_TIMEOUT"},
    {ResponseCode::slave_not_available, "SLAVE_NOT_AVAILABLE"},
    {ResponseCode::flush_slave_timeout, "FLUSH_SLAVE_TIMEOUT"},
    {ResponseCode::message_illegal, "MESSAGE_ILLEGAL"},
    {ResponseCode::service_not_available, "SERVICE_NOT_AVAILABLE"},
    {ResponseCode::version_not_supported, "VERSION_NOT_SUPPORTED"},
    {ResponseCode::no_permission, "NO_PERMISSION"},
    {ResponseCode::topic_not_exist, "TOPIC_NOT_EXIST"},
    {ResponseCode::invalid_parameter, "INVALID_PARAMETER"},
    {ResponseCode::no_buyer_id, "NO_BUYER_ID"},
    {ResponseCode::not_in_current_unit, "NOT_IN_CURRENT_UNIT"},
    {ResponseCode::broker_not_exist, "BROKER_NOT_EXIST"},
    {ResponseCode::flow_control, "FLOW_CONTROL"},
    {ResponseCode::not_leader_for_queue, "NOT_LEADER_FOR_QUEUE"},
    {ResponseCode::illegal_operation, "ILLEGAL_OPERATION"},
    {ResponseCode::go_away, "GO_AWAY"},
};

/// The code's name; "UNKNOWN" if the table does not have it.
constexpr std::string_view name_of(ResponseCode code) {
  for (const auto& [known, name] : kResponseNames) {
    if (known == code) return name;
  }
  return "UNKNOWN";
}

}  // namespace sidestep::protocol
