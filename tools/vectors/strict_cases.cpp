// Selection and fault items in `strict`: the order of the candidates, strained brokers, long lists, probes, and brokers without a route.
#include "build.h"

namespace sidestep::vectors {

namespace {

using core::What;

/// Adds cases of one group.
class Adder {
 public:
  Adder(std::vector<Draft>& all, std::string group) : all_(&all), group_(std::move(group)) {}
  void operator()(const std::string& id, const std::string& why, std::vector<std::string> ids, std::vector<Event> events) const {
    all_->push_back(draft("strict " + id, group_, why, std::move(ids), std::move(events), For::strict));
  }

 private:
  std::vector<Draft>* all_;
  std::string group_;
};

/// Begins with three brokers with one queue each, cursor 0 and clock 100000. Then come the given events, and the state.
std::vector<Event> three(const std::vector<Event>& more) {
  std::vector<Event> events = {route(brokers(3, 1)), clock(100000), cursor(0)};
  append(events, more);
  events.push_back(state());
  return events;
}

/// Compares each criterion of ST-14 with the next one. The scan from the cursor meets the worse queue first.
void order(const Adder& add) {
  const std::vector<std::string> ids = {"ST-14"};
  add("untried first", "a broker that was not tried comes first", ids, three({retry("b", {"a", "b"})}));
  add("untried and reachable before tried and available", "a broker that was not tried comes first, even if it is isolated", ids,
      three({failed("c", 99900, true), retry("b", {"a", "b"})}));
  add("untried and unreachable before tried and available", "a broker that was not tried comes first, even if it can't be reached", ids,
      three({failed("c", 99900), retry("b", {"a", "b"})}));
  add("tried longest ago", "if every broker was tried, the one whose last attempt is longest ago comes first", ids,
      three({retry("a", {"b", "c", "a"}), retry("a", {"b", "c", "b", "a"})}));
  add("available before reachable", "of brokers that were not tried, an available one comes first", ids,
      three({failed("a", 99900, true), select()}));
  add("reachable before unreachable", "if no broker is available, a reachable one comes first", ids,
      three({failed("a", 99900), failed("b", 99900, true), failed("c", 99900), select()}));
  add("all unreachable", "if no broker can be reached, the queue at the cursor is chosen", {"ST-14"},
      three({failed("a", 99900), failed("b", 99900), failed("c", 99900), cursor(1), select()}));
  add("tried and refused", "a broker that was neither tried nor refused the message is chosen", {"ST-14"},
      three({select_refused({"a"}, {"c"})}));
  add("refused is no candidate", "a broker that refused the message is passed over", {"ST-14"}, three({cursor(1), select_refused({"b"})}));
  add("all refused", "if every broker refused the message, the selection returns none and the cursor stays", {"ST-14"},
      three({cursor(2), select_refused({"a", "b", "c"})}));
  add("all refused, never used", "if every broker refused the message, the selection takes no draw", {"ST-14", "ST-12"},
      {route(brokers(2, 1)), entropy({1}), select_refused({"a", "b"}), state(), select(), state()});
  add("refused beats isolated", "if the only available broker refused the message, an isolated one is chosen", {"ST-14"},
      three({failed("b", 99900), failed("c", 99900), select_refused({"a"})}));
}

/// A broker is strained while it is isolated, and for 10 s after it was busy.
void strained(const Adder& add) {
  const std::vector<std::string> ids = {"SE-36"};
  const auto busy = [](const std::string& broker, Millis sent) { return observed(broker, sent, What::broker_error, core::kSystemBusy); };
  add("one strained broker", "one isolated broker is avoided", ids, three({failed("a", 99900, true), select(), select(), select()}));
  add("two strained brokers of three", "if two of three brokers are isolated, every reachable broker gets its turn", ids,
      three({failed("a", 99900, true), failed("b", 99900, true), select(), select(), select()}));
  add("needed, but unreachable", "an unreachable broker is avoided while another one has room", ids,
      three({failed("a", 99900, true), failed("b", 99900), select(), select(), select()}));
  for (const Millis later : {9999, 10000}) {
    add("busy " + std::to_string(later) + " ms ago", "a broker counts as strained for 10 s after it was busy", ids,
        three({busy("a", 99900), clock(100000 + later), failed("b", 99990 + later, true), cursor(1), select()}));
  }
  const auto all_busy = [&](const std::vector<Event>& more) {
    std::vector<Event> events = {busy("b", 99900), busy("c", 99900), failed("a", 99900)};
    append(events, more);
    return three(events);
  };
  add("all others busy", "an unreachable broker gets its turn while all others are busy", {"SE-37"},
      all_busy({select(), select(), select(), select()}));
  add("one has room again", "the unreachable broker is avoided again as soon as another one is no longer busy", {"SE-37"},
      all_busy({clock(109999), cursor(0), select(), clock(110000), cursor(0), failed("a", 109990), select()}));
  add("isolated, but not busy", "a broker that was slow has room, so the unreachable one is avoided", {"SE-37"},
      three({busy("b", 99900), failed("c", 99900, true), failed("a", 99900), select(), select(), select()}));
  add("isolation over, no answer yet", "a broker has room as soon as its isolation is over, even if it could not be reached before",
      {"SE-37"},
      three({failed("a", 99900), clock(105000), failed("b", 104900), clock(109999), busy("c", 109900), cursor(1), select(), clock(110000),
             cursor(1), select()}));
  for (const auto& [all, down] : std::vector<std::pair<std::size_t, std::size_t>>{{10, 2}, {10, 3}, {14, 2}, {14, 3}, {20, 4}, {20, 5}}) {
    std::vector<Event> events = {route(brokers(all, 1)), clock(100000), cursor(0)};
    for (std::size_t i = 0; i < down; ++i) events.push_back(failed(std::string(1, static_cast<char>('a' + i)), 99900, true));
    append(events, {select(), state()});
    add(std::to_string(down) + " of " + std::to_string(all) + " strained",
        "of " + std::to_string(all) + " brokers, " + std::to_string(all / 5) + " may be strained", ids, events);
  }
}

/// A busy broker after the clock was set back, and with a configured ladder.
void busy_edges(const Adder& add) {
  const auto busy = [](Millis sent) { return observed("a", sent, What::broker_error, core::kSystemBusy); };
  add("busy, clock set back", "after the clock was set back, the last busy answer keeps its time", {"SE-36", "ST-4"},
      three({busy(99900), clock(90000), busy(89900), clock(109999), failed("b", 109990, true), cursor(1), select()}));
  add("busy, own ladder", "a busy broker is isolated for the shortest isolation of the ladder", {"ST-2", "FT-12"}, three({busy(99900)}));
}

void turns(const Adder& add) {
  for (const std::int32_t from : {-7, -3, -1, 0, 2, 3, 5, kMax, kMin}) {
    add("cursor " + std::to_string(from), "the cursor is read modulo the size of the list, and the position is never negative",
        {"ST-13", "ST-12", "ST-15"}, three({cursor(from), state(), select(), state(), select()}));
  }
  std::vector<Event> round = {route(brokers(2, 3)), clock(100000), failed("a", 99900), cursor(0)};
  for (int i = 0; i < 6; ++i) round.push_back(select());
  add("fair behind an isolated block", "with broker a isolated, each queue of b gets one turn in every round", {"ST-15"}, round);
  std::vector<Event> retries = {route(brokers(2, 2)), cursor(0)};
  for (int i = 0; i < 4; ++i) append(retries, {select(), retry("a", {"a"})});
  retries.push_back(state());
  add("fair through retries", "a retry moves the cursor past the queue that it chose, so that all queues get equal turns", {"ST-15"},
      retries);
  for (const std::int32_t queues : {32, 64, 500}) {
    std::vector<Event> events = {route(brokers(4, queues / 4)), clock(100000), cursor(queues - 2)};
    append(events, {select(), select(), select(), failed("a", 99900), select(), cursor(queues / 2 - 1), select(), select(),
                    failed("c", 99900, true)});
    append(events, {select(), state()});
    add(std::to_string(queues) + " queues", "every queue of a long list gets its turn", {"ST-12", "ST-14", "ST-15"}, events);
  }
}

void refused_events(const Adder& add) {
  core::SetCursor no_slot;
  no_slot.slot = -1;
  core::Select nowhere;
  nowhere.topic = "T";
  nowhere.slot = -1;
  add("slots count from zero", "an event with a negative slot is refused and changes nothing", {"SE-2"},
      three({Event(no_slot), Event(nowhere)}));
  core::SetRoute neither;
  neither.topic = "T";
  add("route without data or failure", "a route event with neither data nor a failure is refused", {"RT-9"}, three({Event(neither)}));
}

Event probe_ended(const std::string& broker, Millis sent, What what, std::int32_t code = 0) {
  auto e = std::get<core::Observe>(observed(broker, sent, what, code));
  e.probe = true;
  return e;
}

void probes(const Adder& add) {
  const std::vector<std::string> ids = {"FT-19", "ST-4"};
  const auto answer_after = [&](const std::string& id, const std::string& why, const Event& before, const Event& probe) {
    add(id, why, ids, {clock(100000), before, clock(101000), detect({"a"}), clock(101010), probe, state(), clock(104010), detect({"a"})});
  };
  const Event answer = probe_ended("a", 101000, What::answer);
  answer_after("probe after a refused connect", "a broker that refused connects is available once it answers a probe",
               observed("a", 99990, What::connect_refused), answer);
  answer_after("error to a probe after a refused connect", "an error is an answer, too", observed("a", 99990, What::connect_refused),
               probe_ended("a", 101000, What::broker_error, core::kSystemBusy));
  for (const What what : {What::silent, What::closed_fresh, What::undecodable})
    answer_after("probe after " + std::string(what == What::silent         ? "silence"
                                              : what == What::closed_fresh ? "a closed connection"
                                                                           : "nonsense"),
                 "a broker that gave a message no valid answer stays isolated, whatever it answers to probes", observed("a", 98000, what),
                 answer);
  answer_after("probe after a slow answer", "the answer to a probe does not end an isolation for slowness",
               observed("a", 99000, What::answer), answer);
  add("slow answer to a probe", "a slow answer to a probe ends the isolation like a fast one", ids,
      {clock(100000), observed("a", 99990, What::connect_refused), clock(101000), detect({"a"}), clock(101600), answer, state()});
  add("silent probe, then an answer",
      "after a refused connect, a probe without an answer does not keep the next probe from ending the isolation", ids,
      {clock(100000), observed("a", 99990, What::connect_refused), clock(101000), detect({"a"}), clock(102000),
       probe_ended("a", 101000, What::silent), state(), clock(105000), detect({"a"}), clock(105010), probe_ended("a", 105000, What::answer),
       state()});
  add("route changes during a probe", "a broker that left the route and came back during a probe is available once it answers a probe",
      {"FT-19", "ST-6"},
      {route(brokers(2, 1)), clock(100000), observed("a", 99990, What::connect_refused), clock(101000), detect({"a"}), route({{"b", 1}}),
       route(brokers(2, 1)), clock(101010), probe_ended("a", 101000, What::connect_refused), state(), clock(105000), detect({"a"}),
       clock(105010), probe_ended("a", 105000, What::answer), state()});
  add("message after silence", "an answer to a later message ends the isolation after silence", {"ST-4", "FT-15"},
      {clock(100000), observed("a", 98000, What::silent), clock(101000), observed("a", 100500, What::answer), state()});
  add("old slow answer", "an answer to a message that is older than the blame can blame only a reachable broker again", {"FT-15"},
      {clock(100000), observed("a", 99990, What::connect_refused), clock(109000), observed("a", 100000, What::answer), state(),
       observed("a", 100000, What::broker_error, core::kServiceNotAvailable), state(), observed("a", 100001, What::answer), state(),
       clock(109500), observed("a", 100002, What::answer), state()});
  add("old busy answer", "\"system busy\" does not make an unreachable broker busy if its message is older than the blame",
      {"FT-15", "SE-36"},
      {route(brokers(3, 1)), clock(100000), observed("a", 99400, What::silent), observed("a", 99800, What::broker_error, core::kSystemBusy),
       clock(103000), observed("b", 102400, What::answer), select(), select(), select()});
  add("old answer after a refused connect", "an answer to an older message does not stop the probes", {"FT-15", "DT-6"},
      {clock(100000), observed("a", 99990, What::connect_refused), clock(100010), observed("a", 99900, What::answer), clock(104000),
       detect({"a"})});
}

/// A route with an order configuration. `named`: it has broker data for a, and broker data without a name. Otherwise it has no broker data.
core::RouteData conf_route(const std::string& conf, bool named) {
  core::RouteData data = route_of(brokers(2, 1));
  data.order_topic_conf = conf;
  data.broker_datas->back().broker_name.reset();
  if (!named) data.broker_datas.reset();
  return data;
}

void routes(const Adder& add) {
  const std::vector<std::string> ids = {"ST-6"};
  const std::vector<Event> start = {route(brokers(3, 1)), clock(100000), failed("a", 99900), failed("c", 99900, true)};
  const auto then = [&](std::vector<Event> more) {
    std::vector<Event> events = start;
    append(events, more);
    events.push_back(state());
    return events;
  };
  add("route without c", "the fault item of a broker goes with the broker", ids, then({route(brokers(2, 1))}));
  add("order configuration without brokers", "a route without broker data has no broker", ids,
      then({select("U"), route(conf_route("a:1", false)), state(), route(conf_route("a:1", true)), failed("a", 99950),
            route(brokers(1, 1))}));
  add("another topic has c", "a fault item stays while the route of another topic has the broker", ids,
      then({route(brokers(3, 1), "U"), route(brokers(2, 1)), state(), route(brokers(1, 1), "U")}));
}

}  // namespace

std::vector<Draft> strict_cases() {
  std::vector<Draft> all;
  const Adder selection(all, "selection");
  order(selection);
  strained(selection);
  busy_edges(selection);
  all.back().c.settings.ladder = core::Ladder{{10, 20, 30}, {700, 300, 900}, 5000};
  turns(selection);
  refused_events(selection);
  return all;
}

std::vector<Draft> strict_health_cases() {
  std::vector<Draft> all;
  const Adder health(all, "fault_table");
  probes(health);
  routes(health);
  return all;
}

}  // namespace sidestep::vectors
