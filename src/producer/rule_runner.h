// Runs the rule for a producer: the core's executor, supplied with the time and with random
// numbers. The executor alone owns the fault table, the publish info and the cursors.
#pragma once

#include "../core/executor.h"
#include "io/environment.h"
#include "routes/brokers.h"
#include "settings.h"

namespace sidestep::producer {

class RuleRunner {
 public:
  /// Runs the rule that `settings` names [PR-56].
  RuleRunner(Environment& environment, const Settings& settings);

  bool is_java() const { return !rule_->strict(); }

  /// The time of the latest event. The limits in its outcome count from then.
  Millis now() const { return clock_; }

  /// Executes an event. Before that, separate events set the clock and supply random numbers, if
  /// needed.
  core::Outcome step(const core::Event& event);
  /// The brokers that have a route, but get no messages for now. `strict` removes the fault items
  /// of the brokers without a route: an open attempt may have created them after the last route
  /// that named the broker [PR-52].
  std::set<std::string> isolated(const Brokers& routed);
  /// [PR-52] An attempt went to a broker without a route. isolated() removes its fault item, even
  /// if the item holds no result.
  void note_stray(const std::string& broker) {
    if (!is_java()) strays_.insert(broker);
  }
  /// The unreachable brokers that a round of a Java release's detector would check now.
  std::vector<std::string> due_for_probe();

 private:
  void set_clock();
  core::Snapshot inspect();
  core::Outcome perform(const core::Event& event);

  Environment& environment_;
  const core::Rule* rule_;
  core::Executor executor_;
  Watch watch_;
  std::size_t random_numbers_per_event_;  ///< no event needs more random numbers
  Millis clock_ = 0;
  std::set<std::string> strays_;
};

}  // namespace sidestep::producer
