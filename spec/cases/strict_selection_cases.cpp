// The selection of `strict`, in the order of spec/strict/selection.md.
#include <sstream>

#include "send_cases.h"
#include "steps.h"

namespace sidestep::vectors {

namespace {

using core::ObservationKind;

/// The clock is at 100000, and the cursor is 0. The state comes last.
Draft choosing(const std::string& id, const std::string& why, std::vector<std::string> requirements,
               const core::RouteData& data, const Steps& steps) {
  return strict_case(id, "selection", why, std::move(requirements),
                     in_order({{route(data), clock(100000), cursor(0)}, steps, {state()}}));
}

/// First selections that choose these queues: "a0 b0 a1".
Steps chooses(const std::string& queues) {
  Steps steps;
  std::istringstream words(queues);
  for (std::string queue; words >> queue;)
    steps.emplace_back(select(), q(queue.substr(0, 1), std::stoi(queue.substr(1))));
  return steps;
}

Event after_trying(std::vector<std::string> attempts) {
  return select_refused({}, std::move(attempts));
}
Event answers_in(const std::string& broker, Millis latency) {
  return answered(broker, 100000 - latency);
}
Event is_busy(const std::string& broker, Millis sent) {
  return observed(broker, sent, ObservationKind::broker_error, core::kSystemBusy);
}

Draft selection_example() {
  return choosing(
      "example of the selection",
      "the example of strict-selection.md: its turn, and the four selections of its table",
      {"ST-12", "ST-14", "ST-15"}, route_of({{"a", 4}, {"b", 2}, {"c", 2}}),
      in_order({chooses("a0 b0 a1 c0 a2 b1 a3 c1"),
                {{select(), q("a", 0)},
                 failed("b", 100000),
                 {select(), q("a", 1)},
                 {after_trying({"c"}), q("a", 2)},
                 {after_trying({"c", "a"}), q("b", 1)}}}));
}

void turns(std::vector<Draft>& all) {
  const char* const by_brokers[] = {
      "a0 a1",          "a0 b0 a1",          "a0 b0 c0 a1",         "a0 c0 b0 d0 a1",
      "a0 d0 b0 e0 c0", "a0 d0 b0 e0 c0 f0", "a0 e0 b0 f0 c0 g0 d0"};
  for (std::size_t n = 1; n <= std::size(by_brokers); ++n) {
    all.push_back(
        choosing("seats of " + std::to_string(n),
                 "from four brokers on, the two halves of the list take the seats alternately",
                 {"ST-11"}, route_of(brokers(n, 2)), chooses(by_brokers[n - 1])));
  }
  all.push_back(
      choosing("seats by the list", "the seats follow the order of the list, not that of the names",
               {"ST-11", "ST-12"},
               changed(brokers(4, 1),
                       [](core::RouteData& d) { d.order_topic_conf = "d:1;a:1;d:1;c:1;b:1"; }),
               chooses("d0 c0 d0 a0 b0 d0")));
  const auto add = [&](const std::string& id, const std::vector<RouteBroker>& list,
                       const std::string& turn) {
    all.push_back(choosing(
        "turn of " + id,
        "the turn is sorted by (k * n + seat) / q as an exact fraction, and equal keys by the seat",
        {"ST-12", "ST-15"}, route_of(list), repeated(2, chooses(turn))));
  };
  add("1 and 3 queues", {{"a", 1}, {"b", 3}}, "a0 b0 b1 b2");
  add("8 and 2 queues", {{"a", 8}, {"b", 2}}, "a0 a1 a2 b0 a3 a4 a5 a6 b1 a7");
  add("2 and 5 queues", {{"a", 2}, {"b", 5}}, "a0 b0 b1 a1 b2 b3 b4");
  add("3, 5 and 1 queues", {{"a", 3}, {"b", 5}, {"c", 1}}, "a0 b0 b1 a1 b2 a2 b3 c0 b4");
  const std::vector<RouteBroker> uneven = {{"a", 2}, {"b", 7}, {"c", 3}, {"d", 1}};
  for (const RouteBroker& only : uneven) {
    std::vector<std::string> others = {"a", "b", "c", "d"};
    std::erase(others, only.name);
    Steps steps;
    for (std::int32_t place = 0; place < 13; ++place)
      steps.insert(steps.end(), {cursor(place), select_refused(others), select()});
    all.push_back(
        choosing("next queue of " + only.name,
                 "from each place of the turn, a broker's first queue at or after it is chosen",
                 {"ST-12", "ST-14", "ST-15"}, route_of(uneven), steps));
  }
  all.push_back(choosing(
      "500 queues", "the turn of a long list is like that of a short one",
      {"ST-12", "ST-14", "ST-15"}, route_of(brokers(4, 125)),
      in_order(
          {{cursor(498)}, chooses("b124 d124 a0"), {failed("c", 99900)}, chooses("b0 d0 a1 b1")})));
}

void cursors(std::vector<Draft>& all) {
  const std::pair<std::int32_t, const char*> from[] = {
      {-7, "c0 a0"}, {-3, "a0 b0"}, {-1, "c0 a0"},   {2, "c0 a0"},
      {3, "a0 b0"},  {5, "c0 a0"},  {kMax, "b0 c0"}, {kMin, "b0 c0"}};
  const core::RouteData three = route_of(brokers(3, 1));
  for (const auto& [value, queues] : from) {
    all.push_back(
        choosing("cursor " + std::to_string(value),
                 "the cursor is read modulo the length of the list, and is never negative then",
                 {"ST-13", "ST-15"}, three, in_order({{cursor(value), state()}, chooses(queues)})));
  }
  all.push_back(choosing(
      "another list", "the cursor keeps its value when the list changes", {"ST-13"},
      route_of(brokers(2, 4)),
      in_order({{cursor(4)}, chooses("a2"), {route(brokers(3, 1)), state()}, chooses("c0 a0")})));
  all.push_back(strict_case("one random number for each topic", "selection",
                            "only the first selection of a topic takes a random number", {"ST-13"},
                            {route(brokers(3, 1)),
                             route(brokers(3, 1), "U"),
                             entropy({5, -2}),
                             {select(), q("c", 0)},
                             {select(), q("a", 0)},
                             {select("U"), q("b", 0)},
                             state()}));
  all.push_back(strict_case(
      "random number without a choice", "selection",
      "the first selection from a list with queues sets the cursor, even if it chooses nothing",
      {"ST-13"},
      {entropy({1, 2}),
       {select(), kNone},
       state(),
       route(brokers(3, 1)),
       {select_refused({"a", "b", "c"}), kNone},
       state(),
       {select(), q("b", 0)}}));
  all.push_back(choosing("equal turns beside an isolated broker",
                         "the queues of the other brokers get equal turns", {"ST-15"},
                         route_of(brokers(3, 2)),
                         in_order({{failed("a", 99900)}, repeated(2, chooses("b0 c0 b1 c1"))})));
  all.push_back(choosing(
      "a retry leaves the turn of an alternative",
      "a retry passes over the unknown broker b, which still gets its turn", {"ST-15"}, three,
      in_order({{answers_in("c", 5), {select(), q("a", 0)}, {after_trying({"a"}), q("c", 0)}},
                chooses("b0 c0 a0")})));
  all.push_back(choosing("a retry passes tried and isolated brokers",
                         "they are no alternatives, so the cursor moves", {"ST-15"},
                         route_of(brokers(4, 1)),
                         {failed("c", 99900),
                          answers_in("b", 5),
                          {after_trying({"a"}), q("b", 0)},
                          {select(), q("d", 0)}}));
  const Event b_is_unanswered = observed("b", 99990, ObservationKind::silent);
  all.push_back(choosing(
      "a retry leaves the turn of an unanswered broker",
      "the cursor stays, so b also gets the next first attempt", {"ST-15"}, route_of(brokers(2, 2)),
      in_order({{b_is_unanswered, {select(), q("a", 0)}, {after_trying({"a"}), q("b", 0)}},
                chooses("b0 a1 b1")})));
  all.push_back(
      choosing("a retry passes a tried broker for an unanswered one",
               "the cursor stays, and does not move up to b", {"ST-15"}, route_of(brokers(2, 2)),
               in_order({{b_is_unanswered, {after_trying({"a"}), q("b", 0)}}, chooses("a0 b0")})));
  all.push_back(
      choosing("a first attempt at an unanswered broker",
               "only a retry leaves the cursor: b costs 40 ms and is not isolated", {"ST-15"},
               route_of(brokers(2, 2)),
               in_order({{answers_in("a", 20), observed("b", 99960, ObservationKind::silent)},
                         chooses("a0 b0 a1 b1")})));
  all.push_back(
      choosing("selections of all topics",
               "the selections of all topics count for an isolation, unless they choose nothing",
               {"ST-10", "ST-15"}, three,
               {route({{"z", 1}}, "U"),
                failed("a", 90000),
                select("U"),
                select_refused({"a", "b", "c"}),
                {select(), q("b", 0)},
                cursor(0),
                {select(), q("a", 0)}}));
}

/// Compares each criterion with the next one. The cursor is at the worse queue.
void criteria(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why, const Steps& steps) {
    all.push_back(choosing(id, why, {"ST-14"}, route_of(brokers(3, 1)), steps));
  };
  add("refused is no candidate", "a broker that has refused the message is passed over",
      {{select_refused({"a"}), q("b", 0)}});
  add("refused, and the others isolated",
      "if the only available broker has refused the message, an isolated one is chosen",
      {failed("b", 99900), failed("c", 99900), {select_refused({"a"}), q("b", 0)}});
  add("all refused", "without a candidate nothing is chosen, and the cursor stays",
      {cursor(2), {select_refused({"a", "b", "c"}), kNone}});
  add("untried first", "a broker that was not tried comes first",
      {{after_trying({"a", "b"}), q("c", 0)}});
  add("untried and isolated", "a broker that was not tried comes first, even if it is isolated",
      {answers_in("a", 5),
       answers_in("b", 5),
       failed("c", 99900),
       {after_trying({"a", "b"}), q("c", 0)}});
  add("tried longest ago",
      "if every broker was tried, the one whose last attempt is the oldest comes first, even if it "
      "is isolated",
      {failed("b", 99900),
       {after_trying({"b", "c", "a"}), q("b", 0)},
       cursor(0),
       {after_trying({"b", "c", "b", "a"}), q("c", 0)}});
  add("cheapest isolated broker",
      "of isolated brokers, the one with the lowest current cost comes first",
      {failed("a", 99899), failed("b", 99900, true), {select_refused({"c"}), q("b", 0)}});
  add("isolated brokers with equal costs",
      "of isolated brokers with equal costs, the next in the turn comes first",
      {failed("a", 99900),
       failed("b", 99900, true),
       {select_refused({"c"}), q("a", 0)},
       {select_refused({"c"}), q("b", 0)}});
  add("isolated and silent", "the silence of an isolated broker counts as its cost",
      {observed("a", 99399, ObservationKind::handed_off),
       failed("b", 99900),
       {select_refused({"c"}), q("b", 0)}});
  add("isolated, with a slow last answer",
      "isolated brokers are compared by their current cost, not by their expected cost",
      {failed("a", 99900),
       answers_in("b", 400),
       answers_in("b", 900),
       {select_refused({"c"}), q("b", 0)}});
  add("doubtful before isolated",
      "a retry prefers a broker that is not isolated, even if its expected cost is higher",
      {failed("a", 99900), answers_in("b", 900), {after_trying({"c"}), q("b", 0)}});
  add("first attempt at a doubtful broker",
      "a first attempt takes the next broker that is not isolated, whatever its latest result",
      {failed("a", 99900), answers_in("b", 900), answers_in("c", 5), {select(), q("b", 0)}});
  add("first attempt at a new broker",
      "a broker without a fault item is not isolated, also before the producer has counted a "
      "selection",
      {failed("a", 99900), answers_in("c", 5), {select(), q("b", 0)}});
  add("retry at a known broker",
      "a retry prefers a broker that has stored a message to a broker without a result",
      {answers_in("b", 20), {after_trying({"c"}), q("b", 0)}});
  add("retry after a rejection",
      "a retry prefers a broker that has stored a message to one whose latest result is another "
      "one",
      {answers_in("a", 5),
       observed("a", 99995, ObservationKind::broker_error, core::kSystemError),
       answers_in("b", 20),
       {after_trying({"c"}), q("b", 0)}});
  for (const Millis latency : {35, 36}) {
    add("retry, latest answer after " + std::to_string(latency),
        "for a retry, all brokers that have stored a message within the threshold of 35 ms are "
        "equally good",
        {answers_in("a", latency),
         answers_in("b", 5),
         answers_in("c", 5),
         {after_trying({"c"}), q(latency == 35 ? "a" : "b", 0)}});
  }
  add("retry at the less doubtful broker",
      "if no broker is known to store promptly, a retry takes the lowest expected cost",
      {answers_in("a", 301), answers_in("b", 300), {after_trying({"c"}), q("b", 0)}});
  add("retry, tried and doubtful", "the attempts of the send count before the latest result",
      {answers_in("a", 5),
       answers_in("b", 300),
       answers_in("c", 5),
       {after_trying({"a", "c"}), q("b", 0)}});
}

/// Several brokers are in trouble at once. That is no reason to choose one of them.
void alternatives(std::vector<Draft>& all) {
  const std::string why = "an isolated broker is never chosen while an alternative exists: ";
  const auto add = [&](const std::string& id, const std::string& what, std::size_t n,
                       const Steps& steps) {
    all.push_back(choosing(id, why + what, {"ST-10", "ST-14"}, route_of(brokers(n, 1)), steps));
  };
  const Steps two_down = {failed("a", 100000, true), failed("b", 100000)};
  add("two of three isolated", "the third broker gets all messages", 3,
      in_order({two_down, chooses("c0 c0 c0")}));
  add("two of nine isolated", "the other seven take turns", 9,
      in_order({two_down, chooses("f0 g0 c0 h0 d0 i0 e0 f0")}));
  add("alternative is busy", "a busy broker beside a failing one is no standard, so both get turns",
      2, in_order({{is_busy("b", 100000), clock(102000), failed("a", 102000)}, chooses("a0 b0")}));
  add("alternative was busy, then quick",
      "also if the alternative was busy just before its latest answer", 2,
      in_order({{is_busy("b", 100000), clock(100005), answered("b", 100004), failed("a", 100005)},
                chooses("b0 b0")}));
  const auto one_healthy = [&](const std::string& healthy, std::int32_t queues) {
    Steps steps;
    for (const RouteBroker& broker : brokers(4, queues))
      if (broker.name != healthy) steps.emplace_back(failed(broker.name, 100000, true));
    steps.emplace_back(begun(), attempt(healthy, 0, 1000, 1));
    all.push_back(strict_case(
        "only " + healthy + " is healthy", "send_loop",
        why + "if three of four brokers fail, a send uses the fourth", {"ST-10", "ST-14"},
        in_order({{route(brokers(4, queues)), clock(100000), cursor(0)}, steps})));
  };
  one_healthy("c", 1);
  one_healthy("d", 4);
  all.push_back(strict_send(
      "retry without an alternative",
      "a broker that this send has tried is no alternative, so the retry goes to the isolated "
      "broker",
      {"ST-14"}, 2,
      {failed("a", 10000),
       {begun(), attempt("b", 0, 1000, 1)},
       {seen(ObservationKind::broker_error, core::kSystemError), attempt("a", 0, 1000, 2)}}));
}

void unusual_events(std::vector<Draft>& all) {
  const core::RouteData three = route_of(brokers(3, 1));
  core::Select nowhere;
  nowhere.topic = "T";
  nowhere.slot = -1;
  all.push_back(
      choosing("slots count from zero",
               "an event with a negative slot is refused and changes nothing", {"SE-2"}, three,
               {{cursor(1, "T", -1), refused_event("slot")}, {nowhere, refused_event("slot")}}));
  core::SetRoute neither;
  neither.topic = "T";
  all.push_back(choosing("route without data or failure",
                         "a route event with neither data nor a failure is refused", {"RT-9"},
                         three, {{neither, refused_event("route")}}));
}

}  // namespace

std::vector<Draft> strict_selection_cases() {
  std::vector<Draft> all = {selection_example()};
  turns(all);
  cursors(all);
  criteria(all);
  alternatives(all);
  unusual_events(all);
  return all;
}

}  // namespace sidestep::vectors
