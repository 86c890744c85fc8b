// Names for the codes in outcomes and results. Spec: spec/vocabulary.md.
#pragma once

#include <cstdint>

namespace sidestep::core {

// Store statuses: the broker has stored the message. Java: ResponseCode.
inline constexpr std::int32_t kSuccess = 0;
inline constexpr std::int32_t kFlushDiskTimeout = 10;
inline constexpr std::int32_t kSlaveNotAvailable = 11;
inline constexpr std::int32_t kFlushSlaveTimeout = 12;

// Error codes of a broker. Java: ResponseCode.
inline constexpr std::int32_t kSystemError = 1;
inline constexpr std::int32_t kSystemBusy = 2;
inline constexpr std::int32_t kMessageIllegal = 13;
inline constexpr std::int32_t kServiceNotAvailable = 14;
inline constexpr std::int32_t kNoPermission = 16;
inline constexpr std::int32_t kTopicNotExist = 17;
inline constexpr std::int32_t kInvalidParameter = 29;
inline constexpr std::int32_t kNoBuyerId = 204;
inline constexpr std::int32_t kNotInCurrentUnit = 205;
inline constexpr std::int32_t kFlowControl = 215;
inline constexpr std::int32_t kNotLeaderForQueue = 501;  ///< a static topic's queue has moved
inline constexpr std::int32_t kGoAway = 1500;            ///< the broker asks for a new connection

// Error codes of the client. Java: ClientErrorCode.
inline constexpr std::int32_t kClientConnectFailed = 10001;
inline constexpr std::int32_t kClientTimeout = 10002;
inline constexpr std::int32_t kClientBrokerNotExist = 10003;
inline constexpr std::int32_t kClientNoNameServer = 10004;
inline constexpr std::int32_t kClientNoRoute = 10005;

}  // namespace sidestep::core
