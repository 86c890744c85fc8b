// Replays the events of a producer's rule in a second executor. Shows whether the outcomes are equal, and the state of the rule.
#pragma once

#include <set>
#include <string>

#include "core/executor.h"
#include "net/settings.h"

namespace sidestep::test {

class ShadowExecutor {
 public:
  ShadowExecutor() : ShadowExecutor(net::Settings{}) {}
  explicit ShadowExecutor(const net::Settings& settings) : executor_(*core::find_revision(settings.rule), net::rule_settings(settings)) {}

  void step(const core::Event& event, const core::Outcome& outcome) { same_ = executor_.step(event) == outcome && same_; }
  /// Whether all outcomes were equal.
  bool same() const { return same_; }
  core::Snapshot state() { return std::get<core::Snapshot>(executor_.step(core::Inspect{})); }
  /// The brokers that were blamed at some time.
  std::set<std::string> blamed() {
    std::set<std::string> names;
    for (const auto& [name, item] : state().items) {
      if (item.blamed_at) names.insert(name);
    }
    return names;
  }

 private:
  core::Executor executor_;
  bool same_ = true;
};

}  // namespace sidestep::test
