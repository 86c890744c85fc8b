// [GU-3] After any history, a first attempt of `classic` avoids the isolated brokers while an
// alternative exists. Selections may remove fault items [SE-15] and overwrite queues [SE-12], so
// the current table says who is isolated, and the current list has the alternatives. This is weaker
// than the central invariant (spec/invariant.md). [GU-4] With isolation off, a retry avoids the
// last broker. reach() only shows states to the fuzzer.
#include "fuzz/support/java_events.h"
#include "fuzz/support/states.h"
#include "sidestep/core/classic.h"

namespace sidestep::fuzz {
namespace {

using namespace core;
using namespace core::classic;

const Config kConfig{.send_latency_fault_enable = true};

struct ClassicState {
  FaultTable table = FaultTable(1);
  TopicPublishInfo topic{{Queue{0, 0}}, {1}};
  TopicPublishInfo other_topic = topic;  ///< it shares the table
  Counters counters;
  Millis now = 0;
};

/// The invariant, for two rounds of first attempts, if nothing else happens until `now`.
void check_first_attempts(const ClassicState& s, Millis now) {
  const std::vector<Queue>& queues = s.topic.message_queue_list;
  const auto is_eligible = [&](Queue queue) {
    return !s.table[queue.broker].present || now >= s.table[queue.broker].start_timestamp;
  };
  const auto alternative = std::ranges::find_if(queues, is_eligible);
  if (alternative == queues.end()) return;

  const std::int32_t size = java_size(queues), first = s.counters.send_which_queue.value;
  const auto eligible = std::ranges::count_if(queues, is_eligible);
  for (std::int32_t counter = first; counter < first + 2 * size;) {
    const Selection chosen = select_one_message_queue(
        kConfig, s.table, s.topic, {{counter}, s.counters.which_item_worst}, {.now = now});
    require(chosen.mq == queues.at(static_cast<std::size_t>(chosen.position)),
            "queue_is_at_position");
    if (!is_eligible(chosen.mq)) {
      fail("isolated_broker_is_never_chosen_on_first_attempts is violated. At ", now,
           " ms, broker ", chosen.mq.broker, " is chosen, which is isolated until ",
           s.table[chosen.mq.broker].start_timestamp, " ms. The alternative was broker ",
           alternative->broker, ".");
    }
    const std::int32_t skipped = (chosen.position + size - (counter + 1) % size) % size;
    const FaultItem& item = s.table[chosen.mq.broker];
    reach("skipped", scale(skipped), eligible == 1, chosen.position == 0,
          chosen.position == size - 1);
    if (skipped > 0)
      reach("chosen", item.present, now == item.start_timestamp, scale(item.current_latency),
            eligible == 1);
    counter += skipped + 1;
  }
  if (eligible == size) return;
  reach("isolated", scale(size - eligible), scale(s.table.size()));
  reach("counter", scale(first), eligible == 1);
  reach("time", scale(now) / 2);
  reach("shape", shape_of(queues), scale(size) / 2, eligible == 1);
}

/// With isolation off, a retry from any position of the list.
void check_retries(const ClassicState& s, BrokerId last) {
  const std::vector<Queue>& queues = s.topic.message_queue_list;
  const auto others = std::ssize(queues) - std::ranges::count(queues, last, &Queue::broker);
  if (others == 0 || others == std::ssize(queues)) return;

  for (std::int32_t counter = 0; counter < java_size(queues); ++counter) {
    const Selection chosen = select_one_message_queue({}, s.table, s.topic, {{counter}}, {last});
    if (chosen.mq.broker == last)
      fail("retries_avoid_the_last_broker is violated with isolation off and the counter ",
           counter);
  }
  reach("retry", shape_of(queues), scale(queues.size()) / 2, others == 1);
}

void apply(ClassicState& s, const JavaEvent& event) {
  const auto update = [&](BrokerId broker) {
    s.table =
        update_fault_item(kConfig, std::move(s.table), {broker, event.time, event.failed}, s.now);
  };
  switch (event.kind) {
    case JavaEvent::join:
      add_queues(s.topic.message_queue_list, s.table.size(), event);
      s.topic.write_queue_nums.resize(s.table.size(), -1);  // brokers of the other topic
      s.table.resize(s.table.size() + event.brokers);
      s.topic.write_queue_nums.resize(s.table.size(), event.queues);
      break;
    case JavaEvent::insert:
    case JavaEvent::erase:
    case JavaEvent::rotate:
    case JavaEvent::interleave: rearrange(s.topic.message_queue_list, event); break;
    case JavaEvent::other_topic: std::swap(s.topic, s.other_topic); break;
    case JavaEvent::pause: s.now += event.time; break;
    case JavaEvent::set_back: s.now -= std::min(event.time, s.now); break;
    case JavaEvent::request: {
      s.counters.send_which_queue = {event.counter & kIntMax};
      trace(
          "the counter is ", s.counters.send_which_queue.value, ", and a queue is selected",
          event.last == kNoBroker ? "" : " for a retry after broker " + std::to_string(event.last));
      check_retries(s, event.last);
      const Selection chosen =
          select_one_message_queue(kConfig, s.table, s.topic, s.counters, {event.last, s.now});
      reach("fallback", event.last == kNoBroker, chosen.overwrites, chosen.removed == kNoBroker);
      s.table = table_after(std::move(s.table), chosen);
      s.topic = topic_after(std::move(s.topic), chosen);
      s.counters.which_item_worst = chosen.counters.which_item_worst;
      break;
    }
    case JavaEvent::update_others:
      for (BrokerId broker = 0; broker < s.table.size(); ++broker)
        if (broker != event.broker) update(broker);
      break;
    case JavaEvent::removal: s.table = remove(std::move(s.table), event.broker); break;
    case JavaEvent::update:
      update(event.broker);
      if (const Millis until = s.table[event.broker].start_timestamp; until > s.now) {
        trace("    it is isolated until ", until, " ms");
        check_first_attempts(s, until - 1);
        check_first_attempts(s, until);
      }
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  ClassicState s;
  InputReader input(data, size);
  const InputRecord start = input.next();
  trace("broker 0 has 1 queue in each of two topics");
  while (!input.ended()) {
    apply(s, java_event_of(input.next(), is_unusual(start), s.table.size(),
                           s.topic.message_queue_list.size()));
    check_first_attempts(s, s.now);
  }
  return 0;
}

}  // namespace sidestep::fuzz
