#include "producer/routes/route_log.h"

#include "publish_info.h"

namespace sidestep::producer {

namespace {

/// "4 queues on broker a at 10.0.0.1:10911, …". The route must be valid.
std::string describe_route(const RouteData& route, const Brokers& brokers) {
  const QueueList list = std::get<PublishInfo>(to_publish_info(route)).list;
  std::map<std::string, int> queues;
  for (std::size_t i = 0; i < list.queues.size(); ++i)
    ++queues[list.owners.empty() ? list.queues[i].broker_name : list.owners[i]];
  std::string description;
  for (const auto& [name, count] : queues)
    description += (description.empty() ? "" : ", ") + std::to_string(count) +
                   (count == 1 ? " queue on " : " queues on ") +
                   describe_broker(name, brokers.master(name));
  return description;
}

}  // namespace

void RouteLog::on_found(const std::string& topic, core::Millis now) {
  if (!log_) return;
  summarize_changes(now);
  log_({LogLevel::debug, "looked up topic " + topic + ": found"});
  if (warned_topic_ != topic) return;
  warned_topic_.reset();
  log_({LogLevel::info, "the route query for topic " + topic + " succeeds again"});
}

void RouteLog::on_not_found(const std::string& topic, const std::string& error, bool has_failed,
                            core::Millis now) {
  if (!log_) return;
  summarize_changes(now);
  log_({LogLevel::debug, "looked up topic " + topic + ": " + error});
  if (!has_failed) return;
  if (warned_at_ && now - *warned_at_ < kLogSummaryInterval) {
    ++suppressed_;
  } else {
    const std::string summary =
        suppressed_ == 0 ? ""
                         : " (and " + std::to_string(suppressed_) + " more since the last warning)";
    log_({LogLevel::warning,
          "the route query for topic " + topic + " failed" + summary + ": " + error});
    warned_at_ = now;
    warned_topic_ = topic;
    suppressed_ = 0;
  }
}

void RouteLog::on_route(const std::string& topic, const RouteData& route, const Brokers& brokers) {
  if (!log_) return;
  const std::string description = describe_route(route, brokers);
  const auto [entry, is_first] = routes_.try_emplace(topic, description);
  if (!is_first && std::exchange(entry->second, description) == description) return;
  if (description.empty())
    log_change({LogLevel::warning, "topic " + topic + " has no writable queue"});
  else if (!is_first)
    log_change({LogLevel::info, "the route of topic " + topic + " has changed: " + description});
}

void RouteLog::on_deleted(const std::string& topic) {
  routes_.erase(topic);
  if (warned_topic_ == topic) warned_topic_.reset();
  if (log_)
    log_change(
        {LogLevel::warning, "topic " + topic + " counts as deleted: no name server knows it"});
}

void RouteLog::log_change(const LogRecord& record) {
  if (++changes_ <= kMaxRecordsPerInterval) log_(record);
}

void RouteLog::summarize_changes(core::Millis now) {
  if (now - summarized_at_ < kLogSummaryInterval) return;
  if (changes_ > kMaxRecordsPerInterval)
    log_({LogLevel::info, "route changes that were not logged: " +
                              std::to_string(changes_ - kMaxRecordsPerInterval)});
  summarized_at_ = now;
  changes_ = 0;
}

}  // namespace sidestep::producer
