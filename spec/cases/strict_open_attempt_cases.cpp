// Sends in `strict` whose attempts get no answer in time, and what a send records in the fault
// table. Spec: spec/strict/send.md.
#include "send_cases.h"
#include "steps.h"

namespace sidestep::vectors {

namespace {

using core::Ending;
using core::Mode;
using core::ObservationKind;

/// An observation of the attempt with this number.
Event seen_of(std::int32_t number, ObservationKind what, std::int32_t code = 0) {
  core::Observe e = std::get<core::Observe>(seen(what, code));
  e.attempt = number;
  return e;
}

/// The brokers b and c have answered within 5 ms. The first attempt of a send is open at a.
Steps one_open(const core::Begin& begin = message()) {
  return {answered("b", 9995), answered("c", 9995), {begin}};
}
/// The same at 11000, when the second attempt has started at b. The cap must be 1000 ms.
Steps two_open(const core::Begin& begin = message()) {
  return in_order(
      {one_open(begin), {clock(11000), {timer(), refreshing(attempt("b", 0, 1000, 2))}}});
}

core::Outcome timed_out(const std::vector<std::string>& brokers) {
  return ended(Ending::client_error, core::kClientTimeout, brokers);
}

void send_example(std::vector<Draft>& all) {
  const std::vector<std::string> ids = {"ST-21", "ST-23", "ST-25", "ST-27", "ST-30"};
  all.push_back(strict_send(
      "example of the send",
      "the example of strict-send.md: the first of three attempts is confirmed", ids, 3,
      in_order({two_open(),
                {clock(11005),
                 {seen_of(2, ObservationKind::broker_error, core::kSystemBusy),
                  attempt("c", 0, 1000, 3)},
                 clock(11008),
                 {seen_of(1, ObservationKind::answer), refreshing(stored({"a", "b", "c"}))}}})));
  all.push_back(strict_send(
      "example of the send, all slow",
      "the example of strict-send.md: if b and c are slow, the send waits for a", ids, 3,
      {answered("b", 8800),
       answered("c", 8800),
       {begun(), attempt("a", 0, 1000, 1)},
       clock(11000),
       {timer(), refreshing(waiting(100))},
       clock(11008),
       {seen(ObservationKind::answer), stored({"a"})}}));
}

void waits_of_attempts(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why,
                       std::initializer_list<Steps> parts) {
    all.push_back(strict_send(id, why, {"ST-21", "ST-22", "ST-23"}, 3, in_order(parts)));
  };
  add("end of the limit", "the second attempt starts when the first one has waited for its limit",
      {one_open(),
       {clock(10999),
        {timer(), waiting(1)},
        clock(11000),
        {timer(), refreshing(attempt("b", 0, 1000, 2))}}});
  add("repeated hand-over", "each hand-over starts the wait anew",
      {one_open(),
       {clock(10400),
        {seen(ObservationKind::handed_off), waiting(1000)},
        clock(10900),
        {seen(ObservationKind::handed_off), waiting(1000)},
        clock(11899),
        {timer(), waiting(1)},
        clock(11900),
        {timer(), refreshing(attempt("b", 0, 825, 2))}}});
  add("hand-over of the older attempt",
      "the newest open attempt is the one with the shortest wait; of equal ones, the latest",
      {one_open(),
       {clock(11800),
        {timer(), refreshing(attempt("b", 0, 900, 2))},
        {seen_of(1, ObservationKind::handed_off), waiting(900)},
        clock(11801),
        {seen_of(1, ObservationKind::handed_off), waiting(1000)}}});
  add("hand-overs of two older attempts",
      "of two attempts with the shortest wait the latest counts, also if a third one is open",
      {one_open(limited(10000, 2, 1000)),
       {clock(11000),
        timer(),
        clock(12000),
        answered("c", 11995),
        timer(),
        clock(18800),
        seen_of(1, ObservationKind::broker_error, core::kGoAway),
        seen_of(2, ObservationKind::broker_error, core::kGoAway),
        clock(18801),
        {seen_of(3, ObservationKind::handed_off), waiting(1000)},
        {seen_of(4, ObservationKind::handed_off), waiting(900)}}});
  add("attempt at the time 0", "an attempt that starts at the time 0 has its limit like any other",
      {{clock(0), begun(), clock(1), {timer(), waiting(999)}}});
  add("older attempt fails",
      "after the older attempt has failed, the send still waits for the limit of the open one",
      {two_open(),
       {clock(11300),
        seen_of(1, ObservationKind::handed_off),
        clock(11400),
        {seen_of(1, ObservationKind::closed_reused), waiting(600)}}});
  add("three silent brokers",
      "later limits shrink, so that a third broker is tried in time; the refresh is asked for only "
      "once",
      {two_open(),
       {clock(12000),
        answered("c", 11995),
        {timer(), attempt("c", 0, 750, 3)},
        clock(12750),
        {timer(), waiting(250)},
        clock(13000),
        {timer(), timed_out({"a", "b", "c"})}}});
  add("clock set back during an attempt", "after the clock was set back, the wait counts as 0 ms",
      {one_open(), {clock(9000), {timer(), waiting(1000)}}});
}

void faster_brokers(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why, const Steps& steps) {
    all.push_back(strict_send(id, why, {"ST-23"}, 2, steps));
  };
  const Steps only_after_1000 = {clock(11000),
                                 {timer(), refreshing(waiting(100))},
                                 clock(11001),
                                 {timer(), attempt("b", 0, 1000, 2)}};
  add("much faster",
      "a broker that needed 475 ms is much faster once the wait is more than 2 * 475 + 50 ms",
      in_order({{answered("b", 9525), begun()}, only_after_1000}));
  all.back() = with_tolerance(all.back(), 50);
  add("much faster, tolerance 990",
      "the tolerance of the settings counts for a second attempt, too",
      in_order({one_open(), only_after_1000}));
  all.back() = with_tolerance(all.back(), 990);
  add("other broker is silent, too",
      "a broker that is silent itself is not much faster, until it answers",
      in_order({one_open(),
                {observed("b", 10000, ObservationKind::handed_off),
                 clock(11000),
                 {timer(), refreshing(waiting(100))},
                 clock(11100),
                 answered("b", 11095),
                 {timer(), attempt("b", 0, 1000, 2)}}}));
  add("new broker, 3 times the cap",
      "a broker without a result is tried once the wait is 3 times the cap",
      {{limited(3000, 2, 500)},
       clock(11499),
       {timer(), refreshing(waiting(50))},
       clock(11500),
       {timer(), attempt("b", 0, 500, 2)}});
  add("new broker, 3 times the remaining time",
      "a broker without a result is tried once the wait is 3 times the remaining time",
      {begun(),
       clock(12249),
       {timer(), refreshing(waiting(75))},
       clock(12250),
       {timer(), attempt("b", 0, 562, 2)}});
  const Steps late = {begun(), clock(12249), {timer(), refreshing(waiting(75))}, clock(12250)};
  const Steps tries_b = {{timer(), attempt("b", 0, 562, 2)}}, waits = {{timer(), waiting(75)}};
  add("broker gave no answer long ago",
      "a broker that gave no answer before this send is tried as late as a new one",
      in_order({{observed("b", 7000, ObservationKind::silent)}, late, tries_b}));
  add("broker was slow long ago", "a broker that stored slowly is not tried beside an open attempt",
      in_order({{answered("b", 7000)}, late, waits}));
  add("broker was slow and unsafe long ago", "the same holds after a store status other than OK",
      in_order(
          {{observed("b", 7000, ObservationKind::answer, core::kSlaveNotAvailable)}, late, waits}));
  add("broker gave no answer at the start",
      "an attempt that is as old as the wait says nothing recent",
      in_order({late, {observed("b", 10000, ObservationKind::silent)}, tries_b}));
  add("broker gave no answer meanwhile",
      "a broker that gave no answer during the wait is known to be slow",
      in_order({late, {observed("b", 10001, ObservationKind::silent)}, waits}));
  add("new broker is silent", "a broker without a result is not tried while it is silent itself",
      in_order({{observed("b", 9000, ObservationKind::handed_off)}, late, waits}));
  add("new broker was just asked",
      "a broker without a result is not quick, however short its silence",
      in_order({late, {observed("b", 12240, ObservationKind::handed_off)}, waits}));
  for (const auto& [cap, again] : {std::pair<Millis, Millis>{99, 10}, {109, 10}, {110, 11}}) {
    all.push_back(strict_send(
        "no other broker, cap " + std::to_string(cap),
        "without a candidate, the send selects again after a tenth of the cap, rounded down, and "
        "at least 10 ms",
        {"ST-14", "ST-23"}, 1,
        {{limited(3000, 2, cap)}, clock(10000 + cap), {timer(), refreshing(waiting(again))}}));
  }
  all.push_back(strict_send("broker joins during an attempt",
                            "each selection reads the list that the topic has now", {"ST-23"}, 1,
                            in_order({one_open(),
                                      {clock(11000),
                                       {timer(), refreshing(waiting(100))},
                                       route(brokers(2, 1)),
                                       clock(11100),
                                       {timer(), attempt("b", 0, 1000, 2)}}})));
  for (const Millis left : {10, 9}) {
    all.push_back(strict_send(
        "second attempt with " + std::to_string(left) + " ms left",
        "with less than 10 ms left no attempt starts, but the send still waits for the open one",
        {"ST-18", "ST-21", "ST-34"}, 2,
        in_order({one_open(),
                  {clock(13000 - left),
                   {timer(), refreshing(left == 10 ? attempt("b", 0, 7, 2) : waiting(9))}}})));
  }
  all.push_back(
      strict_send("silent named queue",
                  "a send to a named queue never has two open attempts, so that its order is kept",
                  {"ST-24", "ST-34"}, 2,
                  {answered("a", 9995),
                   {to_queue(Mode::sync, "a", 0), attempt("a", 0, 1000, 1)},
                   clock(11000),
                   answered("a", 10995),
                   {timer(), refreshing(waiting(2000))},
                   clock(12999),
                   {seen(ObservationKind::answer), stored({"a"})}}));
}

