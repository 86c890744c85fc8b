// Known bugs of fault table, detector and route refresh.
#include "build.h"

namespace sidestep::vectors {

namespace {

/// A probe of broker a that got no answer within a second. Java keeps the item's flag.
Event unanswered_probe(Millis sent, bool flag) {
  auto e = std::get<core::Observe>(observed("a", sent, core::ObservationKind::silent));
  e.isolation = false;
  e.reachable = flag;
  return e;
}

/// Brokers a and b fail at 1000 ms. The detector probes them at 4000 and gives up at 5000.
std::vector<Event> probed_in_vain(bool reachable) {
  return {route({{"a", 2}, {"b", 2}}),
          clock(1000),
          failed("a", 990, reachable),
          failed("b", 990, true),
          clock(4000),
          detect({"a", "b"}, {"b"}),
          clock(5000),
          unanswered_probe(4000, reachable)};
}

}  // namespace

std::vector<Draft> health_bugs() {
  std::vector<Draft> all;
  const std::vector<Event> two = {route({{"a", 2}, {"b", 2}}), clock(1000)};
  Draft excluded = draft("excluded-permanently", "fault_table", "", {"FT-9", "FT-10", "ST-10"},
                         then(two, {failed("a", 990), clock(1000000000000), cursor(0), select()}));
  // an isolation of strict also lasts for some selections
  excluded.strict_events = then(excluded.c.events, {select(), select()});
  all.push_back(excluded);
  all.push_back(with_answers_for_strict(
      with_detector(draft("dead-broker-back-after-ten-seconds", "detector", "",
                          {"FT-9", "FT-10", "DT-1", "DT-4", "ST-9"},
                          then(probed_in_vain(false), {clock(11500), cursor(0), select()})))));
  all.push_back(draft(
      "one-bad-message-isolates-the-broker", "fault_table", "", {"FT-6", "FT-7", "ST-2"},
      then(two, {observed("a", 990, core::ObservationKind::broker_error, core::kMessageIllegal),
                 cursor(0), select()})));
  all.push_back(with_answers_for_strict(with_detector(draft(
      "detector-never-says-unreachable", "detector", "", {"FT-9", "DT-1", "DT-4", "ST-2", "ST-14"},
      then(probed_in_vain(true), {cursor(0), select()})))));
  core::Observe by_the_row;
  by_the_row.broker = "a";
  by_the_row.sent = 900;
  by_the_row.what = core::ObservationKind::send_failed;
  all.push_back(with_answers_for_strict(with_detector(
      draft("detector-switch-has-no-effect", "send_loop", "", {"FT-8", "ST-2", "SE-11", "ST-14"},
            then(two, {Event(by_the_row), failed("b", 990, true), cursor(0), select()})))));
  core::RouteData moved = route_of({{"a", 3}});
  (*(*moved.broker_datas)[0].broker_addrs)[0] = "127.0.0.1:10921";
  all.push_back(draft("new-address-restarts-the-rotation", "route", "", {"RT-6"},
                      {route({{"a", 3}}), cursor(1), select(), route(moved), select()}));
  all.push_back(draft("empty-list-counts-as-a-change", "route", "", {"RT-6"},
                      {route({{"a", 0}}), route({{"a", 0}})}));
  core::RouteData mapped = route_of({{"a", 2}});
  mapped.topic_queue_mapping = {
      {"a", {"a", std::nullopt, 1, 2, std::map<std::int32_t, std::int32_t>{{0, 0}, {1, 1}}}}};
  all.push_back(draft("mapping-without-a-scope-empties-the-list", "route", "",
                      {"QL-5", "QL-8", "QL-9"}, {route(mapped)}));
  core::RouteData bare = route_of({{"a", 2}});
  bare.queue_datas.reset();
  all.push_back(draft("missing-queue-data-are-a-null-error", "route", "", {"RT-7"}, {route(bare)}));
  return all;
}

}  // namespace sidestep::vectors
