// Known bugs of selection, and of counters that overflow.
#include "build.h"

namespace sidestep::vectors {

namespace {

/// A selection after a broker has refused the message. Java does not remember this.
Event refused_by(const std::string& broker, Event selection) {
  std::get<core::Select>(selection).refused.push_back(broker);
  return selection;
}

/// Two brokers, failures just before 100000 ms, and a cursor that leads to the first queue of a.
std::vector<Event> two_brokers(std::int32_t queues, std::vector<Event> failures) {
  std::vector<Event> events = {route({{"a", queues}, {"b", queues}}), clock(100000)};
  events.insert(events.end(), failures.begin(), failures.end());
  events.push_back(cursor(queues == 1 ? -1 : 0));
  return events;
}

Draft selecting(const std::string& id, std::vector<std::string> requirements,
                std::vector<Event> events) {
  return draft(id, "selection", "", std::move(requirements), std::move(events));
}

void of_the_last_broker(std::vector<Draft>& all) {
  all.push_back(selecting("retry-sticks-to-the-failed-broker", {"SE-8", "SE-17", "ST-14"},
                          then(two_brokers(2, {failed("a", 99990)}), {retry("a")})));
  all.push_back(selecting("retry-may-stay-on-the-last-broker", {"SE-8", "SE-17", "ST-14"},
                          then(two_brokers(2, {}), {retry("a")})));
  all.push_back(selecting(
      "fallback-picks-the-last-broker", {"SE-11", "SE-18", "ST-14"},
      then(two_brokers(1, {failed("a", 99990, true), failed("b", 99000, true)}), {retry("a")})));
  all.push_back([] {
    core::RouteData mapped = route_of({{"a", 2}, {"b", 2}});
    mapped.topic_queue_mapping = {
        {"a", {"a", "s", 1, 2, std::map<std::int32_t, std::int32_t>{{0, 0}, {1, 1}}}}};
    return selecting("static-topic-retries-the-same-queue", {"QL-7", "SE-8", "SE-17", "ST-15"},
                     {route(mapped), cursor(0), select(), entropy({0}), retry("__syslo__s")});
  }());
  all.push_back(selecting(
      "third-attempt-returns-to-the-first-broker", {"SE-8", "SE-17", "ST-14"},
      {route({{"a", 1}, {"b", 1}, {"c", 1}}), cursor(2), entropy({2}), retry("b", {"a", "b"})}));
  all.push_back(selecting("isolated-broker-preferred-to-the-last",
                          {"SE-8", "SE-17", "SE-18", "ST-14"},
                          then(two_brokers(2, {answered("a", 99990), failed("b", 99900, true)}),
                               {entropy({1}), refused_by("b", retry("a", {"b", "a"}))})));
}

void of_the_fallback(std::vector<Draft>& all) {
  all.push_back(selecting(
      "shared-list-entry-rewritten", {"SE-12", "SE-14", "SE-18", "ST-14"},
      then(two_brokers(2, {failed("a", 99990), failed("b", 99980)}), {select(), state()})));
  all.push_back(selecting(
      "queue-ids-lost-on-a-single-broker", {"SE-8", "SE-12", "SE-17", "ST-14"},
      {route({{"a", 3}}), clock(100000), answered("a", 99990), cursor(0), retry("a"), state()}));
  all.push_back(selecting("one-queue-of-three-is-used", {"SE-7", "SE-18", "ST-15"},
                          {route({{"a", 3}}), clock(100000), failed("a", 99990), cursor(0),
                           select(), select(), select()}));
  all.push_back(selecting("isolation-erased-by-another-topic", {"SE-15", "SE-18", "ST-14"},
                          then(two_brokers(2, {failed("a", 99000), failed("b", 99000),
                                               failed("of-another-topic", 99990)}),
                               {select(), state()})));
  all.push_back(selecting("broker-without-a-master-chosen", {"SE-11", "SE-13", "SE-18", "ST-14"},
                          {route({{"a", 1}, {"b", 4, 6, false}}), clock(100000),
                           answered("a", 85000), answered("b", 97000), select()}));
  all.push_back(selecting("read-only-broker-chosen", {"QL-10", "SE-11", "SE-18", "SE-22", "ST-14"},
                          {route({{"a", 1}, {"b", 4, 4}}), clock(100000), answered("a", 85000),
                           answered("b", 97000), select()}));
  const std::vector<Event> empty = {route({{"a", 0}}), clock(100000), failed("a", 99990),
                                    cursor(5),         select(),      state()};
  all.push_back(selecting("empty-list-is-a-fault", {"SE-4", "ST-14"}, empty));
  all.push_back(selecting("empty-list-erases-an-isolation", {"SE-4", "SE-15", "ST-14"}, empty));
}

/// The same events twice, with the brokers a and b, then Z and c. Sorted by name, a is before b and
/// Z before c. But Java's fault table has Z after c.
Draft of_names() {
  const auto both_isolated = [](const std::string& topic, const std::string& first,
                                const std::string& second) {
    return std::vector<Event>{route({{first, 1}, {second, 1}}, topic),
                              failed(first, 99990),
                              failed(second, 99990),
                              cursor(0, topic),
                              pick_cursor(0),
                              select(topic)};
  };
  std::vector<Event> events = then({clock(100000)}, both_isolated("T", "a", "b"));
  events = then(std::move(events), {remove("a"), remove("b")});
  events = then(std::move(events), both_isolated("U", "Z", "c"));
  return selecting("names-decide-among-equals", {"FT-22", "SE-11", "SE-18", "ST-14"}, events);
}

void of_fairness(std::vector<Draft>& all) {
  const std::vector<Event> eight(8, select());
  const std::vector<Event> eight_retries(8, retry("a"));
  all.push_back(selecting("one-queue-replaces-an-isolated-broker", {"SE-7", "SE-17", "ST-15"},
                          then(two_brokers(4, {failed("a", 99900)}), eight)));
  all.push_back(switched_off(selecting("one-queue-takes-all-retries", {"SE-6", "ST-15"},
                                       then(two_brokers(4, {}), eight_retries))));
  std::vector<Event> retries = {route({{"a", 2}, {"b", 2}, {"c", 2}}), clock(100000),
                                failed("a", 99990), cursor(0)};
  for (std::int32_t i = 0; i < 12; ++i)
    retries = then(std::move(retries), {entropy({i}), retry("a")});
  all.push_back(
      selecting("most-retries-go-to-the-next-broker", {"SE-8", "SE-17", "ST-15"}, retries));
}

}  // namespace

std::vector<Draft> selection_bugs() {
  std::vector<Draft> all;
  of_the_last_broker(all);
  of_the_fallback(all);
  of_fairness(all);
  all.push_back(of_names());
  return all;
}

std::vector<Draft> overflow_bugs() {
  const std::vector<Event> three = {route({{"a", 1}, {"b", 1}, {"c", 1}}), clock(100000)};
  std::vector<Draft> all;
  std::vector<Event> walk = {route({{"a", 8}}), cursor(kMax - 1)};
  walk.insert(walk.end(), 6, select());
  all.push_back(draft("stuck-on-two-queues", "index", "",
                      {"IX-2", "IX-3", "IX-4", "IX-5", "IX-6", "ST-13"}, walk));
  all.push_back(
      draft("negative-queue-id", "index", "", {"SE-11", "SE-13", "SE-17", "ST-13"},
            {route({{"a", 3}}), clock(100000), failed("a", 99990), cursor(kMax - 2), select()}));
  std::vector<Event> six = {clock(100000)};
  for (const char* name : {"a", "b", "c", "d", "e", "f"}) six.push_back(answered(name, 99990));
  all.push_back(draft("negative-index-of-pick", "pick", "", {"FT-23", "FT-24", "FT-25", "ST-14"},
                      then(six, {pick_cursor(kMax), pick()})));
  all.push_back(draft("available-broker-missed-at-the-wrap", "selection", "",
                      {"IX-7", "SE-7", "SE-10", "SE-17", "ST-14"},
                      then(three, {failed("a", 99000), failed("b", 99500), cursor(kMax - 1),
                                   select()})));  // chosen by the fallback
  all.push_back(draft("negative-position-at-the-wrap", "selection", "",
                      {"IX-7", "SE-7", "SE-10", "SE-17", "ST-14"},
                      then(three, {failed("a", 99000), failed("b", 99500), cursor(kMax - 1),
                                   select()})));  // the next in turn
  all.push_back(draft(
      "isolated-broker-chosen-at-the-wrap", "selection", "", {"SE-7", "SE-17", "SE-18", "ST-14"},
      then(three, {failed("a", 99900), failed("b", 99900, true), cursor(kMax - 2), select()})));
  const auto a_round = [&](const std::string& id) {
    return draft(id, "index", "", {"IX-2", "IX-3", "IX-4", "IX-5", "IX-6", "ST-13"},
                 {three[0], cursor(kMax - 2), select(), select(), select()});
  };
  all.push_back(switched_off(a_round("turns-lost-at-the-wrap")));
  all.push_back(a_round("turns-lost-at-the-wrap"));
  return all;
}

}  // namespace sidestep::vectors