/// When a second copy could feed an overload.
void copies_under_load(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why,
                       std::initializer_list<Steps> parts) {
    all.push_back(strict_send(id, why, {"ST-23", "ST-36"}, 2, in_order(parts)));
  };
  // The first attempt starts at a at `start`. The second one starts at b after exactly this wait.
  const auto copies_after = [](Millis wait, Millis start = 10000) -> Steps {
    const Millis left = 3000 - wait;
    return {clock(start),
            cursor(0),
            begun(),
            clock(start + wait - 1),
            {timer(), refreshing(waiting(std::min<Millis>(1000, left + 1) / 10))},
            clock(start + wait),
            {timer(), attempt("b", 0, std::min<Millis>(1000, 3 * left / 4), 2)}};
  };
  add("old good news", "good news counts once the broker's age is less than twice the wait",
      {{clock(8505), answered("b", 8500)}, copies_after(1501)});
  add("very old good news", "old good news counts once the wait is late",
      {{clock(5), answered("b", 0)}, copies_after(2250)});
  add("old good news in Unix time", "a moment needs more than 32 bits",
      {{clock(1'790'000'000'005), answered("b", 1'790'000'000'000)},
       copies_after(1501, 1'790'000'001'500)});
  add("good news from the time 0", "an attempt at the time 0 is news like any other",
      {{clock(5), answered("b", 0)}, copies_after(1501, 1500)});
  add("copy at a broker that was busy", "a broker that was busy gets a copy only late",
      {{observed("b", 9990, ObservationKind::broker_error, core::kSystemBusy), answered("b", 9995),
        answered("a", 9995)},
       copies_after(2250)});
  for (const Millis silence : {1999, 2000}) {
    const Steps b_was_busy = {observed("b", 9990, ObservationKind::broker_error, core::kSystemBusy),
                              answered("b", 9995)};
    const core::Outcome action = silence == 2000 ? attempt("b", 0, 1000, 2) : waiting(100);
    add("copy beside a broker with a cost of " + std::to_string(silence),
        "a broker that was busy gets an early copy if the other one has been silent for two caps",
        {{begun(), observed("a", 10000, ObservationKind::closed_reused),
          observed("a", 10000 - silence, ObservationKind::silent)},
         b_was_busy,
         {clock(11000), {timer(), refreshing(action)}}});
    add("copy beside a broker that stored after " + std::to_string(silence),
        "a broker whose last result is stored does not hang",
        {{begun(), answered("a", 10000 - silence)},
         b_was_busy,
         {clock(11000), {timer(), refreshing(waiting(100))}}});
  }
  const Steps quick_b = {clock(10000), answered("b", 9995)};
  const Event elsewhere{to_queue(Mode::sync, "c", 0)};
  for (const std::int32_t status : {core::kSuccess, core::kSlaveNotAvailable}) {
    add("usual wait after the status " + std::to_string(status),
        "after a confirmation that took 600 ms, the wait must be more than 2 * 600 + 25 ms",
        {{clock(9000), elsewhere, clock(9600), seen(ObservationKind::answer, status)},
         quick_b,
         copies_after(1226)});
  }
  const Steps copies_at_once = {
      cursor(0), begun(), clock(11000), {timer(), refreshing(attempt("b", 0, 1000, 2))}};
  add("usual wait after a quick confirmation", "only the latest confirmation counts",
      {{clock(9000), elsewhere, clock(9600), seen(ObservationKind::answer), elsewhere,
        seen(ObservationKind::answer)},
       quick_b,
       copies_at_once});
  add("usual wait after an error", "an error does not change the usual wait",
      {{clock(9000), elsewhere, clock(9600), seen(ObservationKind::broker_error, 13)},
       quick_b,
       copies_at_once});
  add("usual wait after a cancellation", "a cancellation does not change the usual wait",
      {{clock(9000), elsewhere, clock(9600), seen(ObservationKind::cancelled)},
       quick_b,
       copies_at_once});
  core::Begin short_send = to_queue(Mode::sync, "c", 0);
  short_send.timeout = 700;
  add("usual wait after a timeout", "a send that times out sets the usual wait to its timeout",
      {{clock(9000), {short_send}, clock(9700), {timer(), refreshing(timed_out({"c"}))}},
       quick_b,
       copies_after(1426)});
  add("usual wait after a client error",
      "a client error without an open attempt does not change the usual wait",
      {{{short_send}, seen(ObservationKind::flow_control)}, quick_b, copies_at_once});
  add("good news without an attempt",
      "without `attempted_at` the age is endless, also near the time 0",
      {{clock(0),
        {to_queue(Mode::sync, "b", 0)},
        route(brokers(1, 1)),
        seen(ObservationKind::answer),
        route(brokers(2, 1)),
        cursor(0),
        begun(),
        clock(1000),
        {timer(), refreshing(waiting(100))}}});
  for (const bool is_confirmed : {false, true}) {
    core::Begin long_send = to_queue(Mode::sync, "c", 0);
    long_send.timeout = is_confirmed ? 10'000'000 : 1'500'000;
    add(is_confirmed ? "longest usual wait" : "longest usual wait after a timeout",
        "the usual wait is at most 1000000 ms",
        {{{long_send}, clock(1'510'000), is_confirmed ? seen(ObservationKind::answer) : timer()},
         {{limited(10'000'000, 2, 1000)}, clock(3'510'025), {timer(), refreshing(waiting(100))}},
         {clock(3'510'026), {timer(), attempt("b", 0, 1000, 2)}}});
  }
  add("no late copy after a timeout", "while nothing is confirmed, even a late wait is usual",
      {{clock(7000),
        elsewhere,
        clock(10000),
        timer(),
        begun(),
        clock(12900),
        {timer(), refreshing(waiting(10))}}});
}

