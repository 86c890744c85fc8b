// Public reports about the fault table and the detector.
#include "report_cases.h"

namespace sidestep::vectors {

namespace {

Event two() { return route({{"a", 2}, {"b", 2}}); }
core::Outcome two_out() { return published({{"a", 2}, {"b", 2}}); }

void isolation(std::vector<Draft>& all) {
  all.push_back(report("C30", "apache/rocketmq#7812", "fault_table",
                       "without a detector a broker is chosen again once its isolation is over",
                       {"FT-9", "FT-10", "ST-10"},
                       {{two(), two_out()},
                        clock(1000),
                        failed("a", 990),
                        cursor(0),
                        {select(), q("b", 0)},
                        cursor(0),
                        clock(10999),
                        {select(), q("b", 0)},
                        cursor(0),
                        clock(11000),
                        {select(), q("a", 0)}}));
  all.push_back(
      report("C35", "apache/rocketmq: DefaultMQProducerImpl", "fault_table",
             "the code 13 is about the message, so that the broker stays available",
             {"FT-6", "FT-7", "ST-2"},
             {{route({{"a", 2}, {"b", 2}}, "U"), two_out()},
              clock(1000),
              observed("a", 990, core::ObservationKind::broker_error, core::kMessageIllegal),
              cursor(0, "U"),
              {select("U"), q("a", 0)}}));
  // Two misreadings are possible: that every item in the table isolates its broker, or that a
  // successful send never does.
  all.push_back(report("C36", "stackoverflow 61515065", "fault_table",
                       "in Java an answer after 600 ms isolates the broker, and one after 40 ms "
                       "does not; strict waits for a second slow answer",
                       {"FT-2", "FT-3", "ST-4"},
                       {{two(), two_out()},
                        clock(1000),
                        answered("a", 400),
                        answered("b", 960),
                        cursor(0),
                        {select(), q("a", 0)},
                        clock(2999),
                        cursor(0),
                        {select(), q("a", 0)},
                        clock(3000),
                        cursor(0),
                        {select(), q("a", 0)}}));
  all.push_back(report(
      "C47", "apache/rocketmq-clients: 5758a561", "fault_table",
      "a broker is isolated right after a failure, and available again after the first quick "
      "answer",
      {"FT-6", "FT-7", "ST-4"},
      {{two(), two_out()},
       clock(1000),
       failed("a", 990),
       cursor(0),
       {select(), q("b", 0)},
       clock(2000),
       answered("a", 1990),
       cursor(0),
       {select(), q("a", 0)}}));
}

/// When a probe fails, Java's detector leaves the item as it was. An update without isolation does
/// the same for a reachable broker.
Event probed(const std::string& broker, Millis sent, core::ObservationKind what) {
  core::Observe e = std::get<core::Observe>(observed(broker, sent, what));
  e.isolation = false;
  e.reachable = true;
  return e;
}

void detector(std::vector<Draft>& all) {
  const core::Outcome nothing_probed = core::Detected{};
  all.push_back(with_answers_for_strict(
      with_detector(report("C31", "apache/rocketmq#11146", "fault_table",
                           "a broker that refuses a connection is avoided until it answers again; "
                           "a failed probe of Java changes nothing",
                           {"DT-1", "DT-4", "ST-2"},
                           {{two(), two_out()},
                            clock(1000),
                            failed("a", 990, true),
                            failed("b", 980, true),
                            clock(1700),
                            {detect({"a", "b"}, {"b"}), nothing_probed},
                            probed("a", 1690, core::ObservationKind::connect_refused),
                            cursor(0),
                            {select(), q("b", 0)},
                            clock(1800),
                            probed("a", 1790, core::ObservationKind::answer),
                            cursor(0),
                            {select(), q("a", 0)}}))));
}

/// Both sides of each step of Java's current latency table: the broker is isolated until 1 ms
/// before the end, and available at the end.
void latency_table(std::vector<Draft>& all) {
  const auto around_the_end = [](const Event& seen, Millis isolation) {
    Steps story = {two(), clock(100000), seen};
    if (isolation > 0)
      story = in_order({story, {clock(100000 + isolation - 1), cursor(0), {select(), q("a", 0)}}});
    return in_order({story, {clock(100000 + isolation), cursor(0), {select(), q("a", 0)}}});
  };
  const std::pair<Millis, Millis> steps[] = {
      {49, 0},      {50, 0},       {99, 0},        {100, 0},      {549, 0},
      {550, 2000},  {1799, 2000},  {1800, 5000},   {2999, 5000},  {3000, 6000},
      {4999, 6000}, {5000, 10000}, {14999, 10000}, {15000, 30000}};
  for (const auto& [latency, isolation] : steps) {
    all.push_back(report("C32 " + std::to_string(latency), "apache/rocketmq#6568", "fault_table",
                         "in Java a latency isolates the broker for as long as its step of the "
                         "latency table says; in strict one slow answer does not",
                         {"FT-2", "FT-3", "ST-4"},
                         around_the_end(answered("a", 100000 - latency), isolation)));
  }
  const Event error = failed("a", 99990, true);
  all.push_back(with_java_events(
      report("C32 error", "apache/rocketmq#6568", "fault_table",
             "an error isolates the broker for seconds, not for ten minutes as up to 5.1.3",
             {"FT-2", "FT-3", "ST-9"},
             in_order({{two(), clock(100000), error, cursor(0)},
                       repeated(5, {{select(), q("b", 0)}, {select(), q("b", 1)}}),
                       {clock(111000), {select(), q("a", 0)}}})),
      {two(), clock(100000), error, clock(109999), cursor(0), select(), clock(110000), cursor(0),
       select()}));
}

}  // namespace

void add_fault_table_reports(std::vector<Draft>& all) {
  isolation(all);
  detector(all);
  latency_table(all);
}

void add_pick_reports(std::vector<Draft>& all) {
  const core::Outcome best = core::Picked{"a"};
  all.push_back(report("C37", "apache/rocketmq#3391", "pick",
                       "up to 5.1.3 pick takes turns among the better half of the items, not the "
                       "best one each time; strict has no pick",
                       {"FT-23", "FT-25", "ST-14"},
                       {clock(1000),
                        answered("a", 999),
                        answered("b", 998),
                        answered("c", 950),
                        answered("d", 900),
                        pick_cursor(0),
                        {pick(), kNone},
                        {pick(), kNone},
                        {pick(), kNone}}));
  all.push_back(report("C38", "apache/rocketmq#3985", "pick",
                       "up to 5.1.3 pick takes turns among two of four equal items",
                       {"FT-22", "FT-23", "FT-25", "ST-14"},
                       {clock(1000),
                        answered("a", 990),
                        answered("b", 990),
                        answered("c", 990),
                        answered("d", 990),
                        pick_cursor(0),
                        shuffle({"d", "c"}),
                        {pick(), kNone},
                        {pick(), kNone},
                        {pick(), kNone}}));
  // x: latency 100, out for 600 s. y: latency 2000, out for 120 s.
  all.push_back(
      report("C39", "apache/rocketmq#5197", "pick",
             "up to 5.1.3 pick compares latencies before it compares the ends of the isolations",
             {"FT-21", "FT-25", "ST-14"},
             {clock(100000), failed("x", 99900), answered("y", 98000), {pick(), kNone}}));
}

}  // namespace sidestep::vectors
