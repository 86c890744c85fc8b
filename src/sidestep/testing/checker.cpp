// Implements the public interface of <sidestep/testing.h>.
#include "sidestep/testing.h"
#include "sidestep/testing/child_process.h"
#include "sidestep/testing/corpus.h"
#include "sidestep/testing/evidence.h"
#include "sidestep/testing/java_defects.h"
#include "sidestep/testing/java_release.h"
#include "sidestep/testing/known_failures.h"

namespace sidestep::testing {

namespace {

constexpr Time kStartTime{std::chrono::milliseconds(kClockStartMs)};

/// Keeps a run short, and the sum of its waits within the range of Time.
constexpr std::size_t kMaxInputBytes = 1024;

Millis checked_millis(std::chrono::milliseconds time, const std::string& option) {
  if (time.count() < 0 || time > std::chrono::hours(24))
    throw InputError(option + ": " + std::to_string(time.count()) +
                     " ms is not from 0 to 24 hours");
  return time.count();
}

IsolationRule expected_rule(const PortedRule& ported, const Options& options) {
  IsolationRule rule = ported.isolation;
  if (!rule.isolates() && (options.latency_table || options.failure_isolation))
    throw InputError("rule: " + options.rule + " takes no latency_table or failure_isolation");
  if (options.latency_table) {
    rule.levels.clear();
    for (const auto& [latency, time] : *options.latency_table)
      rule.levels[checked_millis(latency, "latency_table")] = checked_millis(time, "latency_table");
  }
  rule.after_failure = options.failure_isolation
                           ? checked_millis(*options.failure_isolation, "failure_isolation")
                           : rule.after_latency(latency_of_a_failure(ported.release.behaviour));
  return rule;
}

KnownFailures known_failures_in(const Options& options) {
  try {
    return KnownFailures(options.known_failures);
  } catch (const InputError& error) {
    throw InputError(std::string("known_failures: ") + error.what());
  }
}

}  // namespace

struct Checker::Impl {
  SelectorFactory factory;
  model::Behaviour java;
  IsolationRule rule;
  bool fail_on_inherited;
  KnownFailures known_failures;
  bool catches_crashes;

  Scenario decode(std::span<const std::uint8_t> input) const {
    return scenario_of({input.data(), std::min(input.size(), kMaxInputBytes)}, rule,
                       /*has_clock=*/true);
  }

  /// Returns the known failures that occurred.
  std::set<std::string> check(const Scenario& scenario, std::size_t runs) const {
    const Runner runner = [this](const Script& script) {
      const std::unique_ptr<Selector> selector = factory(script.send_latency_fault_enable);
      if (!selector) throw InputError("factory: returned no selector");
      return catches_crashes ? run_script_in_a_child(*selector, script, kStartTime)
                             : run_script(*selector, script, kStartTime);
    };
    std::set<std::string> occurred;
    const ViolationFilter counts = [&](const Script& script, const GuaranteeViolation& violation) {
      if (!fail_on_inherited && is_inherited(java, rule, script, violation)) return false;
      const auto entries = known_failures.accepting(rule, script, violation);
      for (const auto& [entry, guarantee] : entries)
        if (guarantee == violation.guarantee) occurred.insert(entry);
      return entries.empty();
    };
    for (std::size_t run = 0; run < runs; ++run) check_scenario(runner, rule, scenario, counts);
    return occurred;
  }
};

Checker::Checker(SelectorFactory factory, const Options& options) {
  if (!factory) throw InputError("factory: must not be empty");
  if (options.catches_crashes && !has_child_processes())
    throw InputError("catches_crashes: this system has no fork()");
  const PortedRule ported = ported_rule(options.rule);
  impl_ = std::make_shared<const Impl>(
      Impl{std::move(factory), ported.release.behaviour, expected_rule(ported, options),
           options.fail_on_inherited, known_failures_in(options), options.catches_crashes});
}

void Checker::check(std::span<const std::uint8_t> input) const {
  impl_->check(impl_->decode(input), 1);
}

std::string Checker::to_script(std::span<const std::uint8_t> input) const {
  return lines_of(script_of(impl_->decode(input)).value());
}

std::set<std::string> Checker::replay_corpus() const {
  std::set<std::string> occurred;
  for (const NamedScenario& named : fixed_scenarios(impl_->rule, /*has_clock=*/true))
    occurred.merge(impl_->check(named.scenario, kRunsPerFixedScenario));
  for (const CorpusFile& file : corpus_files())
    occurred.merge(impl_->check(scenario_of(file.input(), impl_->rule, /*has_clock=*/true), 1));
  return impl_->known_failures.stale(occurred);
}

void Checker::replay(const std::string& script) const {
  impl_->check(scenario_of(script_of(script)), kRunsPerSavedScenario);
}

}  // namespace sidestep::testing
