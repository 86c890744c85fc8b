// Judges a client by what must hold for whole sends. Spec: spec/delivery.md.
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "../adapter/adapter.h"
#include "cases.h"
#include "judge.h"

namespace sidestep::check::delivery {

struct Options {
  AdapterOptions adapter;
  std::uint64_t seed = 1;
  std::size_t random_cases = 200;
  std::vector<DeliveryCase> saved;       ///< run only these, each several times; empty: the fixed and the random cases
  std::set<std::string> known_failures;  ///< ids of requirements that may fail
  /// Called after each case with the number of finished cases and of all cases.
  std::function<void(std::size_t, std::size_t)> progress;
};

/// A case in which a requirement does not hold.
struct Failure {
  std::string name;                 ///< of the case
  std::vector<Event> events;        ///< up to the violation
  std::vector<SendAnswer> answers;  ///< to the sends among them; empty if the client crashed, hung or refused the case
  std::string words;                ///< what is wrong
  std::size_t processes = 1;        ///< how many new processes ran the case
};

struct RequirementResult {
  const Requirement* requirement = nullptr;
  std::size_t judged = 0;          ///< cases that say something about the requirement
  std::size_t failed = 0;          ///< cases in which it does not hold
  bool known = false;              ///< listed as a known failure
  std::optional<Failure> failure;  ///< the shortest of them
};

struct DeliveryReport {
  Hello adapter;
  std::vector<RequirementResult> results;  ///< as in requirements()
  std::size_t adapter_failed = 0;          ///< cases in which the adapter itself failed, not the client
  std::size_t not_run = 0;                 ///< cases that were not run because the adapter never answered, or no longer starts
  std::vector<std::string> incidents;      ///< failures that no case caused

  /// A requirement does not hold, and that is not a known failure.
  bool violated() const;
  /// Only known failures, and every case ran.
  bool clean() const;
  /// Some requirement could not be judged.
  bool skipped() const;
};

/// Throws AdapterError if the adapter can't be used.
DeliveryReport check_delivery(const Options& options);

}  // namespace sidestep::check::delivery
