// Sends in `strict` that have one open attempt at a time, in the order of spec/strict/send.md.
#include <tuple>

#include "send_cases.h"
#include "steps.h"

namespace sidestep::vectors {

namespace {

using core::Ending;
using core::Mode;
using core::ObservationKind;
using core::RouteQueryFailure;

Event answers_code(std::int32_t code) { return seen(ObservationKind::broker_error, code); }

/// The rest of a pause or a route query, with timer events just before its end and at its end.
/// `next`: the outcome at its end.
Steps until(Millis end, const core::Outcome& next) {
  return {clock(end - 1), {timer(), waiting(1)}, clock(end), {timer(), next}};
}

void first_routes(std::vector<Draft>& all) {
  all.push_back(strict_case(
      "no answer about the template topic", "send_loop",
      "a send waits for the template topic's route until less than 10 ms are left",
      {"ST-17", "ST-18"},
      in_order({{clock(10000),
                 {begun(), asking(2991)},
                 clock(10500),
                 {route_query_fails(RouteQueryFailure::unknown_topic), asking_for_template(2491)}},
                until(12991, core::Finished{Ending::call_timeout,
                                            0,
                                            0,
                                            1,
                                            {},
                                            {},
                                            RouteQueryFailure::unknown_topic,
                                            false})})));
  for (const Millis left : {1001, 1000, 999, 10}) {
    all.push_back(strict_case(
        "first attempt with " + std::to_string(left) + " ms left", "send_loop",
        "the limit of the first attempt is the cap, or all of the remaining time if that is less",
        {"ST-18", "ST-21"},
        {begun(),
         clock(3000 - left),
         {found(brokers(1, 1)), attempt("a", 0, std::min<Millis>(left, 1000), 1)}}));
  }
}

void attempts_and_limits(std::vector<Draft>& all) {
  for (const Mode mode : {Mode::sync, Mode::oneway}) {
    const Millis first = mode == Mode::sync ? 1000 : 3000, later = mode == Mode::sync ? 1000 : 2250;
    for (const ObservationKind what :
         {ObservationKind::no_address, ObservationKind::connect_refused,
          ObservationKind::connect_timed_out, ObservationKind::name_not_resolved,
          ObservationKind::no_time}) {
      const auto next = [&](const std::string& broker, std::int32_t number) {
        return Step{seen(what), what == ObservationKind::no_time
                                    ? attempt(broker, 0, later, number)
                                    : refreshing(attempt(broker, 0, later, number))};
      };
      all.push_back(strict_send(
          "three times " + word(what) + ", " + word(mode),
          "an attempt that can't have reached a broker uses up no retry",
          {"ST-11", "ST-19", "ST-30"}, 4,
          {{begun(mode), attempt("a", 0, first, 1)}, next("c", 2), next("b", 3), next("d", 4)}));
    }
  }
  all.push_back(strict_send(
      "no time after an error",
      "if the last attempt had no time left before sending, the send ends as call timeout",
      {"ST-35"}, 2,
      {begun(),
       seen(ObservationKind::closed_fresh),
       clock(12995),
       {seen(ObservationKind::no_time), ended(Ending::call_timeout, 0, {"a", "b"})}}));
  const std::tuple<Millis, std::int32_t, Millis, Millis> caps[] = {
      {3002, 2, -1, 1000}, {3003, 2, 0, 1001}, {3000, -1, -1, 3000}, {3000, 2, 1, 10},
      {3000, 2, 11, 11},   {29, 2, -1, 10},    {33, 2, -1, 11}};
  for (const auto& [timeout, retries, cap, limit] : caps) {
    all.push_back(strict_send("timeout " + std::to_string(timeout) + ", retries " +
                                  std::to_string(retries) + ", cap " + std::to_string(cap),
                              "the cap is the user's if that is above 0, or else the timeout's "
                              "share of one attempt; it is at least 10 ms",
                              {"ST-20"}, 2,
                              {{limited(timeout, retries, cap), attempt("a", 0, limit, 1)}}));
  }
  for (const auto& [left, limit] :
       {std::pair<Millis, Millis>{1335, 1000}, {1334, 1000}, {1333, 999}}) {
    all.push_back(strict_send("retry with " + std::to_string(left) + " ms left",
                              "the limit of a later attempt is the cap, or 3/4 of the remaining "
                              "time if that is less, rounded down",
                              {"ST-21"}, 2,
                              {begun(),
                               clock(13000 - left),
                               {seen(ObservationKind::closed_reused), attempt("b", 0, limit, 2)}}));
  }
}

void queues_by_name(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why, std::vector<std::string> ids,
                       const Steps& steps) {
    all.push_back(
        strict_send(id, why, std::move(ids), 2,
                    in_order({{{to_queue(Mode::sync, "b", 0), attempt("b", 0, 1000, 1)}}, steps})));
  };
  add("retry at a named queue",
      "the retries of a send go to the queue that the user named, after a pause unless a used "
      "connection was closed",
      {"ST-24", "ST-32"},
      in_order({{{seen(ObservationKind::closed_reused), attempt("b", 0, 1000, 2)},
                 {answers_code(core::kFlowControl), waiting(100)}},
                until(10100, attempt("b", 0, 1000, 3))}));
  add("go away, named queue", "the message goes to the same queue over a new connection",
      {"ST-24", "ST-33"},
      {{answers_code(core::kGoAway), attempt("b", 0, 1000, 2)},
       {seen(ObservationKind::answer), stored({"b", "b"})}});
  for (const std::int32_t code : {core::kNoBuyerId, core::kNotInCurrentUnit}) {
    add("named queue, code " + std::to_string(code),
        "at a queue that the user named, the codes 204 and 205 are final", {"ST-24", "ST-28"},
        {{answers_code(code), ended(Ending::broker_error, code, {"b"})}});
  }
  for (const std::int32_t code : {core::kNoPermission, core::kTopicNotExist}) {
    add("named queue, code " + std::to_string(code),
        "a send to a named queue waits for a fresh route, and tries again whatever it brings",
        {"ST-24", "ST-28", "ST-31"},
        in_order({{{answers_code(code), asking(1500)},
                   {route_query_fails(RouteQueryFailure::timed_out), waiting(100)}},
                  until(10100, attempt("b", 0, 1000, 2))}));
  }
}

void error_codes(std::vector<Draft>& all) {
  for (const std::int32_t code : {-1, 0, 3, 13, 15, 18, 28, 30, 203, 206, 214, 216, 1499, 1501}) {
    all.push_back(
        strict_send("final code " + std::to_string(code),
                    "a code that is not retried ends the send", {"ST-28", "ST-35"}, 2,
                    {begun(), {answers_code(code), ended(Ending::broker_error, code, {"a"})}}));
  }
  for (const std::int32_t code : {1, 2, 14, 16, 17, 29, 204, 205, 215}) {
    const bool at_end = code == 1 || code == 2, at_once = !at_end && code < 204;
    const core::Outcome second = attempt("b", 0, 1000, 2);
    all.push_back(strict_send("refresh after code " + std::to_string(code),
                              "after the codes 14, 16, 17 and 29 the next action asks for a "
                              "refresh, and after 1 and 2 the finish",
                              {"ST-28", "ST-30"}, 2,
                              {begun(),
                               {answers_code(code), at_once ? refreshing(second) : second},
                               {seen(ObservationKind::answer),
                                at_end ? refreshing(stored({"a", "b"})) : stored({"a", "b"})}}));
    all.push_back(
        strict_send("only broker answers " + std::to_string(code),
                    "the code decides whether the send looks up the route, and whether the broker "
                    "has refused the message",
                    {"ST-29", "ST-31", "ST-32"}, 1,
                    {begun(), answers_code(code), route_query_fails(RouteQueryFailure::timed_out),
                     clock(10100), timer()}));
  }
  all.push_back(strict_send(
      "code 1, then 14",
      "after the code 1 the finish asks for a refresh, even if an attempt has asked for one",
      {"ST-30"}, 3,
      {{limited(3000, 5)},
       {answers_code(core::kSystemError), attempt("b", 0, 500, 2)},
       {answers_code(core::kServiceNotAvailable), refreshing(attempt("c", 0, 500, 3))},
       {seen(ObservationKind::answer), refreshing(stored({"a", "b", "c"}))}}));
}

void fresh_routes(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why, std::vector<std::string> ids,
                       std::size_t n, std::initializer_list<Steps> parts) {
    all.push_back(strict_send(id, why, std::move(ids), n, in_order(parts)));
  };
  for (const std::int32_t code : {core::kSystemBusy, core::kServiceNotAvailable}) {
    add("demoted master answers " + std::to_string(code),
        "if the only broker can't serve, the send waits for a fresh route, which replaces the "
        "refresh, and then pauses",
        {"ST-30", "ST-31", "ST-32"}, 1,
        {{begun(), {answers_code(code), asking(1500)}, {found(brokers(1, 1)), waiting(100)}},
         until(10100, attempt("a", 0, 1000, 2)),
         {{seen(ObservationKind::answer), stored({"a", "a"})}}});
  }
  add("queue is gone", "a broker that no longer has the queue gets the message for another queue",
      {"ST-28", "ST-31"}, 1,
      {{route({{"a", 8}}),
        cursor(7),
        {begun(), attempt("a", 7, 1000, 1)},
        {answers_code(core::kInvalidParameter), asking(1500)},
        {found({{"a", 2}}), waiting(100)}},
       until(10100, attempt("a", 0, 1000, 2))});
  const Steps both_refuse = {
      begun(),
      {answers_code(core::kNoPermission), refreshing(attempt("b", 0, 1000, 2))},
      {answers_code(core::kTopicNotExist), asking(1500)}};
  const core::Outcome with_17 = ended(Ending::broker_error, core::kTopicNotExist, {"a", "b"});
  add("fresh route after all refused",
      "with a fresh route, every broker may take the message again", {"ST-29", "ST-31"}, 2,
      {both_refuse, {{found(brokers(2, 1)), attempt("a", 0, 1000, 3)}}});
  add("no fresh route after all refused",
      "if the route query fails, the brokers have still refused the message",
      {"ST-29", "ST-31", "ST-34"}, 2,
      {both_refuse, {{route_query_fails(RouteQueryFailure::unknown_topic), with_17}}});
  add("no answer after all refused",
      "a send waits for a fresh route for half of its remaining time", {"ST-31", "ST-34"}, 2,
      {both_refuse, until(11500, with_17)});
  add("empty route after all refused", "a fresh route without queues leaves no candidate",
      {"ST-29", "ST-31"}, 2, {both_refuse, {{found(brokers(0, 0)), with_17}}});
  add("bad route after all refused",
      "after bad route data the send ends with its last error, not with the fault",
      {"ST-29", "ST-31"}, 2,
      {both_refuse,
       {{found(changed(brokers(1, 1), [](core::RouteData& d) { d.order_topic_conf = "a"; })),
         with_17}}});
  add("cancelled during a route query", "the user can cancel a send that waits for a fresh route",
      {"ST-31", "ST-34"}, 2,
      {both_refuse, {{seen(ObservationKind::cancelled), ended(Ending::cancelled, 0, {"a", "b"})}}});
  add("fresh route too late",
      "a send that has less than 10 ms left after a route query ends with its last error",
      {"ST-18", "ST-31"}, 2, {both_refuse, {clock(12991), {found(brokers(2, 1)), with_17}}});
  add("only broker has no address",
      "a broker without an address has refused the message, and the route is stale",
      {"ST-29", "ST-31"}, 1,
      {{begun(), clock(10001), {seen(ObservationKind::no_address), asking(1499)}},
       until(11500, ended(Ending::client_error, core::kClientBrokerNotExist, {"a"}))});
  add("route after its time",
      "when the wait for a fresh route is over, the send goes on with the old list",
      {"SL-1", "ST-31"}, 1,
      {{begun(), {answers_code(core::kServiceNotAvailable), asking(1500)}},
       until(11500, waiting(100)),
       {{found(brokers(2, 1)), refused_event("slot")}},
       until(11600, attempt("a", 0, 1000, 2)),
       {{found(brokers(2, 1)), refused_event("slot")}}});
  const Steps stale = {
      begun(), {answers_code(core::kInvalidParameter), refreshing(attempt("b", 0, 1000, 2))}};
  add("fresh route for the last attempt",
      "after a code other than 2, the last attempt waits until a stale route is fresh", {"ST-31"},
      3,
      {stale,
       {{answers_code(core::kFlowControl), asking(1500)},
        {found(brokers(3, 1)), attempt("c", 0, 1000, 3)}}});
  add("code 1 before the last attempt",
      "the code 1 may mean that the queue is gone, so the last attempt waits for a fresh route",
      {"ST-31"}, 3, {stale, {{answers_code(core::kSystemError), asking(1500)}}});
  add("busy before the last attempt",
      "after the code 2, the last attempt does not wait for a fresh route", {"ST-31"}, 3,
      {stale, {{answers_code(core::kSystemBusy), attempt("c", 0, 1000, 3)}}});
  add("no code before the last attempt",
      "after an error without a code, the last attempt does not wait for a fresh route", {"ST-31"},
      3, {stale, {{seen(ObservationKind::closed_fresh), attempt("c", 0, 1000, 3)}}});
  add("last attempt, route not stale",
      "the last attempt waits for no route unless the route is stale", {"ST-31"}, 3,
      {{begun(),
        answers_code(core::kFlowControl),
        {answers_code(core::kFlowControl), attempt("c", 0, 1000, 3)}}});
  add("refused before other attempts",
      "a broker that has refused the message stays no candidate, also after later attempts "
      "elsewhere",
      {"ST-14", "ST-29"}, 2,
      {{{limited(3000, 5)},
        answers_code(core::kNoBuyerId),
        {seen(ObservationKind::closed_reused), attempt("b", 0, 500, 3)}}});
}

