// Plans the check of an adapter on one case: the events to send, and the right outcomes. The plan
// leaves out a feature that the adapter lacks, if the rest of the case does not depend on it.
// Spec: spec/adapter.md, "hello".
#pragma once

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
/// A case that the adapter can execute, and the right outcomes.
struct PlannedCase {
  spec::Case sent;
  std::vector<core::Outcome> expected;
};
using Plan = std::variant<PlannedCase, Skip, NotApplicable>;

Plan plan(const spec::Case& c, std::string_view rule, const Hello& hello);

/// What a case expects from a rule. nullptr: nothing.
const spec::Expectation* expectation_of(const spec::Case& c, std::string_view rule);
/// The requirements that a case checks on a rule: those of the expectation, or, if it lists none,
/// those of the case.
const std::vector<std::string>& requirements_of(const spec::Case& c, std::string_view rule);

}  // namespace sidestep::conform
