// Implements the public interface of <sidestep/testing.h>.
#include "testing.h"
#include "testing/corpus.h"
#include "testing/evidence.h"
#include "testing/java_defects.h"
#include "testing/java_release.h"

namespace sidestep::testing {

namespace {

/// Not 0, so that a selector which mistakes a duration for a time point fails.
constexpr Time kStartTime{std::chrono::hours(1)};

/// Keeps a run short, and the sum of its waits within the range of Time.
constexpr std::size_t kMaxInputBytes = 1024;

Millis checked_millis(std::chrono::milliseconds time, const std::string& option) {
  if (time.count() < 0 || time > std::chrono::hours(24))
    throw InputError(option + ": " + std::to_string(time.count()) +
                     " ms is not from 0 to 24 hours");
  return time.count();
}

IsolationRule expected_rule(model::Behaviour java, const Options& options) {
  IsolationRule rule = isolation_rule_of(java);
  if (options.latency_table) {
    rule.levels.clear();
    for (const auto& [latency, time] : *options.latency_table)
      rule.levels[checked_millis(latency, "latency_table")] = checked_millis(time, "latency_table");
  }
  rule.after_failure = options.failure_isolation
                           ? checked_millis(*options.failure_isolation, "failure_isolation")
                           : rule.after_latency(latency_of_a_failure(java));
  return rule;
}

}  // namespace

struct Checker::Impl {
  SelectorFactory factory;
  model::Behaviour java;
  IsolationRule rule;
  bool fail_on_inherited;

  void check(const Scenario& scenario, std::size_t runs) const {
    const Runner runner = [this](const Script& script) {
      const std::unique_ptr<Selector> selector = factory(script.send_latency_fault_enable);
      if (!selector) throw InputError("factory: returned no selector");
      return run_script(*selector, script, kStartTime);
    };
    const ViolationFilter counts = [this](const Script& script,
                                          const GuaranteeViolation& violation) {
      return fail_on_inherited || !is_inherited(java, rule, script, violation);
    };
    for (std::size_t run = 0; run < runs; ++run) check_scenario(runner, rule, scenario, counts);
  }
};

Checker::Checker(SelectorFactory factory, const Options& options) {
  if (!factory) throw InputError("factory: must not be empty");
  const model::Behaviour java = java_release(options.rule).behaviour;
  impl_ = std::make_shared<const Impl>(
      Impl{std::move(factory), java, expected_rule(java, options), options.fail_on_inherited});
}

void Checker::check(std::span<const std::uint8_t> input) const {
  const std::size_t size = std::min(input.size(), kMaxInputBytes);
  impl_->check(scenario_of({input.data(), size}, impl_->rule, true), 1);
}

void Checker::replay_corpus() const {
  for (const NamedScenario& named : fixed_scenarios(impl_->rule, true))
    impl_->check(named.scenario, kRunsPerFixedScenario);
  for (const CorpusFile& file : corpus_files())
    impl_->check(scenario_of(file.input(), impl_->rule, true), 1);
}

void Checker::replay(const std::string& script) const {
  impl_->check(scenario_of(script_of(script)), kRunsPerSavedScenario);
}

}  // namespace sidestep::testing
