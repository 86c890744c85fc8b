// The fault table of `strict`, in the order of spec/strict/fault-table.md.
#include "send_cases.h"
#include "steps.h"

namespace sidestep::vectors {

namespace {

using core::ObservationKind;

constexpr Millis kNow = 100000;

/// The topic has a queue on a and one on b, and the cursor is at a. Broker b has answered twice
/// within 5 ms. The tolerance is 50 ms, so that the threshold is a round 60 ms.
Draft beside_b(const std::string& id, const std::string& why, std::vector<std::string> requirements,
               const Steps& steps) {
  const Steps start = {route(brokers(2, 1)), clock(kNow), cursor(0), answered("b", kNow - 5),
                       answered("b", kNow - 5)};
  return with_tolerance(
      strict_case(id, "fault_table", why, std::move(requirements), in_order({start, steps})), 50);
}

/// The state of a case made with beside_b(), while the cursor is at a.
core::Outcome state_with_a(const std::optional<core::ItemState>& item) {
  core::Snapshot snapshot;
  snapshot.topics["T"] = {{{"a", 0}, {"b", 0}}, {{0, 0}}};
  snapshot.items["b"].latency = 5;
  if (item) snapshot.items["a"] = *item;
  return snapshot;
}
core::Outcome a_available(Millis cost) {
  return state_with_a(core::ItemState{std::nullopt, cost, 0, true, true});
}
core::Outcome a_isolated(Millis cost) {
  return state_with_a(core::ItemState{std::nullopt, cost, 0, true, false});
}
core::Outcome a_failing(Millis cost) {
  return state_with_a(core::ItemState{std::nullopt, cost, 0, false, false});
}

/// An attempt that ends at kNow.
Event took(const std::string& broker, Millis latency,
           ObservationKind what = ObservationKind::answer, std::int32_t code = 0) {
  return observed(broker, kNow - latency, what, code);
}
Event error_of(const std::string& broker, std::int32_t code) {
  return took(broker, 0, ObservationKind::broker_error, code);
}
Event handed_to(const std::string& broker, Millis sent) {
  return observed(broker, sent, ObservationKind::handed_off);
}
/// An attempt with a neutral result. It changes no cost, but an isolation counts from its start.
Event neutral_at(const std::string& broker, Millis sent) {
  return observed(broker, sent, ObservationKind::closed_reused);
}
/// Gives the broker this cost, and an attempt that started at kNow.
Steps slow(const std::string& broker, Millis cost) {
  return {took(broker, cost), took(broker, cost), neutral_at(broker, kNow)};
}

Step a_is_chosen() { return {select(), q("a", 0)}; }
Step a_is_avoided() { return {select(), q("b", 0)}; }

/// From kNow on, a is avoided for exactly this time, although the producer makes enough selections.
Steps avoided_for(Millis duration) {
  if (duration == 0) return {a_is_chosen()};
  return in_order(
      {repeated(duration / 1000, {a_is_avoided()}),
       {clock(kNow + duration - 1), a_is_avoided(), clock(kNow + duration), a_is_chosen()}});
}

Draft fault_table_example() {
  core::Begin third = message();
  third.slot = 1;
  core::Observe third_confirmed;
  third_confirmed.slot = 1;
  const auto after = [](Millis ms) { return clock(kNow + ms); };
  const auto row = [](const core::Outcome& shown) { return Steps{cursor(0), {state(), shown}}; };
  return beside_b(
      "example of the fault table",
      "the example of strict/fault-table.md: a broker becomes slow, and recovers",
      {"ST-3", "ST-4", "ST-7", "ST-9", "ST-10", "ST-25"},
      in_order({{took("a", 5), took("a", 5), {begun(), attempt("a", 0, 1000, 1)}},
                row(a_available(5)),
                {after(40), {third, attempt("a", 0, 1000, 1)}},
                row(a_available(40)),
                {after(200)},
                row(a_isolated(200)),
                {after(600), {seen(ObservationKind::answer), stored({"a"})}},
                row(a_available(5)),
                {after(640), {third_confirmed, stored({"a"})}},
                row(a_isolated(600)),
                repeated(5, {a_is_avoided()}),
                {after(5439), a_is_avoided(), after(5440), {begun(), attempt("a", 0, 1000, 1)}},
                row(a_isolated(600)),
                {after(5445), {seen(ObservationKind::answer), stored({"a"})}},
                row(a_available(5))}));
}

void spans_of_time(std::vector<Draft>& all) {
  for (const Millis span : {999999, 1000000, 1000001}) {
    const Millis counted = std::min<Millis>(span, 1000000);
    all.push_back(beside_b(
        "latency of " + std::to_string(span),
        "a latency counts as at most 1000000 ms, before the penalty is added", {"ST-1", "ST-4"},
        {clock(kNow + span), failed("a", kNow), {state(), a_failing(counted + 500)}}));
    all.push_back(beside_b(
        "silence of " + std::to_string(span), "a silence counts as at most 1000000 ms", {"ST-1"},
        {handed_to("a", kNow), clock(kNow + span), {state(), a_isolated(counted)}}));
  }
  all.push_back(
      beside_b("result before its attempt",
               "after the clock was set back, a latency counts as 0 ms, so an error costs 500 ms",
               {"ST-1"}, {failed("a", kNow + 700), {state(), a_failing(500)}}));
  all.push_back(beside_b("silence before its attempt",
                         "after the clock was set back, a silence counts as 0 ms", {"ST-1"},
                         {handed_to("a", kNow), clock(kNow - 700), {state(), a_available(0)}}));
  all.push_back(
      beside_b("silent since time 0",
               "0 is a time like any other, and does not mean that `silent_since` is not set",
               {"ST-1", "ST-3"},
               {clock(0),
                handed_to("a", 0),
                handed_to("a", 10),
                clock(200),
                {state(), a_isolated(200)},
                neutral_at("a", 0),
                {state(), state_with_a(std::nullopt)}}));
  all.push_back(beside_b("failing since time 0", "an isolation may count from the time 0",
                         {"ST-1", "ST-3", "ST-9"},
                         {clock(0), failed("a", 0), a_is_avoided(), a_is_avoided(), clock(1999),
                          a_is_avoided(), clock(2000), a_is_chosen()}));
  constexpr Millis kUnixTime = 1'790'000'000'000;
  all.push_back(
      beside_b("Unix time", "a moment needs more than 32 bits", {"ST-1", "ST-3", "ST-7", "ST-9"},
               {clock(kUnixTime),
                failed("a", kUnixTime),
                a_is_avoided(),
                a_is_avoided(),
                clock(kUnixTime + 1999),
                a_is_avoided(),
                clock(kUnixTime + 2000),
                a_is_chosen(),
                cursor(0),
                answered("a", kUnixTime + 2000),
                answered("a", kUnixTime + 2000),
                handed_to("a", kUnixTime + 1800),
                handed_to("a", kUnixTime + 2000),
                {state(), a_isolated(200)},
                observed("b", kUnixTime + 2000, ObservationKind::broker_error, core::kSystemBusy),
                answered("b", kUnixTime + 2000),
                a_is_chosen()}));
  all.push_back(beside_b("busy at time 0",
                         "0 is a time like any other, and does not mean that `busy_at` is not set",
                         {"ST-1", "ST-7"},
                         {clock(600), answered("a", 0), answered("a", 0), a_is_avoided(), clock(0),
                          observed("b", 0, ObservationKind::broker_error, core::kSystemBusy),
                          answered("b", 0), a_is_chosen()}));
  all.push_back(beside_b(
      "one table for all topics",
      "what the producer has seen of a broker counts in each topic that has this broker", {"ST-1"},
      {route(brokers(3, 1), "U"),
       cursor(0, "U"),
       begun(),
       seen(ObservationKind::closed_fresh),
       {select("U"), q("b", 0)}}));
  for (const Millis now : {Millis{-1}, core::kTimeEnd}) {
    all.push_back(beside_b("time " + std::to_string(now),
                           "a time below 0, or of 2^61 ms or more, is refused", {"ST-1"},
                           {{clock(now), refused_event("now")},
                            {answered("a", now), refused_event("sent")},
                            state()}));
  }
  all.push_back(beside_b(
      "last time", "the last time before 2^61 ms is accepted, and nothing overflows", {"ST-1"},
      {clock(core::kTimeEnd - 1), failed("a", 0, true), {state(), a_failing(1000500)}}));
}

/// Each observation twice, with a latency of 100 ms. The two states and the last selection
/// distinguish all results.
void results(std::vector<Draft>& all) {
  const auto add = [&](const std::string& result, ObservationKind what, std::int32_t code,
                       const core::Outcome& once, const core::Outcome& twice) {
    const std::string name =
        word(what) + (what == ObservationKind::answer || what == ObservationKind::broker_error
                          ? " " + std::to_string(code)
                          : "");
    all.push_back(beside_b("result of " + name, name + " has the result \"" + result + "\"",
                           {"ST-2", "ST-4"},
                           {took("a", 100, what, code),
                            {state(), once},
                            took("a", 100, what, code),
                            {state(), twice},
                            select(),
                            select(),
                            clock(kNow + 1900),
                            cursor(0),
                            select()}));
  };
  add("stored", ObservationKind::answer, 0, a_available(0), a_available(100));
  for (const std::int32_t status : {10, 11, 12})
    add("unsafe", ObservationKind::answer, status, a_available(0), a_isolated(600));
  add("rejected", ObservationKind::broker_error, 1, a_available(0), a_failing(600));
  add("busy", ObservationKind::broker_error, 2, a_isolated(600), a_isolated(600));
  add("refused", ObservationKind::connect_refused, 0, a_failing(600), a_failing(600));
  add("failed", ObservationKind::broker_error, 14, a_failing(600), a_failing(600));
  for (const ObservationKind what : {ObservationKind::undecodable, ObservationKind::closed_fresh})
    add("failed", what, 0, a_failing(600), a_failing(600));
  for (const ObservationKind what :
       {ObservationKind::connect_timed_out, ObservationKind::name_not_resolved,
        ObservationKind::send_failed})
    add("unreached", what, 0, a_failing(600), a_failing(600));
  for (const ObservationKind what :
       {ObservationKind::silent, ObservationKind::interrupted, ObservationKind::cancelled})
    add("unanswered", what, 0, a_available(100), a_available(100));
  const core::Outcome no_item = state_with_a(std::nullopt);
  for (const std::int32_t code : {-1, 0, 3, 13, 15, 16, 17, 29, 204, 205, 215, 1500, 9999})
    add("declined", ObservationKind::broker_error, code, no_item, no_item);
  for (const ObservationKind what :
       {ObservationKind::closed_reused, ObservationKind::no_address, ObservationKind::no_time,
        ObservationKind::bad_argument, ObservationKind::flow_control})
    add("neutral", what, 0, no_item, no_item);
}

void changes_of_an_item(std::vector<Draft>& all) {
  all.push_back(beside_b(
      "older attempt",
      "an attempt that started earlier does not move the start of the isolation back", {"ST-3"},
      in_order({slow("a", 120), {neutral_at("a", kNow - 50)}, avoided_for(120)})));
  all.push_back(beside_b(
      "second silent attempt", "the silence counts from the first attempt after the latest result",
      {"ST-3"},
      {handed_to("a", kNow - 200), handed_to("a", kNow - 10), {state(), a_isolated(200)}}));
  all.push_back(beside_b(
      "slow, quick, slow",
      "slow answers count only from the second in a row, and then with the smaller latency",
      {"ST-4"},
      {took("a", 900),
       took("a", 7),
       took("a", 800),
       {state(), a_available(7)},
       took("a", 850),
       {state(), a_isolated(800)},
       took("a", 700),
       {state(), a_isolated(700)}}));
  all.push_back(beside_b("quick answer after an error",
                         "good news counts at once: a quick answer ends an isolation", {"ST-4"},
                         {failed("a", kNow, true), took("a", 9), {state(), a_available(9)}}));
  all.push_back(beside_b("slow answer after an error",
                         "an error and a slow answer are two bad results in a row", {"ST-4"},
                         {failed("a", kNow, true), took("a", 900), {state(), a_isolated(500)}}));
  all.push_back(beside_b(
      "error after slow answers", "an error replaces the cost, also by a lower one", {"ST-4"},
      in_order({slow("a", 900), {error_of("a", core::kSystemBusy), {state(), a_isolated(500)}}})));
  const Event rejection = took("a", 20, ObservationKind::broker_error, core::kSystemError);
  for (const bool reachable : {true, false}) {
    all.push_back(
        beside_b(std::string("rejection after ") + (reachable ? "failed" : "refused"),
                 "the rejection of a failing broker counts as failed, with an isolation of more "
                 "than 2000 ms",
                 {"ST-4"},
                 in_order({{failed("a", kNow, reachable), rejection, {state(), a_failing(520)}},
                           avoided_for(5026)})));
  }
  all.push_back(
      beside_b("rejection after busy", "a first rejection leaves the cost as it is", {"ST-4"},
               {error_of("a", core::kSystemBusy), rejection, {state(), a_isolated(500)}}));
  all.push_back(beside_b("rejections with an answer between",
                         "rejections count only from the second in a row", {"ST-4"},
                         {rejection, took("a", 9), rejection, {state(), a_available(0)}}));
  all.push_back(beside_b("neutral result",
                         "a neutral result ends the silence, and a failing broker stays failing",
                         {"ST-4"},
                         {failed("a", kNow, true),
                          handed_to("a", kNow),
                          clock(kNow + 900),
                          {state(), a_failing(900)},
                          neutral_at("a", kNow),
                          {state(), a_failing(500)}}));
  all.push_back(beside_b("unanswered after a short wait",
                         "an unanswered attempt lowers neither `cost` nor `latest`", {"ST-4"},
                         in_order({slow("a", 600),
                                   {took("a", 100, ObservationKind::silent),
                                    {state(), a_isolated(600)},
                                    took("a", 700),
                                    {state(), a_isolated(600)}}})));
  all.push_back(beside_b(
      "slow answer after an unanswered attempt",
      "an unanswered attempt raises `latest`, so the next slow answer counts", {"ST-4"},
      {took("a", 800, ObservationKind::silent), took("a", 900), {state(), a_isolated(800)}}));
  for (const Millis silence : {199, 200, 201}) {
    all.push_back(beside_b("unanswered for 200 ms, silent for " + std::to_string(silence),
                           "an unanswered attempt counts, and ends the silence, only if the "
                           "silence is at least as long as its latency",
                           {"ST-5"},
                           {handed_to("a", kNow - silence),
                            took("a", 200, ObservationKind::silent),
                            clock(kNow + 50),
                            {state(), a_isolated(silence < 200 ? silence + 50 : silence)}}));
  }
  all.push_back(beside_b(
      "young attempt cancelled",
      "an unanswered attempt costs the whole silence, however short its own wait", {"ST-4"},
      {handed_to("a", kNow - 2000),
       took("a", 1, ObservationKind::cancelled),
       {state(), a_isolated(2000)}}));
  all.push_back(beside_b("one lost message",
                         "a broker that has answered another message meanwhile has only lost one",
                         {"ST-5"},
                         {begun(),
                          clock(kNow + 500),
                          answered("a", kNow + 495),
                          clock(kNow + 900),
                          seen(ObservationKind::cancelled),
                          cursor(0),
                          {state(), a_available(0)}}));
}

void oneway_hand_overs(std::vector<Draft>& all) {
  const auto oneway_at = [](Millis now) {
    return Steps{
        clock(now), {to_queue(core::Mode::oneway, "a", 0)}, seen(ObservationKind::handed_off)};
  };
  const auto add = [&](const std::string& id, ObservationKind what, std::int32_t code, Millis at,
                       const core::Outcome& afterwards) {
    const Event failure = observed("a", at, what, code);
    all.push_back(beside_b(
        "oneway hand-over after " + id,
        "a oneway hand-over ends only a failure to connect, and only after 30000 ms", {"ST-25"},
        in_order({{clock(at), failure, failure},
                  oneway_at(at + 29999),
                  {{state(), a_failing(500)}},
                  oneway_at(at + 30000),
                  {{state(), afterwards},
                   handed_to("a", at + 30000),
                   state(),
                   answered("a", at + 29100),
                   state()}})));
  };
  add("connect_refused", ObservationKind::connect_refused, 0, 0, state_with_a(std::nullopt));
  add("connect_timed_out", ObservationKind::connect_timed_out, 0, kNow, state_with_a(std::nullopt));
  add("closed_fresh", ObservationKind::closed_fresh, 0, kNow, a_failing(500));
  for (const std::int32_t code : {1, 14})
    add("code " + std::to_string(code), ObservationKind::broker_error, code, kNow, a_failing(500));
  all.push_back(
      strict_case("oneway hand-over without an attempt", "fault_table",
                  "without `attempted_at`, a oneway hand-over ends a failure to connect at once",
                  {"ST-6", "ST-25"},
                  in_order({{route(brokers(2, 1)), cursor(0), begun(), route({{"b", 1}}),
                             seen(ObservationKind::connect_refused), seen(ObservationKind::answer),
                             route(brokers(2, 1)), state()},
                            oneway_at(0),
                            {state()}})));
}

/// A route with an order configuration. `named`: it has broker data for a, and broker data without
/// a name. Otherwise it has no broker data.
core::RouteData conf_route(const std::string& conf, bool named) {
  core::RouteData data = route_of(brokers(2, 1));
  data.order_topic_conf = conf;
  data.broker_datas->back().broker_name.reset();
  if (!named) data.broker_datas.reset();
  return data;
}

void lost_brokers(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why, const Steps& steps) {
    const Steps start = {route(brokers(3, 1)), clock(kNow), failed("a", 99900),
                         failed("c", 99900, true)};
    all.push_back(
        strict_case(id, "fault_table", why, {"ST-6"}, in_order({start, steps, {state()}})));
  };
  add("route without c",
      "a broker that leaves the route loses its fault item, and comes back without one",
      {route(brokers(2, 1)), state(), route(brokers(3, 1)), cursor(2), {select(), q("c", 0)}});
  add("order configuration without brokers", "a route without broker data has no broker",
      {select("U"), route(conf_route("a:1", false)), state(), route(conf_route("a:1", true)),
       failed("a", 99950), route(brokers(1, 1))});
  add("another topic has c", "a fault item stays while the route of another topic has the broker",
      {route(brokers(3, 1), "U"), route(brokers(2, 1)), state(), route(brokers(1, 1), "U")});
  add("a broker without a route declines",
      "the fault item of a broker outside all routes stays its own when a new broker comes",
      {error_of("x", core::kNoPermission), neutral_at("y", kNow), route({{"d", 1}}),
       route({{"c", 1}, {"e", 1}, {"f", 1}}), failed("c", kNow), failed("f", kNow), state(),
       route({{"c", 1}, {"x", 1}})});
  add("result after the route",
      "an attempt that ends after its broker has left the route creates a new fault item for this "
      "broker",
      {cursor(1),
       {begun(), attempt("b", 0, 1000, 1)},
       route({{"d", 1}, {"e", 1}, {"f", 1}, {"g", 1}}),
       route({{"h", 1}}),
       state(),
       {seen(ObservationKind::closed_fresh), attempt("h", 0, 1000, 2)}});
  all.push_back(strict_case("result after the route, broker returns", "fault_table",
                            "a fault item that only a result has created has no `attempted_at`, so "
                            "only selections count for its isolation",
                            {"ST-1", "ST-6", "ST-10"},
                            {route(brokers(2, 1)), cursor(0), begun(), route({{"b", 1}}),
                             seen(ObservationKind::connect_refused), route(brokers(2, 1)),
                             cursor(0), a_is_chosen(), state()}));
}

Draft best_of_many_brokers() {
  const std::vector<RouteBroker> many = brokers(17, 1);
  Steps steps = {route(many), clock(kNow), cursor(0)};
  for (const RouteBroker& broker : many)
    steps = in_order({steps, slow(broker.name, &broker == &many.back() ? 5 : 2000)});
  steps.push_back({select(), q(many.back().name, 0)});
  return strict_case("the best of 17 brokers", "fault_table",
                     "the threshold comes from the best broker, wherever it is in the route",
                     {"ST-7"}, steps);
}

void thresholds(std::vector<Draft>& all) {
  all.push_back(best_of_many_brokers());
  const auto add = [&](const std::string& id, const std::string& why,
                       std::initializer_list<Steps> parts) {
    all.push_back(beside_b(id, why, {"ST-7"}, in_order(parts)));
  };
  add("equally slow", "if all brokers are equally slow, none is isolated",
      {slow("a", 2000), slow("b", 2000), avoided_for(0)});
  for (const std::int32_t status : {0, 10}) {
    add("beside a broker that declines, until the status " + std::to_string(status),
        "a broker that has declined a message is no standard until it stores one",
        {slow("a", 2000),
         {error_of("b", core::kNoPermission), neutral_at("b", kNow), a_is_chosen(), cursor(0)},
         {error_of("b", core::kSystemError), a_is_chosen(), cursor(0),
          took("b", 5, ObservationKind::answer, status), a_is_avoided()}});
  }
  all.push_back(beside_b("retry while all decline",
                         "without a threshold, no broker that has stored a message is above it",
                         {"ST-7", "ST-14"},
                         {took("a", 900),
                          error_of("a", core::kNoPermission),
                          error_of("b", core::kNoPermission),
                          {select_refused({}, {"c"}), q("a", 0)}}));
  for (const Millis cost : {650, 651}) {
    const Millis duration = cost - 650;
    add("cost " + std::to_string(cost) + " beside one slow answer",
        "the best broker's latest answer counts at once: 2 * 300 + 50 ms are acceptable",
        {{took("b", 300)}, slow("a", cost), avoided_for(duration)});
    add("cost " + std::to_string(cost) + " beside silence",
        "the best broker's silence counts, too: 2 * 300 + 50 ms are acceptable",
        {{handed_to("b", kNow - 300)},
         slow("a", cost),
         {duration == 0 ? a_is_chosen() : a_is_avoided()}});
    add("silence of " + std::to_string(cost + 400) + " beside a broker that was busy",
        "a broker that was busy counts as 500 ms, also after a quick answer: 2 * 500 + 50 ms are "
        "acceptable",
        {{error_of("b", core::kSystemBusy), took("b", 5)},
         {handed_to("a", kNow - cost - 400), handed_to("a", kNow)},
         {duration == 0 ? a_is_chosen() : a_is_avoided()}});
  }
  for (const Millis later : {9999, 10000}) {
    add("busy " + std::to_string(later) + " ms ago",
        "a broker that was busy is a standard again after 10000 ms",
        {{error_of("b", core::kSystemBusy), took("b", 5)},
         slow("a", 600),
         {clock(kNow + later), later < 10000 ? a_is_chosen() : a_is_avoided()}});
  }
  add("failing broker is no standard",
      "beside a failing broker, a slow broker is the best one, and the failing one is isolated",
      {slow("a", 5000), {failed("b", kNow, true), a_is_chosen(), a_is_chosen()}});
  add("all failing", "if all brokers are failing, none is isolated, whatever their costs",
      {{failed("a", kNow - 5, true),
        neutral_at("a", kNow),
        failed("b", kNow),
        state(),
        a_is_chosen(),
        {select(), q("b", 0)}}});
  add("threshold of each topic",
      "only the brokers of a topic's list set its threshold, so a broker may be isolated for one "
      "topic only",
      {{route({{"a", 1}, {"c", 1}}, "U"), cursor(0, "U")},
       slow("a", 600),
       slow("c", 600),
       {a_is_avoided(), {select("U"), q("a", 0)}, state()}});
  for (const Millis cost : {25, 26}) {
    all.push_back(strict_case("cost " + std::to_string(cost) + " beside a new broker",
                              "fault_table",
                              "a broker without a result has the expected cost 0, so the threshold "
                              "is the default tolerance of 25 ms",
                              {"ST-7", "ST-8"},
                              in_order({{route(brokers(2, 1)), clock(kNow), cursor(0)},
                                        slow("a", cost),
                                        avoided_for(cost - 25)})));
  }
}

/// A broker that stores, however slowly, is preferred to one that does not.
void brokers_that_store_nothing(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why,
                       std::initializer_list<Steps> parts) {
    all.push_back(beside_b(id, why, {"ST-4", "ST-7", "ST-9"}, in_order(parts)));
  };
  const Steps b_was_busy = {error_of("b", core::kSystemBusy), took("b", 5)};
  for (const std::int32_t status : {core::kSuccess, core::kSlaveNotAvailable}) {
    const Event slow_answer = took("a", 2000, ObservationKind::answer, status);
    add("steady with the status " + std::to_string(status),
        "beside a steady broker, a broker that was busy is no standard",
        {b_was_busy, {slow_answer, slow_answer, neutral_at("a", kNow), a_is_chosen()}});
  }
  for (const Millis silence : {4050, 4051}) {
    add("steady with a silence of " + std::to_string(silence),
        "a broker that needed 2000 ms is steady for a silence of 2 * 2000 + 50 ms",
        {b_was_busy,
         slow("a", 2000),
         {handed_to("a", kNow - silence), silence == 4050 ? a_is_chosen() : a_is_avoided()}});
  }
  add("second broker is steady", "any broker of the list may be the steady one",
      {{error_of("a", core::kSystemBusy), took("a", 5)},
       slow("b", 2000),
       {cursor(1), {select(), q("b", 0)}}});
  add("not steady after a declined message", "a broker that declines messages is not steady",
      {b_was_busy, slow("a", 2000), {error_of("a", core::kMessageIllegal), a_is_avoided()}});
  add("not steady after busy", "a broker that was busy is not steady",
      {b_was_busy, {error_of("a", core::kSystemBusy)}, slow("a", 2000), {a_is_avoided()}});
  add("busy beside a slow broker",
      "a busy broker is always worse than the threshold: 4550 * 500 / 4050 ms",
      {slow("b", 2000), {error_of("a", core::kSystemBusy)}, avoided_for(561)});
  add("busy broker is no standard", "if one broker is busy and the other fails, none is isolated",
      {{failed("a", kNow, true), error_of("b", core::kSystemBusy), a_is_chosen()}});
  const Steps declined = {error_of("a", core::kMessageIllegal)};
  add("7 declined messages", "7 declined messages in a row isolate no broker",
      {repeated(7, declined), avoided_for(0)});
  for (const std::int64_t count : {8, 9}) {
    add(std::to_string(count) + " declined messages",
        "from the eighth in a row, a declined message counts as a refused connection",
        {repeated(count, declined), {{state(), a_failing(500)}}, avoided_for(2000)});
  }
  add("declined messages around a stored one", "a stored message starts the count anew",
      {repeated(7, declined), {took("a", 5)}, repeated(7, declined), avoided_for(0)});
  add("declined messages around an error", "only a stored message starts the count anew",
      {repeated(7, declined), {error_of("a", core::kSystemError)}, declined, avoided_for(2000)});
}

