// Makes random calls of modern.h, and prints each with the state before and after the call.
// usage: sidestep_modern_calls SEQUENCES SEED
#include <random>
#include <span>
#include <string>
#include <vector>

#include "core/modern_send.h"
#include "formal/common/print_send.h"

namespace sidestep::core::recording {

/// In OCaml a record with one member is that member.
template <>
void print(const modern::ThreadLocalIndex& index) {
  print(index.value);
}

template <>
void print(const modern::LatencyFaultTolerance& table) {
  print_struct(std::span(table.fault_item_table, table.brokers), table.brokers);
}

template <>
void print(const modern::TopicPublishInfo& topic) {
  print_struct(std::span(topic.message_queue_list, static_cast<std::size_t>(topic.size)),
               topic.size, topic.send_which_queue);
}

template <>
void print(const modern::MQFaultStrategy& strategy) {
  const auto levels = static_cast<std::size_t>(strategy.levels);
  print_struct(strategy.latency_fault_tolerance, strategy.tp_info,
               strategy.send_latency_fault_enable, std::span(strategy.latency_max, levels),
               std::span(strategy.not_available_duration, levels), strategy.levels);
}

namespace {

using Random = std::mt19937_64;

std::int32_t below(Random& random, std::int32_t end) {
  return static_cast<std::int32_t>(random() % static_cast<std::uint64_t>(end));
}

BrokerId any_broker(Random& random, BrokerId brokers) {
  return static_cast<BrokerId>(random() % brokers);
}

/// Any int. Most are close to a place where the counter overflows.
std::int32_t any_int(Random& random) {
  const std::int32_t offset = below(random, 20);
  const std::int32_t values[] = {static_cast<std::int32_t>(random()), -offset,
                                 modern::kIntMax - offset, modern::kIntMin + offset};
  return values[below(random, 4)];
}

void print_selection(modern::MQFaultStrategy& strategy, Millis now, Random& random) {
  const BrokerId broker = any_broker(random, strategy.latency_fault_tolerance.brokers);
  const BrokerId last = below(random, 2) == 0 ? kNoBroker : broker;
  const bool reset = below(random, 4) == 0;
  const std::int32_t number = any_int(random);
  std::cout << "select_one_message_queue";
  print_struct(strategy, last, reset, number, now);
  const std::int32_t position = strategy.select_one_message_queue(last, reset, number, now);
  print_struct(position, strategy);
  std::cout << '\n';
}

/// The latency is at a level of the table, or just below it.
void print_update(modern::MQFaultStrategy& strategy, Millis now, Random& random) {
  const BrokerId broker = any_broker(random, strategy.latency_fault_tolerance.brokers);
  const Millis level = strategy.latency_max[below(random, strategy.levels)];
  const Millis latency = level - below(random, 2);
  const bool isolation = below(random, 4) == 0;
  const bool reachable = below(random, 2) == 0;
  std::cout << "update_fault_item";
  print_struct(strategy, broker, latency, isolation, reachable, now);
  strategy.update_fault_item(broker, latency, isolation, reachable, now);
  print(strategy);
  std::cout << '\n';
}

void print_pick_and_removal(modern::LatencyFaultTolerance table, Random& random) {
  std::vector<std::uint32_t> tie_breakers(table.brokers);
  for (std::uint32_t& tie_breaker : tie_breakers) tie_breaker = any_broker(random, table.brokers);
  std::cout << "pick_one_at_least";
  print_struct(table, tie_breakers);
  print(table.pick_one_at_least(tie_breakers.data()));
  const BrokerId broker = any_broker(random, table.brokers);
  std::cout << "\nremove";
  print_struct(table, broker);
  table.remove(broker);
  print(table);
  std::cout << '\n';
}

/// 40 steps with up to 6 brokers, and up to 12 queues in any order.
void print_sequence(Random& random) {
  const BrokerId brokers = 1 + any_broker(random, 6);
  std::vector<modern::FaultItem> items(brokers);
  std::vector<Queue> list;
  const std::int32_t size = 1 + below(random, 12);
  for (std::int32_t id = 0; id < size; ++id) list.push_back({any_broker(random, brokers), id});
  modern::MQFaultStrategy strategy{
      {items.data(), brokers}, {list.data(), size, {any_int(random)}}, below(random, 4) != 0};
  Millis now = below(random, 2) == 0 ? 0 : kTimeEnd / 2;
  for (int step = 0; step < 40; ++step) {
    print_update(strategy, now, random);
    now += 1000 * below(random, 3);
    print_selection(strategy, now, random);
    if (below(random, 4) == 0) {
      const Millis caps[] = {-1, 0, 1500};
      const modern::Send send{strategy, {}, caps[below(random, 3)]};
      print_send(send, now, random, any_int(random));
    }
    if (below(random, 8) == 0) print_pick_and_removal(strategy.latency_fault_tolerance, random);
  }
}

}  // namespace
}  // namespace sidestep::core::recording

int main(int count, char** arguments) {
  if (count != 3) {
    std::cerr << "usage: sidestep_modern_calls SEQUENCES SEED\n";
    return 2;
  }
  std::ios::sync_with_stdio(false);
  std::mt19937_64 random(std::stoull(arguments[2]));
  for (std::uint64_t left = std::stoull(arguments[1]); left > 0; --left)
    sidestep::core::recording::print_sequence(random);
}
