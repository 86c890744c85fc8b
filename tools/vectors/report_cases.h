// Helpers for cases made from public bug reports.
//
// The outcomes of strict in these files are derived by hand from the text of each report. The generator writes no vector if core or model
// show something else, or if a client with the reported bug would pass it.
//
// A broker has two queues or more wherever it matters which broker is chosen: cursor 0 means position 0 in strict and index 1 in Java, and
// both must belong to a.
#pragma once

#include "build.h"

namespace sidestep::vectors {

inline const core::Outcome kDone = core::Done{};
inline const core::Outcome kNone = core::None{};
inline const core::Outcome kWaiting = core::Waiting{};

core::Outcome q(const std::string& broker, std::int32_t id);
/// A published list: for each broker, in order, its number of queues.
core::Outcome published(const std::vector<std::pair<std::string, std::int32_t>>& blocks, bool order = false, bool changed = true);

core::Outcome attempt(const std::string& broker, std::int32_t id, Millis limit, std::int32_t number);
/// The end of a send that made one attempt at each of these brokers.
core::Outcome ended(core::Ending ending, std::int32_t code, const std::vector<std::string>& brokers);
/// The end of a send without a route, and why the look-up failed.
core::Outcome unrouted(std::int32_t code, core::LookupFailure why);
/// The same attempt or end, but with a request for an early refresh of the route.
core::Outcome refreshing(core::Outcome outcome);

/// Events, each with the outcome that strict must show.
using ExpectedSteps = std::vector<std::pair<Event, core::Outcome>>;

void extend(ExpectedSteps& story, const ExpectedSteps& more);

/// For slips that look the same in strict and in the current Java client.
inline const std::vector<std::string> kBoth = {"strict", "5.5.0"};

/// `shows` has the bug, `fixed` does not. Slips are other ways in which the bug may show.
Evidence shown(const std::string& shows, const std::string& fixed, std::vector<Slip> slips = {});
/// No Java revision has the bug.
Evidence not_in_java(const std::string& why, std::vector<Slip> slips);

Draft report(const std::string& id, const std::string& issue, const std::string& group, const std::string& why,
             std::vector<std::string> requirements, const ExpectedSteps& story, Evidence evidence, For revisions = For::all);

// The parts of report_cases.cpp.
void add_selection_reports(std::vector<Draft>& all);
void add_index_reports(std::vector<Draft>& all);
void add_fault_table_reports(std::vector<Draft>& all);
void add_pick_reports(std::vector<Draft>& all);
void add_route_reports(std::vector<Draft>& all);
void add_validation_reports(std::vector<Draft>& all);
void add_retry_reports(std::vector<Draft>& all);
void add_lookup_reports(std::vector<Draft>& all);

}  // namespace sidestep::vectors
