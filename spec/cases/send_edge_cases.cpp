// Sends: cursors of caller slots, tried brokers, silence, late updates of a hand-over, many retries
// without time, missing flags.
#include "send_cases.h"

namespace sidestep::vectors {

using core::Mode;
using core::ObservationKind;

namespace {

core::Begin in_slot(core::Begin e, std::int32_t slot) {
  e.slot = slot;
  return e;
}

Event seen_in(std::int32_t slot, ObservationKind what) {
  core::Observe e;
  e.slot = slot;
  e.what = what;
  return e;
}

void slots(std::vector<Draft>& all) {
  for (const Mode mode : {Mode::sync, Mode::async, Mode::oneway}) {
    all.push_back(
        story("cursors of two slots, " + word(mode),
              "every selection of a send uses the cursor of the send's slot; in strict all slots "
              "share one",
              {"SL-1", "ST-13", "SE-2"},
              {cursor(2, "T", 1), in_slot(message(mode), 1), message(mode),
               seen_in(1, ObservationKind::handed_off), seen_in(1, ObservationKind::send_failed),
               seen_in(0, ObservationKind::handed_off), seen_in(0, ObservationKind::send_failed)}));
  }
  all.push_back(story(
      "route for an attempt",
      "a route for a send that waits for an answer is refused, and the attempt goes on", {"SL-1"},
      {begun(), found({{"d", 1}}), route_query_fails(core::RouteQueryFailure::unknown_topic),
       state(), seen(ObservationKind::answer)}));
}

void tried(std::vector<Draft>& all) {
  // does not charge the broker, which stays available
  const Event lost = seen(ObservationKind::closed_reused);
  all.push_back(story(
      "every broker tried before counts",
      "strict retries on the broker that was not tried yet, even if the cursor is at another one",
      {"SL-28", "ST-35", "ST-14"}, {begun(), lost, cursor(0), lost, lost}));
  core::Begin patient = message();
  patient.retries = 3;
  all.push_back(story(
      "every broker tried",
      "once every broker was tried, strict returns to the one whose last attempt is the oldest",
      {"SL-28", "ST-35", "ST-14"}, {patient, lost, cursor(0), lost, cursor(1), lost, lost}));
}

void silences(std::vector<Draft>& all) {
  for (const Millis began : {11999, 12000, 12001, 12500}) {
    all.push_back(story("last attempt from " + std::to_string(began - 10000) + ", silent",
                        "a last attempt without an answer ends with the timeout, and strict "
                        "records its wait as the latency",
                        {"SL-25", "ST-21", "ST-25", "ST-2"},
                        {begun(), clock(began), seen(ObservationKind::closed_reused),
                         seen(ObservationKind::closed_reused), clock(13000), timer()}));
  }
}

void named_queue_edges(std::vector<Draft>& all) {
  for (const ObservationKind what : whats()) {
    const std::int32_t code = what == ObservationKind::answer         ? core::kFlushDiskTimeout
                              : what == ObservationKind::broker_error ? core::kSystemError
                                                                      : 0;
    all.push_back(
        story("named queue, async, first " + word(what),
              "an async send to a named queue records " + word(what) +
                  " only if it reaches the callback code; strict records it as for any queue",
              {"SL-12", "SL-40", "SL-41", "SL-53", "ST-19"},
              {to_queue(Mode::async, "b", 0), clock(10020), seen(what, code)}));
  }
}

/// The hand-over of an async send's first attempt, and when it is recorded.
void hand_overs(std::vector<Draft>& all) {
  core::Begin once = message(Mode::async);
  once.retries = 1;
  for (const ObservationKind what : whats()) {
    const std::int32_t code =
        what == ObservationKind::broker_error ? core::kServiceNotAvailable : 0;
    const std::vector<std::string> ids = {"SL-38", "SL-41", "SL-43", "SL-51", "SL-52", "ST-35"};
    all.push_back(story(
        "async, refused, then " + word(what),
        "after a refused connection and then " + word(what) +
            ", an async send ends or retries, and records each hand-over, as its rule requires",
        ids,
        {once, clock(10010), seen(ObservationKind::connect_refused), state(), clock(10030),
         seen(what, code)}));
    all.push_back(
        draft("async, one broker, refused, then " + word(what), "send_loop",
              "with a single broker, an async send records both attempts at it: a refused "
              "connection, and then " +
                  word(what),
              ids,
              {clock(10000), route({{"a", 1}}), cursor(0), once, clock(10010),
               seen(ObservationKind::connect_refused), clock(10030), seen(what, code), state()}));
    core::Begin never = message(Mode::async);
    never.retries = 0;
    all.push_back(story(
        "async without retries, handed off, " + word(what),
        "an async send without retries ends after " + word(what) + " past the hand-over", ids,
        {never, clock(10010), seen(ObservationKind::handed_off), clock(10030), seen(what, code)}));
  }
}

void many_rounds(std::vector<Draft>& all) {
  core::Begin e = message();
  e.timeout = 0;
  e.retries = 1000;
  all.push_back(story("timeout 0, retries 1000",
                      "a send without any time ends at once, however many retries it has; up to "
                      "5.1.3 Java makes an attempt with a limit of 0",
                      {"SL-20", "SL-24", "ST-18"}, {e}));
  core::Begin late = message(Mode::async);
  late.retries = 1000;
  all.push_back(story(
      "async, silent, retries 1000",
      "an async send whose time is used up ends at once from 4.7.0, however many retries it has",
      {"SL-27", "SL-38", "SL-44", "ST-23"},
      {late, seen(ObservationKind::handed_off), clock(14001), timer()}));
}

/// Updates with only one of the two flags.
void half_given(std::vector<Draft>& all) {
  for (const bool reachable : {true, false}) {
    for (const auto& [what, name] : {std::pair(ObservationKind::answer, "answer"),
                                     std::pair(ObservationKind::broker_error, "broker_error"),
                                     std::pair(ObservationKind::connect_refused, "connect_refused"),
                                     std::pair(ObservationKind::cancelled, "cancelled")}) {
      core::Observe e;
      e.broker = "a";
      e.sent = 9900;
      e.what = what;
      e.reachable = reachable;
      core::Observe named = e;
      named.broker = "b";
      named.explicit_queue = true;
      core::Observe isolating = e;
      isolating.broker = "c";
      isolating.isolation = true;
      isolating.reachable.reset();
      all.push_back(draft(
          std::string("only reachable ") + (reachable ? "true, " : "false, ") + name, "send_loop",
          "a missing flag has the value that the send loop gives to this observation",
          {"SL-50", "SL-53"}, {clock(10000), Event(e), Event(named), Event(isolating), state()},
          For::java));
    }
  }
}

}  // namespace

void add_edge_cases(std::vector<Draft>& all) {
  slots(all);
  tried(all);
  silences(all);
  named_queue_edges(all);
  hand_overs(all);
  many_rounds(all);
  half_given(all);
}

}  // namespace sidestep::vectors