/// A user who sets 0 retries wants to hear of a failure at once.
void sends_without_retries(std::vector<Draft>& all) {
  const Event refusal = seen(ObservationKind::connect_refused);
  const core::Outcome failure = ended(Ending::client_error, core::kClientConnectFailed, {"a", "b"});
  for (const std::int32_t retries : {-1, 0, 1}) {
    all.push_back(strict_send(
        "all refuse, " + std::to_string(retries) + " retries",
        "a send without retries tries each broker that refuses once, and does not pause",
        {"ST-19", "ST-32"}, 2,
        {{limited(3000, retries)},
         refusal,
         {refusal, refreshing(retries > 0 ? waiting(100) : failure)}}));
  }
}

void results_of_open_attempts(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why, std::vector<std::string> ids,
                       std::initializer_list<Steps> parts) {
    all.push_back(strict_send(id, why, std::move(ids), 3, in_order(parts)));
  };
  for (const std::int32_t number : {0, 1, 2}) {
    add("confirmation for attempt " + std::to_string(number),
        "the first confirmation ends the send, and the other attempt is unanswered",
        {"ST-16", "ST-25", "ST-27"},
        {two_open(),
         {clock(11200), {seen_of(number, ObservationKind::answer), stored({"a", "b"})}}});
  }
  const core::Outcome no_such = refused_event("slot");
  add("attempt that is not open",
      "an observation of an attempt that is not open is refused, but a cancellation fits any "
      "number",
      {"SL-1", "ST-34"},
      {two_open(),
       {{seen_of(3, ObservationKind::answer), no_such},
        {seen_of(-1, ObservationKind::answer), no_such},
        {seen_of(1, ObservationKind::silent), waiting(1000)},
        {seen_of(1, ObservationKind::answer), no_such},
        clock(11100),
        {seen_of(7, ObservationKind::cancelled), ended(Ending::cancelled, 0, {"a", "b"})}}});
  add("open attempts count", "an open attempt uses up a retry", {"ST-19", "ST-34"},
      {two_open(limited(3000, 1, 1000)), {clock(12000), {timer(), waiting(1000)}}});
  add("last attempt fails first", "a send does not fail while it has time and an open attempt",
      {"ST-34"},
      {two_open(limited(3000, 1, 1000)),
       {{seen(ObservationKind::closed_fresh), waiting(2000)},
        clock(12999),
        {timer(), waiting(1)},
        {seen(ObservationKind::answer), stored({"a", "b"})}}});
  add("time is over after an error",
      "if an attempt is open when the time is over, the send ends with 10002, not with an earlier "
      "error",
      {"ST-35"},
      {two_open(limited(3000, 1, 1000)),
       {seen(ObservationKind::closed_fresh), clock(13000), {timer(), timed_out({"a", "b"})}}});
  const Steps illegal = in_order(
      {two_open(), {{seen(ObservationKind::broker_error, core::kMessageIllegal), waiting(2000)}}});
  const core::Outcome with_13 = ended(Ending::broker_error, core::kMessageIllegal, {"a", "b"});
  add("final error, then a confirmation",
      "after a final error no attempt starts, but an open one may still be confirmed",
      {"ST-28", "ST-34"}, {illegal, {{seen(ObservationKind::answer), stored({"a", "b"})}}});
  add("final error, then another error", "a later error does not replace a final one",
      {"ST-28", "ST-35"}, {illegal, {{seen(ObservationKind::closed_fresh), with_13}}});
  add("final error, then no answer", "the end of the time does not replace a final error",
      {"ST-28", "ST-35"}, {illegal, {clock(13000), {timer(), with_13}}});
  add("final error, then go away",
      "after a final error the message is not sent again over a new connection", {"ST-28", "ST-33"},
      {illegal, {{seen(ObservationKind::broker_error, core::kGoAway), with_13}}});
  add("go away for the older attempt",
      "the message goes again to the queue of the attempt that got the code 1500", {"ST-33"},
      {two_open(),
       {{seen_of(1, ObservationKind::broker_error, core::kGoAway), attempt("a", 0, 1000, 3)}}});
}

