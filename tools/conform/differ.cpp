#include "conform/differ.h"

#include <algorithm>
#include <filesystem>
#include <limits>

#include "conform/json/vectors.h"
#include "conform/json/words.h"
#include "conform/plan.h"
#include "conform/random/generate.h"
#include "conform/random/shrink.h"
#include "conform/report/describe.h"

namespace sidestep::conform {
namespace {

constexpr std::chrono::seconds kShrinkTime{60};

std::vector<core::Outcome> core_outcomes(const core::Rule& rule, const Case& c) {
  return core::run(rule, c.settings, c.events);
}

/// The Java client's updateFaultItem needs both flags.
bool lacks_flags(const core::Event& event) {
  const auto* observe = std::get_if<core::Observe>(&event);
  return observe != nullptr && observe->broker && (!observe->isolation || !observe->reachable);
}

/// Adds the core's outcomes as the expectation, so that the case is judged like a vector.
Case with_expectation(const core::Rule& rule, Case c) {
  c.expect = {Expectation{{std::string(rule.name)}, core_outcomes(rule, c)}};
  return c;
}

/// A case as it was sent, and what came of it.
struct Trial {
  Case sent;
  CaseResult result;
  std::optional<Difference> difference;
  bool differs() const { return difference || result.kind != CaseResult::Kind::outcomes; }
};

/// Whether two cases probably show the same fault: equal kinds of events, of which the same one
/// goes wrong.
bool same_failure(const ShrunkFailure& one, const ShrunkFailure& other) {
  const auto event = [](const ShrunkFailure& found) {
    return found.difference ? std::optional(found.difference->event) : std::nullopt;
  };
  const auto kind = [](const core::Event& e) { return e.index(); };
  return event(one) == event(other) &&
         std::ranges::equal(one.minimal.events, other.minimal.events, {}, kind, kind);
}

/// Why events of this kind are left out. Empty: they are not.
std::string why_omitted(std::string_view event, const Hello& hello,
                        const std::set<std::string>& without) {
  if (!hello.events.contains(event)) return "not executed";
  if (without.contains(std::string(event))) return "--without";
  if (event == "validate" && hello.lacks.contains("validation")) return "left to the client";
  return "";
}

/// Shrinking a crash makes the adapter crash often.
AdapterOptions without_failure_limit(AdapterOptions options) {
  options.max_initial_failures = std::numeric_limits<std::size_t>::max();
  return options;
}

class DifferRun {
 public:
  explicit DifferRun(const DifferOptions& options)
      : options_(options), adapter_(without_failure_limit(options.adapter), options.rule) {
    result_.hello = adapter_.hello();
    result_.seed = options.seed;
    result_.next = options.from;
    for (const std::string_view event : kEventWords) {
      const std::string reason = why_omitted(event, result_.hello, options.without);
      if (reason.empty())
        generator_.events.emplace(event);
      else
        result_.omitted_events.push_back(std::string(event) + " (" + reason + ")");
    }
    generator_.rule = options.reference;
    generator_.length = options.length;
    if (options.time) deadline_ = std::chrono::steady_clock::now() + *options.time;
  }

  DifferResult run() {
    while (remaining_cases() > 0 && result_.found.size() < options_.failures &&
           std::chrono::steady_clock::now() < deadline_)
      run_next();
    adapter_.finish();
    result_.incidents = adapter_.incidents();
    return std::move(result_);
  }

 private:
  std::uint64_t remaining_cases() const { return options_.cases - (result_.next - options_.from); }

