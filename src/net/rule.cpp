#include "net/rule.h"

#include <utility>

namespace sidestep::net {

namespace {

/// No event needs more random numbers than this: a selection draws one if the topic's cursor is new.
constexpr std::size_t kMaxDrawsPerEvent = 4;

}  // namespace

Rule::Rule(Environment& environment, core::Settings settings, Watch watch)
    : environment_(&environment), executor_(*core::find_revision("strict"), std::move(settings)), watch_(std::move(watch)) {}

core::Outcome Rule::step(const core::Event& event) {
  const Millis now = environment_->now();
  if (now != clock_) perform(core::SetClock{now});
  clock_ = now;
  if (executor_.draws() < kMaxDrawsPerEvent) {
    core::SupplyEntropy entropy;
    for (std::size_t i = 0; i < 8 * kMaxDrawsPerEvent; ++i) entropy.draws.push_back(environment_->draw());
    perform(entropy);
  }
  return perform(event);
}

std::set<std::string> Rule::isolated(const std::function<bool(const std::string&)>& has_route) {
  std::set<std::string> brokers;
  const core::Outcome outcome = executor_.step(core::Inspect{});  // not reported to `watch_`, because it changes nothing
  for (const auto& [name, item] : std::get<core::Snapshot>(outcome).items) {
    if (!has_route(name))
      step(core::Remove{name});
    else if (!item.available)
      brokers.insert(name);
  }
  return brokers;
}

core::Outcome Rule::perform(const core::Event& event) {
  core::Outcome outcome = executor_.step(event);
  if (watch_) watch_(event, outcome);
  return outcome;
}

}  // namespace sidestep::net
