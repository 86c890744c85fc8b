// Fault table: both ladders on both sides of each step, an update after an earlier one, availability, and the observations of strict.
#include "build.h"

namespace sidestep::vectors {

namespace {

const std::vector<std::string> kLadder = {"FT-1", "FT-2", "FT-3", "FT-4", "ST-2"};

/// The latency of every step of both ladders, and 1 ms less and more.
std::vector<Millis> edges() {
  std::vector<Millis> all = {0};
  for (Millis step : {50, 100, 550, 1000, 1800, 2000, 3000, 5000, 15000}) {
    for (Millis by : {-1, 0, 1}) all.push_back(step + by);
  }
  return all;
}

/// The state 1 ms before the end of an isolation and at its end, for every isolation of both ladders.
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

void ladders(std::vector<Draft>& all) {
  for (Millis latency : edges()) {
    all.push_back(draft("latency " + std::to_string(latency), "fault_table",
                        "an answer after " + std::to_string(latency) + " ms isolates the broker for as long as the ladder says", kLadder,
                        {clock(100000 + latency), answered("a", 100000), state()}));
  }
  for (Millis latency : {Millis{550}, Millis{1800}, Millis{15000}}) {
    std::vector<Event> events = {clock(1000000), answered("a", 1000000 - latency), state()};
    for (const Event& e : around_ends(1000000)) events.push_back(e);
    all.push_back(draft("end of isolation after " + std::to_string(latency), "fault_table",
                        "a broker is isolated until the last ms and available at the end of its isolation", {"FT-9"}, events));
  }
  std::vector<Event> events = {clock(1000000), failed("a", 999000), state()};
  for (const Event& e : around_ends(1000000)) events.push_back(e);
  all.push_back(draft("end of isolation after an error", "fault_table",
                      "an error isolates the broker to the last ms, and in 5.1.4 until it is reachable", {"FT-4", "FT-9", "FT-10", "ST-2"},
                      events));
  all.push_back(draft("latency below zero", "fault_table", "an answer earlier than its request isolates nobody: the clock was set back",
                      {"ST-1", "FT-1"}, {clock(100), answered("a", 500), state()}));
  all.push_back(switched_off(draft("update with the switch off", "fault_table",
                                   "while the latency switch is off, Java's fault table takes no update; strict has no such switch",
                                   {"FT-5", "ST-2"}, {clock(1000), failed("a", 0), state()})));
  all.push_back(draft("switch turned off and on", "fault_table",
                      "while the latency switch is off, Java's fault table takes no update and keeps what it has", {"FT-5", "FT-9"},
                      {clock(1000), failed("a", 900), turn(false), state(), clock(1010), failed("b", 1005), answered("a", 1005), state(),
                       turn(true), state(), clock(1020), failed("b", 1015), state()}));
}

void meetings(std::vector<Draft>& all) {
  all.push_back(
      draft("quick success after an error", "fault_table",
            "a quick answer ends the isolation up to 5.1.3, not from 5.1.4; in strict it does if the request was sent after the blame",
            {"FT-6", "FT-7", "ST-4"}, {clock(1000), failed("a", 900), state(), clock(1010), answered("a", 1005), state()}));
  all.push_back(
      draft("late success after an error", "fault_table",
            "in strict the answer to a request that was sent before the blame does not end the isolation", {"FT-6", "FT-7", "FT-15"},
            {clock(1000), failed("a", 900), clock(1010), answered("a", 990), state(), clock(1020), answered("a", 1000), state()}));
  all.push_back(draft("shorter isolation after a longer", "fault_table",
                      "a shorter isolation does not cut a longer one short, except up to 5.1.3", {"FT-6", "FT-7", "ST-4"},
                      {clock(100000), failed("a", 99000), state(), clock(100700), answered("a", 100100), state()}));
  all.push_back(draft("longer isolation after a shorter", "fault_table", "a longer isolation replaces a shorter one",
                      {"FT-6", "FT-7", "ST-4"},
                      {clock(100000), answered("a", 99400), state(), clock(100100), failed("a", 99500), state()}));
  all.push_back(draft("equal ends", "fault_table", "an isolation with the same end changes nothing", {"FT-6", "FT-7", "ST-4"},
                      {clock(100000), failed("a", 99000), clock(100000), failed("a", 99000), state()}));
  all.push_back(draft("clock set back", "fault_table",
                      "a new blame after the clock was set back does not cut the isolation short, except up to 5.1.3",
                      {"FT-6", "FT-7", "ST-4"}, {clock(100000), failed("a", 99000), clock(90000), failed("a", 89000), state()}));
  all.push_back(
      draft("clear before the end", "fault_table",
            "in strict the first good answer ends the isolation, and later ones leave that end as it is", {"FT-6", "FT-7", "ST-4"},
            {clock(1000), failed("a", 900), clock(1010), answered("a", 1001), state(), clock(1030), answered("a", 1011), state()}));
  all.push_back(draft("clear after the end", "fault_table",
                      "a good answer leaves the end of an isolation that is already over as it was, except up to 5.1.3",
                      {"FT-6", "FT-7", "ST-4"}, {clock(1000), failed("a", 900), clock(30000), answered("a", 29990), state()}));
  all.push_back(draft("first update without isolation", "fault_table", "from 5.1.4 a first update without isolation leaves the end at 0",
                      {"FT-6", "FT-7", "ST-2"}, {clock(1000), answered("a", 990), state()}));
  all.push_back(draft("reachable flag", "fault_table",
                      "from 5.1.4 every update sets the reachable flag, and in 5.1.4 only a reachable broker is available",
                      {"FT-6", "FT-8", "FT-10", "ST-2"},
                      {clock(1000), failed("a", 900, false), state(), clock(20000), state(), answered("a", 19990), state(),
                       failed("a", 19990, true), state(), clock(40000), state()}));
  all.push_back(draft("remove", "fault_table", "a removed fault item is forgotten, and the next observation creates a new one", {"FT-9"},
                      {clock(1000), failed("a", 900), remove("a"), state(), remove("b"), answered("a", 990), state()}));
}

/// Each kind of observation: of a new broker, and of an isolated one.
void observations(std::vector<Draft>& all) {
  using core::What;
  const std::pair<What, const char*> kinds[] = {{What::answer, "answer"},
                                                {What::connect_refused, "connect_refused"},
                                                {What::connect_timed_out, "connect_timed_out"},
                                                {What::name_not_resolved, "name_not_resolved"},
                                                {What::send_failed, "send_failed"},
                                                {What::undecodable, "undecodable"},
                                                {What::closed_fresh, "closed_fresh"},
                                                {What::closed_reused, "closed_reused"},
                                                {What::no_address, "no_address"},
                                                {What::no_time, "no_time"},
                                                {What::bad_argument, "bad_argument"},
                                                {What::flow_control, "flow_control"},
                                                {What::interrupted, "interrupted"},
                                                {What::cancelled, "cancelled"},
                                                {What::handed_off, "handed_off"}};
  for (const auto& [what, name] : kinds) {
    all.push_back(draft(std::string("observe ") + name, "fault_table",
                        std::string(name) + " changes a new broker, and an isolated one, as the table of ST-2 says", {"ST-2", "ST-4"},
                        {clock(1000), observed("a", 990, what), state(), failed("b", 990), clock(1010), observed("b", 1005, what), state()},
                        For::strict));
  }
  for (std::int32_t code : {core::kSystemError, core::kSystemBusy, core::kMessageIllegal, core::kServiceNotAvailable, core::kNoPermission,
                            core::kTopicNotExist, core::kInvalidParameter, core::kNoBuyerId, core::kNotInCurrentUnit, core::kFlowControl,
                            core::kGoAway, core::kRequestCodeNotSupported, 9999, -1}) {
    core::Observe named = std::get<core::Observe>(observed("b", 990, What::broker_error, code));
    named.explicit_queue = true;
    all.push_back(draft("observe error " + std::to_string(code), "fault_table",
                        "the code " + std::to_string(code) +
                            (code == core::kFlowControl
                                 ? " changes no fault item"
                                 : " isolates the broker if it is about its own state, and otherwise only shows that it is reachable"),
                        {"ST-2"},
                        {clock(1000), observed("a", 990, What::broker_error, code), Event(named), state(), failed("a", 990), clock(1005),
                         observed("a", 1001, What::broker_error, code), state()},
                        For::strict));
  }
  for (Millis waited : {0, 49, 549, 550, 999, 1000, 1001, 5000}) {
    core::Observe silent = std::get<core::Observe>(observed("a", 100000 - waited, What::silent));
    silent.cap = 1000;
    all.push_back(draft("silent for " + std::to_string(waited), "fault_table",
                        "silence of 1000 ms, the cap, or more counts as an error, and shorter silence counts as a latency", {"ST-2"},
                        {clock(100000), Event(silent), state()}, For::strict));
  }
}

/// Invalid ladders, and valid ones at the limits.
void odd_ladders(std::vector<Draft>& all) {
  constexpr std::int64_t kEnd = std::int64_t{1} << 61;
  const auto add = [&](const std::string& id, const std::string& why, core::Ladder ladder) {
    all.push_back(with_ladder(draft("ladder: " + id, "fault_table", why, {"FT-12", "FT-18"},
                                    {clock(100), observed("a", 50, core::What::silent), state()}, For::strict),
                              std::move(ladder)));
  };
  add("empty", "with an empty ladder no latency isolates a broker, but an error does", {{}, {}, 700});
  add("nothing isolates", "an error that earns 0 ms isolates nobody", {{}, {}, 0});
  add("latencies twice", "of two steps with the same latency the later one counts", {{10, 10}, {5, 700}, 900});
  add("one isolation less", "a ladder with fewer isolations than latencies is refused", {{10, 20}, {700}, 900});
  add("one isolation more", "a ladder with more isolations than latencies is refused", {{10}, {700, 800}, 900});
  add("descending", "a ladder with descending latencies is refused", {{20, 10}, {700, 800}, 900});
  add("negative latency", "a ladder with a negative latency is refused", {{-1}, {700}, 900});
  add("latency without end", "a ladder with a latency of 2^61 ms is refused", {{kEnd}, {700}, 900});
  add("negative isolation", "a ladder with a negative isolation is refused", {{10}, {-1}, 900});
  add("isolation without end", "an isolation of 2^61 ms is refused, because the end of the isolation could overflow", {{10}, {kEnd}, 900});
  add("longest isolation", "an isolation just below 2^61 ms is accepted", {{10}, {kEnd - 1}, 900});
  add("negative error", "a negative isolation for an error is refused", {{10}, {700}, -1});
  add("error without end", "an isolation of 2^61 ms for an error is refused", {{10}, {700}, kEnd});
}

}  // namespace

std::vector<Draft> fault_table_cases() {
  std::vector<Draft> all;
  ladders(all);
  odd_ladders(all);
  meetings(all);
  observations(all);
  for (Millis latency : {9, 10, 19, 20}) {
    all.push_back(
        with_ladder(draft("own ladder, latency " + std::to_string(latency), "fault_table", "a configured ladder replaces the default one",
                          {"FT-12"}, {clock(1000), answered("a", 1000 - latency), failed("b", 990), state()}, For::strict),
                    {{10, 20}, {0, 700}, 900}));
  }
  all.push_back(draft("flags given", "fault_table", "an update uses the flags that the event gives, whatever was observed",
                      {"FT-4", "FT-8"}, {clock(1000), observed("a", 990, core::What::cancelled), state()}, For::java));
  for (const auto& [now, why] : {std::pair(Millis{-1}, "below zero"), std::pair(Millis{1} << 61, "2^61 ms or later")}) {
    all.push_back(draft("clock " + std::to_string(now), "fault_table", std::string("the clock refuses a time that is ") + why, {"FT-9"},
                        {clock(5), clock(now), answered("a", 0), state()}, For::strict));
  }
  all.push_back(draft("sent out of range", "fault_table", "an observation of a request that was sent before time 0 is refused", {"FT-9"},
                      {clock(5), answered("a", -1), state()}, For::strict));
  return all;
}

}  // namespace sidestep::vectors
