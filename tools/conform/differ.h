// Compares an adapter with the core on the fuzz corpus and on random cases. Shrinks and saves those
// that differ.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conform/adapter/adapter.h"
#include "conform/broken_property.h"
#include "conform/compare.h"
#include "conform/corpus.h"
#include "core/rule.h"

namespace sidestep::conform {

struct DifferOptions {
  AdapterOptions adapter;
  std::string rule;                       ///< requested from the adapter
  const core::Rule* reference = nullptr;  ///< the rule that the core executes
  FuzzCorpus corpus;
  std::uint64_t seed = 1, from = 0;          ///< the first random case is number `from`
  std::uint64_t cases = 1000;                ///< random ones; every fourth is a story
  std::size_t length = 30;                   ///< events per case
  std::set<std::string> without;             ///< words of events to leave out
  std::optional<std::chrono::seconds> time;  ///< for the random cases
  std::size_t failures = 1;                  ///< stop after so many different ones
  std::function<void(std::uint64_t done)> progress;
};

/// A difference, shrunk.
struct ShrunkFailure {
  std::string origin;               ///< such as "case 7 of seed 1"
  std::size_t original_events = 0;  ///< its size before shrinking
  spec::Case minimal;               ///< with the core's outcomes as its expectation
  std::optional<Difference> difference;
  std::vector<core::Outcome> got;  ///< the outcomes of the adapter
  std::optional<BrokenProperty> broken;
  std::string detail;  ///< how the adapter failed, if it gave no outcomes
};

/// Counts the cases of the corpus, or the random ones.
struct CaseTally {
  std::uint64_t compared = 0, events = 0, differing = 0;
  std::map<std::string, std::uint64_t> skipped;  ///< by reason
};

struct DifferResult {
  Hello hello;
  CaseTally corpus, random;
  std::uint64_t observed = 0;  ///< compared outcomes that the adapter could have got wrong
  /// kinds of event that the random cases lack, each with the reason
  std::vector<std::string> omitted_events;
  std::uint64_t seed = 0, next = 0;  ///< to resume with: --seed and --from
  std::vector<ShrunkFailure> found;  ///< one that breaks a property comes first
  std::vector<std::string> incidents;
};

/// Throws AdapterError.
DifferResult differ(const DifferOptions& options);

/// Writes the case to a file of its own and returns the file's name. Creates the folder. Throws
/// FormError.
std::string save_case(spec::Case c, const std::string& folder);

/// The group of the cases of load_saved().
inline constexpr std::string_view kSavedGroup = "saved";

/// The cases of a folder, which need not exist. Each gets an expectation for every rule, so that it
/// can be checked on any port. Throws FormError.
std::vector<spec::Case> load_saved(const std::string& folder);

}  // namespace sidestep::conform
