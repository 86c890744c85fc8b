#include "producer/monitor/server_monitor.h"

namespace sidestep::producer {

const char* name_of(AttemptStatus status) {
  constexpr std::array kNames{"stored",    "not_durable",  "written",        "busy",
                              "rejected",  "broker_error", "connect_failed", "connection_lost",
                              "timed_out", "cancelled"};
  static_assert(kNames.size() == kAttemptStatuses);
  return kNames.at(static_cast<std::size_t>(status));
}

const char* name_of(BrokerHealth health) {
  constexpr std::array kNames{"healthy",      "slow",        "busy",  "failing",
                              "unresponsive", "unreachable", "absent"};
  return kNames.at(static_cast<std::size_t>(health));
}

ServerMonitor::Entry& ServerMonitor::entry_of(const std::string& broker) {
  if (const auto found = entries_.find(broker); found != entries_.end()) return found->second;
  const std::lock_guard lock(mutex_);
  return entries_[broker];
}

ServerMonitor::Entry& ServerMonitor::on_attempt_start(const std::string& broker, bool is_hedge,
                                                      Millis now) {
  Entry& entry = entry_of(broker);
  entry.used_at_ = now;
  entry.tracker_.on_attempt_start(now);
  entry.in_flight_.store(entry.tracker_.in_flight(), std::memory_order_relaxed);
  if (is_hedge) ++entry.hedges_;
  return entry;
}

void ServerMonitor::Entry::on_attempt_end(const AttemptRecord& attempt, std::string_view remark,
                                          Millis now) {
  tracker_.on_attempt_end(attempt, remark, now);
  in_flight_.store(tracker_.in_flight(), std::memory_order_relaxed);
  ++attempts_[static_cast<std::size_t>(status_of(attempt))];
}

void ServerMonitor::update(const Brokers& brokers, const std::set<std::string>& isolated,
                           const Log& log, Millis now) {
  // With Java's rules, a broker that returns to a route may still be isolated [PR-56].
  for (const std::string& name : isolated) entry_of(name);
  // The user's log may call counters(), so it runs without the lock.
  for (auto& [name, entry] : entries_) {
    entry.isolated_ = isolated.contains(name);
    const std::optional<Address> master = brokers.master(name);
    if (master) entry.master_ = master;
    if (brokers.has(name) || entry.tracker_.in_flight() > 0) entry.used_at_ = now;
    const std::optional<LogRecord> change =
        entry.tracker_.update(entry.isolated_, master ? "" : brokers.address_error(name), now);
    entry.health_ = entry.tracker_.health();
    if (!change || !log) continue;
    log({change->level, describe_broker(name, entry.master_) + " " + change->text, name,
         entry.master_ ? text(*entry.master_) : ""});
  }
  // [PR-52] Routes whose brokers keep changing their names must not fill the memory.
  constexpr std::size_t kMaxAbsentBrokers = 256;
  std::size_t absent = 0;
  const std::lock_guard lock(mutex_);
  std::erase_if(entries_, [&](const auto& entry) {
    const Millis unused_for = now - entry.second.used_at_;
    return unused_for > 0 &&
           (unused_for >= kMetricsRetention.count() || ++absent > kMaxAbsentBrokers);
  });
}

void ServerMonitor::add_to(Counters& counters) const {
  counters.name_servers_unreachable = name_servers_unreachable_;
  const std::lock_guard lock(mutex_);
  for (const auto& [name, entry] : entries_) {
    BrokerCounters& broker = counters.brokers[name] = {.hedges = entry.hedges_,
                                                       .in_flight = entry.in_flight_,
                                                       .health = entry.health_,
                                                       .isolated = entry.isolated_};
    for (std::size_t status = 0; status < kAttemptStatuses; ++status)
      broker.attempts[static_cast<AttemptStatus>(status)] = entry.attempts_[status];
  }
}

}  // namespace sidestep::producer
