// Sends before their first attempt: service state, validation, named queues, route queries.
#include "send_cases.h"

namespace sidestep::vectors {

using core::Mode;
using core::ObservationKind;
using core::RouteQueryFailure;

namespace {

void refused(std::vector<Draft>& all) {
  for (const Mode mode : {Mode::sync, Mode::async, Mode::oneway}) {
    for (const core::ServiceState service :
         {core::ServiceState::not_started, core::ServiceState::shut_down}) {
      core::Begin e = message(mode);
      e.service = service;
      e.message.body_size = 0;
      const std::string state =
          service == core::ServiceState::not_started ? "not started" : "shut down";
      all.push_back(
          story(state + ", " + word(mode),
                "a producer that is not running ends the send and does not validate the message",
                {"SL-10", "SL-40", "SL-49", "ST-16"}, {e}));
    }
    core::Begin e = message(mode);
    e.message.body_size = 0;
    all.push_back(story("invalid, " + word(mode),
                        "an invalid message ends the send with the code of the fault",
                        {"SL-11", "SL-40", "ST-16", "VA-11"}, {e}));
  }
}

void named_queues(std::vector<Draft>& all) {
  const std::vector<std::string> ids = {"SL-12", "SL-29", "SL-32", "SL-53", "ST-17", "ST-19"};
  for (const ObservationKind what : whats()) {
    for (const Mode mode : {Mode::sync, Mode::oneway, Mode::async}) {
      const std::int32_t code = what == ObservationKind::answer         ? core::kFlushDiskTimeout
                                : what == ObservationKind::broker_error ? core::kSystemError
                                                                        : 0;
      core::Begin e = to_queue(mode, "b", 0);
      e.retry_not_ok = true;
      std::vector<Event> events = {e, clock(10020), seen(what, code)};
      if (mode == Mode::async) events.insert(events.begin() + 1, seen(ObservationKind::handed_off));
      all.push_back(story(
          "named queue, " + word(mode) + ", " + word(what),
          "a send to a named queue uses no other queue; in Java only async sends try it again", ids,
          events));
    }
  }
  all.push_back(story("named queue, async, refused at once",
                      "after a refused connection an async send tries its named queue again; in "
                      "Java only from 4.9.3 on",
                      {"SL-40", "SL-41", "SL-53", "ST-19", "ST-35"},
                      {to_queue(Mode::async, "b", 0), seen(ObservationKind::connect_refused)}));
  all.push_back(story("named queue, async, silent after 100 ms",
                      "if its named queue is silent, an async send tries it again; Java 4.0.0 ends "
                      "with a null error",
                      {"SL-46", "ST-19", "ST-35"},
                      {to_queue(Mode::async, "b", 0), seen(ObservationKind::handed_off),
                       clock(10100), seen(ObservationKind::silent)}));
  core::Begin nothing = to_queue(Mode::sync, "b", 0);
  nothing.timeout = 0;
  all.push_back(story(
      "named queue, timeout 0",
      "a sync send without any time makes no attempt; up to 5.1.3 Java makes one with a limit of 0",
      {"SL-24", "ST-18"}, {nothing}));
  all.push_back(draft("named queue, topic unknown", "send_loop",
                      "a send to a named queue needs no route query", {"SL-12", "ST-17"},
                      {to_queue(Mode::sync, "z", 3), seen(ObservationKind::answer), state()}));
}

/// Timeouts of -1, 0 and 1 ms.
void no_timeout(std::vector<Draft>& all) {
  for (const core::Millis timeout : {-1, 0, 1}) {
    const std::string suffix = ", timeout " + std::to_string(timeout);
    for (const Mode mode : {Mode::sync, Mode::oneway, Mode::async}) {
      core::Begin plain = message(mode);
      plain.timeout = timeout;
      all.push_back(story(
          word(mode) + suffix,
          "strict makes no attempt with less than 10 ms left; Java checks the time from 4.3.0 on",
          {"SL-21", "SL-22", "SL-47", "ST-18"}, {plain}));
      core::Begin named = to_queue(mode, "b", 0);
      named.timeout = timeout;
      all.push_back(story("named queue, " + word(mode) + suffix,
                          "strict makes no attempt at a named queue with less than 10 ms left; "
                          "Java checks the time from 4.3.0 on",
                          {"SL-12", "SL-48", "ST-18"}, {named}));
    }
  }
  core::Begin stopped = message(Mode::async);
  stopped.timeout = 0;
  stopped.service = core::ServiceState::shut_down;
  all.push_back(story("shut down, async, timeout 0",
                      "a producer that was shut down ends an async send as not running; Java's "
                      "send() throws instead from 4.3.0",
                      {"SL-10", "SL-49", "ST-16"}, {stopped}));
  stopped.queue = core::QueueName{"b", 0};
  all.push_back(story("shut down, async, named queue, timeout 0",
                      "a producer that was shut down ends an async send to a named queue as not "
                      "running; Java's send() throws instead from 4.3.0",
                      {"SL-10", "SL-49", "ST-16"}, {stopped}));
}

void route_queries(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why, std::vector<std::string> ids,
                       std::vector<Event> events) {
    events.push_back(state());
    all.push_back(draft(id, "send_loop", why, std::move(ids), std::move(events)));
  };
  add("cached list", "a cached queue list is used without a route query", {"SL-13", "ST-17"},
      {route({{"a", 2}}), begun(), seen(ObservationKind::answer)});
  add("no list",
      "a topic without a queue list is looked up, and the time for it counts (in Java from 4.3.0)",
      {"SL-13", "SL-21", "ST-18"},
      {begun(), clock(1000), timer(), found({{"a", 2}}), seen(ObservationKind::answer)});
  const std::vector<RouteQueryFailure> failures = {
      RouteQueryFailure::unknown_topic, RouteQueryFailure::no_name_server,
      RouteQueryFailure::connect_failed, RouteQueryFailure::timed_out,
      RouteQueryFailure::bad_answer};
  const std::vector<std::string> ids = {"SL-14", "SL-15", "SL-16", "SL-18", "ST-17"};
  for (const RouteQueryFailure first : failures) {
    for (const Mode mode : {Mode::sync, Mode::async}) {
      add("route query: " + word(first) + ", " + word(mode),
          "a failed route query ends the send; only an unknown topic (up to 4.5.2 any failure) "
          "leads to a route query of the template topic",
          ids, {begun(mode), route_query_fails(first)});
    }
    add("template route query: " + word(first),
        "if the route query of the template topic fails, too, the send ends without an attempt, "
        "and this last failure decides how",
        ids,
        {begun(), route_query_fails(RouteQueryFailure::unknown_topic), route_query_fails(first)});
  }
  add("twice no name server",
      "without a name server the send ends with client error 10004; from 4.6.0 Java throws an "
      "unchecked error",
      ids,
      {begun(), route_query_fails(RouteQueryFailure::no_name_server),
       route_query_fails(RouteQueryFailure::no_name_server)});
  add("template found",
      "an unknown topic uses the template's brokers, each with the smaller of the default and the "
      "read queue number",
      {"SL-16", "ST-17"},
      {begun(), route_query_fails(RouteQueryFailure::unknown_topic), found({{"a", 8}, {"b", 2}}, 4),
       seen(ObservationKind::answer)});
  add("template without queues",
      "if the template topic has no writable queue, the send ends with client error 10005",
      {"SL-17", "ST-17"},
      {begun(), route_query_fails(RouteQueryFailure::unknown_topic),
       found(std::vector<RouteBroker>{{"a", 4, 4}}, 4)});
  add("route without queues",
      "a route without a writable queue ends the send with client error 10005, and the template "
      "topic is not looked up",
      {"SL-17", "ST-17"}, {begun(), found(std::vector<RouteBroker>{{"a", 4, 4}})});
  add("cached list is empty, then unknown topic",
      "an unknown topic with an empty cached list leads to a route query of the template topic; in "
      "Java it ends the send",
      {"SL-18", "ST-17"},
      {route(std::vector<RouteBroker>{{"a", 4, 4}}), begun(),
       route_query_fails(RouteQueryFailure::unknown_topic)});
  core::RouteData bad = route_of({{"a", 2}});
  bad.order_topic_conf = "a:x";
  add("unusable route",
      "an unusable route ends the send without an attempt; up to 4.5.2 it counts as an unknown "
      "topic",
      {"SL-14", "SL-15", "ST-17"}, {begun(), found(bad)});
  add("unusable template",
      "an unusable route of the template topic ends the send without an attempt",
      {"SL-14", "SL-15", "ST-17"},
      {begun(), route_query_fails(RouteQueryFailure::unknown_topic), found(bad)});
  add("slow route query", "strict stops waiting for a route query when less than 10 ms are left",
      {"SL-21", "SL-22", "ST-18"},
      {begun(), clock(2990), timer(), clock(2991), timer(), found({{"a", 2}})});
  add("route query longer than the timeout",
      "a route query that takes longer than the timeout ends the send as call timeout (in Java "
      "from 4.3.0)",
      {"SL-21", "SL-22", "ST-18"}, {begun(), clock(3001), found({{"a", 2}})});
  add("cancelled in the route query",
      "a cancellation during a route query ends the send in strict; Java can't cancel a route "
      "query",
      {"SL-1", "ST-34"}, {begun(), seen(ObservationKind::cancelled)});
  add("interrupted in the route query",
      "an interruption during a route query ends the send in strict; Java goes on waiting",
      {"SL-1", "ST-34"}, {begun(), seen(ObservationKind::interrupted)});
}

/// Little time for a route query, and a list that a failed refresh has left.
void edges_of_looking_up(std::vector<Draft>& all) {
  for (const core::Millis timeout : {0, 9, 10}) {
    core::Begin hurried = message();
    hurried.timeout = timeout;
    all.push_back(draft("time-out " + std::to_string(timeout) + ", no route", "send_loop",
                        "strict starts no route query with less than 10 ms left",
                        {"SL-16", "ST-18"},
                        {hurried, route_query_fails(core::RouteQueryFailure::unknown_topic)}));
  }
  for (const core::Millis passed : {2990, 2991}) {
    all.push_back(
        draft("unknown topic after " + std::to_string(passed), "send_loop",
              "strict starts no route query of the template topic with less than 10 ms left",
              {"SL-16", "ST-17", "ST-18"},
              {begun(), clock(passed), route_query_fails(core::RouteQueryFailure::unknown_topic)}));
  }
  core::RouteData half = route_of({{"a", 2}});
  half.order_topic_conf = "a:1";
  half.queue_datas.reset();
  all.push_back(draft("list of a failed refresh", "send_loop",
                      "a list from an order configuration without queue data is used; up to 4.9.2 "
                      "it is used although the refresh failed",
                      {"RT-13", "SL-13", "ST-17"}, {route(half), cursor(0), begun(), state()}));
  half.order_topic_conf = "a:0";
  all.push_back(
      draft("empty list of a failed refresh", "send_loop",
            "an empty list from an order configuration leads to a route query, also up to 4.9.2, "
            "where the refresh failed",
            {"RT-13", "SL-13", "ST-17"},
            {route(half), begun(), route_query_fails(core::RouteQueryFailure::unknown_topic)}));
}

/// Events with invalid members, and events for sends that do not exist.
void ill_formed(std::vector<Draft>& all) {
  const auto refused = [&](const std::string& id, const std::string& why,
                           std::vector<Event> events) {
    all.push_back(story(id, why, {"SL-1"}, std::move(events), For::strict));
  };
  for (const core::Millis span : {core::kTimeEnd, -core::kTimeEnd}) {
    core::Begin timeout = message();
    timeout.timeout = span;
    core::Begin cap = message();
    cap.cap = span;
    refused("span " + std::to_string(span),
            "a timeout or a cap of 2^61 ms or of -2^61 ms is refused", {timeout, cap});
  }
  core::Begin often = message();
  often.retries = 1001;
  core::Begin most = message();
  most.retries = 1000;
  refused("retries 1001", "a send with more than 1000 retries is refused", {often, most});
  core::Begin nowhere = message();
  nowhere.slot = -1;
  core::Timer no_timer;
  no_timer.slot = 3;
  core::Observe unseen = std::get<core::Observe>(seen(ObservationKind::answer));
  unseen.slot = 3;
  core::SetRoute no_route_query = std::get<core::SetRoute>(found({{"a", 1}}));
  no_route_query.slot = 3;
  refused("no such send", "an event for a slot without a send is refused",
          {nowhere, no_timer, unseen, no_route_query});
  core::SetRoute other = std::get<core::SetRoute>(found({{"a", 1}}));
  other.topic = "U";
  core::SetRoute neither = std::get<core::SetRoute>(found({{"a", 1}}));
  neither.route.reset();
  Draft d =
      draft("another topic's route", "send_loop",
            "a route of another topic, or one with neither data nor a failure, is refused, and the "
            "send goes on waiting",
            {"SL-1"}, {begun(), Event(other), Event(neither), found({{"a", 1}})}, For::strict);
  all.push_back(d);
  all.push_back(draft("cursor before route", "send_loop",
                      "a topic for which only a cursor was set has no route and is looked up",
                      {"SL-1", "RT-1"}, {cursor(5), begun(), found({{"a", 2}}), state()}));
}

/// Observations outside a send, recorded as the send loop of the rule would record them.
void updates(std::vector<Draft>& all) {
  for (const ObservationKind what : whats()) {
    core::Observe plain;
    plain.broker = "a";
    plain.sent = 9900;
    plain.what = what;
    plain.code = what == ObservationKind::broker_error ? core::kGoAway : 0;
    core::Observe named = plain;
    named.broker = "b";
    named.explicit_queue = true;
    const Draft d = story(
        "recorded as " + word(what),
        word(what) + " without flags is recorded as the send loop of the rule would record it",
        {"SL-50", "SL-53", "SL-35", "SL-26"}, {plain, named}, For::java);
    all.push_back(d);
    all.push_back(with_detector(d));
    all.back().c.id += "/detector";
  }
}

}  // namespace

void add_begin_cases(std::vector<Draft>& all) {
  edges_of_looking_up(all);
  no_timeout(all);
  ill_formed(all);
  updates(all);
  refused(all);
  named_queues(all);
  route_queries(all);
}

}  // namespace sidestep::vectors
