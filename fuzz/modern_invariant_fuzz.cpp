// [GU-3] [GU-4] After any history, `modern` chooses neither an isolated broker nor the last one
// while the list has any other. That implies the central invariant (spec/invariant.md). The model
// says who is isolated, and not the core's own table.
#include "fuzz/support/harness.h"
#include "model/fault_strategy.h"
#include "sidestep/core/modern.h"

namespace sidestep::fuzz {

using namespace core;
using namespace core::modern;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const Config config{.send_latency_fault_enable = true};
  FaultTable table(1);
  TopicPublishInfo topic{{Queue{0, 0}}};
  ThreadLocalIndex counter;
  model::Strategy oracle{.behaviour = model::modern, .send_latency_fault_enable = true};
  Millis& now = oracle.now;
  trace("broker 0 has 1 queue");

  for (InputReader input(data, size); !input.ended();) {
    const auto [kind, target, x, y] = input.next();
    const auto brokers = static_cast<BrokerId>(table.size());
    const BrokerId broker = target % brokers;
    if (kind % 4 == 0) {
      const int queues = choose(x, {1, 2, 3, 4, 0, 8, 64});
      trace("broker ", brokers, " joins with ", queues, " queue(s)");
      table.emplace_back();
      for (int id = 0; id < queues; ++id) topic.message_queue_list.push_back({brokers, id});
    } else if (kind % 4 == 1) {
      now += choose<Millis>(x, {1, 1999, 2000, 4999, 9999, 10000, 30000, 1LL << 31});
      trace("the time is ", now, " ms");
    } else if (kind % 4 == 2) {
      const Millis latency = choose(x, {0, 549, 550, 1799, 1800, 3000, 5000, 15000});
      const bool failed = (y & 1) != 0;
      const bool reachable = (y & 2) == 0;
      trace("broker ", broker, failed ? " fails" : " responds", " after ", latency, " ms",
            reachable ? "" : ", unreachable");
      table = update_fault_item(config, table, {broker, latency, failed, reachable}, now);
      oracle.update(std::to_string(broker), latency, failed, reachable);
    } else {
      const bool is_retry = (y & 1) != 0;
      const bool resets = (y & 2) != 0;
      const SelectRequest request{is_retry ? broker : kNoBroker, resets, x, now};
      if (is_retry) trace("a retry follows an attempt at broker ", broker);
      if (resets) trace("the counter is reset to ", request.random_number);
      const Selection selected = select_one_message_queue(config, table, topic, counter, request);
      trace("broker ", selected.mq.broker, " is chosen");
      counter = selected.send_which_queue;

      const auto is_eligible = [&](Queue queue) {
        return queue.broker != request.last_broker &&
               oracle.is_available(std::to_string(queue.broker));
      };
      if (std::ranges::any_of(topic.message_queue_list, is_eligible))
        require(is_eligible(selected.mq), "isolated_broker_is_never_chosen is violated");
    }
  }
  return 0;
}

}  // namespace sidestep::fuzz
