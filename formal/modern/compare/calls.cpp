// Makes random calls of modern.h and its send loop, and prints each with its result.
// usage: sidestep_modern_calls SEQUENCES SEED
#include "formal/common/java_calls.h"
#include "sidestep/core/modern_send.h"

namespace {

using namespace sidestep::core;
using namespace sidestep::core::modern;
using namespace sidestep::core::recording;

/// 40 steps with up to 6 brokers, and up to 12 queues in any order.
void print_sequence(Random& random) {
  const auto config = random.config<Config>();
  const BrokerId brokers = 1 + random.below(6U);
  FaultTable table(brokers);
  TopicPublishInfo topic;
  for (std::int32_t id = random.below(12); id >= 0; --id)
    topic.message_queue_list.push_back({random.below(brokers), id});
  ThreadLocalIndex counter{random.any_int()};
  Millis now = random.one_of<Millis>({0, kTimeEnd / 2});

  for (int step = 0; step < 40; ++step) {
    const FaultUpdate update{random.below(brokers), random.latency(config.latency_max),
                             random.one_in(4), random.one_in(2)};
    table = PRINTED(update_fault_item, config, table, update, now);
    now += 1000 * random.below(3);

    const SelectRequest request{random.one_of({kNoBroker, random.below(brokers)}), random.one_in(4),
                                random.any_int(), now};
    counter =
        PRINTED(select_one_message_queue, config, table, topic, counter, request).send_which_queue;
    if (!random.one_in(4)) continue;

    Send send{random.new_send(now), counter, random.one_of({-1, 0, 1500})};
    while (true) {
      send = PRINTED(next_attempt, config, send, table, topic, AttemptStart{random.any_int(), now});
      if (!PRINTED(has_attempt, send)) break;
      const java::AttemptReport result = random.attempt_report();
      now += 1000 * random.below(4);
      PRINTED(end_only_attempt, send.progress, result.what, result.code);
      std::tie(send, table) = PRINTED(report, config, send, table, result, now);
    }

    std::vector<std::uint32_t> tie_breakers(brokers);
    for (std::uint32_t& tie_breaker : tie_breakers) tie_breaker = random.below(brokers);
    PRINTED(pick_one_at_least, table, tie_breakers);
    table = PRINTED(remove, table, random.below(brokers));
  }
}

}  // namespace

int main(int count, char** arguments) { return print_sequences(count, arguments, print_sequence); }