  /// Generates the next case and runs it, unless the adapter can't execute it.
  void run_next() {
    const Case c = generate(generator_, options_.seed, result_.next++);
    const Plan planned = plan_of(c);
    const auto* planned_case = std::get_if<PlannedCase>(&planned);
    if (planned_case == nullptr || planned_case->sent.events.empty()) {
      const auto* skip = std::get_if<Skip>(&planned);
      ++result_.skipped[skip != nullptr           ? skip->reason
                        : planned_case != nullptr ? "contains no event"
                                                  : "does not apply to this client"];
      return;
    }
    const Trial trial = execute(*planned_case);
    ++result_.compared;
    result_.events += trial.sent.events.size();
    for (const core::Outcome& outcome : core_outcomes(*options_.reference, trial.sent))
      result_.observed += observable(outcome, result_.hello) ? 1U : 0U;
    if (trial.differs()) report(trial);
    if (options_.progress) options_.progress(result_.next - options_.from);
  }

  Plan plan_of(const Case& c) const {
    return plan(with_expectation(*options_.reference, c), options_.reference->name, result_.hello);
  }

  Trial execute(const PlannedCase& planned_case) {
    Trial trial{planned_case.sent, adapter_.run(planned_case.sent), std::nullopt};
    if (trial.result.kind == CaseResult::Kind::outcomes)
      trial.difference =
          first_difference(planned_case.expected, trial.result.outcomes, result_.hello);
    return trial;
  }

  void report(const Trial& first) {
    Trial last = first;  // the smallest so far, as it was sent
    const auto fails_in_the_same_way = [&](const Case& c) {
      if (!well_formed(c)) return false;
      Trial trial = execute(std::get<PlannedCase>(plan_of(c)));
      if (!trial.differs() || trial.result.kind != first.result.kind) return false;
      last = std::move(trial);
      return true;
    };
    shrink(first.sent, fails_in_the_same_way, std::chrono::steady_clock::now() + kShrinkTime);
    ShrunkFailure found{result_.next - 1, first.sent.events.size(), last.sent, last.difference,
                        last.result.detail};
    describe_case(found);
    if (std::ranges::none_of(
            result_.found, [&](const ShrunkFailure& other) { return same_failure(other, found); }))
      result_.found.push_back(std::move(found));
  }

  bool well_formed(const Case& c) const {
    if (c.events.empty()) return false;  // a vector file can't contain it
    if (!options_.reference->strict() && std::ranges::any_of(c.events, lacks_flags)) return false;
    return std::holds_alternative<PlannedCase>(plan_of(c)) &&
           std::ranges::none_of(core_outcomes(*options_.reference, c), ill_formed);
  }

  void describe_case(ShrunkFailure& found) const {
    Case& c = found.minimal;
    c.why = result_.hello.name + " " + result_.hello.version + " (rule " + result_.hello.rule +
            ") differs from " + std::string(options_.reference->name) + "; case " +
            std::to_string(found.case_number) + " of seed " + std::to_string(options_.seed);
    if (found.difference)
      c.why += ": got " + describe(found.difference->got) + " at event " +
               std::to_string(found.difference->event + 1);
    c = with_expectation(*options_.reference, std::move(c));
  }

  const DifferOptions& options_;
  Adapter adapter_;
  DifferResult result_;
  GenerateOptions generator_;
  std::chrono::steady_clock::time_point deadline_ = std::chrono::steady_clock::time_point::max();
};

}  // namespace

DifferResult differ(const DifferOptions& options) { return DifferRun(options).run(); }

std::string save_case(const Case& c, const std::string& folder) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  std::string file = (std::filesystem::path(folder) / ("random-" + c.id + ".json")).string();
  save_cases(file, {c});
  return file;
}

std::vector<Case> load_saved(const std::vector<std::string>& paths) {
  std::vector<Case> cases = load_vectors(paths);
  for (Case& c : cases) {
    for (const core::Rule& rule : core::rules()) {
      if (expectation_of(c, rule.name) != nullptr) continue;
      std::vector<core::Outcome> outcomes = core::run(rule, c.settings, c.events);
      // An event that suits one rule may be impossible in another, where a send has ended earlier.
      if (std::ranges::none_of(outcomes, ill_formed))
        c.expect.push_back({{std::string(rule.name)}, std::move(outcomes)});
    }
  }
  return cases;
}

}  // namespace sidestep::conform
