#include "conform/differ.h"

#include <algorithm>
#include <filesystem>
#include <limits>

#include "conform/plan.h"
#include "conform/shrink.h"
#include "proptests/generators/generate.h"
#include "spec/format/describe.h"
#include "spec/format/vectors.h"
#include "spec/format/words.h"

namespace sidestep::conform {
namespace {

constexpr std::chrono::seconds kShrinkTime{60};
/// A case that shows the harm stays long, and shrinking it further gains little.
constexpr std::chrono::seconds kShrinkTimeForHarm{5};
/// After the last wanted difference, so many more cases may show whether the port does harm.
constexpr std::uint64_t kCasesToFindHarm = 1000;

std::vector<core::Outcome> core_outcomes(const core::Rule& rule, const spec::Case& c) {
  return core::run(rule, c.settings, c.events);
}

/// Adds the core's outcomes as the expectation, so that the case is judged like a vector.
spec::Case with_expectation(const core::Rule& rule, spec::Case c) {
  c.expect = {spec::Expectation{{std::string(rule.name)}, core_outcomes(rule, c)}};
  return c;
}

/// A case as it was sent, and what came of it.
struct Trial {
  spec::Case sent;
  CaseResult result;
  std::optional<Difference> difference;
  std::optional<BrokenProperty> broken;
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
    for (const std::string_view event : spec::kEventWords) {
      const std::string reason = why_omitted(event, result_.hello, options.without);
      if (reason.empty())
        generator_.events.emplace(event);
      else
        result_.omitted_events.push_back(std::string(event) + " (" + reason + ")");
    }
    generator_.rule = options.reference;
    generator_.length = options.length;
  }

  DifferResult run() {
    for (const spec::Case& c : cases_of(options_.corpus, *options_.reference)) {
      if (is_finished())
        ++result_.corpus.skipped["the run has ended at a failure"];
      else
        run_case(c, c.id, result_.corpus);
    }
    run_random_cases();
    adapter_.finish();
    result_.incidents = adapter_.incidents();
    return std::move(result_);
  }

 private:
  bool has_enough_differences() const { return differences_ >= options_.failures; }
  bool is_finished() const { return has_enough_differences() && cases_to_find_harm_ == 0; }

  void run_random_cases() {
    const auto start = std::chrono::steady_clock::now();
    for (std::uint64_t done = 0; done < options_.cases && !is_finished(); ++done) {
      if (options_.time && std::chrono::steady_clock::now() - start >= *options_.time) break;
      const std::uint64_t k = result_.next++;
      const bool is_story = k % 4 == 3 && proptests::allows_stories(generator_);
      run_case((is_story ? proptests::generate_story : proptests::generate)(generator_,
                                                                            options_.seed, k),
               "case " + std::to_string(k) + " of seed " + std::to_string(options_.seed),
               result_.random);
      if (options_.progress) options_.progress(done + 1);
    }
  }

  /// Runs a case, unless the adapter can't execute it.
  void run_case(const spec::Case& c, const std::string& origin, CaseTally& tally) {
    if (has_enough_differences()) --cases_to_find_harm_;
    const Plan planned = plan_of(c);
    const auto* planned_case = std::get_if<PlannedCase>(&planned);
    if (planned_case == nullptr || planned_case->sent.events.empty()) {
      const auto* skip = std::get_if<Skip>(&planned);
      ++tally.skipped[skip != nullptr           ? skip->reason
                      : planned_case != nullptr ? "contains no event"
                                                : "depends on an optional event"];
      return;
    }
    const Trial trial = execute(*planned_case);
    ++tally.compared;
    tally.events += trial.sent.events.size();
    for (const core::Outcome& outcome : planned_case->expected)
      result_.observed += observable(outcome, result_.hello) ? 1U : 0U;
    if (!trial.differs()) return;
    ++tally.differing;
    if (!has_enough_differences()) note_difference(trial, origin);
    if (trial.broken && cases_to_find_harm_ > 0) note_harm(trial, origin);
    // Each further crash or hang could take long.
    if (!trial.difference) cases_to_find_harm_ = 0;
  }

  Plan plan_of(const spec::Case& c) const {
    return plan(with_expectation(*options_.reference, c), options_.reference->name, result_.hello);
  }

  Trial execute(const PlannedCase& planned_case) {
    Trial trial{planned_case.sent, adapter_.run(planned_case.sent), std::nullopt, std::nullopt};
    if (trial.result.kind != CaseResult::Kind::outcomes) return trial;
    const std::vector<core::Outcome>& got = trial.result.outcomes;
    trial.difference = first_difference(planned_case.expected, got, result_.hello);
    if (trial.difference)
      trial.broken = broken_property(*options_.reference, trial.sent, got, *trial.difference);
    return trial;
  }

