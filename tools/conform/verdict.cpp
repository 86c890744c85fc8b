#include "conform/verdict.h"

#include <algorithm>

#include "conform/tables.h"
#include "proptests/guarantees/java_release.h"

namespace sidestep::conform {

using namespace guarantees;

namespace {

/// A port may start at a random queue, so one play of a scenario may miss a breach.
constexpr std::size_t kPlaysOfAFixedScenario = 4, kPlaysOfASavedScenario = 30, kReplays = 100;
/// A scenario is too slow only if it is so in each of these plays.
constexpr int kPlaysOnASlowMachine = 3;
/// The first number picks the scenarios that are worth shrinking. The second one decides the
/// origin.
constexpr std::size_t kFewStartsOfJava = 100, kManyStartsOfJava = 3000;
/// So many scenarios for a guarantee may shrink to a finding that is already known.
constexpr std::size_t kMostShrinksInVain = 30;
/// Each crash or hang costs a new start of the adapter.
constexpr std::size_t kMostFailuresToShrink = 30, kMostFailuresAfterAFinding = 20;
/// The timeout once the port is known to hang. A finding is confirmed with the user's timeout.
constexpr std::chrono::milliseconds kShortTimeout{250};

class Trial {
 public:
  explicit Trial(const VerdictOptions& options) : options_(options), adapter_(options.adapter) {
    verdict_.rule = options.rule;
    verdict_.next = options.from;
  }

  Verdict run() {
    const std::vector<NamedScenario> saved = saved_scenarios();
    if (options_.has_clock) adapter_.check_that_the_clock_stands_still(options_.rule);
    verdict_.ignores_the_clock = options_.has_clock && isolates_for_ever(player_);
    compare_tables();
    if (verdict_.better_rule) return verdict_;

    auto& judged = verdict_.judged;
    for (const auto& [file, scenario] : saved)
      judged.saved += examine(scenario, file, kPlaysOfASavedScenario);
    if (options_.plays_fixed_scenarios) {
      for (const auto& [name, scenario] : fixed_scenarios(verdict_.rule, options_.has_clock))
        judged.fixed += examine(scenario, "the scenario \"" + name + "\"", kPlaysOfAFixedScenario);
    }
    for (const auto& [name, text] : options_.corpus) {
      const proptests::InputReader bytes(reinterpret_cast<const std::uint8_t*>(text.data()),
                                         text.size());
      judged.corpus += examine(scenario_of(bytes, verdict_.rule, options_.has_clock),
                               "an input of the corpus", 1);
    }
    examine_random_scenarios();

    std::ranges::sort(verdict_.findings, {}, [](const PortFinding& finding) {
      return std::pair(finding.is_inherited, finding.guarantee());
    });
    if (!options_.has_clock && explains_own_findings(other_rule()))
      verdict_.better_rule = other_name();
    return verdict_;
  }

 private:
  std::vector<NamedScenario> saved_scenarios() {
    std::vector<NamedScenario> scenarios;
    for (const auto& [file, text] : options_.saved) try {
        const Script script = script_of(text);
        const auto is_wait = [](const Call& call) { return std::holds_alternative<Wait>(call); };
        if (!options_.has_clock && std::ranges::any_of(script.calls, is_wait))
          ++verdict_.need_a_clock;
        else
          scenarios.push_back(
              {file, {script.latency_switch, {script.calls.begin(), script.calls.end()}}});
        if (!scenarios.empty() && !script_of(scenarios.back().scenario))
          throw FormError("a broker returns to the routes after it had an update and left them");
      } catch (const FormError& error) {
        throw FormError(file + ": " + error.what());
      }
    return scenarios;
  }

  std::string other_name() const { return options_.rule.is_modern ? "classic" : "modern"; }
  IsolationRule other_rule() const {
    return isolation_rule_of(java_release(other_name()).behaviour);
  }

  /// Wrong tables would make a right selection look wrong. So the port's own tables count.
  void compare_tables() {
    const IsolationRule measured = measure_tables(player_, options_.rule, options_.has_clock);
    verdict_.other_tables = first_difference(measured, options_.rule, options_.has_clock);
    if (!verdict_.other_tables) return;
    verdict_.rule = measured;
    if (options_.has_clock && !first_difference(measured, other_rule(), true))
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
                  "scenario " + std::to_string(k) + " of seed " + std::to_string(options_.seed), 1);
      if (options_.progress) options_.progress(done + 1);
    }
  }

  /// Without a clock of the adapter, an isolation could end in real time while a script runs.
  std::optional<Answers> play(const Script& script) {
    const auto timeout = is_impatient_ ? std::min(kShortTimeout, options_.adapter.timeout)
                                       : options_.adapter.timeout;
    for (int plays = 0; plays < kPlaysOnASlowMachine; ++plays) {
      LineAdapter::Played played = adapter_.play(script, timeout);
      if (options_.has_clock || 2 * played.time.count() <= shortest_isolation(verdict_.rule))
        return std::move(played.answers);
    }
    return std::nullopt;
  }

