// Known defects of selection, and of counters that overflow.
#include <algorithm>
#include <set>

#include "counterexample.h"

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

bool list_was_rewritten(const Outcomes& outcomes) {
  const auto* published = std::get_if<core::Published>(&outcomes.front());
  const core::Snapshot state = last_state(outcomes);
  return published != nullptr && state.topics.contains("T") &&
         state.topics.at("T").queues != published->queues;
}

std::size_t most_of_one_queue(const Outcomes& outcomes) {
  const std::vector<core::QueueName> queues = queues_of(outcomes);
  std::size_t most = 0;
  for (const core::QueueName& queue : queues)
    most = std::max(most, static_cast<std::size_t>(std::ranges::count(queues, queue)));
  return most;
}

void of_the_last_broker(std::vector<Counterexample>& all) {
  all.push_back({selecting("retry-sticks-to-the-failed-broker", {"SE-8", "SE-17", "ST-14"},
                           then(two_brokers(2, {failed("a", 99990)}), {retry("a")})),
                 goes_to("a", 4)});
  all.push_back({selecting("retry-may-stay-on-the-last-broker", {"SE-8", "SE-17", "ST-14"},
                           then(two_brokers(2, {}), {retry("a")})),
                 goes_to("a", 3)});
  all.push_back(
      {selecting("fallback-picks-the-last-broker", {"SE-11", "SE-18", "ST-14"},
                 then(two_brokers(1, {failed("a", 99990, true), failed("b", 99000, true)}),
                      {retry("a")})),
       goes_to("a", 5)});
  all.push_back(
      {[] {
         core::RouteData mapped = route_of({{"a", 2}, {"b", 2}});
         mapped.topic_queue_mapping = {
             {"a", {"a", "s", 1, 2, std::map<std::int32_t, std::int32_t>{{0, 0}, {1, 1}}}}};
         return selecting("static-topic-retries-the-same-queue", {"QL-7", "SE-8", "SE-17", "ST-15"},
                          {route(mapped), cursor(0), select(), entropy({0}), retry("__syslo__s")});
       }(),
       [](const Outcomes& o) { return queue_at(o, 2) == queue_at(o, 4); }});
  all.push_back({selecting("third-attempt-returns-to-the-first-broker", {"SE-8", "SE-17", "ST-14"},
                           {route({{"a", 1}, {"b", 1}, {"c", 1}}), cursor(2), entropy({2}),
                            retry("b", {"a", "b"})}),
                 goes_past("c", 3)});
  all.push_back(
      {selecting("isolated-broker-preferred-to-the-last", {"SE-8", "SE-17", "SE-18", "ST-14"},
                 then(two_brokers(2, {answered("a", 99990), failed("b", 99900, true)}),
                      {entropy({1}), refused_by("b", retry("a", {"b", "a"}))})),
       goes_to("b", 6)});
}

void of_the_fallback(std::vector<Counterexample>& all) {
  all.push_back({selecting("shared-list-entry-rewritten", {"SE-12", "SE-14", "SE-18", "ST-14"},
                           then(two_brokers(2, {failed("a", 99990), failed("b", 99980)}),
                                {select(), state()})),
                 list_was_rewritten});
  all.push_back({selecting("queue-ids-lost-on-a-single-broker", {"SE-8", "SE-12", "SE-17", "ST-14"},
                           {route({{"a", 3}}), clock(100000), answered("a", 99990), cursor(0),
                            retry("a"), state()}),
                 list_was_rewritten});
  all.push_back({selecting("one-queue-of-three-is-used", {"SE-7", "SE-18", "ST-15"},
                           {route({{"a", 3}}), clock(100000), failed("a", 99990), cursor(0),
                            select(), select(), select()}),
                 [](const Outcomes& o) { return most_of_one_queue(o) == 3; }});
  all.push_back(
      {selecting("isolation-erased-by-another-topic", {"SE-15", "SE-18", "ST-14"},
                 then(two_brokers(2, {failed("a", 99000), failed("b", 99000),
                                      failed("of-another-topic", 99990)}),
                      {select(), state()})),
       [](const Outcomes& o) { return !last_state(o).items.contains("of-another-topic"); }});
  all.push_back({selecting("broker-without-a-master-chosen", {"SE-11", "SE-13", "SE-18", "ST-14"},
                           {route({{"a", 1}, {"b", 4, 6, false}}), clock(100000),
                            answered("a", 85000), answered("b", 97000), select()}),
                 goes_to("b", 4)});
  all.push_back({selecting("read-only-broker-chosen", {"QL-10", "SE-11", "SE-18", "SE-22", "ST-14"},
                           {route({{"a", 1}, {"b", 4, 4}}), clock(100000), answered("a", 85000),
                            answered("b", 97000), select()}),
                 goes_to("b", 4)});
  const std::vector<Event> empty = {route({{"a", 0}}), clock(100000), failed("a", 99990),
                                    cursor(5),         select(),      state()};
  all.push_back({selecting("empty-list-is-a-fault", {"SE-4", "ST-14"}, empty),
                 [](const Outcomes& o) { return std::holds_alternative<core::Fault>(o[4]); }});
  all.push_back({selecting("empty-list-erases-an-isolation", {"SE-4", "SE-15", "ST-14"}, empty),
                 [](const Outcomes& o) { return !last_state(o).items.contains("a"); }});
}

