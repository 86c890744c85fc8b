// The producer's log: its records, and the type of Settings::log.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <ostream>
#include <string>

namespace sidestep::producer {

/// The severity of a LogRecord, in ascending order.
enum class LogLevel : std::uint8_t {
  debug,    ///< each connect, disconnect and route query
  info,     ///< a recovery, or a changed route
  warning,  ///< a problem of a broker, a name server or a topic
};

/// The name of a level: `warning`.
inline const char* name_of(LogLevel level) {
  return std::array{"debug", "info", "warning"}.at(static_cast<std::size_t>(level));
}
/// Prints name_of(level).
inline std::ostream& operator<<(std::ostream& out, LogLevel level) { return out << name_of(level); }

/// [PR-110] One event. All strings are safe to print [PR-54].
struct LogRecord {
  LogLevel level = LogLevel::info;
  std::string text{};     ///< a complete line, which also names the broker and its address
  std::string broker{};   ///< for structured logs; empty unless the record is about one broker
  std::string address{};  ///< `host:port` of that broker or of a connection's peer, if known

  /// Prints "warning: broker a at 10.0.0.1:10911 is busy: …".
  friend std::ostream& operator<<(std::ostream& out, const LogRecord& record) {
    return out << record.level << ": " << record.text;
  }
};

/// May be empty.
using Log = std::function<void(const LogRecord&)>;

/// [PR-110] A problem that persists is logged again after so many ms.
inline constexpr std::int64_t kLogSummaryInterval = 30000;
/// In such an interval, route changes and failed sends each get at most so many records.
inline constexpr std::uint64_t kMaxRecordsPerInterval = 10;

}  // namespace sidestep::producer
