// Runs the steps of a selection or exact vector, on the model or on the public classes.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "members.h"

namespace sidestep::testing::vectors {

/// An exact case runs this often, so that its counters start at every position.
inline constexpr std::uint32_t kStartsPerCase = 64;

/// Sorted, and without duplicates.
inline json::array as_set(const json::array& values) {
  json::array set;
  for (const json::value& value : values)
    if (std::ranges::count(set, value) == 0) set.push_back(value);
  std::ranges::sort(set, {}, [](const json::value& value) { return json::serialize(value); });
  return set;
}

/// The expectation `expectedCounts`: how often each queue may be selected.
struct ExpectedCounts {
  using Queues = std::vector<std::string>;
  static constexpr std::size_t kMaxImbalance = 2;

  Queues queues;
  std::size_t min = 0, max = 0;
  std::vector<Queues> balanced{};  ///< within each group, counts differ by at most kMaxImbalance

  static ExpectedCounts from_json(const json::value& counts) {
    return {member<Queues>(counts, "queues"), member<std::size_t>(counts, "min"),
            member<std::size_t>(counts, "max"),
            member_or<std::vector<Queues>>(counts, "balanced", {})};
  }

  json::object to_json() const {
    json::object counts{{"queues", json::value_from(queues)}, {"min", min}, {"max", max}};
    if (!balanced.empty()) counts["balanced"] = json::value_from(balanced);
    return counts;
  }

  bool is_met_by(std::multiset<std::string> selected) const {
    for (const Queues& group : balanced) {
      std::set<std::size_t> counts;
      for (const std::string& queue : group) counts.insert(selected.count(queue));
      if (*counts.rbegin() - *counts.begin() > kMaxImbalance) return false;
    }
    for (const std::string& queue : queues) {
      const std::size_t count = selected.erase(queue);
      if (count < min || count > max) return false;
    }
    return selected.empty();
  }
};

inline bool has_expectation(const json::object& step) {
  return step.contains("expectedSet") || step.contains("expectedSequences") ||
         step.contains("expectedCounts");
}

inline bool meets_expectation(const json::object& step, const json::array& results) {
  if (const json::value* set = step.if_contains("expectedSet"))
    return set->as_array() == as_set(results);
  if (const json::value* sequences = step.if_contains("expectedSequences"))
    return std::ranges::count(sequences->as_array(), json::value(results)) > 0;
  return ExpectedCounts::from_json(step.at("expectedCounts"))
      .is_met_by(json::value_to<std::multiset<std::string>>(json::value(results)));
}

/// `subject.execute(step)` makes one call, and returns nullopt if that has no result.
void run_step(auto& subject, const json::value& step, json::array& results) {
  for (int times = member_or(step, "times", 1); times > 0; --times) {
    if (step.at("call") == "repeat") {
      for (const json::value& inner : step.at("steps").as_array())
        run_step(subject, inner, results);
    } else if (const auto result = subject.execute(step)) {
      if (!member_or(step, "ignoreResult", false)) results.push_back(*result);
    }
  }
}

/// Returns the results to which each expectation refers, by the index of its step.
std::map<std::size_t, json::array> run_steps(auto subject, const json::array& steps) {
  std::map<std::size_t, json::array> by_step;
  json::array results;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    run_step(subject, steps[i], results);
    if (has_expectation(steps[i].as_object())) by_step[i].swap(results);
  }
  return by_step;
}

}  // namespace sidestep::testing::vectors