/// The same events twice, with the brokers a and b, then Z and c. Sorted by name, a is before b and
/// Z before c. But Java's fault table has Z after c.
Counterexample of_names() {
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
  return {selecting("names-decide-among-equals", {"FT-22", "SE-11", "SE-18", "ST-14"}, events),
          [](const Outcomes& o) {
            return (queue_at(o, 6).broker == "a") != (queue_at(o, 14).broker == "Z");
          }};
}

void of_fairness(std::vector<Counterexample>& all) {
  const std::vector<Event> eight(8, select());
  const std::vector<Event> eight_retries(8, retry("a"));
  const Shows most = [](const Outcomes& o) { return most_of_one_queue(o) >= 4; };
  all.push_back({selecting("one-queue-replaces-an-isolated-broker", {"SE-7", "SE-17", "ST-15"},
                           then(two_brokers(4, {failed("a", 99900)}), eight)),
                 most});
  all.push_back({switched_off(selecting("one-queue-takes-all-retries", {"SE-6", "ST-15"},
                                        then(two_brokers(4, {}), eight_retries))),
                 most});
  std::vector<Event> retries = {route({{"a", 2}, {"b", 2}, {"c", 2}}), clock(100000),
                                failed("a", 99990), cursor(0)};
  for (std::int32_t i = 0; i < 12; ++i)
    retries = then(std::move(retries), {entropy({i}), retry("a")});
  all.push_back(
      {selecting("most-retries-go-to-the-next-broker", {"SE-8", "SE-17", "ST-15"}, retries),
       [](const Outcomes& o) {
         return count_of("b", o) > count_of("c", o) && count_of("c", o) > 0;
       }});
}

}  // namespace

std::vector<Counterexample> selection_counterexamples() {
  std::vector<Counterexample> all;
  of_the_last_broker(all);
  of_the_fallback(all);
  of_fairness(all);
  all.push_back(of_names());
  return all;
}

std::vector<Counterexample> wrap_counterexamples() {
  const std::vector<Event> three = {route({{"a", 1}, {"b", 1}, {"c", 1}}), clock(100000)};
  std::vector<Counterexample> all;
  std::vector<Event> walk = {route({{"a", 8}}), cursor(kMax - 1)};
  walk.insert(walk.end(), 6, select());
  all.push_back({draft("stuck-on-two-queues", "index", "",
                       {"IX-2", "IX-3", "IX-4", "IX-5", "IX-6", "ST-13"}, walk),
                 [](const Outcomes& o) {
                   const std::vector<core::QueueName> queues = queues_of(o);
                   return std::set(queues.begin(), queues.end()).size() == 2;
                 }});
  all.push_back(
      {draft("negative-queue-id", "index", "", {"SE-11", "SE-13", "SE-17", "ST-13"},
             {route({{"a", 3}}), clock(100000), failed("a", 99990), cursor(kMax - 2), select()}),
       [](const Outcomes& o) { return queue_at(o, 4).id < 0; }});
  std::vector<Event> six = {clock(100000)};
  for (const char* name : {"a", "b", "c", "d", "e", "f"}) six.push_back(answered(name, 99990));
  all.push_back({draft("negative-index-of-pick", "pick", "", {"FT-23", "FT-24", "FT-25", "ST-14"},
                       then(six, {pick_cursor(kMax), pick()})),
                 [](const Outcomes& o) { return std::holds_alternative<core::Fault>(o.back()); }});
  all.push_back(
      {draft("available-broker-missed-at-the-wrap", "selection", "",
             {"IX-7", "SE-7", "SE-10", "SE-17", "ST-14"},
             then(three, {failed("a", 99000), failed("b", 99500), cursor(kMax - 1), select()})),
       goes_to("b", 5)});  // chosen by the fallback
  all.push_back(
      {draft("negative-position-at-the-wrap", "selection", "",
             {"IX-7", "SE-7", "SE-10", "SE-17", "ST-14"},
             then(three, {failed("a", 99000), failed("b", 99500), cursor(kMax - 1), select()})),
       goes_to("a", 5)});  // the next in turn
  all.push_back({draft("isolated-broker-chosen-at-the-wrap", "selection", "",
                       {"SE-7", "SE-17", "SE-18", "ST-14"},
                       then(three, {failed("a", 99900), failed("b", 99900, true), cursor(kMax - 2),
                                    select()})),
                 goes_past("c", 5)});
  const auto a_round = [&](const std::string& id) {
    return draft(id, "index", "", {"IX-2", "IX-3", "IX-4", "IX-5", "IX-6", "ST-13"},
                 {three[0], cursor(kMax - 2), select(), select(), select()});
  };
  const Shows uneven = [](const Outcomes& o) { return most_of_one_queue(o) > 1; };
  all.push_back({switched_off(a_round("turns-lost-at-the-wrap")), uneven});
  all.push_back({a_round("turns-lost-at-the-wrap"), uneven});
  return all;
}

}  // namespace sidestep::vectors