  /// The shortest difference is the easiest one to debug, but it seldom shows the harm.
  void note_difference(const Trial& first, const std::string& origin) {
    ShrunkFailure found = shrunk(first, origin, kShrinkTime, [&](const Trial& trial) {
      return trial.differs() && trial.result.kind == first.result.kind;
    });
    const auto is_same = [&](const ShrunkFailure& other) { return same_failure(other, found); };
    if (std::ranges::any_of(result_.found, is_same)) return;
    ++differences_;
    keep(std::move(found));
  }

  void note_harm(const Trial& first, const std::string& origin) {
    ShrunkFailure found = shrunk(first, origin, kShrinkTimeForHarm, [&](const Trial& trial) {
      return trial.broken && trial.broken->number == first.broken->number;
    });
    found.minimal.id += "-property-" + std::to_string(first.broken->number);
    keep(std::move(found));
  }

  void keep(ShrunkFailure found) {
    if (found.broken) cases_to_find_harm_ = 0;
    result_.found.insert(found.broken ? result_.found.begin() : result_.found.end(),
                         std::move(found));
  }

  ShrunkFailure shrunk(const Trial& first, const std::string& origin, std::chrono::seconds time,
                       const std::function<bool(const Trial&)>& fails_in_the_same_way) {
    Trial last = first;  // the smallest so far, as it was sent
    const auto still_fails = [&](const spec::Case& c) {
      if (!well_formed(c)) return false;
      Trial trial = execute(std::get<PlannedCase>(plan_of(c)));
      if (!fails_in_the_same_way(trial)) return false;
      last = std::move(trial);
      return true;
    };
    shrink(first.sent, still_fails, std::chrono::steady_clock::now() + time);
    ShrunkFailure found{
        origin,      first.sent.events.size(), last.sent, last.difference, last.result.outcomes,
        last.broken, last.result.detail};
    describe_case(found);
    return found;
  }

  bool well_formed(const spec::Case& c) const {
    if (c.events.empty()) return false;  // a vector file can't contain it
    return proptests::for_adapters(c, *options_.reference).events == c.events &&
           std::holds_alternative<PlannedCase>(plan_of(c));
  }

  void describe_case(ShrunkFailure& found) const {
    spec::Case& c = found.minimal;
    c.why = result_.hello.name + " " + result_.hello.version + " (rule " + result_.hello.rule +
            ") differs from " + std::string(options_.reference->name) + "; " + found.origin;
    if (found.difference)
      c.why += ": got " + spec::describe(found.difference->got) + " at event " +
               std::to_string(found.difference->event + 1);
    c = with_expectation(*options_.reference, std::move(c));
  }

  const DifferOptions& options_;
  Adapter adapter_;
  DifferResult result_;
  proptests::GenerateOptions generator_;
  std::size_t differences_ = 0;  ///< different ones, without a case that only shows the harm
  /// Only `strict` has the properties.
  std::uint64_t cases_to_find_harm_ = options_.reference->strict() ? kCasesToFindHarm : 0;
};

}  // namespace

DifferResult differ(const DifferOptions& options) { return DifferRun(options).run(); }

std::string save_case(spec::Case c, const std::string& folder) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  const auto file = [&] { return (std::filesystem::path(folder) / (c.id + ".json")).string(); };
  const auto has_other_case = [&] {
    if (!std::filesystem::exists(file(), error) || std::filesystem::is_empty(file(), error))
      return false;
    const std::vector<spec::Case> saved = spec::load_vectors({file()});
    return saved.size() != 1 || saved[0].events != c.events || saved[0].settings != c.settings;
  };
  // Another bug may have shown in the same input, and its case must stay.
  const std::string id = c.id;
  for (int number = 2; has_other_case(); ++number) c.id = id + "-v" + std::to_string(number);
  spec::save_cases(file(), {c});
  return file();
}

std::vector<spec::Case> load_saved(const std::string& folder) {
  std::vector<spec::Case> cases = spec::read_vectors(
      support::without_empty_files(support::read_json_files(support::files_in(folder, ".json"))));
  for (spec::Case& c : cases) {
    c.group = kSavedGroup;
    for (const core::Rule& rule : core::rules()) {
      if (expectation_of(c, rule.name) != nullptr) continue;
      std::vector<core::Outcome> outcomes = core::run(rule, c.settings, c.events);
      // An event that suits one rule may be impossible in another, where a send has ended earlier.
      if (std::ranges::none_of(outcomes, spec::ill_formed))
        c.expect.push_back({{std::string(rule.name)}, std::move(outcomes)});
    }
  }
  return cases;
}

}  // namespace sidestep::conform
