// Keeps a log from flooding [PR-110].
#pragma once

#include <map>

#include "producer/durations.h"
#include "producer/log.h"

namespace sidestep::producer {

/// In each interval of 30 s, it passes on a few different records for each subject, and a few
/// subjects. Of the others, it passes on the latest with their number at the interval's end.
class ThrottledLog {
 public:
  explicit ThrottledLog(Log log) : log_(std::move(log)) {}

  void add(const std::string& subject, LogRecord record, Time now);
  /// Ends the intervals that are over by then.
  void advance(Time now);

 private:
  struct Interval {
    Time end;
    int passed = 0;
    std::uint64_t suppressed = 0;
    LogRecord latest{};
  };

  Log log_;
  std::map<std::string, Interval> by_subject_;
};

}  // namespace sidestep::producer
