#include "producer/monitor/failure_tracker.h"

#include <utility>

#include "support/json/printable.h"

namespace sidestep::producer {

namespace {

constexpr std::size_t kMaxFailureEntries = 256;  ///< plus one per kind for all other topics
constexpr std::size_t kMaxTopicText = 127;       ///< in bytes; only an invalid topic is longer

std::string describe_sends(std::uint64_t count) {
  return std::to_string(count) + (count == 1 ? " send" : " sends");
}

}  // namespace

void FailureTracker::add(std::string_view topic, const SendError& error) {
  TopicAndKind key(printable_line(topic, kMaxTopicText), error.kind);
  if (entries_.size() >= kMaxFailureEntries && !entries_.contains(key)) key.first = kOtherTopics;
  Entry& entry = entries_[std::move(key)];
  ++entry.total;
  if (entry.unlogged++ > 0) return;
  const std::string code = "response code " + std::to_string(error.code) + ": ";
  entry.example = (error.code == 0 ? "" : code) + printable_line(error.text);
}

std::vector<LogRecord> FailureTracker::update(Millis now, bool is_final) {
  const bool is_new_interval = is_final || now >= interval_end_;
  if (is_new_interval) records_ = 0;
  std::vector<LogRecord> log;
  std::uint64_t omitted = 0;
  for (auto& [key, entry] : entries_) {
    if (is_new_interval) entry.has_record = false;
    if (entry.unlogged == 0) continue;
    entry.expires_at = now + kMetricsRetention.count();
    if (!entry.has_record && records_ < kMaxRecordsPerInterval) {
      if (records_++ == 0) interval_end_ = now + kLogSummaryInterval;
      entry.has_record = true;
      log.push_back({LogLevel::warning, describe_sends(std::exchange(entry.unlogged, 0)) +
                                            " to topic " + key.first + " failed with " +
                                            name_of(key.second) + ": " + entry.example});
    } else if (is_new_interval) {
      omitted += std::exchange(entry.unlogged, 0);
    }
  }
  if (omitted > 0)
    log.push_back({LogLevel::warning,
                   describe_sends(omitted) + " failed with other topics or kinds of error"});
  std::erase_if(entries_, [now](const auto& entry) { return now >= entry.second.expires_at; });
  return log;
}

std::map<TopicAndKind, std::uint64_t> FailureTracker::counters() const {
  std::map<TopicAndKind, std::uint64_t> totals;
  for (const auto& [key, entry] : entries_) totals.emplace(key, entry.total);
  return totals;
}

}  // namespace sidestep::producer
