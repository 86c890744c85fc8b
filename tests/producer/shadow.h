// Replays the events of a producer's rule in a second executor. Shows whether the outcomes are
// equal, and the state of the rule.
#pragma once

#include <set>
#include <string>

#include "core/executor.h"
#include "producer/settings.h"

namespace sidestep::test {

class ShadowExecutor {
 public:
  ShadowExecutor() : ShadowExecutor(producer::Settings{}) {}
  explicit ShadowExecutor(const producer::Settings& settings)
      : executor_(*core::find_rule(settings.rule), producer::rule_settings(settings)) {}

  void step(const core::Event& event, const core::Outcome& outcome) {
    same_ = executor_.step(event) == outcome && same_;
    const auto* seen = std::get_if<core::Observe>(&event);
    if (seen ? seen->what == core::ObservationKind::handed_off
             : !std::holds_alternative<core::Timer>(event))
      return;
    for (const auto& [name, item] : state().items) {
      if (!item.reachable || !item.available) avoided_.insert(name);
    }
  }
  /// Whether all outcomes were equal.
  bool same() const { return same_; }
  core::Snapshot state() { return std::get<core::Snapshot>(executor_.step(core::Inspect{})); }
  /// The brokers that were failing or isolated after some result or timer.
  const std::set<std::string>& avoided() const { return avoided_; }

 private:
  core::Executor executor_;
  bool same_ = true;
  std::set<std::string> avoided_;
};

}  // namespace sidestep::test
