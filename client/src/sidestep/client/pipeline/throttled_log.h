// Keeps a log from flooding [PR-110].
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "sidestep/client/durations.h"
#include "sidestep/client/log.h"

namespace sidestep::client {

/// In each interval of 30 s, it passes on a few different records for each subject, and a few
/// subjects. Of the others, it passes on the latest with their number at the interval's end.
class ThrottledLog {
 public:
  explicit ThrottledLog(Log log) : log_(std::move(log)) {}

  void add(const std::string& subject, LogRecord record, Time now) {
    constexpr std::size_t kMaxSubjects = 20;  // further ones share the empty subject
    constexpr int kMaxRecords = 3;
    const bool has_room = by_subject_.size() < kMaxSubjects || by_subject_.contains(subject);
    Interval& interval =
        by_subject_.try_emplace(has_room ? subject : "", Interval{now + std::chrono::seconds(30)})
            .first->second;
    if (interval.passed < kMaxRecords && record.text != interval.latest.text) {
      ++interval.passed;
      log_(record);
    } else {
      ++interval.suppressed;
    }
    interval.latest = std::move(record);
  }

  /// Ends the intervals that are over by then.
  void advance(Time now) {
    std::erase_if(by_subject_, [&](const auto& entry) {
      const Interval& interval = entry.second;
      if (now >= interval.end && interval.suppressed > 0) {
        LogRecord summary = interval.latest;
        summary.text += " (the latest of " + std::to_string(interval.suppressed) + " more records)";
        log_(summary);
      }
      return now >= interval.end;
    });
  }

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

}  // namespace sidestep::client
