#include "tools/conform/verdict.h"

#include <algorithm>

#include "sidestep/testing/corpus.h"
#include "sidestep/testing/java_defects.h"
#include "sidestep/testing/java_release.h"
#include "tools/conform/tables.h"

namespace sidestep::conform {

using namespace testing;

namespace {

/// A scenario is too slow only if it is so in each of these runs.
constexpr int kRunsOnASlowMachine = 3;
/// Each crash or hang costs a new start of the adapter.
constexpr std::size_t kMaxFailuresToShrink = 30, kMaxFailuresAfterAFinding = 20;
/// The timeout once the port is known to hang. A finding is confirmed with the user's timeout.
constexpr std::chrono::milliseconds kShortTimeout{250};

/// A bug that breaks the first guarantee usually breaks the second one, too.
constexpr std::pair<Guarantee, Guarantee> kConsequences[] = {
    {Guarantee::exists, Guarantee::returns},
    {Guarantee::exists, Guarantee::shares},
    {Guarantee::returns, Guarantee::shares},
    {Guarantee::avoids, Guarantee::last_resort}};

class ConformanceRun {
 public:
  explicit ConformanceRun(const VerdictOptions& options)
      : options_(options), adapter_(options.adapter) {
    verdict_.rule = options.rule;
    verdict_.next = options.from;
  }

  Verdict run() {
    const std::vector<NamedScenario> saved = saved_scenarios();
    verdict_.never_isolates = options_.rule.isolates() && never_isolates(runner_);
    if (verdict_.never_isolates) return verdict_;
    if (options_.has_clock) adapter_.require_manual_clock(options_.rule);
    verdict_.ignores_the_clock = options_.has_clock && isolates_forever(runner_);
    compare_tables();
    if (verdict_.better_rule) return verdict_;

    auto& judged = verdict_.judged;
    for (const auto& [file, scenario] : saved)
      judged.saved += examine(scenario, file, kRunsPerSavedScenario);
    if (options_.runs_fixed_scenarios) {
      for (const auto& [name, scenario] : fixed_scenarios(verdict_.rule, options_.has_clock))
        judged.fixed += examine(scenario, "the scenario \"" + name + "\"", kRunsPerFixedScenario);
    }
    if (options_.runs_corpus) {
      for (const CorpusFile& file : corpus_files())
        judged.corpus += examine(scenario_of(file.input(), verdict_.rule, options_.has_clock),
                                 "an input of the corpus", /*runs=*/1);
    }
    examine_random_scenarios();
    verdict_.failed_exit = adapter_.finish();

    std::ranges::sort(verdict_.findings, {}, [](const PortFinding& finding) {
      return std::pair(finding.is_inherited, finding.guarantee());
    });
    if (!options_.has_clock && options_.rule.isolates() && explains_own_findings(other_rule()))
      verdict_.better_rule = other_name();
    report_each_bug_once();
    return verdict_;
  }

 private:
  std::vector<NamedScenario> saved_scenarios() {
    std::vector<NamedScenario> scenarios;
    for (const common::TextFile& file : options_.saved) {
      try {
        const Script script = script_of(file.text);
        const auto is_wait = [](const Call& call) { return std::holds_alternative<Wait>(call); };
        if (!options_.has_clock && std::ranges::any_of(script.calls, is_wait))
          ++verdict_.need_a_clock;
        else
          scenarios.push_back({file.name, scenario_of(script)});
      } catch (const InputError& error) {
        throw common::invalid_file(file, error.what());
      }
    }
    return scenarios;
  }

  std::string other_name() const { return options_.rule.is_modern ? "classic" : "modern"; }
  IsolationRule other_rule() const {
    return isolation_rule_of(java_release(other_name()).behaviour);
  }

  /// Wrong tables would make a right selection look wrong. So the port's own tables count.
  void compare_tables() {
    const IsolationRule measured = measure_tables(runner_, options_.rule, options_.has_clock);
    verdict_.other_tables = first_difference(measured, options_.rule, options_.has_clock);
    if (!verdict_.other_tables) return;
    verdict_.rule = measured;
    if (options_.has_clock && !first_difference(measured, other_rule(), /*has_clock=*/true))
      verdict_.better_rule = other_name();
  }