void pauses(std::vector<Draft>& all) {
  Steps outage = {{limited(180000, 2), attempt("a", 0, 60000, 1)}};
  Millis now = 10000;
  std::int32_t number = 1;
  std::vector<Millis> lengths = {100, 200, 400, 800};
  lengths.resize(64, 1000);
  for (const Millis length : lengths) {
    now += length;
    outage = in_order({outage,
                       {{seen(ObservationKind::connect_refused), refreshing(waiting(length))},
                        clock(now),
                        {timer(), attempt("a", 0, 60000, ++number)}}});
  }
  all.push_back(strict_send(
      "long outage",
      "each pause takes twice as long, up to 1000 ms; a length that always doubled would overflow",
      {"ST-19", "ST-32"}, 1, outage));
  const Event refusal = seen(ObservationKind::connect_refused);
  all.push_back(strict_send("both brokers refuse connects",
                            "a send pauses when it has tried each broker since its last pause",
                            {"ST-14", "ST-19", "ST-32"}, 2,
                            in_order({{begun(),
                                       {refusal, refreshing(attempt("b", 0, 1000, 2))},
                                       {refusal, refreshing(waiting(100))}},
                                      until(10100, attempt("a", 0, 1000, 3)),
                                      {{refusal, refreshing(attempt("b", 0, 1000, 4))},
                                       {refusal, refreshing(waiting(200))}}})));
  all.push_back(strict_send(
      "both brokers busy",
      "after an attempt that counted, the send returns to another broker without a pause",
      {"ST-14", "ST-32"}, 2,
      {begun(),
       answers_code(core::kSystemBusy),
       {answers_code(core::kSystemBusy), attempt("a", 0, 1000, 3)}}));
  for (const auto& [left, length] : {std::pair<Millis, Millis>{202, 100}, {200, 100}, {199, 99}}) {
    all.push_back(
        strict_send("pause with " + std::to_string(left) + " ms left",
                    "a pause takes at most half of the remaining time, rounded down", {"ST-32"}, 1,
                    {begun(), clock(13000 - left), {refusal, refreshing(waiting(length))}}));
  }
  const Steps pausing = {begun(), {refusal, refreshing(waiting(100))}};
  all.push_back(strict_send(
      "pause that ends too late",
      "a send that has less than 10 ms left after a pause ends with its last error",
      {"ST-18", "ST-32", "ST-35"}, 1,
      in_order({pausing,
                {clock(12991),
                 {timer(), ended(Ending::client_error, core::kClientConnectFailed, {"a"})}}})));
  all.push_back(strict_send(
      "interrupted during a pause", "the user can interrupt a send that pauses", {"ST-32", "ST-34"},
      1,
      in_order({pausing,
                {{seen(ObservationKind::interrupted), ended(Ending::interrupted, 0, {"a"})}}})));
  all.push_back(strict_send("clock set back after a pause",
                            "a pause that is over does not begin again", {"ST-32"}, 1,
                            in_order({pausing,
                                      until(10100, attempt("a", 0, 1000, 2)),
                                      {clock(10050), {timer(), waiting(1000)}}})));
}

