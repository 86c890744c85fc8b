// Judges a port of a Java release by the seven guarantees. Spec: spec/guarantees.md.
#pragma once

#include <functional>

#include "sidestep/testing/evidence.h"
#include "sidestep/testing/java_release.h"
#include "sidestep/testing/known_failures.h"
#include "tools/common/files.h"
#include "tools/conform/line_adapter.h"

namespace sidestep::conform {

struct VerdictOptions {
  AdapterOptions adapter;
  testing::JavaRelease release{};  ///< the Java release that the port copies
  testing::IsolationRule rule;     ///< the release's tables, or the port's own
  bool has_clock = false;          ///< the adapter executes the line `wait`
  bool fails_on_inherited = false;
  testing::KnownFailures known_failures;

  bool runs_fixed_scenarios = true, runs_corpus = true;
  std::vector<common::TextFile> saved;  ///< the lines of earlier findings
  std::uint64_t seed = 1, from = 0;     ///< the first random scenario is number `from`
  std::uint64_t random_scenarios = 0;
  std::optional<std::chrono::seconds> time;  ///< for the random scenarios
  std::function<void(std::uint64_t done)> progress;
};

struct PortFinding {
  testing::Evidence evidence;
  /// The release breaks the guarantee in such situations, too. Otherwise the finding is the port's
  /// own.
  bool is_inherited = false;
  std::string source;  ///< such as "scenario 7 of seed 1"

  testing::Guarantee guarantee() const { return evidence.violation.guarantee; }
};

struct Verdict {
  /// The tables by which the selection was judged: those that the port follows.
  testing::IsolationRule rule;
  /// Set if these are not the expected tables. It says how they differ.
  std::optional<std::string> other_tables;
  /// Set if the port behaves like the other one of `classic` and `modern`: that name.
  std::optional<std::string> better_rule;
  std::vector<PortFinding> findings;  ///< at most one for each guarantee; own ones first
  /// The known failures that have occurred, with their guarantees. They are not findings.
  std::map<std::string, testing::Guarantee> known;
  /// Guarantees that are broken, too, each with the finding or known failure that is the likely
  /// cause.
  std::map<testing::Guarantee, testing::Guarantee> consequences;
  std::set<testing::Guarantee> exercised;  ///< the others were not judged
  bool never_isolates = false;             ///< although the rule does; nothing else was judged
  std::string failed_exit;  ///< how the adapter has failed at the end of its input, if it has

  struct {
    std::uint64_t fixed = 0, saved = 0, corpus = 0, random = 0;
    std::uint64_t total() const { return fixed + saved + corpus + random; }
  } judged;
  std::uint64_t next = 0;          ///< the number of the next random scenario
  std::uint64_t too_slow = 0;      ///< scenarios that were not judged, because real time had passed
  std::uint64_t need_a_clock = 0;  ///< saved scenarios that were not run
  std::uint64_t not_repeated = 0;  ///< violations that no replay has shown again
  bool ignores_the_clock = false;  ///< an isolation outlasts the longest `wait`
  bool was_cut_short = false;      ///< the adapter failed too often
};

/// Throws AdapterError, and InvalidInput for a saved file.
Verdict judge_port(const VerdictOptions& options);

}  // namespace sidestep::conform