  /// Without a clock, the tables of `classic` and `modern` look alike, but their updates do not.
  bool explains_own_findings(const IsolationRule& rule) const {
    bool has_own = false;
    for (const PortFinding& finding : verdict_.findings) {
      if (finding.is_inherited) continue;
      has_own = true;
      const Evidence& evidence = finding.evidence;
      if (!judge(rule, evidence.script, evidence.answers).empty()) return false;
    }
    return has_own;
  }

  void examine_random_scenarios() {
    const auto start = std::chrono::steady_clock::now();
    for (std::uint64_t done = 0; done < options_.random_scenarios && !verdict_.was_cut_short;
         ++done) {
      if (options_.time && std::chrono::steady_clock::now() - start >= *options_.time) break;
      const std::uint64_t k = verdict_.next++;
      support::SeededRandom random(options_.seed, k);
      verdict_.judged.random +=
          examine(random_scenario(random, verdict_.rule, options_.has_clock),
                  "scenario " + std::to_string(k) + " of seed " + std::to_string(options_.seed),
                  /*runs=*/1);
      if (options_.progress) options_.progress(done + 1);
    }
  }

  /// Without a clock of the adapter, an isolation could end in real time while a script runs.
  std::optional<Answers> run_script(const Script& script) {
    const auto timeout = uses_short_timeout_ ? std::min(kShortTimeout, options_.adapter.timeout)
                                             : options_.adapter.timeout;
    for (int runs = 0; runs < kRunsOnASlowMachine; ++runs) {
      LineAdapter::Transcript transcript = adapter_.run(script, timeout);
      if (options_.has_clock || 2 * transcript.time.count() <= shortest_isolation(verdict_.rule))
        return std::move(transcript.answers);
    }
    return std::nullopt;
  }

  bool has_finding(Guarantee guarantee, bool is_inherited) const {
    return std::ranges::any_of(verdict_.findings, [&](const PortFinding& finding) {
      return finding.guarantee() == guarantee && finding.is_inherited == is_inherited;
    });
  }

  /// The known failures that accept a violation which would otherwise fail the run.
  std::map<std::string, Guarantee> accepting(const Script& script,
                                             const GuaranteeViolation& violation) const {
    std::map<std::string, Guarantee> entries =
        options_.known_failures.accepting(verdict_.rule, script, violation);
    if (entries.empty() || options_.fails_on_inherited) return entries;
    if (is_inherited(options_.release.behaviour, verdict_.rule, script, violation)) entries.clear();
    return entries;
  }

  void record_known(const std::map<std::string, Guarantee>& entries, Guarantee broken) {
    for (const auto& [entry, guarantee] : entries) {
      if (guarantee == broken)
        verdict_.known[entry] = broken;
      else
        verdict_.consequences[broken] = guarantee;
    }
  }

  /// Returns whether the scenario was judged.
  bool examine(const Scenario& scenario, const std::string& source, std::size_t runs) {
    const Script script = script_of(scenario).value();
    for (std::size_t done = 0; done < runs; ++done) {
      verdict_.was_cut_short = adapter_.failures() > most_failures_;
      if (verdict_.was_cut_short) return done > 0;
      const std::optional<Answers> answers = run_script(script);
      if (!answers) {
        if (done == 0) ++verdict_.too_slow;
        return done > 0;
      }
      const bool has_hung = adapter_.has_hung();
      const std::vector<GuaranteeViolation> violations =
          judge(verdict_.rule, script, *answers, &verdict_.exercised);
      for (const GuaranteeViolation& violation : violations) {
        if (const auto entries = accepting(script, violation); !entries.empty())
          record_known(entries, violation.guarantee);
        else if (violation.guarantee != Guarantee::answers)
          record_violation(scenario, script, violation, source);
        else if (!has_finding(Guarantee::answers, /*is_inherited=*/false))
          record_failure(scenario, {script, *answers, violation}, has_hung, source);
      }
      if (!queue_of(answers->back())) break;
    }
    return true;
  }

