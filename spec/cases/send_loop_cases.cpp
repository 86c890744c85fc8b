// Sync and oneway sends: attempts, time, codes, and what is recorded.
#include "send_cases.h"

namespace sidestep::vectors {

using core::Mode;
using core::ObservationKind;

namespace {

void failures(std::vector<Draft>& all) {
  for (const ObservationKind what : whats()) {
    const std::int32_t code =
        what == ObservationKind::broker_error ? core::kServiceNotAvailable : 0;
    const std::vector<std::string> ids = {"SL-20", "SL-26", "SL-29", "SL-30", "SL-32",
                                          "SL-50", "ST-25", "ST-35", "ST-34"};
    const std::vector<Event> thrice = {begun(),         clock(10100),     seen(what, code),
                                       clock(10200),    seen(what, code), clock(10300),
                                       seen(what, code)};
    const Draft d =
        story("sync, three times " + word(what),
              "each " + word(what) +
                  " is recorded as the rule requires, and the last one decides how the send ends",
              ids, thrice);
    all.push_back(d);
    all.push_back(switched_off(d));
    Draft detecting = with_detector(d);
    detecting.c.id += "/detector";
    all.push_back(detecting);
    all.push_back(story(
        "sync, " + word(what) + ", then an answer",
        "if " + word(what) + " leads to a retry, the answer to the retry ends the send", ids,
        {begun(), clock(10100), seen(what, code), clock(10150), seen(ObservationKind::answer)}));
    all.push_back(story("oneway, " + word(what),
                        "at most one attempt of a oneway send reaches a broker; from 5.3.0 Java "
                        "reports it as sent even if the connection failed",
                        {"SL-20", "SL-43", "SL-50", "ST-19", "ST-22"},
                        {begun(Mode::oneway), clock(10100), seen(what, code)}));
    core::Begin once = message();
    once.retries = 0;
    all.push_back(
        story("sync without retries, " + word(what),
              "if " + word(what) +
                  " ends a sync send without retries, the send has the code that belongs to it",
              {"SL-32", "ST-35"}, {once, seen(what, code)}));
  }
  all.push_back(story("oneway, nothing seen",
                      "a oneway send that is not handed over ends at its timeout in strict; in "
                      "Java it goes on waiting",
                      {"SL-25", "ST-23"}, {begun(Mode::oneway), clock(13000), timer()}));
}

/// A refresh between two attempts of a send, and what the next send sees.
void refreshes_during_sends(std::vector<Draft>& all) {
  for (const Mode mode : {Mode::sync, Mode::async}) {
    std::vector<Event> events = {begun(mode)};
    if (mode == Mode::async) events.push_back(seen(ObservationKind::handed_off));
    const std::vector<Event> rest = {
        route({{"d", 1}, {"e", 1}}),        cursor(0),
        seen(ObservationKind::send_failed), seen(ObservationKind::send_failed),
        seen(ObservationKind::answer),      begun()};
    events.insert(events.end(), rest.begin(), rest.end());
    all.push_back(story("refresh during a send, " + word(mode),
                        "after a refresh the next attempt of a send selects from the new list; "
                        "Java goes on with the old one",
                        {"SL-19", "ST-14"}, events));
  }
}

void codes(std::vector<Draft>& all) {
  for (const std::int32_t code :
       {core::kSystemError, core::kSystemBusy, core::kRequestCodeNotSupported,
        core::kMessageIllegal, core::kServiceNotAvailable, core::kNoPermission,
        core::kTopicNotExist, core::kInvalidParameter, core::kNoBuyerId, core::kNotInCurrentUnit,
        core::kConsumerNotOnline, core::kFlowControl, core::kGoAway}) {
    const std::vector<std::string> ids = {"SL-30", "SL-31", "SL-33", "SL-34", "SL-35",
                                          "SL-50", "ST-28", "ST-29", "ST-30"};
    all.push_back(story(
        "code " + std::to_string(code),
        "the code " + std::to_string(code) +
            " decides whether the send tries again, and whether the broker is isolated or no "
            "candidate any more",
        ids,
        {begun(), clock(10100), seen(ObservationKind::broker_error, code), state(),
         seen(ObservationKind::broker_error, code), seen(ObservationKind::broker_error, code)}));
  }
  std::vector<Event> go_away = {begun()};
  for (int i = 0; i < 6; ++i) {
    go_away.push_back(clock(10010 + 10 * i));
    go_away.push_back(seen(ObservationKind::broker_error, core::kGoAway));
  }
  const Draft d = story("go away, six times",
                        "after GO_AWAY strict sends the request once more, and then tries another "
                        "broker; what Java does depends on the release",
                        {"SL-33", "SL-34", "SL-35", "ST-28"}, go_away);
  all.push_back(d);
  Draft detecting = with_detector(d);
  detecting.c.id += "/detector";
  all.push_back(detecting);
  all.push_back(story("go away, then an answer",
                      "after GO_AWAY the answer to the next request ends the send; Java up to "
                      "5.1.4 ends it at GO_AWAY",
                      {"SL-33", "SL-34", "ST-28"},
                      {begun(), clock(10100), seen(ObservationKind::broker_error, core::kGoAway),
                       clock(10150), seen(ObservationKind::answer)}));
  all.push_back(story("go away, then silent",
                      "a request that Java sends again after GO_AWAY gets the rest of the limit; "
                      "strict makes a new attempt",
                      {"SL-25", "SL-33", "SL-34", "ST-23", "ST-28"},
                      {begun(), clock(10100), seen(ObservationKind::broker_error, core::kGoAway),
                       clock(12999), timer(), clock(13000), timer()}));
  all.push_back(story("every broker refuses",
                      "when every broker has refused the message, strict looks up the route "
                      "instead of another attempt",
                      {"SL-30", "SL-32", "ST-29", "ST-34"},
                      {[] {
                         core::Begin e = message();
                         e.retries = 5;
                         return e;
                       }(),
                       seen(ObservationKind::broker_error, core::kTopicNotExist),
                       seen(ObservationKind::broker_error, core::kNoPermission),
                       seen(ObservationKind::no_address), state()}));
}

/// A refresh between two attempts empties the list: Java goes on with the old list, strict ends
/// with the last error.
void emptied(std::vector<Draft>& all) {
  const Event none = route(std::vector<RouteBroker>{});
  all.push_back(
      story("list emptied, sync",
            "if a refresh empties the list, the next attempt finds no queue and the send ends; "
            "Java goes on with the old list",
            {"SL-19", "ST-34", "ST-14"},
            {begun(), clock(10100), none, seen(ObservationKind::connect_refused), state()}));
  all.push_back(story("list emptied, async",
                      "if a refresh empties the list, an async send finds no queue for its retry "
                      "and ends; Java goes on with the old list",
                      {"SL-19", "ST-34", "ST-14"},
                      {begun(Mode::async), seen(ObservationKind::handed_off), clock(10100), none,
                       seen(ObservationKind::send_failed), state()}));
  all.push_back(story(
      "ended, then another send",
      "an event for a send that has ended is refused, and the next send can begin in its slot",
      {"SL-1"},
      {begun(), begun(), seen(ObservationKind::answer), seen(ObservationKind::answer), timer(),
       begun(), seen(ObservationKind::answer)}));
}

void budget(std::vector<Draft>& all) {
  const std::vector<std::string> ids = {"SL-21", "SL-22", "SL-24", "SL-25",
                                        "ST-18", "ST-20", "ST-21", "ST-23"};
  std::vector<Event> silent = {begun(), seen(ObservationKind::handed_off)};
  for (const Millis t : {999, 1000, 1999, 2000, 2999, 3000, 3001, 5999, 6000, 6001, 8999, 9000}) {
    silent.push_back(clock(10000 + t));
    silent.push_back(timer());
  }
  all.push_back(story("all silent",
                      "if no broker answers, the send ends with its timeout; up to 4.2.0 each "
                      "attempt has the whole timeout",
                      ids, silent));
  all.push_back(story("late time-out",
                      "an attempt whose silence is noticed after the timeout leaves no time for "
                      "another one, except up to 4.2.0",
                      ids, {begun(), clock(13001), timer(), timer()}));
  all.push_back(story("slow connect",
                      "the limit of an attempt counts from its start; in strict and up to 4.2.0 it "
                      "counts from the hand-over",
                      {"SL-21", "SL-25", "ST-23"},
                      {begun(), clock(10900), seen(ObservationKind::handed_off), clock(11000),
                       timer(), clock(13000), timer(), clock(13900), timer()}));
  for (const Millis t : {1, 900}) {
    all.push_back(story(
        "silent, handed over after " + std::to_string(t),
        "1000 ms after its start the attempt is still open, and in strict its broker has been "
        "silent since that start",
        {"SL-25", "ST-23", "ST-25"},
        {begun(), clock(10000 + t), seen(ObservationKind::handed_off), clock(11000), timer()}));
  }
  core::Begin brief = message();
  brief.timeout = 20;
  all.push_back(
      story("time-out 20",
            "a send with a timeout of 20 ms waits for its silent broker until the time is over",
            ids, {brief, clock(10010), timer(), clock(10020), timer()}));
  all.push_back(story("nearly nothing left",
                      "strict makes an attempt if 10 ms are left, but not if 9 ms are left", ids,
                      {begun(), clock(12990), seen(ObservationKind::send_failed), clock(12991),
                       seen(ObservationKind::send_failed)}));
  for (const Millis cap : {0, 200, 1000, 3000, 5000}) {
    core::Begin e = message();
    e.cap = cap;
    all.push_back(story(
        "cap " + std::to_string(cap),
        "the cap limits the wait before the next attempt; Java has a cap from 5.3.3, and its last "
        "attempt gets the rest of the time",
        {"SL-23", "SL-24", "ST-20", "ST-21"},
        {e, clock(10000 + cap), timer(), clock(10000 + 2 * cap), timer(), clock(13000), timer()}));
  }
  for (const Millis timeout : {-1, 0, 9, 10, 20, 30}) {
    core::Begin e = message();
    e.timeout = timeout;
    all.push_back(story("timeout " + std::to_string(timeout),
                        "with a small timeout a send makes only the attempts that it has time for",
                        ids, {e, clock(10006), timer(), seen(ObservationKind::answer)}));
  }
  for (const std::int32_t retries : {-2, -1, 0, 1, 5}) {
    core::Begin e = message();
    e.retries = retries;
    std::vector<Event> events = {e};
    for (int i = 0; i < 6; ++i) events.push_back(seen(ObservationKind::connect_refused));
    all.push_back(story("retries " + std::to_string(retries),
                        "Java makes 1 + retries attempts at most, and none with retries below 0; "
                        "in strict a refused connection uses up no retry",
                        {"SL-20", "ST-19"}, events));
  }
  core::Begin unknown = message();
  unknown.retries = -2;
  all.push_back(draft("retries -2, route looked up", "send_loop",
                      "with -2 retries strict makes one attempt; Java throws an unchecked error, "
                      "but only after the route query",
                      {"SL-20", "ST-19"}, {unknown, found({{"a", 1}}), state()}));
  all.push_back(
      story("clock set back",
            "a clock that was set back does not lengthen the time of a send; in Java it does",
            {"SL-21", "ST-18"},
            {begun(), clock(9000), seen(ObservationKind::send_failed),
             seen(ObservationKind::send_failed), seen(ObservationKind::answer)}));
}

void not_ok(std::vector<Draft>& all) {
  const std::vector<std::string> ids = {"SL-36", "ST-27"};
  core::Begin e = message();
  e.retry_not_ok = true;
  for (const std::int32_t code :
       {core::kFlushDiskTimeout, core::kSlaveNotAvailable, core::kFlushSlaveTimeout}) {
    all.push_back(story("status " + std::to_string(code),
                        "without retry_not_ok a status other than OK ends the send", ids,
                        {begun(), seen(ObservationKind::answer, code)}));
    all.push_back(story(
        "status " + std::to_string(code) + " everywhere",
        "with retry_not_ok a status other than OK is retried, and the latest status is the result",
        ids,
        {e, seen(ObservationKind::answer, core::kFlushDiskTimeout),
         seen(ObservationKind::answer, core::kSlaveNotAvailable),
         seen(ObservationKind::answer, code)}));
  }
  all.push_back(
      story("status 10, then 0",
            "with retry_not_ok, an answer with status OK after another status is the result", ids,
            {e, seen(ObservationKind::answer, core::kFlushDiskTimeout),
             seen(ObservationKind::answer, 0)}));
  for (const ObservationKind what : whats()) {
    all.push_back(story("status 10, then " + word(what),
                        "once an answer said that the message is stored, strict ends the send with "
                        "its status and not with a later error",
                        ids,
                        {e, seen(ObservationKind::answer, core::kFlushDiskTimeout),
                         seen(what, core::kMessageIllegal), seen(what, core::kMessageIllegal)}));
  }
  all.push_back(story("status 10, then the call times out",
                      "once an answer said that the message is stored, the send ends with its "
                      "status and not as call timeout",
                      ids,
                      {e, clock(13001), seen(ObservationKind::answer, core::kFlushDiskTimeout)}));
}

void interleaved(std::vector<Draft>& all) {
  core::Begin second = message();
  second.slot = 1;
  core::Observe seen_by_second;
  seen_by_second.slot = 1;
  seen_by_second.what = ObservationKind::broker_error;
  seen_by_second.code = core::kServiceNotAvailable;
  all.push_back(story("two sends",
                      "each slot has its own send, and all slots share the fault table",
                      {"SL-1", "SL-2"},
                      {begun(), second, seen_by_second, seen(ObservationKind::connect_refused),
                       seen(ObservationKind::answer), seen_by_second, seen_by_second}));
  all.push_back(story("nothing in flight", "an event for a slot without a send is refused",
                      {"SL-1", "ST-16"},
                      {seen(ObservationKind::answer), timer(), begun(), begun(),
                       seen(ObservationKind::answer), timer()}));
}

}  // namespace

void add_loop_cases(std::vector<Draft>& all) {
  failures(all);
  codes(all);
  refreshes_during_sends(all);
  emptied(all);
  budget(all);
  not_ok(all);
  interleaved(all);
}

}  // namespace sidestep::vectors
