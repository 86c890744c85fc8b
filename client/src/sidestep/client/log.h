// The producer's log: its records, and the type of Settings::log.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <ostream>
#include <string>

#include <sidestep/enum_names.h>

namespace sidestep::client {

using core::operator<<;

/// The severity of a LogRecord, in ascending order.
enum class LogLevel : std::uint8_t {
  info,     ///< a recovery, or a changed route
  warning,  ///< a problem of a broker, a name server or a topic
};

/// The name of a level: `warning`.
inline const char* name_of(LogLevel level) {
  return std::array{"info", "warning"}.at(static_cast<std::size_t>(level));
}

/// [PR-110] One event. All strings are safe to print [PR-54].
struct LogRecord {
  LogLevel level = LogLevel::info;
  std::string text{};    ///< a complete line
  std::string broker{};  ///< for structured logs; empty unless the record is about one broker

  /// Prints "warning: broker a is isolated".
  friend std::ostream& operator<<(std::ostream& out, const LogRecord& record) {
    return out << record.level << ": " << record.text;
  }
};

/// May be empty.
using Log = std::function<void(const LogRecord&)>;

}  // namespace sidestep::client