  /// Java's defect must not hide an own bug that breaks the same guarantee. So an own finding
  /// replaces an inherited one, and shrinking keeps the origin. Nor does it drift to a known
  /// failure.
  void record_violation(const Scenario& scenario, const Script& script,
                        const GuaranteeViolation& violation, const std::string& source) {
    const Guarantee guarantee = violation.guarantee;
    if (has_finding(guarantee, /*is_inherited=*/false)) return;
    const model::Behaviour java = options_.release.behaviour;
    const bool inherited = is_inherited(java, verdict_.rule, script, violation);
    if (has_finding(guarantee, inherited)) return;
    const auto has_same_origin = [&](const Script& other, const GuaranteeViolation& found) {
      return is_inherited(java, verdict_.rule, other, found) == inherited &&
             accepting(other, found).empty();
    };
    const Search search{runner_, verdict_.rule, guarantee, has_same_origin};
    const std::optional<Evidence> again = search.in(script, kReplays);
    if (!again) {
      ++verdict_.not_repeated;
      return;
    }
    drop_finding(guarantee);
    verdict_.findings.push_back(
        {.evidence = search.shrink(scenario, *again), .is_inherited = inherited, .source = source});
  }

  void drop_finding(Guarantee guarantee) {
    std::erase_if(verdict_.findings,
                  [&](const PortFinding& finding) { return finding.guarantee() == guarantee; });
  }

  void report_each_bug_once() {
    for (const auto& [cause, consequence] : kConsequences) {
      if (!has_finding(cause, /*is_inherited=*/false) ||
          !has_finding(consequence, /*is_inherited=*/false))
        continue;
      drop_finding(consequence);
      verdict_.consequences[consequence] = cause;
    }
  }

  std::optional<Evidence> failure_in_a_new_process(const Script& script) {
    adapter_.restart();
    return Search{runner_, verdict_.rule, Guarantee::answers}.in(script, kRunsPerSavedScenario);
  }

  /// A crash is always a finding. A hang must come again, because a paused machine looks the same.
  void record_failure(const Scenario& scenario, const Evidence& first, bool has_hung,
                      const std::string& source) {
    const std::size_t most_failures = adapter_.failures() + kMaxFailuresToShrink;
    const Runner for_a_while = [&](const Script& script) {
      return adapter_.failures() < most_failures ? run_script(script) : std::nullopt;
    };
    uses_short_timeout_ = has_hung;
    const Evidence shrunk =
        Search{for_a_while, verdict_.rule, Guarantee::answers}.shrink(scenario, first);
    uses_short_timeout_ = false;

    std::optional<Evidence> confirmed = failure_in_a_new_process(shrunk.script);
    if (!confirmed) confirmed = failure_in_a_new_process(first.script);
    if (!confirmed && has_hung) {
      ++verdict_.not_repeated;
      return;
    }
    if (!confirmed) {
      confirmed = first;
      confirmed->violation.why +=
          "\nA new process did not fail in this scenario, so earlier scenarios may be the cause.";
    }
    verdict_.findings.push_back({.evidence = *confirmed, .is_inherited = false, .source = source});
    uses_short_timeout_ = has_hung;
    most_failures_ = adapter_.failures() + kMaxFailuresAfterAFinding;
  }

  const VerdictOptions& options_;
  LineAdapter adapter_;
  const Runner runner_ = [this](const Script& script) { return run_script(script); };
  Verdict verdict_;
  std::size_t most_failures_ = kMaxFailuresToShrink + kMaxFailuresAfterAFinding;
  bool uses_short_timeout_ = false;
};

}  // namespace

Verdict judge_port(const VerdictOptions& options) { return ConformanceRun(options).run(); }

}  // namespace sidestep::conform
