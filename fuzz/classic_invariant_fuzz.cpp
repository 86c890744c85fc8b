// [GU-3] After any history, a first attempt of `classic` avoids the isolated brokers while an
// alternative exists. Selections may remove fault items [SE-15] and overwrite queues [SE-12], so
// the current table says who is isolated, and the current list has the alternatives. This is weaker
// than the central invariant (spec/invariant.md).
#include <algorithm>

#include "fuzz/support/harness.h"
#include "sidestep/core/classic.h"

namespace sidestep::fuzz {

using namespace core;
using namespace core::classic;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const Config config{.send_latency_fault_enable = true};
  FaultTable table(1);
  TopicPublishInfo topic{{Queue{0, 0}}, {1}};
  Counters counters;
  Millis now = 0;
  trace("broker 0 has 1 queue");

  for (InputReader input(data, size); !input.ended();) {
    const auto [kind, target, x, y] = input.next();
    const auto brokers = static_cast<BrokerId>(table.size());
    const BrokerId broker = target % brokers;
    if (kind % 4 == 0) {
      const int queues = choose(x, {1, 2, 3, 4, 0, 8, 64});
      trace("broker ", brokers, " joins with ", queues, " queue(s)");
      table.push_back({.tie_breaker = y});
      topic.write_queue_nums.push_back(queues);
      for (int id = 0; id < queues; ++id) topic.message_queue_list.push_back({brokers, id});
    } else if (kind % 4 == 1) {
      now += choose<Millis>(x, {1, 29999, 30000, 59999, 180000, 599999, 600000, 1LL << 31});
      trace("the time is ", now, " ms");
    } else if (kind % 4 == 2) {
      const Millis latency = choose(x, {0, 549, 550, 999, 1000, 2000, 3000, 15000});
      const bool failed = (y & 1) != 0;
      trace("broker ", broker, failed ? " fails" : " responds", " after ", latency, " ms");
      table = update_fault_item(config, table, {broker, latency, failed}, now);
    } else {
      const bool is_retry = (y & 1) != 0;
      const SelectRequest request{is_retry ? broker : kNoBroker, now};
      if (is_retry) trace("a retry follows an attempt at broker ", broker);
      const Selection selected = select_one_message_queue(config, table, topic, counters, request);
      trace("broker ", selected.mq.broker, " is chosen");

      const auto is_eligible = [&](Queue queue) {
        return !table[queue.broker].present || table[queue.broker].start_timestamp <= now;
      };
      if (!is_retry && std::ranges::any_of(topic.message_queue_list, is_eligible))
        require(is_eligible(selected.mq),
                "isolated_broker_is_never_chosen_on_first_attempts is violated");

      counters = selected.counters;
      table = table_after(table, selected);
      topic = topic_after(topic, selected);
    }
  }
  return 0;
}

}  // namespace sidestep::fuzz
