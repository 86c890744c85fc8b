// Public reports about selection.
#include "report_cases.h"

namespace sidestep::vectors {

namespace {

void retries(std::vector<Draft>& all) {
  all.push_back(report("C01", "apache/rocketmq#1576", "selection",
                       "a retry must leave the broker that just failed", {"SE-8", "SE-17", "ST-14"},
                       {{route({{"a", 2}, {"b", 2}}), published({{"a", 2}, {"b", 2}})},
                        cursor(0),
                        {retry("a"), q("b", 0)},
                        {retry("a"), q("b", 1)}}));
  all.push_back(switched_off(
      report("C02", "apache/rocketmq#1136", "selection",
             "three attempts of a send go to three different brokers", {"SE-6", "ST-14"},
             {{route({{"a", 8}, {"b", 8}, {"c", 8}}), published({{"a", 8}, {"b", 8}, {"c", 8}})},
              cursor(0),
              {select(), q("a", 0)},
              {retry("a", {"a"}), q("b", 0)},
              {retry("b", {"a", "b"}), q("c", 0)}})));
  all.push_back(report("C10", "hooligan520/rocketmq-client4cpp-linux#1", "selection",
                       "with a single broker a retry takes the next queue of this broker",
                       {"SE-8", "SE-18", "ST-14", "ST-15"},
                       {{route({{"a", 4}}), published({{"a", 4}})},
                        cursor(0),
                        {select(), q("a", 0)},
                        {retry("a"), q("a", 1)},
                        {retry("a"), q("a", 2)}}));
  // Round robin that ignores the last broker would go on with the next queue of a.
  all.push_back(report("C11", "apache/rocketmq-client-go#736", "selection",
                       "a retry leaves the broker that is down, and later sends avoid it, too",
                       {"SE-8", "SE-17", "ST-14"},
                       {{route({{"a", 3}, {"b", 3}}), published({{"a", 3}, {"b", 3}})},
                        clock(1000),
                        cursor(0),
                        {select(), q("a", 0)},
                        failed("a", 990),
                        {retry("a"), q("b", 0)},
                        {select(), q("b", 1)},
                        {select(), q("b", 2)}}));
  all.push_back(report("C16", "apache/rocketmq-client-go: producer/selector.go", "selection",
                       "a new producer starts at a random queue, not always at queue 0",
                       {"IX-2", "IX-3", "IX-4", "IX-5", "IX-6", "ST-13", "ST-12"},
                       {{route({{"a", 4}, {"b", 4}}), published({{"a", 4}, {"b", 4}})},
                        entropy({13}),
                        {select(), q("b", 2)},
                        {select(), q("a", 3)}}));
}

void isolated(std::vector<Draft>& all) {
  Steps skew = {{route({{"a", 3}, {"b", 3}}), published({{"a", 3}, {"b", 3}})},
                clock(100000),
                failed("b", 99000),
                cursor(0)};
  skew = in_order(
      {skew, repeated(3, {{select(), q("a", 0)}, {select(), q("a", 1)}, {select(), q("a", 2)}})});
  all.push_back(
      report("C03", "apache/rocketmq#5672", "selection",
             "if one of two brokers is isolated, the queues of the other take equal turns",
             {"SE-7", "SE-17", "ST-15"}, skew));
  all.push_back(report(
      "C04", "apache/rocketmq#7779", "selection",
      "if every broker has failed, the queue list stays as it was and each queue takes its turn",
      {"SE-2", "SE-12", "ST-7"},
      {{route({{"a", 2}, {"b", 2}}), published({{"a", 2}, {"b", 2}})},
       clock(100000),
       failed("a", 99000),
       failed("b", 98000),
       cursor(0),
       {select(), q("a", 0)},
       {select(), q("b", 0)},
       {select(), q("a", 1)},
       {select(), q("b", 1)},
       {route({{"a", 2}, {"b", 2}}), published({{"a", 2}, {"b", 2}}, false, false)}}));
  all.push_back(report("C06", "apache/rocketmq#7713", "selection",
                       "a read-only broker is never chosen, whatever its fault item says",
                       {"SE-22", "QL-10", "ST-14"},
                       {{route({{"a", 4, 4}, {"b", 2}}), published({{"b", 2}})},
                        clock(100000),
                        failed("a", 99990),
                        failed("b", 99000),
                        cursor(0),
                        {select(), q("b", 0)},
                        {select(), q("b", 1)},
                        {select(), q("b", 0)}}));
  // c has the best item of the fault table. a has none, so that a pick from the table gives c.
  all.push_back(with_answers_for_strict(
      report("C07", "apache/rocketmq#4139", "selection",
             "a retry takes the broker that is only slow, and not the dead one",
             {"SE-8", "SE-11", "SE-18", "ST-14"},
             {{route({{"a", 1}, {"b", 1}, {"c", 1}}), published({{"a", 1}, {"b", 1}, {"c", 1}})},
              clock(100000),
              failed("b", 99000, true),
              failed("c", 99500),
              cursor(0),
              {retry("a"), q("b", 0)}})));
  // The dead broker a has the lower latency. Without the reachable flag it looks better than b.
  Steps reach = {{route({{"a", 1}, {"b", 1}}), published({{"a", 1}, {"b", 1}})},
                 clock(100000),
                 failed("a", 99500),
                 failed("b", 99000, true),
                 cursor(0)};
  for (int i = 0; i < 6; ++i) reach.push_back({select(), q("b", 0)});
  all.push_back(with_answers_for_strict(
      report("C08", "apache/rocketmq#6567", "selection",
             "of a slow and a dead broker, the slow one is chosen every time",
             {"SE-11", "SE-18", "ST-14"}, reach)));
  all.push_back(
      report("C41", "apache/rocketmq#1938", "selection",
             "a selection never ends the isolation of a broker that belongs to another topic only",
             {"SE-15", "SE-2"},
             {{route({{"a", 2}, {"b", 2}}), published({{"a", 2}, {"b", 2}})},
              {route({{"x", 2}, {"y", 2}}, "U"), published({{"x", 2}, {"y", 2}})},
              clock(100000),
              failed("x", 99990),
              failed("a", 99000),
              failed("b", 99000),
              cursor(0),
              {select(), q("a", 0)},
              cursor(0, "U"),
              {select("U"), q("y", 0)}}));
}

}  // namespace

void add_selection_reports(std::vector<Draft>& all) {
  retries(all);
  isolated(all);
}

}  // namespace sidestep::vectors
