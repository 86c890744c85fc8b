// Request and response codes as plain integers, which Reaction, Command and SendError hold.
#pragma once

#include <cstdint>

#include "protocol/codes.h"

namespace sidestep::test {

inline constexpr std::int32_t kHeartbeat = to_int(protocol::RequestCode::heart_beat);
inline constexpr std::int32_t kUnregisterClient = to_int(protocol::RequestCode::unregister_client);
inline constexpr std::int32_t kGetRouteInfo = to_int(protocol::RequestCode::get_routeinfo_by_topic);
inline constexpr std::int32_t kSendMessage = to_int(protocol::RequestCode::send_message_v2);
inline constexpr std::int32_t kSendBatchMessage = to_int(protocol::RequestCode::send_batch_message);

inline constexpr std::int32_t kSuccess = to_int(protocol::ResponseCode::success);
inline constexpr std::int32_t kSystemError = to_int(protocol::ResponseCode::system_error);
inline constexpr std::int32_t kSystemBusy = to_int(protocol::ResponseCode::system_busy);
inline constexpr std::int32_t kRequestCodeNotSupported =
    to_int(protocol::ResponseCode::request_code_not_supported);
inline constexpr std::int32_t kFlushDiskTimeout =
    to_int(protocol::ResponseCode::flush_disk_timeout);
inline constexpr std::int32_t kFlushSlaveTimeout =
    to_int(protocol::ResponseCode::flush_slave_timeout);
inline constexpr std::int32_t kMessageIllegal = to_int(protocol::ResponseCode::message_illegal);
inline constexpr std::int32_t kServiceNotAvailable =
    to_int(protocol::ResponseCode::service_not_available);
inline constexpr std::int32_t kNoPermission = to_int(protocol::ResponseCode::no_permission);
inline constexpr std::int32_t kTopicNotExist = to_int(protocol::ResponseCode::topic_not_exist);
inline constexpr std::int32_t kInvalidParameter = to_int(protocol::ResponseCode::invalid_parameter);
inline constexpr std::int32_t kNoBuyerId = to_int(protocol::ResponseCode::no_buyer_id);
inline constexpr std::int32_t kNotInCurrentUnit =
    to_int(protocol::ResponseCode::not_in_current_unit);
inline constexpr std::int32_t kFlowControl = to_int(protocol::ResponseCode::flow_control);
inline constexpr std::int32_t kGoAway = to_int(protocol::ResponseCode::go_away);

}  // namespace sidestep::test
