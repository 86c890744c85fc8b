// Random sequences of faults, and the search for the shortest one that fails. Spec:
// spec/check.md, "Random cases".
#include "sidestep/support/random.h"

#include <mutex>

#include "sidestep/support/shrink.h"
#include "sidestep/support/text.h"
#include "tools/check/check.h"
#include "tools/check/servers/sockets.h"
#include "tools/check/workload.h"

namespace sidestep::check {
namespace {

constexpr std::chrono::minutes kShrinkTime{3};

/// Brokers fail, the program sends, and the brokers recover. Any sequence of episodes
/// is a fair case.
struct Episode {
  SetState fault;
  SendMessages sends;
  Wait rest;
};
using Episodes = std::vector<Episode>;

/// The requirement that a failed send violates, if one broker is in this state.
const char* requirement_for(State state) {
  switch (state) {
    case State::healthy: return "DL-21";
    case State::killed: return "DL-4";
    case State::slow: return "DL-23";
    case State::gone:
    case State::frozen:
    case State::grey: return "DL-22";
    default: return "DL-3";
  }
}

/// A send must succeed if one broker is unhealthy. With more, only the requirements for every send
/// hold.
Episodes random_episodes(support::Random& random, const std::vector<State>& faults) {
  Episodes episodes(static_cast<std::size_t>(random.between(2, 6)));
  for (Episode& episode : episodes) {
    std::vector<std::string> brokers = kBrokers;
    random.shuffle(brokers);
    brokers.resize(random.percent(80) ? 1 : random.of<std::size_t>({2, 3}));
    episode.fault = {.servers = brokers, .state = random.of(faults)};
    episode.sends = {.count = brokers.size() == 1 ? random.of({3, 12}) : 2,
                     .at_once = random.percent(30)};
    if (brokers.size() == 1) episode.sends.expect = {Expect::stored};
    episode.sends.requirement = requirement_for(episode.fault.state);
    episode.rest = {random.of({0, 0, 1000, 3000})};
  }
  return episodes;
}

Case case_of(const Episodes& episodes, const std::string& id) {
  Case c{.id = id, .title = "random faults", .requirement = "DL-4", .steps = {Start{}}};
  for (const Episode& episode : episodes) {
    c.steps.insert(c.steps.end(),
                   {episode.fault, episode.sends, SetState{.servers = episode.fault.servers}});
    if (episode.rest.ms > 0) c.steps.emplace_back(episode.rest);
  }
  return with_varied_workload(c);
}

/// Deletes episodes while the same requirement fails, at least as severely.
Verdict shrink(const Check& check, Episodes episodes, Verdict failure) {
  const auto deadline = std::chrono::steady_clock::now() + kShrinkTime;
  const auto first_failing =
      [&](const support::ShorterLists<Episode>& candidates) -> std::optional<std::size_t> {
    if (std::chrono::steady_clock::now() >= deadline) return std::nullopt;
    std::vector<Verdict> verdicts(candidates.size());
    check.in_parallel([&](std::size_t n) {
      if (n < candidates.size() && !candidates[n].empty())
        verdicts[n] = check.decide(case_of(candidates[n], failure.definition.id));
      return n < candidates.size();
    });
    const auto same = std::ranges::find_if(verdicts, [&](const Verdict& v) {
      return v.judgement.requirement() == failure.judgement.requirement() &&
             severity_of(failure.judgement).is_within(severity_of(v.judgement));
    });
    if (same == verdicts.end()) return std::nullopt;
    failure = std::move(*same);
    check.options().progress("it also fails with " +
                             support::counted(failure.definition.steps.size(), "step"));
    return static_cast<std::size_t>(same - verdicts.begin());
  };
  support::shrink_list(episodes, first_failing);
  return failure;
}

/// For sequences of which none has failed.
Verdict summary_of(std::uint64_t seed, std::size_t good, std::size_t not_judged) {
  Verdict summary{.definition = case_of({}, "random-" + std::to_string(seed))};
  summary.judgement.figures = support::counted(good, "sequence") + " without a failure; for " +
                              std::to_string(not_judged) + " the machine was too busy";
  if (not_judged > good) {
    summary.judgement.grade = Grade::not_judged;
    summary.judgement.discard = Discard::too_busy;
  }
  return summary;
}

}  // namespace

std::vector<Verdict> check_at_random(const Check& check, const RandomOptions& options,
                                     const KnownFailures& known_failures) {
  std::vector<State> faults{State::killed, State::gone, State::frozen,      State::grey,
                            State::slow,   State::busy, State::unavailable, State::resets};
  std::erase_if(faults,
                [&](State state) { return known_failures.contains("one-" + enum_name(state)); });
  std::erase_if(faults, std::not_fn(is_available));
  faults.push_back(State::healthy);
  const std::uint64_t seed = options.seed;
  const auto begin = std::chrono::steady_clock::now();
  std::mutex mutex;
  // by number, so that a seed gives the same report each time
  std::map<std::size_t, std::pair<Episodes, Verdict>> failures, tolerated;
  std::map<std::size_t, Verdict> other_sequences;  // that the report must not omit
  std::size_t good = 0, not_judged = 0;
  check.in_parallel([&](std::size_t n) {
    if (n >= options.sequences) return false;
    support::SeededRandom random(seed, n);
    const Episodes episodes = random_episodes(random, faults);
    const Verdict verdict =
        check.decide(case_of(episodes, "random-" + std::to_string(seed) + "-" + std::to_string(n)));
    if (are_runs_interrupted()) return false;
    const std::lock_guard lock(mutex);
    check.options().progress(verdict.definition.id + " is " + enum_name(verdict.judgement.grade));
    if (verdict.judgement.grade >= options.fail_on)
      failures[n] = {episodes, verdict};
    else if (verdict.has_failed())
      tolerated[n] = {episodes, verdict};
    const bool is_forgiven = !verdict.forgiven.empty() && !verdict.judgement.discard;
    const bool is_unreadable = verdict.judgement.discard == Discard::torn_result;
    if (is_forgiven || is_unreadable || !verdict.judgement.data_loss.empty())
      other_sequences[n] = verdict;
    if (verdict.judgement.grade == Grade::not_judged)
      ++not_judged;
    else
      ++good;
    const bool has_time = !options.time || std::chrono::steady_clock::now() - begin < *options.time;
    return failures.empty() && has_time;
  });
  if (failures.empty()) failures = std::move(tolerated);
  std::vector<Verdict> verdicts;
  if (failures.empty()) {
    verdicts.push_back(summary_of(seed, good, not_judged));
  } else {
    const auto& [episodes, verdict] = failures.begin()->second;
    verdicts.push_back(shrink(check, episodes, verdict));
  }
  for (const auto& [n, verdict] : other_sequences)
    if (verdict.definition.id != verdicts.front().definition.id) verdicts.push_back(verdict);
  return verdicts;
}

}  // namespace sidestep::check
