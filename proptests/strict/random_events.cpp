#include "proptests/strict/random_events.h"

#include "proptests/arguments.h"

namespace sidestep::proptests {
namespace {

using namespace events;
using model::strict::Producer;
using support::Random;

const std::vector<std::string> kBrokerNames = {"a", "b", "B", "a10", "a2"};

std::string random_topic(Random& random) { return random.percent(80) ? "T" : "U"; }

QueueList random_list(Random& random) {
  QueueList list{.brokers = random.some(kBrokerNames, random.of({30U, 60U, 100U}))};
  const bool is_static = random.percent(20);
  const std::int64_t most_queues = random.percent(5) ? 30 : 3;
  for (const std::string& broker : list.brokers) {
    for (auto id = static_cast<int>(random.between(0, most_queues)); id-- > 0;) {
      const MessageQueue numbered{"static", static_cast<std::int32_t>(list.queues.size())};
      list.queues.push_back(is_static ? numbered : MessageQueue{broker, id});
      if (is_static) list.owners.push_back(broker);
    }
  }
  if (list.queues.empty() || random.percent(70)) return list;
  // An order configuration may repeat a queue, split a broker, and name one that the route lacks.
  if (!is_static) list.queues.push_back(random.of(list.queues));
  random.shuffle(list.queues);
  list.brokers.pop_back();
  // A user's own list may have any ids. But a static queue has one owner, so its id stays unique.
  if (!is_static && random.percent(30)) list.queues.front().queue_id = random.int32_edge();
  return list;
}

Begin random_begin(Random& random, std::int32_t slot) {
  Begin begin{.slot = slot,
              .topic = random_topic(random),
              .oneway = random.percent(15),
              .retry_not_ok = random.percent(25)};
  if (random.percent(40))
    begin.timeout = random.of<Millis>({10000, 1000, 100, 30, 29, 10, 9, 0, 60000, kLatestTime});
  if (random.percent(50)) begin.retries = random.of({0, 1, 3, 5, INT32_MAX});
  if (random.percent(50))
    begin.attempt_timeout = random.of<Millis>({5, 10, 50, 200, 500, 5000, kLatestTime});
  if (random.percent(12))
    begin.queue = {random.percent(30) ? "static" : random.of(kBrokerNames), random.of({0, 1})};
  begin.blocking = random.percent(40);
  begin.queries_routes = random.percent(60);
  begin.retry_until_timeout = random.percent(40);
  return begin;
}

/// This moment, or one next to it.
SetClock clock_near(Random& random, Millis moment) {
  return {std::clamp<Millis>(moment + random.of({0, 0, -1, 1}), 0, kLatestTime)};
}

Event random_event_of_send(Random& random, Millis now, const model::strict::Send& send) {
  const std::int32_t slot = send.begin.slot;
  if (random.percent(send.waits_for_route() ? 60 : 2)) {
    if (random.percent(60)) return RouteQueried{slot};
    using enum RouteQueryFailure;
    return RouteQueried{slot, random.of({unknown_topic, no_name_server, timed_out})};
  }
  const bool is_open = std::ranges::any_of(send.attempts, &model::strict::AttemptState::open);
  if (random.percent(is_open ? 40 : 90)) {
    if (now >= send.timer_at || random.percent(15)) return Timer{slot};
    return clock_near(random, send.timer_at + (random.percent(10) ? 100 : 0));
  }
  const std::int64_t made = std::ssize(send.attempts);
  const std::int64_t attempt = random.percent(70) ? made : random.between(0, made + 1);
  if (send.begin.retry_until_timeout && random.percent(60))
    return Report{slot, static_cast<std::int32_t>(attempt), AttemptOutcome::broker_error,
                  random.of({2, 2, 14, 215})};
  const auto [what, code] = random_result(random);
  if (random.percent(send.begin.oneway ? 50 : 5))
    return Report{slot, static_cast<std::int32_t>(attempt), AttemptOutcome::written};
  return Report{slot, static_cast<std::int32_t>(attempt), what, code};
}

}  // namespace

Settings random_settings(Random& random) {
  return {random.percent(75) ? 25 : random.of({1, 10, 200, 5000, 1000000}), random.int32_edge()};
}

Event random_event(Random& random, const Producer& model) {
  if (model.topics.empty() || random.percent(5))
    return SetRoute{random_topic(random), random_list(random)};
  if (random.percent(2)) return SetCursor{random_topic(random), random.int32_edge()};
  if (random.percent(1)) return Forget{random.of(kBrokerNames)};
  if (random.percent(12))
    return clock_near(random, model.now + random.of({5, 25, 100, 500, 2000, 10000, 30000, -500}));
  const std::int32_t slot = random.of({0, 0, 0, 1, 2});
  if (!model.sends.contains(slot)) return random_begin(random, slot);
  return random_event_of_send(random, model.now, model.sends.at(slot));
}

}  // namespace sidestep::proptests
