// Compares an adapter with the core on random cases. Shrinks and saves those that differ.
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
#include "conform/compare.h"
#include "core/rule.h"

namespace sidestep::conform {

struct DifferOptions {
  AdapterOptions adapter;
  std::string rule;                       ///< requested from the adapter
  const core::Rule* reference = nullptr;  ///< the rule that the core executes
  std::uint64_t seed = 1, from = 0;       ///< the first case is number `from`
  std::uint64_t cases = 1000;
  std::size_t length = 30;                   ///< events per case
  std::set<std::string> without;             ///< words of events to leave out
  std::optional<std::chrono::seconds> time;  ///< stop after this time
  std::size_t failures = 1;                  ///< stop after so many different ones
  std::function<void(std::uint64_t done)> progress;
};

/// A difference, shrunk.
struct ShrunkFailure {
  std::uint64_t case_number = 0;    ///< the case of the seed
  std::size_t original_events = 0;  ///< its size before shrinking
  Case minimal;                     ///< with the core's outcomes as its expectation
  std::optional<Difference> difference;
  std::string detail;  ///< how the adapter failed, if it gave no outcomes
};

struct DifferResult {
  Hello hello;
  std::uint64_t compared = 0;  ///< cases
  std::uint64_t observed = 0;  ///< compared outcomes that the adapter could have got wrong
  /// cases that the adapter can't execute, by reason
  std::map<std::string, std::uint64_t> skipped;
  /// kinds of event that were not sent, each with the reason
  std::vector<std::string> omitted_events;
  std::uint64_t events = 0;
  std::uint64_t seed = 0, next = 0;  ///< to resume with: --seed and --from
  std::vector<ShrunkFailure> found;
  std::vector<std::string> incidents;
};

/// Throws AdapterError.
DifferResult differ(const DifferOptions& options);

/// Writes the case to a file of its own and returns the file's name. Creates the folder. Throws
/// FormError.
std::string save_case(const Case& c, const std::string& folder);

/// The saved cases. Each gets an expectation for every rule, so that it can be checked on any port.
/// Throws FormError.
std::vector<Case> load_saved(const std::vector<std::string>& paths);

}  // namespace sidestep::conform
