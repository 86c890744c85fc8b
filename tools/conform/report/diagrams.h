// Shows the steps of a failing case that the rule judges.
#pragma once

#include <string>
#include <vector>

#include "conform/compare.h"
#include "conform/json/json_form.h"
#include "conform/report/diagram.h"

namespace sidestep::conform {

/// The queues and the isolated brokers after each event, up to the difference. Empty if there is no
/// queue to show, or if the client's earlier choices were right but are not those of the rule: then
/// its cursors started elsewhere, and the kit does not know the client's state.
std::vector<StepDiagram> diagrams_of(const Case& sent, const std::string& rule,
                                     const std::vector<core::Outcome>& outcomes,
                                     const Difference& difference);

}  // namespace sidestep::conform