void new_connections(std::vector<Draft>& all) {
  const Event go_away = answers_code(core::kGoAway);
  all.push_back(strict_send("go away twice",
                            "a broker that asks for a new connection twice is left for another one",
                            {"ST-28", "ST-33"}, 2,
                            {begun(),
                             {go_away, attempt("a", 0, 1000, 2)},
                             {go_away, attempt("b", 0, 1000, 3)},
                             {go_away, attempt("b", 0, 1000, 4)}}));
  all.push_back(strict_send("go away without retries",
                            "the repetition over a new connection needs no retry, and adds none",
                            {"ST-19", "ST-33"}, 2,
                            {{limited(3000, 0)},
                             {go_away, attempt("a", 0, 2250, 2)},
                             {go_away, ended(Ending::broker_error, core::kGoAway, {"a", "a"})}}));
  for (const Millis left : {10, 9}) {
    all.push_back(
        strict_send("go away with " + std::to_string(left) + " ms left",
                    "the repetition over a new connection needs 10 ms", {"ST-18", "ST-33"}, 2,
                    {begun(),
                     clock(13000 - left),
                     {go_away, left == 10 ? attempt("a", 0, 7, 2)
                                          : ended(Ending::broker_error, core::kGoAway, {"a"})}}));
  }
}

core::RouteData static_topic() {
  core::RouteData data = route_of({{"a", 2}, {"b", 2}});
  data.topic_queue_mapping.emplace();
  (*data.topic_queue_mapping)["a"] = {"a", "__global__", 1, 4,
                                      std::map<std::int32_t, std::int32_t>{{0, 0}, {1, 1}}};
  (*data.topic_queue_mapping)["b"] = {"b", "__global__", 1, 4,
                                      std::map<std::int32_t, std::int32_t>{{2, 0}, {3, 1}}};
  return data;
}

