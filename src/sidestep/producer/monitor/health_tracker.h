// Derives one broker's health from its attempts, and decides when that is worth a log record. It
// only informs operators: the rule never reads it.
#pragma once

#include <set>

#include "producer/counters.h"
#include "producer/io/log.h"

namespace sidestep::producer {

AttemptStatus status_of(const AttemptRecord& attempt);

class HealthTracker {
 public:
  void on_attempt_start(Millis now) {
    if (in_flight_++ == 0) waiting_since_ = now;
  }
  /// `remark`: the broker's or the transport's explanation of a failure; may be empty.
  void on_attempt_end(const AttemptRecord& attempt, std::string_view remark, Millis now);
  /// [PR-112] Call it once a second. Returns what to log, with a text such as "is busy: …".
  /// `absence`: why no route has the address of its master; empty if one has.
  std::optional<LogRecord> update(bool isolated, const std::string& absence, Millis now);

  BrokerHealth health() const { return health_; }
  std::uint64_t in_flight() const { return in_flight_; }

 private:
  void set_problem(BrokerHealth health, std::string reason, Millis now);
  void update_health(bool isolated, Millis now);
  std::optional<LogRecord> report(bool isolated, Millis now);

  std::uint64_t in_flight_ = 0;
  Millis waiting_since_ = 0;  ///< attempts have been in flight without any response since then
  Millis latency_ = 0;        ///< of the latest success

  BrokerHealth health_ = BrokerHealth::healthy;
  std::string reason_;  ///< of the latest problem
  Millis problem_at_ = 0;
  bool has_succeeded_ = false;  ///< since the latest problem

  /// The states, each a health and an isolation, that were logged since `summarized_at_`.
  std::set<std::pair<BrokerHealth, bool>> reported_;
  Millis summarized_at_ = 0;
  std::uint64_t ended_ = 0, failed_ = 0;  ///< attempts since then
};

}  // namespace sidestep::producer
