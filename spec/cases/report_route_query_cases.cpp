// Public reports about what comes before a send's first attempt.
#include "report_cases.h"
#include "send_cases.h"

namespace sidestep::vectors {

using core::Ending;
using core::Mode;
using core::ObservationKind;
using core::Outcome;
using core::RouteQueryFailure;

void add_route_query_reports(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& issue, const std::string& why,
                       const std::vector<std::string>& ids, const Steps& story) {
    all.push_back(report(id, issue, "send_loop", why, ids, story));
  };
  const std::vector<std::string> ids = {"SL-14", "SL-15", "ST-17"};
  const Outcome asked = asking(2991);
  const Outcome for_template = asking_for_template(2991);
  add("C67", "apache/rocketmq#4839", "the time before the first attempt counts towards the timeout",
      {"SL-21", "SL-22", "ST-18"},
      {clock(10000),
       {begun(Mode::async), asked},
       clock(14000),
       {found({{"a", 3}}), ended(Ending::call_timeout, 0, {})}});
  add("C78 send", "apache/rocketmq-client-cpp#222",
      "an answer without a body is a failed route query, not an unknown topic", ids,
      {{begun(), asked},
       {route_query_fails(RouteQueryFailure::bad_answer),
        unrouted(core::kClientNoRoute, RouteQueryFailure::bad_answer)}});
  add("C80", "apache/rocketmq#7509",
      "a failed route query ends the send with a typed error and without an attempt", ids,
      {{begun(), asked},
       {route_query_fails(RouteQueryFailure::timed_out),
        unrouted(core::kClientNoRoute, RouteQueryFailure::timed_out)}});
  add("C81 unreachable", "apache/rocketmq#1415",
      "a name server that can't be reached does not mean that the topic is unknown", ids,
      {{begun(), asked},
       {route_query_fails(RouteQueryFailure::connect_failed),
        unrouted(core::kClientNoRoute, RouteQueryFailure::connect_failed)}});
  add("C81 none", "apache/rocketmq#504",
      "a send without a name server ends with another code than a send without a route", ids,
      {{begun(), asked},
       {route_query_fails(RouteQueryFailure::no_name_server),
        unrouted(core::kClientNoNameServer, RouteQueryFailure::no_name_server)}});
  add("C88 absent", "apache/rocketmq#3179",
      "if the template topic is missing, too, the send ends as no route and does not look it up "
      "again",
      ids,
      {{begun(), asked},
       {route_query_fails(RouteQueryFailure::unknown_topic), for_template},
       {route_query_fails(RouteQueryFailure::unknown_topic),
        unrouted(core::kClientNoRoute, RouteQueryFailure::unknown_topic)}});
  add("C88 stale", "apache/rocketmq#5055",
      "each broker of an outdated template route is tried once, and if all answer 17, the send "
      "ends with 17",
      {"SL-16", "ST-17", "ST-29", "ST-30", "ST-34"},
      {{begun(), asked},
       {route_query_fails(RouteQueryFailure::unknown_topic), for_template},
       {found({{"a", 3}, {"b", 3}}, 4), attempt("a", 0, 1000, 1)},
       {seen(ObservationKind::broker_error, core::kTopicNotExist),
        refreshing(attempt("b", 0, 1000, 2))},
       {seen(ObservationKind::broker_error, core::kTopicNotExist), asking(1500)},
       {route_query_fails(RouteQueryFailure::unknown_topic),
        ended(Ending::broker_error, core::kTopicNotExist, {"a", "b"})}});
}

}  // namespace sidestep::vectors
