// What a selection of `classic` and `modern` guarantees, in any state of the fault table. Where
// `classic` breaks a guarantee, its smallest counterexample follows. Spec: spec/guarantees.md.
#include "proptests/cluster.h"

namespace sidestep::proptests {
namespace {

const Broker kHealthy{}, kIsolated{.has_item = true, .isolation_left = 1};

/// How many of a series of first attempts each position of the list gets.
std::vector<int> shares_of(auto state, std::size_t attempts, Millis now) {
  std::vector<int> shares(state.topic.message_queue_list.size());
  while (attempts-- > 0) ++shares.at(static_cast<std::size_t>(state.select({.now = now}).position));
  return shares;
}

// ---- [GU-3] avoids: the central invariant (spec/invariant.md) ----

RC_GTEST_PROP(Modern, isolated_broker_is_never_chosen, ()) {
  const Attempt attempt = *any_attempt();
  const auto is_eligible = [&](Queue queue) {
    return !attempt.cluster[queue.broker].is_isolated() &&
           queue.broker != attempt.request.last_broker;
  };
  RC_PRE(std::ranges::any_of(attempt.cluster.queues(), is_eligible));

  const auto [config, table, topic, counter] = ModernState(attempt.cluster);
  const Queue chosen = select_one_message_queue(config, table, topic, counter, attempt.request).mq;
  RC_ASSERT(is_eligible(chosen));
}

RC_GTEST_PROP(Classic, isolated_broker_is_never_chosen_on_first_attempts, ()) {
  const Cluster cluster = *any_cluster();
  const auto is_eligible = [&](Queue queue) { return !cluster[queue.broker].is_isolated(); };
  RC_PRE(std::ranges::any_of(cluster.queues(), is_eligible));

  const auto [config, table, topic, counters] = ClassicState(cluster);
  const classic::SelectRequest request{.last_broker = kNoBroker, .now = cluster.now};
  RC_ASSERT(is_eligible(select_one_message_queue(config, table, topic, counters, request).mq));
}

// [SE-11] The fallback picks from the fault table, where the healthy broker has no item yet.
TEST(Classic, breaks_avoids_in_a_retry) {
  ClassicState state({.brokers = {kIsolated, kHealthy}});
  EXPECT_EQ(state.select({.last_broker = 0}).mq.broker, 0U);
}

// ---- [GU-1] answers and [GU-2] exists, also at the overflow of the counter ----

// The standard library checks each index in these tests, and the sanitizers the arithmetic.
BOTH_RULES_PROP(no_undefined_behaviour) {
  const Cluster cluster = *any_cluster(any_int());
  State state(cluster);
  state.config.send_latency_fault_enable = *any_flag("isolation is on");

  for (const BrokerId failed : *list_of(any_broker(cluster), 20).as("failures")) {
    state.table = update_fault_item(state.config, state.table,
                                    {.broker = failed, .isolation = true}, cluster.now);
    const std::int32_t position =
        state.select({.last_broker = failed, .now = cluster.now}).position;
    RC_ASSERT(position >= 0);
    RC_ASSERT(position < std::ssize(state.topic.message_queue_list));
  }
}

// [SE-12] The fallback of `classic` takes its queue from the route, and not from the list.
BOTH_RULES_PROP(chosen_queue_exists) {
  const auto [cluster, request] = *any_attempt(any_int());
  State state(cluster);
  state.config.send_latency_fault_enable = *any_flag("isolation is on");

  const auto chosen = state.select({.last_broker = request.last_broker, .now = cluster.now});
  const auto position = static_cast<std::size_t>(chosen.position);
  const bool is_in_route = chosen.mq.id >= 0 && chosen.mq.id < cluster[chosen.mq.broker].queues;
  RC_ASSERT(chosen.mq == state.topic.message_queue_list.at(position));
  RC_ASSERT(chosen.mq == cluster.queues()[position] ||
            (std::same_as<State, ClassicState> && is_in_route));
}

// ---- [GU-4] moves-on ----

RC_GTEST_PROP(Modern, retries_avoid_the_last_broker, ()) {
  const Attempt attempt = *any_attempt();
  const bool isolates = *any_flag("isolation is on");
  RC_PRE(attempt.request.last_broker != kNoBroker);
  RC_PRE(std::ranges::any_of(attempt.cluster.queues(), [&](Queue queue) {
    return queue.broker != attempt.request.last_broker &&
           !(isolates && attempt.cluster[queue.broker].is_isolated());
  }));

  auto [config, table, topic, counter] = ModernState(attempt.cluster);
  config.send_latency_fault_enable = isolates;
  const Queue chosen = select_one_message_queue(config, table, topic, counter, attempt.request).mq;
  RC_ASSERT(chosen.broker != attempt.request.last_broker);
}

// [SE-5] Only with sendLatencyFaultEnable off.
RC_GTEST_PROP(Classic, retries_avoid_the_last_broker, ()) {
  const Cluster cluster = *any_cluster();
  const BrokerId last = *between<BrokerId>(0, cluster.size()).as("last broker");
  RC_PRE(std::ranges::any_of(cluster.queues(), [&](Queue queue) { return queue.broker != last; }));

  auto [config, table, topic, counters] = ClassicState(cluster);
  config.send_latency_fault_enable = false;
  const classic::SelectRequest request{.last_broker = last, .now = cluster.now};
  RC_ASSERT(select_one_message_queue(config, table, topic, counters, request).mq.broker != last);
}

// [SE-8] With it on, a retry looks for the last broker: a defect that `classic` must reproduce.
RC_GTEST_PROP(Classic, retry_revisits_an_available_last_broker, ()) {
  const Cluster cluster = *any_cluster();
  const BrokerId last = *any_broker(cluster);
  RC_PRE(std::ranges::count(cluster.queues(), last, &Queue::broker) > 0);
  RC_PRE(!cluster[last].is_isolated());

  const Queue chosen = ClassicState(cluster).select({.last_broker = last, .now = cluster.now}).mq;
  RC_ASSERT(chosen.broker == last);
}

TEST(Classic, breaks_moves_on) {
  ClassicState state({.brokers = {kHealthy, kHealthy}});
  EXPECT_EQ(state.select({.last_broker = 0}).mq.broker, 0U);
}

// ---- [GU-5] last-resort ----

RC_GTEST_PROP(Modern, last_resort_is_reachable, ()) {
  const Attempt attempt = *any_attempt();
  const auto is_last_resort = [&](Queue queue) {
    return attempt.cluster[queue.broker].is_reachable() &&
           queue.broker != attempt.request.last_broker;
  };
  RC_PRE(std::ranges::any_of(attempt.cluster.queues(), is_last_resort));

  const auto [config, table, topic, counter] = ModernState(attempt.cluster);
  const Queue chosen = select_one_message_queue(config, table, topic, counter, attempt.request).mq;
  RC_ASSERT(!attempt.cluster[chosen.broker].is_isolated() || is_last_resort(chosen));
}

// ---- [GU-6] returns ----

RC_GTEST_PROP(Modern, available_queues_get_messages, ()) {
  const Cluster cluster = *any_cluster(any_signed_index());
  const std::vector<Queue> queues = cluster.queues();
  const auto position = *between<std::size_t>(0, queues.size() - 1).as("position");
  RC_PRE(!cluster[queues[position].broker].is_isolated());

  RC_ASSERT(shares_of(ModernState(cluster), queues.size(), cluster.now)[position] > 0);
}

// [SE-12] A retry overwrites the only queue of the healthy broker.
TEST(Classic, breaks_returns) {
  ClassicState state({.brokers = {kIsolated, kHealthy}, .counter = 1});
  state.select({.last_broker = 0});
  for (int attempt = 0; attempt < 6; ++attempt) EXPECT_EQ(state.select({}).mq.broker, 0U);
}

// ---- [GU-7] shares ----

RC_GTEST_PROP(Modern, equal_shares_during_an_isolation, ()) {
  const Cluster cluster = *any_cluster(any_signed_index());
  const std::vector<Queue> queues = cluster.queues();
  const auto attempts = *between<std::size_t>(1, 3 * queues.size()).as("attempts");
  const auto any_position = between<std::size_t>(0, queues.size() - 1).as("position");
  const std::size_t p = *any_position;
  const std::size_t q = *any_position;
  const BrokerId a = queues[p].broker;
  const BrokerId b = queues[q].broker;
  RC_PRE(a == b || (!cluster[a].is_isolated() && !cluster[b].is_isolated()));

  const std::vector<int> shares = shares_of(ModernState(cluster), attempts, cluster.now);
  RC_ASSERT(std::abs(shares[p] - shares[q]) <= 1);
}

// [SE-7] The queue after an isolated broker gets its share, too.
TEST(Classic, breaks_shares_during_an_isolation) {
  const ClassicState state({.brokers = {kIsolated, {.queues = 2}}});
  EXPECT_EQ(shares_of(state, 9, 0), (std::vector{0, 6, 3}));
}

// ---- Round robin ----

// [SE-3] With sendLatencyFaultEnable off, isolations do not count.
BOTH_RULES_PROP(first_attempts_take_turns) {
  const Cluster cluster = *any_cluster();
  const std::size_t n = cluster.queues().size();
  State state(cluster);
  state.config.send_latency_fault_enable = false;

  RC_ASSERT(shares_of(state, n, cluster.now) == std::vector(n, 1));
}

// [SE-7] [SE-17] While nobody is isolated, the selection is plain round robin.
BOTH_RULES_PROP(available_brokers_take_turns) {
  const Cluster cluster = *any_cluster();
  const Millis longest =
      std::ranges::max(cluster.brokers, {}, &Broker::isolation_left).isolation_left;
  const auto n = std::ssize(cluster.queues());

  State state(cluster);
  for (int k = 1; k <= 2 * n; ++k)
    RC_ASSERT(state.select({.now = cluster.now + longest}).position == (cluster.counter + k) % n);
}

// [IX-8] [SE-20] After a reset, the old value of the counter does not matter.
RC_GTEST_PROP(Modern, reset_continues_from_the_random_number, ()) {
  auto [cluster, request] = *any_attempt(any_int());
  RC_PRE(request.reset_index);

  const auto [config, table, topic, counter] = ModernState(cluster);
  const auto selected = select_one_message_queue(config, table, topic, counter, request);
  request.reset_index = false;
  const modern::ThreadLocalIndex start{(request.random_number & INT32_MAX) % INT32_MAX};
  RC_ASSERT(selected == select_one_message_queue(config, table, topic, start, request));
}

}  // namespace
}  // namespace sidestep::proptests
