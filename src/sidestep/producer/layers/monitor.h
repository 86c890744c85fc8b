// A layer: the counters [PR-111] and the log [PR-110]. It only observes. Thread-safe.
#pragma once

#include <mutex>

#include "producer/centre/context.h"
#include "producer/counters.h"
#include "producer/layers/throttled_log.h"

namespace sidestep::producer {

class Monitor final : public Observer {
 public:
  Monitor(const Network& network, const Settings& settings);

  void on_attempt(const std::string& broker, const AttemptRecord& attempt,
                  const std::string& reason) override;
  void on_route_change(const std::string& topic, const TopicRoute& route) override;
  void on_route_failure(const std::string& topic, const SendError& error) override;
  void on_result(const std::string& topic, const SendResult& result);
  /// Call it once a second, with the brokers that the rule isolates.
  void update(const std::set<std::string>& isolated);
  /// Logs what has been held back. Later records are dropped.
  void stop();

  Counters counters() const;

 private:
  /// A broker that has been logged as failing or isolated.
  struct Problem {
    Time seen_at{};
    bool has_succeeded_since = false, was_isolated = false;
  };
  std::pair<const std::string, BrokerCounters>& entry_of(const std::string& broker);
  void log(LogLevel level, const std::string& subject, const std::string& text,
           const std::string& broker = {});

  const Network& network_;
  const Settings& settings_;
  mutable std::mutex mutex_;
  Counters counters_;
  std::map<std::string, Problem> problems_;
  std::optional<ThrottledLog> log_;
};

}  // namespace sidestep::producer