void owned_queues(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why, const Steps& steps) {
    all.push_back(strict_case("static topic" + id, "send_loop", why, {"QL-16", "ST-25"},
                              in_order({{route(static_topic()), cursor(0)}, steps, {state()}})));
  };
  const std::string mock = "__syslo__global__";
  const Event refusal = seen(ObservationKind::connect_refused);
  core::RouteData moved = static_topic();
  moved.topic_queue_mapping->at("b").curr_id_map->emplace(0, 2);
  moved.topic_queue_mapping->at("b").epoch = 2;
  add("", "a static topic's queue belongs to its owner, which gets the result and counts as tried",
      {{begun(), attempt(mock, 0, 1000, 1)}, {refusal, refreshing(attempt(mock, 2, 1000, 2))}});
  add(", named queue", "the owner of a named queue gets the result",
      {{to_queue(Mode::oneway, mock, 3)}, refusal});
  add(", unknown queue",
      "a queue that the list does not have belongs to the broker that the user named",
      {{to_queue(Mode::oneway, "a", 0)}, refusal});
  add(", moved queue", "the entry with the largest epoch owns a queue",
      {route(moved), begun(), refusal});
  add(", named queue moves",
      "after a fresh route, the next attempt at a named queue goes to its new owner",
      {{to_queue(Mode::sync, mock, 0)},
       answers_code(core::kServiceNotAvailable),
       found(moved),
       clock(100),
       timer(),
       {seen(ObservationKind::answer), stored({"a", "b"})}});
}

}  // namespace

std::vector<Draft> strict_send_cases() {
  std::vector<Draft> all;
  first_routes(all);
  attempts_and_limits(all);
  queues_by_name(all);
  error_codes(all);
  fresh_routes(all);
  pauses(all);
  new_connections(all);
  owned_queues(all);
  return all;
}

}  // namespace sidestep::vectors
