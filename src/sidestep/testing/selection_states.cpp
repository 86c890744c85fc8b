#include "sidestep/testing/selection_states.h"

#include <algorithm>

#include "sidestep/testing/scenario.h"

namespace sidestep::testing {

namespace {

constexpr const char* kStateTopic = "T";

std::vector<BrokerKind> broker_kinds(const IsolationRule& rule) {
  if (!rule.isolates()) return {};
  // The fallback of classic picks only brokers that have a fault item. A fast response creates an
  // item that expires at once.
  if (!rule.is_modern) {
    return {{.description = "has no fault item", .has_fault_item = false},
            {.description = "has an expired fault item"},
            {.description = "is isolated", .is_isolated = true}};
  }
  return {
      {.description = "is available"},
      {.description = "is available but unreachable", .is_reachable = false},
      {.description = "is isolated", .is_isolated = true},
      {.description = "is isolated and unreachable", .is_isolated = true, .is_reachable = false}};
}

/// broker-a, broker-b and so on, for the brokers in the order of brokers_of().
std::string name_at(std::size_t position) { return broker_name(2 * static_cast<int>(position)); }

}  // namespace

std::vector<SelectionState> selection_states(const IsolationRule& rule) {
  const std::vector<BrokerKind> kinds = broker_kinds(rule);
  std::vector<SelectionState> states;
  // Each bit of `subset` says whether one kind occurs among the other brokers.
  for (unsigned subset = 1; subset < 1U << kinds.size(); ++subset) {
    std::vector<BrokerKind> others;
    for (std::size_t i = 0; i < kinds.size(); ++i)
      if ((subset & 1U << i) != 0) others.push_back(kinds[i]);
    states.push_back({others, std::nullopt});
    for (const BrokerKind& last : kinds) states.push_back({others, last});
  }
  return states;
}

std::vector<BrokerKind> brokers_of(const SelectionState& state) {
  std::vector<BrokerKind> brokers = state.others;
  if (state.last) brokers.push_back(*state.last);
  return brokers;
}

bool has_isolated_broker(const SelectionState& state) {
  return std::ranges::any_of(brokers_of(state), &BrokerKind::is_isolated);
}

std::vector<Call> calls_to_reach(const SelectionState& state) {
  const std::vector<BrokerKind> brokers = brokers_of(state);
  SetRoute route{kStateTopic, {}};
  for (std::size_t i = 0; i < brokers.size(); ++i) route.brokers.push_back({name_at(i), 1});
  std::vector<Call> calls{route};
  for (std::size_t i = 0; i < brokers.size(); ++i) {
    if (!brokers[i].has_fault_item) continue;
    // The latencies differ, so that the fallback of classic has no tie to break at random.
    calls.emplace_back(Update{.broker = name_at(i),
                              .latency = kFast + static_cast<Millis>(i),
                              .failed = brokers[i].is_isolated,
                              .reachable = brokers[i].is_reachable});
  }
  return calls;
}

Select selection_in(const SelectionState& state) {
  return {kStateTopic, state.last ? name_at(state.others.size()) : ""};
}

std::string description_of(const SelectionState& state) {
  std::string others;
  for (std::size_t i = 0; i < state.others.size(); ++i)
    others += (i == 0 ? "" : ", ") + name_at(i) + " " + state.others[i].description;
  if (!state.last) return others + "; a first attempt";
  return others + "; a retry after " + selection_in(state).last + ", which " +
         state.last->description;
}

}  // namespace sidestep::testing
