// Plans how an adapter is checked on a case: what is sent, and which outcomes are right. What an
// adapter does not have is left out if the rest of the case does not depend on it. A cursor that
// can't be set may start anywhere. Spec: spec/adapter.md, "hello".
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "conform/compare.h"
#include "core/rule.h"

namespace sidestep::conform {

/// The adapter can't be checked on the case. Reports count these cases by reason.
struct Skip {
  std::string reason;
  /// the port declares that the client around it does this part, so the port still conforms
  bool left_to_client = false;
};
/// The case has no expectation for such a client. Not counted.
struct NotApplicable {};
/// Sends the case `sent` and judges the outcomes.
struct PlannedCase {
  Case sent;
  std::function<std::optional<Difference>(const std::vector<core::Outcome>& got)> judge;
};
using Plan = std::variant<PlannedCase, Skip, NotApplicable>;

/// `hello` must outlive the plan.
Plan plan(const Case& c, std::string_view rule, const Hello& hello);

/// What a case expects from a rule. nullptr: nothing.
const Expectation* expectation_of(const Case& c, std::string_view rule);
/// The outcomes of that expectation. nullptr: there is none.
const std::vector<core::Outcome>* expected_of(const Case& c, std::string_view rule);
/// The requirements that a case checks on a rule: those of the expectation, or, if it lists none,
/// those of the case.
const std::vector<std::string>& requirements_of(const Case& c, std::string_view rule);

/// Whether the event was impossible at this point.
bool ill_formed(const core::Outcome& outcome);

/// A case that the adapter can execute, and its outcomes.
struct ReducedCase {
  Case sent;
  std::vector<core::Outcome> expected;
};
/// Leaves out what the adapter does not have. `expected`: the outcomes of the whole case. Explained
/// in plan_reduce.cpp.
std::variant<ReducedCase, Skip, NotApplicable> reduce_case(
    const Case& c, const core::Rule& rule, const std::vector<core::Outcome>& expected,
    const Hello& hello);

/// The only position of the latency switch that the client has. nullopt: it has the switch, or
/// follows `strict`, which has none.
std::optional<bool> fixed_switch(const Hello& hello);

/// The plan for an adapter whose cursors may start anywhere. Explained in plan_random.cpp.
Plan plan_any_start(const Case& c, const core::Rule& rule, const Hello& hello);

}  // namespace sidestep::conform
