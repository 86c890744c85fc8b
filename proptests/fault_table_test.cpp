// The laws of the fault table of `classic` and `modern`. Spec: spec/classic.md, spec/modern.md.
#include "model/fault_strategy.h"
#include "proptests/cluster.h"

namespace sidestep::proptests {
namespace {

/// Each threshold of a latency table, with its duration.
using Levels = std::vector<std::pair<Millis, Millis>>;

/// Custom latency tables. They may be empty, and neither column need be sorted.
rc::Gen<Levels> any_latency_table() {
  const auto level = rc::gen::pair(any_latency(), one_of<Millis>({0, 1, 2000, 30000}));
  return rc::gen::scale(0.08, rc::gen::container<Levels>(level)).as("latency table");
}

// [FT-1] [FT-2] [FT-3] [FT-4] [FT-9] The expected numbers come from the model, so that a wrong
// number in the core does not change its own test.
BOTH_RULES_PROP(updates_isolate_as_the_tables_say) {
  const Cluster cluster = *any_cluster();
  const BrokerId broker = *any_broker(cluster);
  const Millis latency = *any_latency().as("latency");
  const bool failed = *any_flag("failed");
  RC_PRE(!cluster[broker].is_isolated());

  auto [config, table, topic, counter] = State(cluster);
  const auto rule = std::same_as<State, ModernState> ? model::modern : model::classic;
  const model::LatencyTable defaults = model::default_table(rule);
  Levels levels(defaults.begin(), defaults.end());
  if (*any_flag("custom table")) {
    levels = *any_latency_table();
    config.latency_max.clear();
    config.not_available_duration.clear();
    for (const auto& [threshold, duration] : levels) {
      config.latency_max.push_back(threshold);
      config.not_available_duration.push_back(duration);
    }
  }
  Millis duration = 0;
  for (const auto& [threshold, its_duration] : levels)
    if ((failed ? model::latency_of_a_failure(rule) : latency) >= threshold)
      duration = its_duration;

  table = update_fault_item(config, table, {broker, latency, failed}, cluster.now);
  if (duration > 0) RC_ASSERT_FALSE(is_available(table, broker, cluster.now + duration - 1));
  RC_ASSERT(is_available(table, broker, cluster.now + duration));

  // [FT-6] [FT-7] If the clock goes back, only `modern` tells a duration of 0 from an isolation.
  const Millis back = std::min(*one_of<Millis>({1, 1000, 1LL << 32}).as("set back"), cluster.now);
  const bool was_available = !cluster[broker].has_item || cluster[broker].isolation_left <= -back;
  RC_ASSERT(is_available(table, broker, cluster.now - back) ==
            (rule == model::modern && duration == 0 && was_available));
}

// [FT-2] [FT-3] With Java's tables.
BOTH_RULES_PROP(higher_latency_never_isolates_for_less) {
  const Millis low = *any_latency().as("latency");
  const Millis high = low + *between<Millis>(0, 3000).as("increase");

  const decltype(State::config) config;
  RC_ASSERT(compute_not_available_duration(config, low) <=
            compute_not_available_duration(config, high));
}

// [FT-6] [FT-7] Each broker has its own fault item.
BOTH_RULES_PROP(update_changes_no_other_broker) {
  const Cluster cluster = *any_cluster();
  const BrokerId broker = *any_broker(cluster);
  const Millis latency = *any_latency().as("latency");

  const auto [config, table, topic, counter] = State(cluster);
  const auto updated = update_fault_item(config, table, {broker, latency}, cluster.now);
  RC_ASSERT(remove(updated, broker) == remove(table, broker));
}

// [FT-5] Without sendLatencyFaultEnable, even a failure leaves no trace.
BOTH_RULES_PROP(update_is_ignored_while_switched_off) {
  const Cluster cluster = *any_cluster();
  const BrokerId broker = *any_broker(cluster);

  auto [config, table, topic, counter] = State(cluster);
  config.send_latency_fault_enable = false;
  RC_ASSERT(update_fault_item(config, table, {.broker = broker, .isolation = true}, cluster.now) ==
            table);
}

// [FT-7] A fast response to an older attempt must not end a new isolation.
RC_GTEST_PROP(Modern, update_never_shortens_an_isolation, ()) {
  const Cluster cluster = *any_cluster();
  const BrokerId broker = *any_broker(cluster);
  const Millis latency = *any_latency().as("latency");
  RC_PRE(cluster[broker].is_isolated());

  const auto [config, table, topic, counter] = ModernState(cluster);
  const auto updated = update_fault_item(config, table, {broker, latency}, cluster.now);
  RC_ASSERT_FALSE(is_available(updated, broker, cluster.now + cluster[broker].isolation_left - 1));
}

// [FT-6] Java's defect, which `classic` must reproduce.
RC_GTEST_PROP(Classic, fast_response_ends_an_isolation, ()) {
  const Cluster cluster = *any_cluster();
  const BrokerId broker = *any_broker(cluster);
  const Millis latency = *between<Millis>(0, 549).as("latency");
  RC_PRE(cluster[broker].is_isolated());

  const auto [config, table, topic, counters] = ClassicState(cluster);
  const auto updated = update_fault_item(config, table, {broker, latency}, cluster.now);
  RC_ASSERT(is_available(updated, broker, cluster.now));
}

// [SE-15] And only those of brokers on which the topic has no queue.
RC_GTEST_PROP(Classic, selections_only_remove_items, ()) {
  const auto [cluster, attempt] = *any_attempt(any_int());
  const classic::SelectRequest request{attempt.last_broker, cluster.now};

  auto [config, table, topic, counters] = ClassicState(cluster);
  config.send_latency_fault_enable = *any_flag("isolation is on");
  const auto after =
      table_after(table, select_one_message_queue(config, table, topic, counters, request));
  for (BrokerId b = 0; b < cluster.size(); ++b)
    RC_ASSERT(after[b] == table[b] || (!after[b].present && cluster[b].queues <= 0));
}

// ---- pickOneAtLeast ----

// [FT-21] [FT-23] The order is by availability, then latency, then the end of the isolation.
RC_GTEST_PROP(Classic, picks_from_the_better_half, ()) {
  const Cluster cluster = *any_cluster(any_int());
  const auto items = std::ranges::count_if(cluster.brokers, &Broker::has_item);
  const auto rank = [](const Broker& broker) {
    return std::tuple(!broker.has_item, broker.is_isolated(), broker.latency,
                      broker.isolation_left);
  };

  const BrokerId picked =
      pick_one_at_least(ClassicState(cluster).table, {cluster.counter}, cluster.now).broker;
  RC_ASSERT((picked == kNoBroker) == (items == 0));
  if (items == 0) return;
  const auto is_better = [&](const Broker& other) { return rank(other) < rank(cluster[picked]); };
  RC_ASSERT(std::ranges::count_if(cluster.brokers, is_better) <
            std::max<std::ptrdiff_t>(1, items / 2));
}

// [FT-25] The tie-breakers stand for Java's shuffle, and latency plays no part.
RC_GTEST_PROP(Modern, picks_the_first_reachable_broker, ()) {
  const Cluster cluster = *any_cluster();
  const auto order =
      *rc::gen::container<std::vector<std::uint32_t>>(cluster.size(), between(0U, 9U))
           .as("tie-breakers");
  const auto is_candidate = [&](BrokerId b) {
    return cluster[b].has_item && cluster[b].is_reachable();
  };

  const BrokerId picked = pick_one_at_least(ModernState(cluster).table, order);
  if (picked != kNoBroker) RC_ASSERT(is_candidate(picked));
  for (BrokerId b = 0; b < cluster.size(); ++b)
    if (is_candidate(b)) RC_ASSERT(order.at(picked) <= order[b]);
}

}  // namespace
}  // namespace sidestep::proptests
