// Limits of `strict`, each on both sides or at the value itself. A mutant of the rule that moves one of these limits passes all other
// cases.
#include "send_cases.h"

namespace sidestep::vectors {

namespace {

using core::What;

/// A case in which the topic has one queue on each of `n` brokers, the cursor is 0 and the clock is at 10000.
Draft sends(const std::string& id, const std::string& why, std::vector<std::string> ids, std::size_t n, const std::vector<Event>& more) {
  std::vector<Event> events = {clock(10000), route(brokers(n, 1)), cursor(0)};
  append(events, more);
  return draft("strict " + id, "send_loop", why, std::move(ids), std::move(events), For::strict);
}

core::RouteData bad_route() {
  core::RouteData data = route_of(brokers(1, 1));
  data.order_topic_conf = "a";
  return data;
}

}  // namespace

std::vector<Draft> strict_health_limit_cases() {
  const auto item = [](const std::string& id, const std::string& why, std::vector<std::string> ids, const Event& seen) {
    return draft("strict " + id, "fault_table", why, std::move(ids), {clock(100000), seen, state()}, For::strict);
  };
  const core::Ladder short_steps{{50, 100, 200}, {1, 5, 3}, 5000};
  return {
      with_ladder(item("isolation of 1 ms", "the shortest isolation may be that of the lowest latency", {"ST-2", "FT-12", "ST-4"},
                       observed("a", 99990, What::broker_error, core::kSystemBusy)),
                  short_steps),
      with_ladder(item("silence of 60 ms", "a silence that earns 1 ms says that the broker can't be reached", {"ST-2", "FT-12"},
                       observed("a", 99940, What::silent)),
                  short_steps),
      with_ladder(item("answer before its request", "after the clock was set back, a latency counts as 0 and not as 1", {"ST-1"},
                       observed("a", 100010, What::answer)),
                  {{1}, {700}, 5000}),
      draft("strict old error after a refused connect", "fault_table",
            "an error code that answers an older message does not say that the broker can be reached again", {"FT-15"},
            {clock(100000), observed("a", 99990, What::connect_refused), observed("a", 99980, What::broker_error, core::kSystemError),
             state()},
            For::strict),
  };
}

std::vector<Draft> strict_selection_limit_cases() {
  return {draft("strict one draw for each topic", "selection", "only the first selection of a topic takes a draw", {"ST-13", "ST-12"},
                {route(brokers(3, 1)), route(brokers(3, 1), "U"), entropy({5, 7}), select(), select(), select("U"), state()}, For::strict)};
}

std::vector<Draft> strict_send_limit_cases() {
  core::Begin capped = message();
  capped.cap = 1;
  core::Begin patient = message();
  patient.retries = 5;
  return {
      sends("named queue, code 215", "the code 215 is retried, also at a queue that the user named", {"ST-28", "ST-24"}, 2,
            {to_queue(core::Mode::sync, "a", 0), seen(What::broker_error, core::kFlowControl), clock(10100), timer()}),
      sends("code 1, then 14", "after the code 1 the finish asks for a refresh, even if an attempt has asked for one after the code 14",
            {"ST-30"}, 4,
            {patient, seen(What::broker_error, core::kSystemError), seen(What::broker_error, core::kServiceNotAvailable),
             seen(What::answer)}),
      sends("refused with 204", "a broker that answers 204 can't take the message, so the only broker is not asked again",
            {"ST-28", "ST-29", "ST-34"}, 1, {begun(), seen(What::broker_error, core::kNoBuyerId), state()}),
      sends("cap of 1 ms", "a cap of 1 ms is set, and an attempt gets 10 ms", {"ST-20"}, 2, {capped}),
      sends("new connection with 10 ms left", "10 ms are enough to send the message again over a new connection", {"ST-33", "ST-18"}, 2,
            {begun(), clock(10990), seen(What::broker_error, core::kGoAway)}),
      sends("new connection with 9 ms left", "9 ms are not enough for it", {"ST-33", "ST-18"}, 2,
            {begun(), clock(10991), seen(What::broker_error, core::kGoAway)}),
      sends("half a pause", "with 150 ms left, the pause takes 75 ms", {"ST-32"}, 1,
            {begun(), clock(12850), seen(What::connect_refused), clock(12924), timer(), clock(12925), timer()}),
      sends("whole pause", "with 250 ms left, the pause takes 100 ms", {"ST-32"}, 1,
            {begun(), clock(12750), seen(What::connect_refused), clock(12849), timer(), clock(12850), timer()}),
      sends("route during a pause", "a pause waits for no look-up, so a route does not end it", {"SL-1", "ST-32"}, 1,
            {begun(), seen(What::connect_refused), found(route_of(brokers(1, 1))), clock(10100), timer()}),
      sends("bad route, no time left", "a look-up that brings a bad route does not give the send more time", {"ST-31", "ST-18"}, 1,
            {begun(), clock(12500), seen(What::broker_error, core::kInvalidParameter), clock(12995), found(bad_route())}),
      sends("all refused, the look-up takes time", "the send waits for the fresh route, although no broker is left", {"ST-34", "ST-31"}, 2,
            {begun(), seen(What::broker_error, core::kNoPermission), seen(What::broker_error, core::kTopicNotExist),
             clock(core::kClientConnectFailed), timer(), clock(11000), timer()}),
  };
}

std::vector<Draft> strict_validation_limit_cases() {
  const auto times = [](const std::string& unit, int n) {
    std::string text;
    for (int i = 0; i < n; ++i) text += unit;
    return core::Validate{true, text, 1, 4194304};
  };
  return {
      draft("strict lengths at the limits of UTF-8", "validation",
            "each character counts once or twice, whatever its number of bytes and its neighbours", {"VA-4", "VA-6"},
            {times("\u0800", 127), times("\u0800", 128), times("\u00e9x", 63), times("\u00e9x", 64), times("\uffff", 127),
             times("\U00010000", 63), times("\U00010000", 64)},
            For::strict),
      draft("strict first letter", "validation", "a topic that differs from the template topic in its first letter is accepted", {"VA-7"},
            {times("XBW102", 1)}, For::strict),
      draft("strict letters like blanks", "validation",
            "a topic of capital letters is not blank, although the letter I ends with the same six bits as a tab", {"VA-3"},
            {times("MILK", 1)}, For::strict),
  };
}

}  // namespace sidestep::vectors
