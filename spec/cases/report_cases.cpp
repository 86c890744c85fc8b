#include "report_cases.h"

namespace sidestep::vectors {

Draft report(const std::string& id, const std::string& issue, const std::string& group,
             const std::string& why, std::vector<std::string> requirements, const Steps& story) {
  Draft d = with_steps(draft("report " + id, group, why, std::move(requirements), {}), story);
  d.c.issue = issue;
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