  bool has_finding(Guarantee guarantee, bool is_inherited) const {
    return std::ranges::any_of(verdict_.findings, [&](const PortFinding& finding) {
      return finding.guarantee() == guarantee && finding.is_inherited == is_inherited;
    });
  }

  /// Returns whether the scenario was judged.
  bool examine(const Scenario& scenario, const std::string& source, std::size_t plays) {
    const Script script = script_of(scenario).value();
    for (std::size_t done = 0; done < plays; ++done) {
      verdict_.was_cut_short = adapter_.failures() > most_failures_;
      if (verdict_.was_cut_short) return done > 0;
      const std::optional<Answers> answers = play(script);
      if (!answers) {
        if (done == 0) ++verdict_.too_slow;
        return done > 0;
      }
      const bool has_hung = adapter_.has_hung();
      const std::vector<Breach> breaches = judge(verdict_.rule, script, *answers);
      for (const Breach& breach : breaches) {
        if (breach.guarantee != Guarantee::answers)
          note_breach(scenario, script, breach.guarantee, source);
        else if (!has_finding(Guarantee::answers, false))
          note_failure(scenario, {script, *answers, breach}, has_hung, source);
      }
      if (!queue_of(answers->back())) break;
    }
    return true;
  }

  /// Whether the scenario may shrink to a finding of an origin that the guarantee does not have
  /// yet. Java's defect must not hide an own bug that breaks the same guarantee.
  bool may_be_new(const Script& script, Guarantee guarantee) {
    const bool has_own = has_finding(guarantee, false),
               has_inherited = has_finding(guarantee, true);
    if (!has_own && !has_inherited) return true;
    if ((has_own && has_inherited) || shrinks_in_vain_[guarantee] >= kMostShrinksInVain)
      return false;
    const std::size_t starts = has_own ? 1 : kFewStartsOfJava;
    return java_breaks(options_.release.behaviour, verdict_.rule, script, guarantee, starts) ==
           has_own;
  }

  /// The shrunk scenario decides the origin. In a long scenario, Java may break the guarantee with
  /// only a few of its starts.
  void note_breach(const Scenario& scenario, const Script& script, Guarantee guarantee,
                   const std::string& source) {
    if (!may_be_new(script, guarantee)) return;
    const Search search{player_, verdict_.rule, guarantee};
    const std::optional<Evidence> again = search.in(script, kReplays);
    if (!again) {
      if (!has_finding(guarantee, true) && !has_finding(guarantee, false)) ++verdict_.not_repeated;
      return;
    }
    const Evidence shrunk = search.shrink(scenario, *again);
    const bool is_inherited = java_breaks(options_.release.behaviour, verdict_.rule, shrunk.script,
                                          guarantee, kManyStartsOfJava);
    if (has_finding(guarantee, is_inherited))
      ++shrinks_in_vain_[guarantee];
    else
      verdict_.findings.push_back({shrunk, is_inherited, source});
  }

  std::optional<Evidence> failure_in_a_new_process(const Script& script) {
    adapter_.restart();
    return Search{player_, verdict_.rule, Guarantee::answers}.in(script, kPlaysOfASavedScenario);
  }

  /// A crash is always a finding. A hang must come again, because a paused machine looks the same.
  void note_failure(const Scenario& scenario, const Evidence& first, bool has_hung,
                    const std::string& source) {
    const std::size_t most_failures = adapter_.failures() + kMostFailuresToShrink;
    const Player for_a_while = [&](const Script& script) {
      return adapter_.failures() < most_failures ? play(script) : std::nullopt;
    };
    is_impatient_ = has_hung;
    const Evidence shrunk =
        Search{for_a_while, verdict_.rule, Guarantee::answers}.shrink(scenario, first);
    is_impatient_ = false;

    std::optional<Evidence> confirmed = failure_in_a_new_process(shrunk.script);
    if (!confirmed) confirmed = failure_in_a_new_process(first.script);
    if (!confirmed && has_hung) {
      ++verdict_.not_repeated;
      return;
    }
    if (!confirmed) {
      confirmed = first;
      confirmed->breach.why +=
          "\nA new process did not fail in this scenario, so earlier scenarios may be the cause.";
    }
    verdict_.findings.push_back({*confirmed, false, source});
    is_impatient_ = has_hung;
    most_failures_ = adapter_.failures() + kMostFailuresAfterAFinding;
  }

  const VerdictOptions& options_;
  LineAdapter adapter_;
  const Player player_ = [this](const Script& script) { return play(script); };
  Verdict verdict_;
  std::map<Guarantee, std::size_t> shrinks_in_vain_;
  std::size_t most_failures_ = kMostFailuresToShrink + kMostFailuresAfterAFinding;
  bool is_impatient_ = false;
};

}  // namespace

Verdict judge_port(const VerdictOptions& options) { return Trial(options).run(); }

bool java_breaks(model::Behaviour release, const IsolationRule& rule, const Script& script,
                 Guarantee guarantee, std::size_t starts) {
  return Search{java_player(release, rule), rule, guarantee}.in(script, starts).has_value();
}

}  // namespace sidestep::conform