/// Attempt 1 is open at a. Attempt 2 has failed at b, the only other broker.
void delays_beside_an_open_attempt(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why, std::vector<std::string> ids,
                       std::initializer_list<Steps> parts) {
    all.push_back(strict_send(id, why, std::move(ids), 2, in_order(parts)));
  };
  const Steps looks_up = in_order(
      {two_open(), {{seen(ObservationKind::broker_error, core::kNoPermission), asking(1000)}}});
  add("confirmation during a route query",
      "an attempt stays open while the send waits for a fresh route", {"ST-31", "ST-34"},
      {looks_up,
       {clock(11300),
        {timer(), waiting(700)},
        {seen(ObservationKind::answer), stored({"a", "b"})}}});
  add("fresh route beside an open attempt",
      "after a fresh route, only the broker with the open attempt is no candidate",
      {"ST-14", "ST-29", "ST-31"},
      {looks_up,
       {{found(brokers(2, 1)), waiting(100)}, clock(11100), {timer(), attempt("b", 0, 1000, 3)}}});
  add("go away during a route query",
      "the message is sent again at once, and the route query goes on", {"ST-31", "ST-33"},
      {looks_up,
       {clock(11300),
        {seen(ObservationKind::broker_error, core::kGoAway), attempt("a", 0, 1000, 3)},
        {timer(), waiting(700)},
        {found(brokers(2, 1)), waiting(1000)}}});
  add("error during a pause", "a pause goes on when an open attempt fails", {"ST-32"},
      {two_open(),
       {{seen(ObservationKind::silent), waiting(100)},
        clock(11030),
        {seen(ObservationKind::closed_reused), waiting(70)},
        clock(11100),
        {timer(), attempt("a", 0, 1000, 3)}}});
}

