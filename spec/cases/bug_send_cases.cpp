// Known bugs of the send loop.
#include "build.h"
#include "send_cases.h"

namespace sidestep::vectors {

namespace {

using core::Mode;
using core::ObservationKind;

/// Three brokers with one queue each, these events, and the state at the end.
Draft sending(const std::string& id, std::vector<std::string> requirements,
              const std::vector<Event>& events) {
  return story(id, "", std::move(requirements), events);
}

Draft querying_route(const std::string& id, const Event& found) {
  return draft(id, "send_loop", "", {"SL-14", "SL-15", "ST-17"}, {begun(), found});
}

/// Topic T has only broker a, which is dead. A send to it ends with an event that says nothing
/// about a. Topic U also has b, which is reachable.
Draft dead_broker(const std::string& id, Mode mode, ObservationKind what) {
  return with_answers_for_strict(
      draft(id, "send_loop", "", {"SL-50", "ST-25", "ST-2", "ST-14"},
            {clock(10000), route({{"a", 2}}), route({{"a", 2}, {"b", 2}}, "U"), failed("a", 9990),
             failed("b", 9990, true), cursor(0), cursor(0, "U"), begun(mode), clock(10600),
             seen(what), select("U")}));
}

/// Strict makes a second attempt beside an open one only at a broker that is much faster. So in its
/// case, b has answered before.
Draft with_quick_b_for_strict(Draft d) {
  d.strict_events = then({answered("b", 0)}, d.c.events);
  return d;
}

}  // namespace

std::vector<Draft> send_bugs() {
  std::vector<Draft> all;
  core::Begin patient = message();
  patient.retry_not_ok = true;
  all.push_back(draft("status-not-ok-retried-on-the-same-broker", "send_loop", "",
                      {"SL-36", "ST-27", "SE-8", "SE-17"},
                      {clock(10000), route({{"a", 3}, {"b", 3}}), cursor(0), patient,
                       seen(ObservationKind::answer, core::kFlushDiskTimeout)}));
  all.push_back(dead_broker("client-error-marks-the-broker-reachable", Mode::sync,
                            ObservationKind::no_address));
  all.push_back(dead_broker("hand-over-marks-the-broker-reachable", Mode::oneway,
                            ObservationKind::handed_off));
  all.push_back(dead_broker("interruption-marks-the-broker-reachable", Mode::sync,
                            ObservationKind::interrupted));
  all.push_back(with_quick_b_for_strict(
      sending("first-timeout-uses-up-the-time", {"SL-21", "SL-24", "SL-25", "ST-20", "ST-23"},
              {begun(), clock(11000), timer(), clock(13000), timer()})));
  all.push_back(sending("attempt-without-time", {"SL-21", "SL-24", "ST-18"},
                        {begun(), clock(13000), timer()}));
  core::RouteData conf = route_of({{"a", 2}});
  conf.order_topic_conf = "a:two";
  all.push_back(querying_route("unreadable-order-conf-is-an-unchecked-error", found(conf)));
  all.push_back(querying_route("no-name-server-is-an-unchecked-error",
                               route_query_fails(core::RouteQueryFailure::no_name_server)));
  all.push_back(sending("go-away-is-not-retried", {"SL-31", "SL-33", "SL-34", "SL-35", "ST-28"},
                        {begun(), seen(ObservationKind::broker_error, core::kGoAway),
                         seen(ObservationKind::broker_error, core::kGoAway)}));
  all.push_back(sending("oneway-to-a-dead-broker-is-reported-sent",
                        {"SL-43", "SL-50", "ST-19", "ST-22", "ST-35"},
                        {begun(Mode::oneway), seen(ObservationKind::connect_refused)}));
  all.push_back(sending("closed-connection-noticed-at-the-timeout", {"SL-26", "ST-35"},
                        {begun(), clock(10100), seen(ObservationKind::closed_fresh)}));
  all.push_back(sending("connecting-counts-as-latency", {"SL-50", "ST-25"},
                        {begun(), clock(10700), seen(ObservationKind::handed_off), clock(10710),
                         seen(ObservationKind::answer)}));
  core::Begin none = message();
  none.retries = -1;
  all.push_back(sending("minus-one-retries-send-nothing", {"SL-20", "ST-19"}, {none}));
  none.retries = -2;
  all.push_back(sending("minus-two-retries-are-an-unchecked-error", {"SL-20", "ST-19"}, {none}));
  return all;
}

std::vector<Draft> async_bugs() {
  std::vector<Draft> all;
  const Event refused = seen(ObservationKind::connect_refused);
  const Event handed = seen(ObservationKind::handed_off);
  all.push_back(sending("flow-control-isolates-the-broker",
                        {"SL-40", "SL-41", "SL-45", "SL-50", "SL-51", "ST-34"},
                        {begun(Mode::async), seen(ObservationKind::flow_control)}));
  all.push_back(sending("retry-ends-an-isolation", {"SL-40", "SL-41", "SL-43", "SL-51", "ST-35"},
                        {begun(Mode::async), clock(10010), refused, clock(10020), handed}));
  all.push_back(with_quick_b_for_strict(
      sending("async-timeout-is-not-retried", {"SL-27", "SL-38", "SL-39", "ST-23"},
              {begun(Mode::async), handed, clock(11000), timer(), clock(14000), timer()})));
  all.push_back(sending("unasked-broker-blamed-for-lack-of-time",
                        {"SL-27", "SL-39", "SL-42", "SL-44", "SL-51", "ST-23"},
                        {begun(Mode::async), handed, clock(14000), timer()}));
  all.push_back(sending("callback-fires-twice", {"SL-40", "SL-41", "SL-44", "ST-16"},
                        {begun(Mode::async), clock(13001), seen(ObservationKind::no_time)}));
  all.push_back(sending("refused-connection-ends-an-async-send",
                        {"SL-38", "SL-40", "SL-41", "SL-43", "ST-35"},
                        {begun(Mode::async), refused}));
  return all;
}

}  // namespace sidestep::vectors
