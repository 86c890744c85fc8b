#include "state_cases.h"

#include <algorithm>

#include "call_steps.h"
#include "model_runs.h"
#include "sidestep/testing/java_release.h"
#include "sidestep/testing/selection_states.h"

namespace sidestep::testing::vectors {
namespace {

/// The steps that select in the state. Their expectations are still empty.
json::array selection_steps(model::Behaviour rule, const SelectionState& state) {
  const std::size_t queues = brokers_of(state).size();
  json::object in_turn = step_of(selection_in(state));
  in_turn.erase("resetIndex");
  in_turn["times"] = kRounds * queues;
  in_turn["expectedSet"] = json::array();
  json::array steps;
  steps.push_back(in_turn);
  if (rule == model::modern && state.last) {
    // [SE-20] After a reset the choice is random. So many selections miss a queue that they may
    // choose with a probability below e^-32.
    json::object with_reset = step_of(selection_in(state));
    with_reset["times"] = kInterruptedRounds * queues;
    with_reset["expectedSet"] = json::array();
    steps.push_back(with_reset);
  }
  return steps;
}

void append(json::array& steps, const json::array& more) {
  steps.insert(steps.end(), more.begin(), more.end());
}

SelectionState after_recovery(SelectionState state) {
  for (BrokerKind& broker : state.others) broker.is_isolated = false;
  if (state.last) state.last->is_isolated = false;
  return state;
}

/// Whether no probe finds an available broker, so that the fallback has to choose among several.
bool fallback_decides(model::Behaviour rule, const SelectionState& state) {
  if (brokers_of(state).size() == 1) return false;
  // [SE-8] A retry of classic probes only for the last broker.
  if (rule == model::classic && state.last) return state.last->is_isolated;
  return std::ranges::all_of(state.others, &BrokerKind::is_isolated);
}

/// The behaviours and features on which the result of a case depends. It ends in this state.
Names flags_of(model::Behaviour rule, const SelectionState& state, const json::value& test) {
  const auto fails_with = [&](model::Behaviour other) {
    return !model_passes(other, QueueOrder::sorted, test);
  };
  const bool has_fallback = fallback_decides(rule, state);
  Names flags;
  if (has_fallback) flags.insert("Fallback");
  if (rule == model::modern) {
    if (has_fallback && state.last && !state.last->is_isolated) flags.insert("IsolatedBeforeLast");
    if (fails_with(model::v5_1_4)) flags.insert("UnreachableIsAvailable");
    return flags;
  }
  // [FT-20, FT-21] The fallback prefers an available broker, but only if that has a fault item.
  const auto is_available = [](const BrokerKind& broker) { return !broker.is_isolated; };
  const auto can_be_picked = [&](const BrokerKind& broker) {
    return is_available(broker) && broker.has_fault_item;
  };
  if (has_fallback && std::ranges::any_of(state.others, is_available) &&
      std::ranges::none_of(state.others, can_be_picked))
    flags.insert("IsolatedBrokerPicked");
  // [SE-8] Either the retry finds the last broker, or it has passed over others in that search.
  const bool finds_last_broker = state.last && !has_fallback;
  if (finds_last_broker || fails_with(model::v4_8_0) || fails_with(model::v5_1_1))
    flags.insert("RetrySeeksLastBroker");
  return flags;
}

/// A case that makes these steps, which must end in this state, and then selects.
json::value case_of(model::Behaviour rule, const std::string& name, json::array steps,
                    const SelectionState& state) {
  append(steps, selection_steps(rule, state));
  json::object options;
  options["sendLatencyFaultEnable"] = true;
  json::value test{
      {"name", kStateCasePrefix + name},
      {"requirements", json::value_from(Names{rule == model::modern ? "SE-18" : "SE-8"})},
      {"flags", json::array()},
      {"options", options},
      {"steps", steps}};
  fill_expectations(rule, test);
  test.at("flags") = json::value_from(flags_of(rule, state, test));
  return test;
}

/// The case that selects after the isolations of the state have ended. It needs none of the
/// expectations of the state itself, and so none of their flags.
json::value recovery_case(model::Behaviour rule, json::array steps, const SelectionState& state) {
  // A port may remember something of this selection. But the fallback of classic would overwrite
  // a random entry of the list (SE-12).
  if (rule == model::modern) {
    json::object select = step_of(selection_in(state));
    select["ignoreResult"] = true;
    steps.push_back(select);
  }
  steps.push_back(step_of(Wait{isolation_rule_of(rule).after_failure}));
  return case_of(rule, description_of(state) + "; after the isolations have ended", steps,
                 after_recovery(state));
}

/// One case with the steps of both. `recovery` repeats the setup of `test` before its wait.
json::value joined(json::value test, const json::value& recovery) {
  const json::array& steps = recovery.at("steps").as_array();
  const auto is_wait = [](const json::value& step) { return step.at("call") == "wait"; };
  append(test.at("steps").as_array(),
         json::array(std::ranges::find_if(steps, is_wait), steps.end()));
  test.at("name").as_string().append("; also after the isolations have ended");
  return test;
}

}  // namespace

json::array state_cases(model::Behaviour rule) {
  json::array cases;
  for (const SelectionState& state : selection_states(isolation_rule_of(rule))) {
    json::array setup;
    for (const Call& call : calls_to_reach(state)) setup.push_back(step_of_call(call));
    const json::value test = case_of(rule, description_of(state), setup, state);
    if (!has_isolated_broker(state)) {
      cases.push_back(test);
      continue;
    }
    const json::value recovery = recovery_case(rule, setup, state);
    if (recovery.at("flags") == test.at("flags")) {
      cases.push_back(joined(test, recovery));
    } else {
      cases.push_back(test);
      cases.push_back(recovery);
    }
  }
  return cases;
}

}  // namespace sidestep::testing::vectors