void records(std::vector<Draft>& all) {
  const Event rejection = seen(ObservationKind::broker_error, core::kSystemError);
  const Event go_away = seen(ObservationKind::broker_error, core::kGoAway);
  const Steps back_at_a = {
      begun(), rejection, rejection, {found(brokers(2, 1)), attempt("a", 0, 1000, 3)}};
  all.push_back(strict_send(
      "one message rejected twice",
      "a rejection is neutral at a broker that this send has tried before", {"ST-25"}, 2,
      in_order({back_at_a,
                {clock(10200), rejection, answered("b", 9200), answered("b", 9200),
                 observed("b", 10200, ObservationKind::closed_reused)}})));
  all.push_back(strict_send("one message rejected twice, go away",
                            "a new connection does not make a tried broker an untried one",
                            {"ST-25", "ST-33"}, 2, in_order({back_at_a, {go_away, rejection}})));
  all.push_back(strict_send(
      "two messages rejected", "the rejections of two sends count, also over a new connection",
      {"ST-25", "ST-33"}, 1,
      {{limited(3000, 0)}, rejection, state(), {limited(3000, 0)}, go_away, rejection}));
  all.push_back(
      strict_send("error at a tried broker",
                  "only a rejection is neutral at a broker that this send has tried before",
                  {"ST-25"}, 2, in_order({back_at_a, {seen(ObservationKind::closed_fresh)}})));
  all.push_back(
      strict_send("oneway is no silence", "a oneway attempt that is handed over starts no silence",
                  {"ST-22", "ST-25"}, 2,
                  {begun(Mode::oneway),
                   clock(10900),
                   state(),
                   {seen(ObservationKind::handed_off), ended(Ending::handed_over, 0, {"a"})}}));
  for (const ObservationKind what : {ObservationKind::handed_off, ObservationKind::closed_reused,
                                     ObservationKind::send_failed}) {
    all.push_back(strict_send(
        "oneway at an isolated broker, " + word(what),
        "a oneway attempt starts the isolation anew only if it fails; it records the count of "
        "selections at its end",
        {"ST-25"}, 2,
        in_order({{failed("a", 10000, true), clock(20000), {to_queue(Mode::oneway, "a", 0)}},
                  repeated(10, {{select(), q("b", 0)}}),
                  {seen(what),
                   clock(30000),
                   {select(), q(what == ObservationKind::send_failed ? "b" : "a", 0)}}})));
  }
  const Steps needs_two_selections = {clock(1000), failed("a", 1000), clock(10000)};
  const Steps one_was_counted = {cursor(0), {select(), q("b", 0)}, {select(), q("a", 0)}};
  all.push_back(
      strict_send("what counts as a selection",
                  "a named queue and a repetition over a new connection are no selections",
                  {"ST-15", "ST-24", "ST-33"}, 2,
                  in_order({needs_two_selections,
                            {{to_queue(Mode::sync, "b", 0)},
                             seen(ObservationKind::answer),
                             begun(),
                             go_away,
                             seen(ObservationKind::answer)},
                            one_was_counted})));
  all.push_back(strict_send(
      "selection before a wait",
      "a selection that leads to no attempt neither moves the cursor nor counts", {"ST-15"}, 2,
      in_order({needs_two_selections,
                {begun(),
                 clock(11000),
                 {timer(), refreshing(waiting(100))},
                 state(),
                 seen(ObservationKind::answer)},
                {answered("b", 11000)},
                one_was_counted})));
}

