// The statuses with which a broker confirms a message.
#pragma once

#include <cstdint>

#include "../core/common/codes.h"
#include "../enum_names.h"

namespace sidestep::protocol {

/// How safely the message is stored; the numbers are the broker's codes.
enum class SendStatus : std::int32_t {
  ok = core::kSuccess,
  flush_disk_timeout = core::kFlushDiskTimeout,
  slave_not_available = core::kSlaveNotAvailable,
  flush_slave_timeout = core::kFlushSlaveTimeout
};

/// The name of the enumerator.
constexpr const char* name_of(SendStatus status) {
  switch (status) {
    case SendStatus::flush_disk_timeout: return "flush_disk_timeout";
    case SendStatus::slave_not_available: return "slave_not_available";
    case SendStatus::flush_slave_timeout: return "flush_slave_timeout";
    default: return "ok";
  }
}

using core::operator<<;

}  // namespace sidestep::protocol
