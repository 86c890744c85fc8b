// The states in which a selection can be made while sendLatencyFaultEnable is on.
//
// Which brokers Java may choose depends only on the kinds that occur among the other brokers, and
// on the kind of the last broker. These states are few, so the fixed scenarios and the exact
// vectors have all of them: 75 for `modern`, and 28 for `classic`.
#pragma once

#include "sidestep/testing/judge.h"

namespace sidestep::testing {

/// What the fault table says about a broker.
struct BrokerKind {
  const char* description;  ///< follows the broker's name in a sentence
  bool has_fault_item = true;
  bool is_isolated = false;
  bool is_reachable = true;
};

struct SelectionState {
  std::vector<BrokerKind> others;  ///< at least one broker, and no two of one kind
  std::optional<BrokerKind> last;  ///< nullopt for a first attempt
};

/// Each state that the rule can tell apart. There is none if the rule never isolates a broker.
std::vector<SelectionState> selection_states(const IsolationRule& rule);

/// The other brokers, and then the last one.
std::vector<BrokerKind> brokers_of(const SelectionState& state);

bool has_isolated_broker(const SelectionState& state);

/// The route, with one queue for each broker, and the updates that bring a new strategy into the
/// state. Each isolation comes from a failed attempt, and no time passes.
std::vector<Call> calls_to_reach(const SelectionState& state);

/// The selection that is made in the state, after calls_to_reach().
Select selection_in(const SelectionState& state);

/// Such as "broker-a is isolated; a retry after broker-b, which is available".
std::string description_of(const SelectionState& state);

}  // namespace sidestep::testing
