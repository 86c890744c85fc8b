// Compares what a producer did with the plan of a case.
#pragma once

#include <string>
#include <vector>

#include "net/result.h"
#include "tests/net/vector_plan.h"

namespace sidestep::test {

/// What happened when a case was played.
struct CaseResult {
  Millis shift = 0;                                   ///< the simulation's time when the case's time is 0
  std::vector<TimedOutcome> outcomes;                 ///< the outcomes of the producer's rule, until the case ended
  std::vector<core::QueueName> arrived;               ///< the requests that the brokers received
  std::vector<std::vector<net::SendResult>> results;  ///< the results of each send
  std::size_t pending = 0;                            ///< number of sends without a result when the case ended
  core::Snapshot state;                               ///< the rule's state when the case ended
  bool replays = false;                               ///< whether the core had the same outcomes when it replayed the trace
};

/// Describes all differences from the plan. Empty if there are none.
std::vector<std::string> compare(const CasePlan& plan, const CaseResult& actual);

}  // namespace sidestep::test
