// Public reports about the index.
#include "report_cases.h"

namespace sidestep::vectors {

void add_index_reports(std::vector<Draft>& all) {
  const core::Outcome negative = core::Fault{core::FaultKind::index, "", std::nullopt};
  // MAX - 1 mod 8 = 6
  Steps wrap = {{route({{"a", 8}}), published({{"a", 8}})}, cursor(kMax - 1)};
  for (std::int32_t i = 0; i < 20; ++i) wrap.push_back({select(), q("a", (6 + i) % 8)});
  all.push_back(
      report("C22", "apache/rocketmq#2783", "index",
             "when the counter passes its largest value, all eight queues still take turns",
             {"IX-2", "IX-3", "IX-4", "IX-5", "IX-6", "ST-13"}, wrap));
  for (std::int32_t n : {3, 5, 7}) {  // of one queue there is only one position
    const std::int32_t first = kMax % n;
    Steps story = {{route({{"a", n}}), published({{"a", n}})}, cursor(kMax)};
    for (std::int32_t i = 0; i < 3; ++i) story.push_back({select(), q("a", (first + i) % n)});
    all.push_back(
        report("C23 n=" + std::to_string(n), "apache/rocketmq#4349", "index",
               "a position is never negative, even when the counter passes its largest value",
               {"IX-5", "IX-7", "ST-13"}, story));
  }
  all.push_back(
      report("C23 queue id", "apache/rocketmq#4349", "index",
             "a queue id is never negative, even when the counter passes its largest value",
             {"SE-11", "SE-13", "SE-17", "ST-13"},
             {{route({{"a", 3}}), published({{"a", 3}})},
              clock(1000),
              failed("a", 990),
              cursor(kMax - 2),  // MAX - 2 mod 3 = 2
              {select(), q("a", 2)},
              {select(), q("a", 0)}}));
  // MAX mod 3 = 1 is the position of b, and 0 that of a. So a copy of the index that is stepped
  // beyond MAX never comes to c.
  // b has the better item, so that a plain selection and a pick have different results.
  all.push_back(
      report("C24", "apache/rocketmq#5716", "index",
             "the only available broker is chosen, even when the counter passes its largest value",
             {"IX-7", "SE-10", "ST-14"},
             {{route({{"a", 1}, {"b", 1}, {"c", 1}}), published({{"a", 1}, {"b", 1}, {"c", 1}})},
              clock(100000),
              failed("a", 99000),
              failed("b", 99500),
              cursor(kMax - 1),
              {select(), q("c", 0)},
              {select(), q("c", 0)}}));
  all.push_back(report("C25", "apache/rocketmq-client-go: internal/route.go", "index",
                       "selections go on in turn when the counter passes its largest value",
                       {"IX-7", "ST-13"},
                       {{route({{"a", 4}}), published({{"a", 4}})},
                        cursor(kMax),
                        {select(), q("a", 3)},
                        {select(), q("a", 0)}}));
  // Equal routes, and routes that differ in one address. In Java a new address is a change and
  // starts a new counter.
  core::RouteData moved = route_of({{"a", 3}});
  (*(*moved.broker_datas)[0].broker_addrs)[0] = "127.0.0.1:10921";
  Steps kept = {{route({{"a", 3}}), published({{"a", 3}})}, cursor(1)};
  for (std::int32_t i = 0; i < 6; ++i) {
    kept.push_back({i < 3 ? route({{"a", 3}}) : route(i % 2 == 0 ? route_of({{"a", 3}}) : moved),
                    published({{"a", 3}}, false, false)});
    kept.push_back({select(), q("a", (1 + i) % 3)});
  }
  const core::Outcome restarted = published({{"a", 3}}, false, true);
  all.push_back(
      report("C28", "mxsm/rocketmq-rust: thread_local_index.rs", "index",
             "a refresh that changes no queue keeps the cursor, even if an address changed",
             {"RT-6"}, kept));
}

}  // namespace sidestep::vectors
