// Searches RapidCheck's scenarios for counterexamples to the properties, and shrinks them.
#pragma once

#include <rapidcheck/Gen.h>

#include "proptests/strict/checked_driver.h"
#include "proptests/strict/scenario.h"

namespace sidestep::proptests {

rc::Gen<Scenario> scenarios();

/// Number `k` of a fixed series, for checks whose result must not depend on a seed.
rc::Shrinkable<Scenario> fixed_scenario(std::size_t k);

/// The events of a scenario on the public classes.
History history_of(const Scenario& scenario, ScenarioLimits limits = {});

/// The verdict of each property, by name.
std::map<std::string_view, Finding> findings_in(const History& history);
Finding finding_of(std::string_view property, const History& history);

/// Shrinks a scenario that breaks the property. The last event of the result breaks it.
History counterexample(std::string_view property, const rc::Shrinkable<Scenario>& scenario,
                       ScenarioLimits limits = {});

/// One line for each event and each action, and then what is wrong.
std::string describe(std::string_view property, const History& counterexample);

}  // namespace sidestep::proptests