void tolerances(std::vector<Draft>& all) {
  for (const Millis tolerance : {1, 200}) {
    for (const Millis excess : {0, 1}) {
      all.push_back(with_tolerance(
          beside_b("tolerance " + std::to_string(tolerance) + ", " + std::to_string(excess) +
                       " ms above",
                   "the threshold is 2 * 5 ms + the tolerance of the settings", {"ST-7", "ST-8"},
                   in_order({slow("a", 10 + tolerance + excess), avoided_for(excess)})),
          tolerance));
    }
  }
  all.push_back(with_tolerance(
      beside_b(
          "tolerance 1000000", "with the largest tolerance, only a failing broker is isolated",
          {"ST-8", "ST-9"},
          in_order(
              {slow("a", 90000), {a_is_chosen(), cursor(0), failed("a", kNow)}, avoided_for(500)})),
      1000000));
  for (const Millis tolerance : {-1, 0, 1000001}) {
    all.push_back(with_tolerance(
        strict_case(
            "tolerance " + std::to_string(tolerance), "fault_table",
            "with a tolerance outside 1 to 1000000 ms, every event is refused", {"ST-8"},
            {{clock(1), refused_event("tolerance")}, {state(), refused_event("tolerance")}}),
        tolerance));
  }
}

void durations(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why,
                       std::initializer_list<Steps> parts) {
    all.push_back(beside_b(id, why, {"ST-9", "ST-10"}, in_order(parts)));
  };
  const std::pair<Millis, Millis> by_cost[] = {{59, 0},     {60, 0},       {61, 1},      {100, 66},
                                               {600, 5400}, {1371, 29956}, {1372, 30000}};
  for (const auto& [cost, duration] : by_cost) {
    add("cost " + std::to_string(cost),
        "the isolation takes c * (c - 60) / 60 ms, rounded down, at least 0 and at most 30000 ms: "
        "here " +
            std::to_string(duration) + " ms",
        {slow("a", cost), avoided_for(duration)});
  }
  add("failed", "the threshold is added to the cost of a failing broker: 560 * 500 / 60 ms",
      {{failed("a", kNow, true)}, avoided_for(4666)});
  add("refused", "a refused connection isolates a broker for at most 2000 ms",
      {{failed("a", kNow)}, avoided_for(2000)});
  add("refused beside a slow broker",
      "a refused connection may isolate a broker for less than 2000 ms: 2550 * 500 / 2050 ms",
      {slow("b", 1000), {failed("a", kNow)}, avoided_for(621)});
  add("refused, then silent",
      "while a broker that refused a connection is silent, its isolation may take 30000 ms",
      {{failed("a", kNow), handed_to("a", kNow)}, avoided_for(30000)});
  for (const Millis silence : {120, 121}) {
    add("silent for " + std::to_string(silence),
        "the isolation counts from the silent attempt, so it begins once c - t is more than t",
        {{handed_to("a", kNow - silence), silence == 120 ? a_is_chosen() : a_is_avoided()}});
  }
  const std::pair<Millis, std::int64_t> selections_by_cost[] = {
      {276, 0}, {277, 1}, {600, 5}, {5000, 30}};
  for (const auto& [cost, count] : selections_by_cost) {
    add("rare selections, cost " + std::to_string(cost),
        "when its time is over, an isolation still lasts for one selection for each full 1000 ms: "
        "here " +
            std::to_string(count),
        {slow("a", cost),
         {clock(kNow + 60000)},
         repeated(count, {a_is_avoided()}),
         {a_is_chosen()}});
  }
  add("rare selections after many others", "the count of selections needs more than eight bits",
      {repeated(150, {a_is_chosen(), {select(), q("b", 0)}}),
       slow("a", 600),
       {clock(kNow + 60000)},
       repeated(5, {a_is_avoided()}),
       {a_is_chosen()}});
  add("selections since the latest attempt", "each attempt starts the count of selections anew",
      {{failed("a", kNow), a_is_avoided(), a_is_avoided(), neutral_at("a", kNow),
        clock(kNow + 60000), a_is_avoided(), a_is_avoided(), a_is_chosen()}});
  add("clock set back during an isolation",
      "if the clock is before the latest attempt, no time has passed since this attempt",
      {slow("a", 61),
       {clock(kNow - 5000), a_is_avoided(), clock(kNow), took("a", 5), clock(kNow - 5000),
        a_is_chosen()}});
}

}  // namespace

std::vector<Draft> strict_fault_table_cases() {
  std::vector<Draft> all = {fault_table_example()};
  spans_of_time(all);
  results(all);
  changes_of_an_item(all);
  oneway_hand_overs(all);
  lost_brokers(all);
  thresholds(all);
  brokers_that_store_nothing(all);
  tolerances(all);
  durations(all);
  return all;
}

}  // namespace sidestep::vectors
