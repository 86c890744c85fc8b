// The fault table of Java: both latency tables on both sides of each step, an update after an
// earlier one, availability, and configured latency tables.
#include "build.h"

namespace sidestep::vectors {

namespace {

const std::vector<std::string> kLatencyTable = {"FT-1", "FT-2", "FT-3", "FT-4"};

/// The latency of every step of both latency tables, and 1 ms less and more.
std::vector<Millis> edges() {
  std::vector<Millis> all = {0};
  for (Millis step : {50, 100, 550, 1000, 1800, 2000, 3000, 5000, 15000}) {
    for (Millis by : {-1, 0, 1}) all.push_back(step + by);
  }
  return all;
}

/// The state 1 ms before the end of an isolation and at its end, for every isolation of both
/// latency tables.
std::vector<Event> around_ends(Millis from) {
  std::vector<Event> events;
  for (Millis d : {0, 2000, 5000, 6000, 10000, 30000, 60000, 120000, 180000, 600000}) {
    for (Millis by : {-1, 0}) {
      if (d + by < 0) continue;
      events.push_back(clock(from + d + by));
      events.push_back(state());
    }
  }
  return events;
}

void latency_tables(std::vector<Draft>& all) {
  for (Millis latency : edges()) {
    all.push_back(draft("latency " + std::to_string(latency), "fault_table",
                        "an answer after " + std::to_string(latency) +
                            " ms isolates the broker for as long as the latency table says",
                        kLatencyTable, {clock(100000 + latency), answered("a", 100000), state()}));
  }
  for (Millis latency : {Millis{550}, Millis{1800}, Millis{15000}}) {
    std::vector<Event> events = {clock(1000000), answered("a", 1000000 - latency), state()};
    for (const Event& e : around_ends(1000000)) events.push_back(e);
    all.push_back(
        draft("end of isolation after " + std::to_string(latency), "fault_table",
              "a broker is isolated until the last ms and available at the end of its isolation",
              {"FT-9"}, events));
  }
  std::vector<Event> events = {clock(1000000), failed("a", 999000), state()};
  for (const Event& e : around_ends(1000000)) events.push_back(e);
  all.push_back(
      draft("end of isolation after an error", "fault_table",
            "an error isolates the broker to the last ms, and in 5.1.4 until it is reachable",
            {"FT-4", "FT-9", "FT-10"}, events));
  all.push_back(draft("latency below zero", "fault_table",
                      "an answer earlier than its request isolates nobody: the clock was set back",
                      {"FT-1"}, {clock(100), answered("a", 500), state()}));
  all.push_back(
      switched_off(draft("update with the switch off", "fault_table",
                         "while the latency switch is off, Java's fault table takes no update",
                         {"FT-5"}, {clock(1000), failed("a", 0), state()})));
  all.push_back(draft(
      "switch turned off and on", "fault_table",
      "while the latency switch is off, Java's fault table takes no update and keeps what it has",
      {"FT-5", "FT-9"},
      {clock(1000), failed("a", 900), turn(false), state(), clock(1010), failed("b", 1005),
       answered("a", 1005), state(), turn(true), state(), clock(1020), failed("b", 1015),
       state()}));
}

void meetings(std::vector<Draft>& all) {
  all.push_back(
      draft("quick success after an error", "fault_table",
            "a quick answer ends the isolation up to 5.1.3, not from 5.1.4", {"FT-6", "FT-7"},
            {clock(1000), failed("a", 900), state(), clock(1010), answered("a", 1005), state()}));
  all.push_back(draft("late success after an error", "fault_table",
                      "an answer counts whenever its request was sent, also before the error",
                      {"FT-6", "FT-7"},
                      {clock(1000), failed("a", 900), clock(1010), answered("a", 990), state(),
                       clock(1020), answered("a", 1000), state()}));
  all.push_back(draft(
      "shorter isolation after a longer", "fault_table",
      "a shorter isolation does not cut a longer one short, except up to 5.1.3", {"FT-6", "FT-7"},
      {clock(100000), failed("a", 99000), state(), clock(100700), answered("a", 100100), state()}));
  all.push_back(draft(
      "longer isolation after a shorter", "fault_table",
      "a longer isolation replaces a shorter one", {"FT-6", "FT-7"},
      {clock(100000), answered("a", 99400), state(), clock(100100), failed("a", 99500), state()}));
  all.push_back(
      draft("equal ends", "fault_table", "an isolation with the same end changes nothing",
            {"FT-6", "FT-7"},
            {clock(100000), failed("a", 99000), clock(100000), failed("a", 99000), state()}));
  all.push_back(
      draft("clock set back", "fault_table",
            "a new error after the clock was set back does not cut the isolation short, except up "
            "to 5.1.3",
            {"FT-6", "FT-7"},
            {clock(100000), failed("a", 99000), clock(90000), failed("a", 89000), state()}));
  all.push_back(draft("clear before the end", "fault_table",
                      "up to 5.1.3 each quick answer sets the end of the isolation to the present "
                      "time; later releases keep the end",
                      {"FT-6", "FT-7"},
                      {clock(1000), failed("a", 900), clock(1010), answered("a", 1001), state(),
                       clock(1030), answered("a", 1011), state()}));
  all.push_back(
      draft("clear after the end", "fault_table",
            "a good answer leaves the end of an isolation that is already over as it was, except "
            "up to 5.1.3",
            {"FT-6", "FT-7"},
            {clock(1000), failed("a", 900), clock(30000), answered("a", 29990), state()}));
  all.push_back(draft("first update without isolation", "fault_table",
                      "from 5.1.4 a first update without isolation leaves the end at 0",
                      {"FT-6", "FT-7"}, {clock(1000), answered("a", 990), state()}));
  all.push_back(draft(
      "reachable flag", "fault_table",
      "from 5.1.4 every update sets the reachable flag, and in 5.1.4 only a reachable broker is "
      "available",
      {"FT-6", "FT-8", "FT-10"},
      {clock(1000), failed("a", 900, false), state(), clock(20000), state(), answered("a", 19990),
       state(), failed("a", 19990, true), state(), clock(40000), state()}));
  all.push_back(draft(
      "remove", "fault_table",
      "a removed fault item is forgotten, and the next observation creates a new one", {"FT-9"},
      {clock(1000), failed("a", 900), remove("a"), state(), remove("b"), answered("a", 990),
       state()}));
}

void configured_latency_tables(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why, std::vector<std::string> ids,
                       core::LatencyTable latency_table) {
    const std::vector<Event> events = {clock(1000),        answered("a", 991), answered("b", 990),
                                       answered("c", 980), failed("d", 990),   state()};
    all.push_back(with_latency_table(
        draft("own latency table, " + id, "fault_table", why, std::move(ids), events),
        std::move(latency_table)));
  };
  const std::vector<std::string> valid = {"FT-1", "FT-4", "FT-18"};
  add("four steps",
      "a configured latency table replaces the steps, but an error still counts as the latency of "
      "the release",
      valid, {{10, 20, 10000, 30000}, {300, 700, 900, 1100}});
  add("empty", "with an empty latency table nothing isolates a broker", valid, {{}, {}});
  add("a latency twice", "of two steps with the same latency the later one counts", valid,
      {{0, 10, 10}, {5, 300, 700}});
  add("largest numbers", "a latency and an isolation just below 2^61 ms are accepted", valid,
      {{20, core::kTimeEnd - 1}, {core::kTimeEnd - 1, 0}});
  const auto invalid = [&](const std::string& what, core::LatencyTable latency_table) {
    add(what, "with this latency table every event is refused: " + what, {"FT-18"},
        std::move(latency_table));
  };
  invalid("fewer isolations than latencies", {{10, 20}, {700}});
  invalid("more isolations than latencies", {{10}, {700, 800}});
  invalid("descending latencies", {{20, 10}, {700, 800}});
  invalid("a negative latency", {{-1}, {700}});
  invalid("a latency of 2^61 ms", {{core::kTimeEnd}, {700}});
  invalid("a negative isolation", {{10}, {-1}});
  invalid("an isolation of 2^61 ms", {{10}, {core::kTimeEnd}});
}

}  // namespace

std::vector<Draft> fault_table_cases() {
  std::vector<Draft> all;
  latency_tables(all);
  configured_latency_tables(all);
  meetings(all);
  all.push_back(draft(
      "flags given", "fault_table",
      "an update uses the flags that the event gives, whatever was observed", {"FT-4", "FT-8"},
      {clock(1000), observed("a", 990, core::ObservationKind::cancelled), state()}));
  all.push_back(draft(
      "blamed at zero", "fault_table", "an error at time 0 counts like any other", {"FT-4"},
      {failed("a", 0), state(), answered("a", 0), state(), clock(5), answered("a", 1), state()}));
  return only_for_java(all);
}

}  // namespace sidestep::vectors
