// Many producers send to a loaded cluster with faults, in virtual time. fleet_test.cpp holds
// `strict` to limits in these scenarios, and client/bench/faults.cpp compares the rules in them.
#pragma once

#include "sidestep/client/settings.h"
#include "tools/test_cluster/broker.h"

namespace sidestep::fleet {

using client::Millis;
using Action = std::function<void(test_cluster::Broker&)>;
using Brokers = std::vector<std::unique_ptr<test_cluster::Broker>>;

inline constexpr std::int32_t kQueues = 4;  ///< of each broker
/// Earlier sends only let the producers get to know the brokers, and are not measured.
inline constexpr Millis kWarmUp = 10000;

struct Setup {
  std::size_t brokers = 3, producers = 20;
  double rate = 100;  ///< messages per second that a broker can store
  double load = 0.6;  ///< the share of the cluster's capacity that the producers use
  Millis busy_after = test_cluster::kMaxQueueWait;
  Millis end = 40000;  ///< no send starts later
};

struct Event {
  std::string brokers;  ///< such as "ab"
  Action action;
  Millis at = kWarmUp;
};

struct Metrics {
  double failed = 0;      ///< % of the sends
  double duplicates = 0;  ///< extra copies on the brokers, in % of the sends
  double latency = 0;     ///< the mean in ms; a failed send counts as at least its timeout
};

struct Scenario {
  std::string name, description;
  Setup setup{};
  std::vector<Event> events{};
  Metrics blocking_limits, async_limits;  ///< for `strict`
};

extern const std::vector<Scenario> kScenarios;
/// Rare situations, each aimed at a mechanism of `strict`. The comparison of the rules omits them.
extern const std::vector<Scenario> kRareScenarios;
/// A random cluster with one to three random faults, which end a minute before the sends do. It has
/// no limits.
Scenario random_scenario(std::uint32_t seed);

/// The defaults are Java's.
struct JavaSettings {
  bool is_classic = false;
  bool isolates = false;
  Duration timeout = std::chrono::seconds(3);
  Duration attempt_timeout{};
};

struct SendRecord {
  Millis start = 0, latency = 0;
  std::string broker{};  ///< the one that confirmed the message; empty if the send failed
  int copies = 0;
};

/// Returns a record of each send. Sends start at random times, which depend only on `seed`. So
/// blocking sends (Mode::sync) overlap, as in an application with enough threads.
std::vector<SendRecord> run(const Scenario& scenario, const client::Settings& settings,
                            core::strict::Mode mode, std::uint32_t seed);
/// The same with Java's synchronous send instead of real producers; see java_producer.h.
std::vector<SendRecord> run(const Scenario& scenario, const JavaSettings& settings,
                            std::uint32_t seed);
/// Summarizes the sends after the warm-up, of one or more runs.
Metrics measure(const std::vector<SendRecord>& sends);

}  // namespace sidestep::fleet
