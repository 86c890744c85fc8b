#include "producer/rule_runner.h"

#include <algorithm>
#include <utility>

namespace sidestep::producer {

namespace {

/// A selection draws a random number for each counter or cursor that is new.
constexpr std::size_t kRandomNumbersForCursors = 4;

/// The constructor of a producer accepts any settings. start() then refuses an unknown rule.
const core::Rule* rule_of(const Settings& settings) {
  const core::Rule* named = core::find_rule(settings.rule);
  return named ? named : core::find_rule("strict");
}

}  // namespace

RuleRunner::RuleRunner(Environment& environment, const Settings& settings)
    : environment_(environment),
      rule_(rule_of(settings)),
      executor_(*rule_, rule_settings(settings)),
      watch_(settings.watch),
      // A Java release draws for each retry, too. If the time is used up, all retries happen within
      // one event.
      random_numbers_per_event_(
          kRandomNumbersForCursors +
          static_cast<std::size_t>(is_java() ? std::clamp(settings.retries, 0, core::kMaxRetries)
                                             : 0)) {}

void RuleRunner::set_clock() {
  const Millis now = environment_.now();
  if (now != clock_) perform(core::SetClock{now});
  clock_ = now;
}

core::Outcome RuleRunner::step(const core::Event& event) {
  set_clock();
  if (executor_.random_numbers() < random_numbers_per_event_) {
    core::SupplyEntropy entropy;
    for (std::size_t i = 0; i < 8 * random_numbers_per_event_; ++i)
      entropy.random_numbers.push_back(environment_.random_number());
    perform(entropy);
  }
  return perform(event);
}

std::set<std::string> RuleRunner::isolated(const Brokers& routed) {
  std::set<std::string> brokers;
  for (const auto& [name, item] : inspect().items) {
    if (!routed.has(name)) note_stray(name);
    if (routed.has(name) && !item.available) brokers.insert(name);
  }
  for (const std::string& name : std::exchange(strays_, {})) {
    if (!routed.has(name)) step(core::Remove{name});
  }
  return brokers;
}

std::vector<std::string> RuleRunner::due_for_probe() {
  std::vector<std::string> brokers;
  for (const auto& [name, item] : inspect().items) {
    if (!item.reachable && item.next_check <= environment_.now()) brokers.push_back(name);
  }
  return brokers;
}

/// The inspection is not reported to `watch_`, because it changes nothing.
core::Snapshot RuleRunner::inspect() {
  set_clock();
  return std::get<core::Snapshot>(executor_.step(core::Inspect{}));
}

core::Outcome RuleRunner::perform(const core::Event& event) {
  core::Outcome outcome = executor_.step(event);
  if (watch_) watch_(event, outcome);
  return outcome;
}

}  // namespace sidestep::producer
