#include "producer/layers/throttled_log.h"

namespace sidestep::producer {

void ThrottledLog::add(const std::string& subject, LogRecord record, Time now) {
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

void ThrottledLog::advance(Time now) {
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

}  // namespace sidestep::producer