void late_events(std::vector<Draft>& all) {
  for (const Millis late : {100, 101}) {
    const std::string why =
        "an event more than 100 ms after its timer shows that the client was held up: ";
    all.push_back(strict_send(
        "answer " + std::to_string(late) + " ms after the timer",
        why + "the answer has the latency 0", {"ST-26"}, 2,
        {answered("a", 8000), begun(), clock(11000 + late), seen(ObservationKind::answer)}));
    all.push_back(strict_send(
        "timer " + std::to_string(late) + " ms late",
        why + "the open attempts cost nothing, but not those that start afterwards", {"ST-26"}, 3,
        in_order(
            {two_open(),
             {clock(12000 + late), timer(), clock(12500), seen(ObservationKind::cancelled)}})));
  }
  all.push_back(strict_send("late event that does not fit",
                            "an event that is refused does not show that the client was held up",
                            {"SL-1", "ST-26"}, 2,
                            {begun(),
                             clock(12000),
                             {seen_of(2, ObservationKind::answer), refused_event("slot")},
                             clock(10900),
                             seen(ObservationKind::cancelled)}));
}

}  // namespace

std::vector<Draft> strict_open_attempt_cases() {
  std::vector<Draft> all;
  send_example(all);
  waits_of_attempts(all);
  faster_brokers(all);
  copies_under_load(all);
  sends_without_retries(all);
  results_of_open_attempts(all);
  delays_beside_an_open_attempt(all);
  records(all);
  late_events(all);
  return all;
}

}  // namespace sidestep::vectors
