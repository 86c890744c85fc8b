// [GU-3] [GU-4] After any history, `modern` chooses neither an isolated broker nor the last one
// while the list has any other. That implies the central invariant (spec/invariant.md). The model
// says who is isolated, and not the core's own table. The functions reach_…() only show states to
// the fuzzer.
#include "fuzz/support/modern_states.h"

namespace sidestep::fuzz {
namespace {

using namespace core;
using namespace core::modern;

/// The invariant, for two rounds of selections, if nothing else happens until `now`.
void check_selections(const ModernState& s, Millis now) {
  const std::vector<Queue>& queues = s.topic.message_queue_list;
  const auto is_eligible = [&](Queue queue) {
    return queue.broker != s.request.last && now >= s.items[queue.broker].until;
  };
  const auto alternative = std::ranges::find_if(queues, is_eligible);

  ThreadLocalIndex counter{s.request.counter};
  for (std::ptrdiff_t probes = 0; probes < 2 * std::ssize(queues);) {
    const SelectRequest request{s.request.last, s.request.resets, counter.value, now};
    const Selection chosen = select_one_message_queue(s.config, s.table, s.topic, counter, request);
    require(chosen.mq == queues.at(static_cast<std::size_t>(chosen.position)),
            "queue_is_at_position");
    if (alternative != queues.end() && !is_eligible(chosen.mq)) {
      const Millis until = s.items[chosen.mq.broker].until;
      fail("isolated_broker_is_never_chosen is violated. At ", now, " ms, ",
           s.request.last == kNoBroker ? "a first attempt" : "a retry", " with the counter ",
           counter.value, " chooses broker ", chosen.mq.broker, ", which is ",
           now < until ? "isolated until " + std::to_string(until) + " ms" : "the last broker",
           ". The alternative was broker ", alternative->broker, ".");
    }
    const int steps =
        std::max((chosen.send_which_queue.value & kIntMax) - (counter.value & kIntMax), 1);
    reach_selection(s, chosen, steps);
    counter = chosen.send_which_queue;
    probes += steps;
  }
  reach_cluster(s, now);
}

void update(ModernState& s, model::Strategy& oracle, BrokerId broker, const JavaEvent& event) {
  s.table = update_fault_item(s.config, std::move(s.table),
                              {broker, event.time, event.failed, event.reachable}, oracle.now);
  oracle.update(std::to_string(broker), event.time, event.failed, event.reachable);
  s.items[broker] = oracle.items[std::to_string(broker)];
  ++s.updates[broker];
  s.updated_at[broker] = oracle.now;
}

void apply(ModernState& s, model::Strategy& oracle, const JavaEvent& event) {
  switch (event.kind) {
    case JavaEvent::join:
      add_queues(s.topic.message_queue_list, s.table.size(), event);
      s.table.resize(s.table.size() + event.brokers);
      s.items.resize(s.table.size());
      s.updates.resize(s.table.size());
      s.updated_at.resize(s.table.size());
      break;
    case JavaEvent::insert:
    case JavaEvent::erase:
    case JavaEvent::rotate:
    case JavaEvent::interleave: rearrange(s.topic.message_queue_list, event); break;
    case JavaEvent::other_topic: std::swap(s.topic, s.other_topic); break;
    case JavaEvent::pause: oracle.now += event.time; break;
    case JavaEvent::set_back: oracle.now -= std::min(event.time, oracle.now); break;
    case JavaEvent::request:
      s.request = event;
      trace("from now on, the counter ", event.resets ? "is reset to " : "starts at ",
            event.counter,
            event.last == kNoBroker ? ""
                                    : ", for retries after broker " + std::to_string(event.last));
      break;
    case JavaEvent::update_others:
      for (BrokerId broker = 0; broker < s.table.size(); ++broker)
        if (broker != event.broker) update(s, oracle, broker, event);
      break;
    case JavaEvent::removal:
      reach_removal(s, event.broker, oracle.now);
      s.table = remove(std::move(s.table), event.broker);
      s.items[event.broker] = oracle.items[std::to_string(event.broker)] = {};
      break;
    case JavaEvent::update:
      const model::FaultItem old = s.items[event.broker];
      update(s, oracle, event.broker, event);
      reach_update(s, event, old, oracle.now);
      if (const Millis until = s.items[event.broker].until; until > oracle.now) {
        trace("    it is isolated until ", until, " ms");
        check_selections(s, until - 1);
        check_selections(s, until);
      }
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  InputReader input(data, size);
  ModernState s;
  model::Strategy oracle{.behaviour = model::modern, .send_latency_fault_enable = true};
  const InputRecord start = input.next();
  if (const int settings = start.kind % 8; settings == 6) {
    trace("sendLatencyFaultEnable is off");
    s.config.send_latency_fault_enable = oracle.send_latency_fault_enable = false;
  } else if (settings == 7) {
    trace("latencies from 50, 550 and 5000 ms on isolate for 1, 2^32 and 700 ms");
    s.config = {true, {50, 550, 5000}, {1, 1LL << 32, 700}};
    oracle.table = {{50, 1}, {550, 1LL << 32}, {5000, 700}};
  }
  trace("broker 0 has 1 queue in each of two topics");
  while (!input.ended()) {
    apply(s, oracle,
          java_event_of(input.next(), is_unusual(start), s.table.size(),
                        s.topic.message_queue_list.size()));
    check_selections(s, oracle.now);
    if (is_unusual(start)) reach_unusual(s, oracle.now);
  }
  return 0;
}

}  // namespace sidestep::fuzz
