// Helpers for cases made from public bug reports.
//
// The outcomes of strict in these files are derived by hand from the text of each report. The
// generator writes no vector if core or model show something else.
//
// A broker has two queues or more wherever it matters which broker is chosen: cursor 0 means the
// first queue in strict and the second in Java, and both must belong to a.
#pragma once

#include "steps.h"

namespace sidestep::vectors {

Draft report(const std::string& id, const std::string& issue, const std::string& group,
             const std::string& why, std::vector<std::string> requirements, const Steps& story);
/// The story of the report is only that of strict. The Java releases get these events instead.
Draft with_java_events(Draft d, std::vector<Event> events);

// The parts of report_cases.cpp.
void add_selection_reports(std::vector<Draft>& all);
void add_index_reports(std::vector<Draft>& all);
void add_fault_table_reports(std::vector<Draft>& all);
void add_pick_reports(std::vector<Draft>& all);
void add_route_reports(std::vector<Draft>& all);
void add_validation_reports(std::vector<Draft>& all);
void add_retry_reports(std::vector<Draft>& all);
void add_route_query_reports(std::vector<Draft>& all);

}  // namespace sidestep::vectors
