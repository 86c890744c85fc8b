// Fault table: time 0, observations earlier than their request, configured ladders, and clocks that were set back.
#include "build.h"
#include "core/rule/fault_table.h"

namespace sidestep::vectors {

namespace {

using core::What;

Event silent(const std::string& broker, Millis sent, Millis cap) {
  core::Observe e = std::get<core::Observe>(observed(broker, sent, What::silent));
  e.cap = cap;
  return e;
}

void moments(std::vector<Draft>& all) {
  all.push_back(draft("blamed at zero", "fault_table", "a blame at time 0 counts like any other", {"FT-4", "ST-2", "ST-4", "FT-15"},
                      {failed("a", 0), state(), answered("a", 0), state(), clock(5), answered("a", 1), state()}));
  all.push_back(draft("clock set back, far", "fault_table",
                      "an observation long before its request counts as latency 0, because the clock was set back", {"FT-1", "ST-1"},
                      {clock(100), answered("a", 5000), silent("b", 5000, 1000), state()}, For::strict));
  all.push_back(draft("clock set back, cap 0", "fault_table", "silence of 0 ms counts as an error if the cap is 0", {"ST-2", "ST-1"},
                      {clock(100), silent("a", 700, 0), state()}, For::strict));
  all.push_back(with_ladder(draft("clock set back, first step 0", "fault_table", "a latency of 0 earns the isolation of a step at 0",
                                  {"FT-12", "ST-1"}, {clock(100), answered("a", 700), state()}, For::strict),
                            {{0, 20}, {5, 700}, 900}));
}

void ladder_edges(std::vector<Draft>& all) {
  const core::Ladder at_once{{10, 20}, {300, 700}, 900};
  for (const Millis latency : {9, 10, 19, 20}) {
    all.push_back(with_ladder(draft("first step isolates, latency " + std::to_string(latency), "fault_table",
                                    "a latency below the first step isolates nobody, even if the first step does", {"FT-1", "FT-12"},
                                    {clock(1000), answered("a", 1000 - latency), silent("b", 1000 - latency, 1000), state()}, For::strict),
                              at_once));
  }
  // With this ladder an error earns no isolation: it only sets the reachable flag.
  const core::Ladder forgiving{{10, 20}, {0, 700}, 0};
  const auto add = [&](const std::string& id, const std::string& why, std::vector<Event> events) {
    all.push_back(with_ladder(draft(id, "fault_table", why, {"ST-2", "FT-12", "ST-4"}, std::move(events), For::strict), forgiving));
  };
  const auto seen = [&](const std::string& broker, What what) {
    return observed(broker, 995, what, what == What::broker_error ? core::kServiceNotAvailable : 0);
  };
  for (const auto& [what, name] : {std::pair(What::connect_refused, "connect_refused"), std::pair(What::broker_error, "broker_error")}) {
    add(std::string("errors earn nothing, ") + name,
        "if errors earn no isolation, an error sets the reachable flag but neither starts nor ends an isolation",
        {clock(990), answered("b", 900), clock(1000), seen("a", what), seen("b", what), state()});
  }
  add("errors earn nothing, silent",
      "if errors earn no isolation, silence as long as the cap changes nothing, and shorter silence counts by the ladder",
      {clock(990), answered("b", 900), clock(1000), silent("a", 900, 100), silent("b", 995, 5), silent("c", 900, 101),
       silent("d", 995, 100), state()});
  add("errors earn nothing, unreachable", "silence that earns no isolation leaves the reachable flag as it was, and an answer sets it",
      {clock(1000), seen("a", What::connect_refused), silent("a", 900, 100), state(), answered("a", 995), state()});
}

void clocks(std::vector<Draft>& all) {
  all.push_back(with_detector(draft("clock set back, next check", "detector",
                                    "after the clock was set back, no check is due before its old time", {"DT-1", "DT-2", "DT-4", "DT-6"},
                                    {clock(1000), failed("a", 900), failed("b", 900, true), detect({"a", "b"}), clock(500),
                                     detect({"a", "b"}, {"a", "b"}), state(), clock(3000), detect({"a", "b"}, {"a", "b"}), state()})));
  core::Observe probed = std::get<core::Observe>(observed("a", 1000, What::connect_refused));
  probed.probe = true;
  all.push_back(draft(
      "clock set back during a probe", "detector", "the next probe starts only after a pause, even if the clock was set back",
      {"DT-7", "DT-8"},
      {clock(1000), failed("a", 900), detect({"a"}), clock(2000), Event(probed), state(), clock(5000), detect({"a"}), clock(1000),
       Event(probed), state(), clock(999 + core::kProbePause), detect({"a"}), clock(1000 + core::kProbePause), detect({"a"}), state()},
      For::strict));
}

/// Updates with only one of the two flags.
void half_given(std::vector<Draft>& all) {
  for (const bool reachable : {true, false}) {
    for (const auto& [what, name] : {std::pair(What::answer, "answer"), std::pair(What::broker_error, "broker_error"),
                                     std::pair(What::connect_refused, "connect_refused"), std::pair(What::cancelled, "cancelled")}) {
      core::Observe e;
      e.broker = "a";
      e.sent = 9900;
      e.what = what;
      e.reachable = reachable;
      core::Observe named = e;
      named.broker = "b";
      named.explicit_queue = true;
      core::Observe isolating = e;
      isolating.broker = "c";
      isolating.isolation = true;
      isolating.reachable.reset();
      all.push_back(draft(std::string("only reachable ") + (reachable ? "true, " : "false, ") + name, "send_loop",
                          "a missing flag has the value that the send loop gives to this observation", {"SL-50", "SL-53"},
                          {clock(10000), Event(e), Event(named), Event(isolating), state()}, For::java));
    }
  }
}

}  // namespace

std::vector<Draft> fault_table_edge_cases() {
  std::vector<Draft> all;
  moments(all);
  ladder_edges(all);
  return all;
}

std::vector<Draft> detector_edge_cases() {
  std::vector<Draft> all;
  clocks(all);
  return all;
}

std::vector<Draft> booking_edge_cases() {
  std::vector<Draft> all;
  half_given(all);
  return all;
}

}  // namespace sidestep::vectors
