#include "report_cases.h"

namespace sidestep::vectors {

Evidence shown(const std::string& shows, const std::string& fixed, std::vector<Slip> slips) {
  return {shows, fixed, "", std::move(slips)};
}

Evidence not_in_java(const std::string& why, std::vector<Slip> slips) {
  return {"", "", why, std::move(slips)};
}

Draft report(const std::string& id, const std::string& issue, const std::string& group,
             const std::string& why, std::vector<std::string> requirements, const Steps& story,
             Evidence evidence) {
  Draft d = with_steps(draft("report " + id, group, why, std::move(requirements), {}), story);
  d.c.issue = issue;
  d.evidence = std::move(evidence);
  return d;
}

Draft with_java_events(Draft d, std::vector<Event> events) {
  d.strict_events = std::exchange(d.c.events, std::move(events));
  return d;
}

std::vector<Draft> report_cases() {
  std::vector<Draft> all;
  add_selection_reports(all);
  add_index_reports(all);
  add_fault_table_reports(all);
  add_pick_reports(all);
  add_route_reports(all);
  add_validation_reports(all);
  add_retry_reports(all);
  add_route_query_reports(all);
  return all;
}

}  // namespace sidestep::vectors
