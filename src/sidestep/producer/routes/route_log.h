// [PR-110] The log records about routes and name servers.
#pragma once

#include "producer/io/log.h"
#include "producer/routes/brokers.h"
#include "strategy_types.h"

namespace sidestep::producer {

class RouteLog {
 public:
  void set_log(Log log) { log_ = std::move(log); }
  /// A route query has brought a valid route.
  void on_found(const std::string& topic, core::Millis now);
  /// It has not. `has_failed`: it should have, so the error is not just a mistyped topic.
  void on_not_found(const std::string& topic, const std::string& error, bool has_failed,
                    core::Millis now);
  /// The topic has this route now, and `brokers` has its addresses.
  void on_route(const std::string& topic, const RouteData& route, const Brokers& brokers);
  void on_deleted(const std::string& topic);

 private:
  /// One broker may change the routes of many topics, so only the first few changes are logged.
  void log_change(const LogRecord& record);
  void summarize_changes(core::Millis now);

  Log log_;
  std::map<std::string, std::string> routes_;  ///< by topic: its latest route in words
  std::optional<core::Millis> warned_at_;      ///< the latest warning about a failed query …
  std::optional<std::string> warned_topic_;    ///< … and its topic, until that query succeeds
  std::uint64_t suppressed_ = 0;               ///< failed queries since that warning
  core::Millis summarized_at_ = 0;
  std::uint64_t changes_ = 0;  ///< of routes, since then
};

}  // namespace sidestep::producer
