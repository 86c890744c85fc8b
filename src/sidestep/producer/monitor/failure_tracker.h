// [PR-131] Counts failed sends by topic and kind, for the metrics and the log.
#pragma once

#include "producer/counters.h"
#include "producer/io/log.h"

namespace sidestep::producer {

/// Not thread-safe: SendQueue uses it under its lock.
class FailureTracker {
 public:
  void add(std::string_view topic, const SendError& error);
  /// Call it once a second. Returns what to log: with `is_final`, all that is not yet logged.
  std::vector<LogRecord> update(Millis now, bool is_final);
  std::map<TopicAndKind, std::uint64_t> counters() const;

 private:
  struct Entry {
    std::uint64_t total = 0;
    std::uint64_t unlogged = 0;
    std::string example;      ///< the error of the first send that is not yet logged
    bool has_record = false;  ///< in the current summary interval
    Millis expires_at = 0;
  };

  std::map<TopicAndKind, Entry> entries_;
  Millis interval_end_ = 0;
  std::uint64_t records_ = 0;  ///< in the current summary interval
};

}  // namespace sidestep::producer
