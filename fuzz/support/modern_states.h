// The states of `modern` that the fuzzer keeps an input for. Each counts only if a wrong choice in
// it would break the invariant.
#pragma once

#include "fuzz/support/java_events.h"
#include "fuzz/support/states.h"
#include "model/fault_strategy.h"
#include "sidestep/core/modern.h"

namespace sidestep::fuzz {

/// The arguments of a selection, and what the model knows about each broker.
struct ModernState {
  core::modern::Config config{.send_latency_fault_enable = true};
  core::modern::FaultTable table = core::modern::FaultTable(1);
  core::modern::TopicPublishInfo topic{{core::Queue{0, 0}}};
  JavaEvent request{};                                                     ///< the latest one
  std::vector<model::FaultItem> items = std::vector<model::FaultItem>(1);  ///< by broker
  std::vector<int> updates = std::vector<int>(1);  ///< their number, by broker
};

inline std::ptrdiff_t eligible_queues(const ModernState& s, core::Millis now) {
  return std::ranges::count_if(s.topic.message_queue_list, [&](core::Queue queue) {
    return queue.broker != s.request.last && now >= s.items[queue.broker].until;
  });
}

/// Which pass has chosen, and how far it had to go. `steps`: those of the counter, at least 1.
inline void reach_selection(const ModernState& s, const core::modern::Selection& chosen,
                            std::ptrdiff_t steps) {
  const std::ptrdiff_t size = std::ssize(s.topic.message_queue_list);
  const bool is_retry = s.request.last != core::kNoBroker,
             is_whole_round = steps == size && size > 2;
  reach("pass", (steps - 1) / size, is_retry, s.request.resets, scale(steps), is_whole_round);
  if (steps == 1 || steps > size) return;
  reach("chosen", is_whole_round, is_retry, chosen.position == 0, chosen.position == size - 1,
        s.items[chosen.mq.broker].reachable, s.table[chosen.mq.broker].present);
}

/// How many brokers are isolated, and the sizes of the arguments.
inline void reach_cluster(const ModernState& s, core::Millis now) {
  const std::ptrdiff_t eligible = eligible_queues(s, now);
  if (eligible == 0 || eligible == std::ssize(s.topic.message_queue_list)) return;
  const auto isolated =
      std::ranges::count_if(s.items, [&](const auto& item) { return now < item.until; });
  const JavaEvent& request = s.request;
  reach("isolated", scale(isolated), eligible == 1, request.last == core::kNoBroker,
        request.resets);
  reach("last", scale(request.last), isolated > 0, s.config.send_latency_fault_enable,
        request.resets);
  reach("counter", scale(request.counter & INT32_MAX), request.counter < 0, eligible == 1,
        request.resets);
  reach("time", scale(now) / 2, isolated > 0);
}

/// What an update has done to an isolation. `old` is the broker's item before it.
inline void reach_update(const ModernState& s, const JavaEvent& update, const model::FaultItem& old,
                         core::Millis now) {
  const std::vector<core::Queue>& queues = s.topic.message_queue_list;
  const auto own = std::ranges::count(queues, update.broker, &core::Queue::broker);
  if (own == 0 || update.broker == s.request.last) return;
  const core::Millis end = std::max(s.items[update.broker].until, now);
  const int before = old.until > now ? 2 : old.until > 0;  // never isolated, no longer, or still
  const bool extends = end > std::max(old.until, now);
  const auto reach_if = [&](bool would_show, std::string_view mistake) {
    if (!would_show) return;
    reach(mistake, 0, before, extends, update.failed, update.time, s.config.latency_max.size());
    reach(mistake, 1, before, extends, update.failed, update.reachable, old.reachable,
          update.time<old.latency, update.time> old.latency, update.time < 550);
    reach(mistake, 2, extends, scale(update.broker));
    reach(mistake, 3, extends, scale(s.updates[update.broker]));
  };
  reach_if(end > now && eligible_queues(s, end - 1) > 0, "an early end");
  reach_if(eligible_queues(s, end) == own && own < std::ssize(queues), "a late end");
}

/// Before the removal. It may be the wrong broker's, or may not end the isolation.
inline void reach_removal(const ModernState& s, core::BrokerId broker, core::Millis now) {
  const auto is_isolated = [&](std::size_t other) {
    return other < s.items.size() && now < s.items[other].until;
  };
  reach("removal", is_isolated(broker), is_isolated(broker + 1), is_isolated(broker - 1),
        is_isolated(0), s.items[broker].reachable, eligible_queues(s, now) == 0);
}

}  // namespace sidestep::fuzz
