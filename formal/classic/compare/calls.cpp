// Runs random histories of classic.h, and prints calls from each state, with the state before and
// after the call.
// usage: sidestep_classic_calls SEQUENCES SEED
#include <random>

#include "core/classic_send.h"
#include "formal/common/print_send.h"
#include "proptests/classic_history.h"

namespace sidestep::core::recording {

/// In OCaml a record with one member is that member.
template <>
void print(const classic::ThreadLocalIndex& index) {
  print(index.value);
}

template <>
void print(const classic::LatencyFaultTolerance& table) {
  print_struct(std::span(table.fault_item_table, table.brokers),
               std::span(table.tie_breakers, table.brokers), table.brokers, table.which_item_worst);
}

template <>
void print(const classic::MQFaultStrategy& strategy) {
  const classic::TopicPublishInfo& topic = strategy.tp_info;
  const auto print_topic = [&] {
    print_struct(std::span(topic.message_queue_list, static_cast<std::size_t>(topic.size)),
                 topic.size,
                 std::span(topic.write_queue_nums, strategy.latency_fault_tolerance.brokers),
                 topic.send_which_queue);
  };
  const auto levels = static_cast<std::size_t>(strategy.levels);
  print_struct(strategy.latency_fault_tolerance, print_topic, strategy.send_latency_fault_enable,
               std::span(strategy.latency_max, levels),
               std::span(strategy.not_available_duration, levels), strategy.levels);
}

void print_calls(proptests::Classic state, proptests::ClassicCall call, std::mt19937_64& random) {
  classic::MQFaultStrategy strategy = state.view();
  for (const BrokerId last : {kNoBroker, call.broker}) {
    std::cout << "select_one_message_queue";
    print_struct(strategy, last, state.now);
    const std::int32_t position = strategy.select_one_message_queue(last, state.now);
    print_struct(position, strategy);
    std::cout << '\n';
  }
  std::cout << "update_fault_item";
  print_struct(strategy, call.broker, call.latency, call.isolation, state.now);
  strategy.update_fault_item(call.broker, call.latency, call.isolation, state.now);
  print(strategy);
  std::cout << "\npick_one_at_least";
  print_struct(strategy.latency_fault_tolerance, state.now);
  const BrokerId picked = strategy.latency_fault_tolerance.pick_one_at_least(state.now);
  print_struct(picked, strategy.latency_fault_tolerance);
  std::cout << '\n';
  print_send(classic::Send{strategy, {}}, state.now, random);
}

}  // namespace sidestep::core::recording

int main(int count, char** arguments) {
  using namespace sidestep;
  if (count != 3) {
    std::cerr << "usage: sidestep_classic_calls SEQUENCES SEED\n";
    return 2;
  }
  std::ios::sync_with_stdio(false);
  std::mt19937_64 random(std::stoull(arguments[2]));
  for (std::uint64_t left = std::stoull(arguments[1]); left > 0; --left)
    proptests::run_classic(proptests::random_bytes(random), [&](const auto& state, auto call) {
      core::recording::print_calls(state, call, random);
    });
}
