// Selection: every branch of every rule, for one to five brokers, with and without a last broker,
// and where the counter wraps around.
#include "build.h"

namespace sidestep::vectors {

namespace {

const std::vector<std::string> kNames = {"a", "b", "c", "d", "e"};

/// Selections without and with a last broker, the state after each.
std::vector<Event> selections(const std::vector<std::string>& lasts) {
  std::vector<Event> events;
  for (int i = 0; i < 2; ++i) append(events, {select(), state()});
  for (const std::string& last : lasts) append(events, {entropy({4}), retry(last), state()});
  append(events, {select(), state()});
  return events;
}

/// n brokers, the first `down` of them isolated (the last of these reachable), from a counter.
Draft health(std::size_t n, std::size_t down, std::int32_t queues, std::int32_t from) {
  std::vector<Event> events = {route(brokers(n, queues)), clock(100000)};
  for (std::size_t i = 0; i < down; ++i) events.push_back(failed(kNames[i], 99900, i + 1 == down));
  events.push_back(cursor(from));
  append(events, selections({kNames[0], kNames[n - 1], "z"}));
  return draft(std::to_string(n) + "x" + std::to_string(queues) + " down " + std::to_string(down) +
                   " from " + std::to_string(from),
               "selection",
               "first attempts and retries avoid isolated brokers, and the broker of the last "
               "attempt, as far as the rule does",
               {"SE-1", "SE-2", "SE-3", "SE-7", "SE-8", "SE-11", "SE-12", "SE-17", "SE-18", "SE-20",
                "ST-14", "ST-15"},
               events);
}

void matrix(std::vector<Draft>& all) {
  for (std::size_t n = 1; n <= 5; ++n) {
    for (std::size_t down = 0; down <= n; ++down) {
      for (std::int32_t queues : {1, 3}) {
        for (std::int32_t from : {3, kMax - 2}) {
          all.push_back(health(n, down, queues, from));
          if (down == 0 || down == n) all.push_back(switched_off(health(n, down, queues, from)));
        }
      }
    }
  }
}

void empty_lists(std::vector<Draft>& all) {
  const std::vector<Event> tail = {cursor(5), select(), state(), entropy({3}), retry("a"), state()};
  std::vector<Event> events = {route(brokers(0, 0))};
  append(events, tail);
  all.push_back(draft(
      "empty list", "selection",
      "a selection from an empty list is an arithmetic fault in Java and returns none in strict",
      {"SE-4", "SE-16", "ST-14"}, events));
  all.push_back(switched_off(draft("empty list", "selection",
                                   "with the latency switch off, a selection from an empty list is "
                                   "an arithmetic fault in Java and returns none in strict",
                                   {"SE-4", "SE-5", "ST-14"}, events)));
  events = tail;
  all.push_back(draft(
      "no route", "selection",
      "a topic without a route has an empty list: an arithmetic fault in Java, none in strict",
      {"RT-1", "SE-4", "ST-14"}, events));
  events = {route({{"a", 3, 4}}), clock(1000), failed("a", 990)};
  append(events, tail);
  all.push_back(draft("empty list, items with a write queue number", "selection",
                      "up to 5.1.3 the fallback picks a broker for an empty list, but the "
                      "selection still ends with an arithmetic fault",
                      {"SE-4", "SE-7", "SE-12", "ST-14"}, events));
  events = {route({{"a", 0}}), clock(1000), failed("a", 990)};
  append(events, tail);
  all.push_back(draft("empty list, items without a queue", "selection",
                      "up to 5.1.3 the fallback picks a broker without queues and removes its "
                      "fault item before the selection fails",
                      {"SE-4", "SE-15", "ST-14"}, events));
  events = {clock(1000), failed("a", 990)};
  append(events, tail);
  all.push_back(draft("no route, items", "selection",
                      "up to 5.1.3 the fallback meets a null error if there is no route, and keeps "
                      "the fault item before the selection fails",
                      {"SE-4", "SE-21", "ST-14"}, events));
}

void fallbacks(std::vector<Draft>& all) {
  all.push_back(draft("eviction by an unrelated topic", "selection",
                      "a selection leaves the brokers of other topics alone; up to 5.1.3 the "
                      "fallback picks one of them and removes its fault item",
                      {"SE-15", "SE-18", "ST-14"},
                      {route(brokers(2, 2)), clock(100000), failed("a", 99000), failed("b", 99000),
                       failed("z", 99990), cursor(1), select(), state(), select(), state()}));
  all.push_back(draft(
      "read-only broker picked", "selection",
      "a read-only broker is never chosen, except by the fallback up to 5.1.3 (but not in 4.9.8)",
      {"SE-15", "SE-18", "SE-21", "SE-22", "ST-14"},
      {route({{"a", 4, 4}, {"b", 2}}), clock(100000), failed("a", 99990), failed("b", 99000),
       cursor(1), select(), state(), select(), state()}));
  core::RouteData twice = route_of({{"a", 4, 4}, {"b", 2}});
  twice.queue_datas->push_back({"a", 3, 3, 6, 0});
  all.push_back(draft("first queue data counts", "selection",
                      "the fallback uses the write queue number of the broker's first queue data, "
                      "in 4.9.8 of the first writable ones",
                      {"SE-18", "SE-21", "SE-22", "ST-14"},
                      {route(twice), clock(100000), failed("a", 99990), failed("b", 99000),
                       cursor(1), select(), state()}));
  core::RouteData conf = route_of(brokers(2, 2));
  conf.order_topic_conf = "b:1;a:3";
  all.push_back(draft("order conf, all isolated", "selection",
                      "the fallback reads the write queue number from the queue data, not from the "
                      "order configuration",
                      {"QL-1", "SE-18", "SE-21", "ST-14"},
                      {route(conf), clock(100000), failed("a", 99990), failed("b", 99000),
                       cursor(1), select(), state(), select(), state()}));
  conf.queue_datas.reset();
  all.push_back(draft("order conf, null queue data", "selection",
                      "without queue data the fallback meets a null error, keeps the fault item, "
                      "and the next queue in turn is chosen",
                      {"SE-18", "SE-21", "ST-14"},
                      {route(conf), clock(100000), failed("a", 99990), failed("b", 99000),
                       cursor(1), select(), state()}));
  core::RouteData nameless = route_of(brokers(2, 2));
  nameless.order_topic_conf = "a:2;b:2";
  (*nameless.queue_datas)[0].broker_name.reset();
  all.push_back(draft("order conf, nameless queue data", "selection",
                      "if the first queue data have no broker name, the fallback meets a null "
                      "error, and the next queue in turn is chosen",
                      {"SE-18", "SE-21", "ST-14"},
                      {route(nameless), clock(100000), failed("a", 99990), failed("b", 99000),
                       cursor(1), select(), state()}));
  (*nameless.queue_datas)[0].perm = 4;
  all.push_back(draft("order conf, nameless read-only queue data", "selection",
                      "the fallback of 4.9.8 skips read-only queue data before it looks at their "
                      "broker name, so that there is no null error",
                      {"SE-18", "SE-21", "SE-22", "ST-14"},
                      {route(nameless), clock(100000), failed("a", 99990), failed("b", 99000),
                       cursor(1), select(), state()}));
  // With three write queues, a counter that becomes negative inside the fallback gives a negative
  // queue id in some rules.
  for (std::int32_t from : {kMax - 3, kMax - 2, kMax - 1, kMax, kMin}) {
    all.push_back(draft("queue id at the wrap from " + std::to_string(from), "selection",
                        "a selection never returns a negative queue id, except in 4.8.0 to 4.9.3 "
                        "when the counter has passed its largest value",
                        {"SE-12", "SE-13", "SE-14", "SE-18", "ST-14"},
                        {route(brokers(1, 3)), clock(100000), failed("a", 99000), cursor(from),
                         select(), state(), select(), state()}));
    all.push_back(draft("probes at the wrap from " + std::to_string(from), "selection",
                        "the selection takes the only available broker; Java may miss it when the "
                        "counter passes its largest value",
                        {"IX-7", "SE-7", "SE-10", "SE-17", "ST-14"},
                        {route(brokers(3, 1)), clock(100000), failed("a", 99000),
                         failed("b", 99000), cursor(from), select(), state(), select(), state()}));
    all.push_back(
        draft("pick at the wrap from " + std::to_string(from), "selection",
              "if every broker is isolated and the fallback fails at a negative counter (4.8.0 to "
              "4.9.3), the next queue in turn is chosen",
              {"FT-24", "SE-7", "SE-18", "ST-14"},
              {route(brokers(2, 2)), clock(100000), failed("a", 99000), failed("b", 99001),
               failed("c", 99002), failed("d", 99003), failed("e", 99004), failed("f", 99005),
               pick_cursor(from), cursor(0), select(), state(), select(), state()}));
  }
  all.push_back(draft("random numbers in order", "selection",
                      "a first selection takes a random number for its counter and, if the "
                      "fallback picks a broker, the next random number for the counter of pick",
                      {"FT-23", "IX-2", "IX-3", "IX-4", "IX-5", "IX-6", "ST-13"},
                      {route(brokers(2, 2)), clock(100000), failed("a", 99000), failed("b", 99001),
                       entropy({10, 20, 30}), select(), state()}));
}

void reports_of_facts(std::vector<Draft>& all) {
  all.push_back(draft("isolated b chosen at the wrap", "selection",
                      "the available c is chosen; Java from 5.1.4 misses it when the counter "
                      "passes its largest value, and chooses the isolated b",
                      {"SE-7", "SE-17", "SE-18", "ST-14"},
                      {route(brokers(3, 1)), clock(100000), failed("a", 99900),
                       failed("b", 99900, true), cursor(kMax - 2), select(), state()}));
  all.push_back(
      draft("isolation over, still unreachable", "selection",
            "a broker whose isolation is over is chosen again even if it was unreachable, except "
            "in 5.1.4",
            {"FT-9", "FT-10", "ST-10"},
            {route(brokers(2, 1)), clock(1000), failed("a", 900, false), cursor(-1), select(),
             clock(700000), cursor(-1), select(), cursor(0), select(), state()}));
  all.push_back(draft("isolated other preferred to the last", "selection",
                      "if every other broker is isolated, a retry takes an isolated one in strict "
                      "and from 5.1.1; earlier releases stay with the last",
                      {"SE-8", "SE-17", "SE-18", "ST-14"},
                      {route(brokers(2, 2)), clock(100000), failed("b", 99900, true), cursor(0),
                       entropy({1}), retry("a"), state()}));
  std::vector<Event> events = {route(brokers(2, 4)), clock(100000), failed("a", 99900), cursor(-1)};
  for (int i = 0; i < 8; ++i) events.push_back(select());
  events.push_back(state());
  all.push_back(draft("skew behind an isolated block", "selection",
                      "if one of two brokers is isolated, the queues of the other take equal "
                      "turns; up to 5.1.3 the first of them gets more",
                      {"SE-7", "SE-17", "ST-15"}, events));
  events = {route(brokers(2, 4)), cursor(-1)};
  for (int i = 0; i < 8; ++i) events.push_back(retry("a"));
  events.push_back(state());
  all.push_back(switched_off(draft("skew behind the last broker", "selection",
                                   "retries after the same broker take equal turns among the "
                                   "queues of the other; up to 4.7.1 the first of them gets more",
                                   {"SE-6", "ST-15"}, events)));
  all.push_back(
      draft("switch turned off and on", "selection",
            "in Java an isolated broker takes its turn while the latency switch is off, and is "
            "avoided again once the switch is on",
            {"FT-5", "SE-5", "SE-7", "SE-18", "ST-14"},
            {route(brokers(2, 1)), clock(100000), failed("a", 99900), cursor(0), select(), select(),
             turn(false), select(), select(), state(), turn(true), select(), select(), state()}));
  core::RouteData mapped = route_of(brokers(2, 2));
  mapped.topic_queue_mapping = {
      {"a", {"a", "s", 1, 3, std::map<std::int32_t, std::int32_t>{{0, 0}}}}};
  events = {route(mapped), cursor(0)};
  append(events, selections({"__syslo__s"}));
  all.push_back(draft("static topic", "selection",
                      "all queues of a static topic belong to one mock broker, so that a retry of "
                      "Java finds no other broker",
                      {"QL-7", "QL-9", "SE-17"}, events));
}

}  // namespace

std::vector<Draft> selection_cases() {
  std::vector<Draft> all;
  matrix(all);
  empty_lists(all);
  fallbacks(all);
  reports_of_facts(all);
  return all;
}

}  // namespace sidestep::vectors
