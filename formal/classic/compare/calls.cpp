// Makes random calls of classic.h and its send loop, and prints each with its result.
// usage: sidestep_classic_calls SEQUENCES SEED
#include "formal/common/java_calls.h"
#include "sidestep/core/classic_send.h"

namespace {

using namespace sidestep::core;
using namespace sidestep::core::classic;
using namespace sidestep::core::recording;

/// Up to 4 queues on each broker. Some brokers belong only to other topics.
TopicPublishInfo any_topic(Random& random, BrokerId brokers) {
  TopicPublishInfo topic;
  for (BrokerId broker = 0; broker < brokers; ++broker) {
    const std::int32_t queues = broker == 0 ? 1 + random.below(4) : random.below(6) - 1;
    topic.write_queue_nums.push_back(queues);
    for (std::int32_t id = 0; id < queues; ++id) topic.message_queue_list.push_back({broker, id});
  }
  return topic;
}

/// 40 steps with up to 12 brokers.
void print_sequence(Random& random) {
  const auto config = random.config<Config>();
  const BrokerId brokers = 1 + random.below(12U);
  FaultTable table(brokers);
  TopicPublishInfo topic = any_topic(random, random.one_of({brokers, 1 + brokers / 2}));
  Counters counters{{random.any_int()}, {random.any_int()}};
  Millis now = random.one_of<Millis>({0, kTimeEnd / 2});

  for (int step = 0; step < 40; ++step) {
    const FaultUpdate update{random.below(brokers), random.latency(config.latency_max),
                             random.one_in(4)};
    table = PRINTED(update_fault_item, config, table, update, now);
    table[update.broker].tie_breaker = random.below(3U);
    now += random.one_of({0, 0, 0, 0, 0, 1, 29999, 30000});

    const SelectRequest request{random.one_of({kNoBroker, random.below(brokers)}), now};
    counters = PRINTED(select_one_message_queue, config, table, topic, counters, request).counters;
    PRINTED(pick_one_at_least, table, counters.which_item_worst, now);
    if (!random.one_in(4)) continue;

    Send send{random.new_send(now), counters};
    while (!is_over(send.progress)) {
      std::tie(send, table, topic) = PRINTED(next_attempt, config, send, table, topic, now);
      const java::AttemptReport result = random.attempt_report();
      now += 1000 * random.below(4);
      PRINTED(end_only_attempt, send.progress, result.what, result.code);
      std::tie(send, table) = PRINTED(report, config, send, table, result, now);
    }
    PRINTED(next_attempt, config, send, table, topic, now);  // after the end
    table = PRINTED(remove, table, random.below(brokers));
  }
}

}  // namespace

int main(int count, char** arguments) { return print_sequences(count, arguments, print_sequence); }
