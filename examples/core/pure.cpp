#include <sidestep/core/classic.h>

using namespace sidestep::core;

// Broker 0 responds after 600 ms, at the time 0. Which broker gets a message at the time `now`?
constexpr BrokerId broker_at(Millis now) {
  classic::FaultItem items[2];  // by broker
  const std::uint32_t tie_breakers[] = {0, 1};
  Queue list[] = {{0, 0}, {1, 0}};  // broker and queue id
  const std::int32_t write_queue_nums[] = {1, 1};
  classic::MQFaultStrategy strategy{.latency_fault_tolerance = {items, tie_breakers, 2, {0}},
                                    .tp_info = {list, 2, write_queue_nums, {1}},
                                    .send_latency_fault_enable = true};
  strategy.update_fault_item(0, 600, false, 0);
  return list[strategy.select_one_message_queue(kNoBroker, now)].broker;
}

static_assert(broker_at(29999) == 1 && broker_at(30000) == 0);

int main() {}
