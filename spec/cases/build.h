// Helpers for writing cases. Most of them make one event.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/common/codes.h"
#include "spec/format/json_form.h"

namespace sidestep::vectors {

using core::Event;
using core::Millis;
using spec::Case;

inline constexpr std::int32_t kMax = 0x7FFFFFFF;
inline constexpr std::int32_t kMin = -kMax - 1;

/// A broker of a route: write queue number, permission, and whether it has a master.
struct RouteBroker {
  std::string name;
  std::int32_t queues = 2;
  std::int32_t perm = 6;
  bool master = true;
};

/// Brokers named a, b, c …, with this many queues each.
std::vector<RouteBroker> brokers(std::size_t n, std::int32_t queues);
core::RouteData route_of(const std::vector<RouteBroker>& brokers);
/// The same, with a change.
core::RouteData changed(const std::vector<RouteBroker>& brokers, void (*change)(core::RouteData&));
Event route(core::RouteData data, const std::string& topic = "T");
Event route(const std::vector<RouteBroker>& brokers, const std::string& topic = "T");
/// A route of the template topic that stands in for the topic's own. `n`: the default queue number.
Event template_route(core::RouteData data, std::int32_t n);
Event clock(Millis now);
Event cursor(std::int32_t value, const std::string& topic = "T", std::int32_t slot = 0);
Event pick_cursor(std::int32_t value);
Event entropy(std::vector<std::int32_t> random_numbers);
Event shuffle(std::vector<std::string> order);
Event select(const std::string& topic = "T");
/// The selection for a retry: `last` and a reset for Java, the tried brokers for strict.
Event retry(const std::string& last, std::vector<std::string> tried = {},
            const std::string& topic = "T");
/// A selection after some brokers have refused the message.
Event select_refused(std::vector<std::string> refused, std::vector<std::string> tried = {});
/// An answer with status OK to a request sent at `sent`. Java records: no isolation, reachable.
Event answered(const std::string& broker, Millis sent);
/// A failure that isolates the broker. strict sees a refused connection or, if `reachable`, the
/// error code 14.
Event failed(const std::string& broker, Millis sent, bool reachable = false);
Event observed(const std::string& broker, Millis sent, core::ObservationKind what,
               std::int32_t code = 0);
Event state();
Event remove(const std::string& broker);
/// Turns the latency switch.
Event turn(bool on);
Event pick();
Event detect(std::vector<std::string> resolved, std::vector<std::string> alive = {});
void append(std::vector<Event>& events, const std::vector<Event>& more);
/// The events, followed by more.
std::vector<Event> then(std::vector<Event> events, const std::vector<Event>& more);

/// The rules a case is for.
enum class For { all, java, strict };

/// A case without its expectations.
struct Draft {
  Case c;
  For rules = For::all;
  /// If not empty, strict gets these events instead, in a case of its own. Its id ends with
  /// "/strict".
  std::vector<Event> strict_events;
  /// Outcomes of strict that were derived by hand, by the number of the event.
  std::map<std::size_t, core::Outcome> by_hand;
};

Draft draft(std::string id, std::string group, std::string why,
            std::vector<std::string> requirements, std::vector<Event> events, For rules = For::all);
/// A case that takes this route and looks at the state.
Draft route_case(const std::string& id, const std::string& why,
                 std::vector<std::string> requirements, core::RouteData data, For rules = For::all);
Draft switched_off(Draft d);
Draft with_detector(Draft d);
Draft with_latency_table(Draft d, core::LatencyTable latency_table);
Draft with_tolerance(Draft d, Millis tolerance);
/// Gives strict an answer in place of each failed() that is `reachable`. In strict, the code 14 is
/// as bad as a refused connection.
Draft with_answers_for_strict(Draft d);
std::vector<Draft> only_for_java(std::vector<Draft> all);

std::vector<Draft> route_cases();
std::vector<Draft> index_cases();
std::vector<Draft> fault_table_cases();
std::vector<Draft> pick_cases();
std::vector<Draft> detector_cases();
std::vector<Draft> selection_cases();
std::vector<Draft> strict_fault_table_cases();
std::vector<Draft> strict_selection_cases();
std::vector<Draft> report_cases();

// The known bugs of the Java client. docs/java-bugs.md says what each case shows.
std::vector<Draft> selection_bugs();
std::vector<Draft> overflow_bugs();
std::vector<Draft> health_bugs();
std::vector<Draft> send_bugs();
std::vector<Draft> async_bugs();

// Mistakes of ports that none of the cases above finds. Each function adds to the file of its
// group.
std::vector<Draft> route_edge_cases();
std::vector<Draft> refresh_edge_cases();
std::vector<Draft> selection_edge_cases();
std::vector<Draft> pick_edge_cases();

}  // namespace sidestep::vectors
