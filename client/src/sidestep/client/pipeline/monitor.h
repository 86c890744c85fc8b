// The counters [PR-111] and the log [PR-110]. It only observes. Thread-safe.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "sidestep/client/counters.h"
#include "sidestep/client/sender/context.h"
#include "sidestep/core/strict/errors.h"
#include "sidestep/support/json/printable.h"
#include "throttled_log.h"

namespace sidestep::client {

inline AttemptStatus status_of(const AttemptRecord& attempt) {
  using enum AttemptStatus;
  const std::int32_t code = attempt.code;
  switch (attempt.outcome) {
    case AttemptOutcome::response: return code == core::kSuccess ? stored : not_durable;
    case AttemptOutcome::written: return written;
    case AttemptOutcome::broker_error:
      if (code == core::kSystemBusy || code == core::kFlowControl) return busy;
      if (core::strict::meaning_of_code(code).remedy == core::strict::Remedy::other_broker)
        return rejected;
      return code == core::kMessageIllegal ? rejected : broker_error;
    case AttemptOutcome::timed_out: return timed_out;
    case AttemptOutcome::cancelled:
    case AttemptOutcome::bad_argument: return cancelled;
    case AttemptOutcome::no_address: return connect_failed;
    default: return core::connect_failed(attempt.outcome) ? connect_failed : connection_lost;
  }
}

class Monitor final : public Observer {
 public:
  Monitor(const Network& network, const Settings& settings)
      : network_(network), log_level_(settings.log_level) {
    // The user's function runs outside of the producer's code, so it may call the producer, or
    // throw.
    if (settings.log)
      log_.emplace(
          [&network, shared = std::make_shared<Log>(settings.log)](const LogRecord& record) {
            asio::post(network.executor(), [shared, record] { (*shared)(record); });
          });
  }

  void on_attempt(const std::string& broker, const AttemptRecord& attempt,
                  const std::string& reason) override {
    const std::lock_guard lock(mutex_);
    auto& [name, counters] = entry_of(broker);
    const AttemptStatus status = status_of(attempt);
    ++counters.attempts[status];
    if (status == AttemptStatus::cancelled || status == AttemptStatus::rejected) return;
    if (!reason.empty())
      log(LogLevel::warning, "attempts " + name, "an attempt failed at " + reason, name);
    else if (!counters.isolated && unrecovered_.erase(name) > 0)
      log(LogLevel::info, "state " + name, "broker " + name + " has recovered", name);
  }

  void on_route_change(const std::string& topic, const TopicRoute& route) override {
    std::string line = "topic " + topic + " has " + std::to_string(route.list.queues.size()) +
                       " writable queues; masters:";
    for (const auto& [broker, address] : route.masters) line += " " + broker + "=" + text(address);
    // [PR-29] Otherwise nobody might notice that a broker gets no messages.
    for (const std::string& entry : route.skipped) line += "; invalid: " + entry;
    const bool is_bad = route.list.queues.empty() || !route.skipped.empty();
    const std::lock_guard lock(mutex_);
    log(is_bad ? LogLevel::warning : LogLevel::info, "route " + topic, line);
  }

  void on_route_failure(const std::string& topic, const SendError& error) override {
    const std::lock_guard lock(mutex_);
    log(LogLevel::warning, "query " + topic, error.text);
  }

  /// `duration` is that of the result before it was rounded.
  void on_result(const std::string& topic, const SendResult& result, Duration duration) {
    const std::lock_guard lock(mutex_);
    if (result.ok()) {
      ++counters_.sent;
      total_time_ += duration;
      for (std::size_t i = 0; i < Counters::kBounds.size(); ++i) {
        if (duration <= milliseconds(Counters::kBounds[i])) ++counters_.latency_buckets[i];
      }
      return;
    }
    const SendError& error = *result.error;
    ++counters_.failed[error.kind];
    if (!log_ || error.kind == SendErrorKind::cancelled) return;
    const std::string subject = "a send to topic " + topic + " failed with " + name_of(error.kind);
    log(LogLevel::warning, subject, subject + ": " + error.text);
  }

  /// Call it once a second, with the brokers that the rule isolates.
  void update(const std::set<std::string>& isolated) {
    const std::lock_guard lock(mutex_);
    for (auto& [name, counters] : counters_.brokers) counters.isolated = false;
    for (const std::string& broker : isolated) {
      auto& [name, counters] = entry_of(broker);
      counters.isolated = true;
      if (unrecovered_.insert(name).second)
        log(LogLevel::warning, "state " + name, "broker " + name + " is isolated", name);
    }
    if (log_) log_->advance(network_.now());
  }

  /// Logs what has been held back. Later records are dropped.
  void stop() {
    const std::lock_guard lock(mutex_);
    if (log_) log_->advance(Time::max());
    log_.reset();
  }

  Counters counters() const {
    const std::lock_guard lock(mutex_);
    Counters counters = counters_;
    counters.total_time = std::chrono::round<milliseconds>(total_time_);
    return counters;
  }

 private:
  std::pair<const std::string, BrokerCounters>& entry_of(const std::string& broker) {
    std::map<std::string, BrokerCounters>& brokers = counters_.brokers;
    if (const auto known = brokers.find(broker); known != brokers.end()) return *known;
    auto& entry =
        *brokers.try_emplace(brokers.size() < kMaxCountedBrokers ? broker : "(other)").first;
    for (int status = 0; status <= static_cast<int>(AttemptStatus::cancelled); ++status)
      entry.second.attempts.try_emplace(static_cast<AttemptStatus>(status));
    return entry;
  }

  void log(LogLevel level, const std::string& subject, const std::string& text,
           const std::string& broker = {}) {
    if (log_ && level >= log_level_)
      log_->add(subject, {level, printable_line(text), printable_line(broker)}, network_.now());
  }

  const Network& network_;
  const LogLevel log_level_;
  mutable std::mutex mutex_;
  Counters counters_;
  /// Whole ms would drop most of a fast send, and a sum of ns would overflow within weeks.
  std::chrono::duration<double, std::milli> total_time_{};
  /// The brokers that are isolated, or have not stored a message since they were.
  std::set<std::string> unrecovered_;
  std::optional<ThrottledLog> log_;
};

}  // namespace sidestep::client
