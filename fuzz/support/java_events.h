// The events that bytes stand for in the harnesses of `classic` and `modern`. Their values are the
// edges of the latency tables, and the usual limits of integers.
#pragma once

#include <algorithm>
#include <vector>

#include "fuzz/support/harness.h"
#include "sidestep/core/common/types.h"

namespace sidestep::fuzz {

struct JavaEvent {
  enum Kind : std::uint8_t {
    join,           ///< `brokers` new brokers have `queues` queues each
    pause,          ///< `time` passes
    request,        ///< the next selections have the last broker `last`, `resets` and `counter`
    update_others,  ///< an update for each broker but `broker`
    removal,        ///< `broker` loses its fault item
    update,         ///< an attempt at `broker` has taken `time`
    // Only unusual inputs have the following.
    insert,       ///< the list gets `queues` queues of `broker` at `position`, from `first_id` on
    erase,        ///< the list loses the queue at `position`
    rotate,       ///< the list begins at `position`
    interleave,   ///< the list is sorted by queue id, like that of a static topic
    other_topic,  ///< the next events are for the other of two topics
    set_back,     ///< the clock goes back by `time`, but not below 0
  };
  Kind kind = update;
  core::BrokerId broker = 0, brokers = 0, last = core::kNoBroker;
  std::int32_t queues = 0, first_id = 0, position = 0, counter = 0;
  core::Millis time = 0;
  bool failed = false, reachable = true, resets = false;
};

/// Just below a limit of a narrow integer, and perhaps with the sign bit. Two rounds do not reach
/// the overflow of Java's int, across which the invariant does not hold.
inline std::int32_t counter_of(std::uint8_t byte, bool is_negative) {
  const int limit =
      choose(static_cast<std::uint8_t>(byte / 8),
             {8, 1 << 7, 1 << 8, 1 << 15, 1 << 16, 1 << 24, 1 << 30, INT32_MAX - 4096});
  return limit - 8 + byte % 8 + (is_negative ? INT32_MIN : 0);
}

/// Whether an input with this first record is unusual, as one in three is. The others have one
/// topic, in which each broker's queues are one block, and a clock that never goes back.
inline bool is_unusual(InputRecord start) { return start.target >= 170; }

inline JavaEvent::Kind kind_of(std::uint8_t byte, bool is_unusual) {
  using enum JavaEvent::Kind;
  if (!is_unusual || byte < 160)
    return static_cast<JavaEvent::Kind>(std::min<int>(byte % 8, update));
  return choose(byte, {insert, insert, erase, rotate, interleave, other_topic, set_back, set_back});
}

/// Adds the event to the scenario. `brokers` and `queues` are the sizes of the table and the list.
inline JavaEvent java_event_of(InputRecord bytes, bool is_unusual, std::size_t brokers,
                               std::size_t queues) {
  constexpr std::size_t kMaxBrokersAndQueues = 600;
  const auto [kind, target, x, y] = bytes;
  // Counting from the end lets a byte name the brokers beyond 255.
  JavaEvent event{.kind = kind_of(kind, is_unusual),
                  .broker = static_cast<core::BrokerId>(brokers - 1 - target % brokers),
                  .position = static_cast<std::int32_t>(x % (queues + 1))};
  if (event.kind == JavaEvent::join) {
    event.brokers = choose<core::BrokerId>(y, {1, 1, 1, 1, 2, 3, 8, 33, 129});
    event.queues = choose(x, {1, 1, 2, 3, 4, 0, 8, 17, 65, 258});
    const std::size_t added = event.brokers * static_cast<std::size_t>(1 + event.queues);
    if (brokers + queues + added > kMaxBrokersAndQueues) event.brokers = 0;
    if (event.brokers == 1) trace("broker ", brokers, " joins with ", event.queues, " queue(s)");
    if (event.brokers > 1)
      trace("brokers ", brokers, " to ", brokers + event.brokers - 1, " join with ", event.queues,
            " queue(s)");
  } else if (event.kind == JavaEvent::pause || event.kind == JavaEvent::set_back) {
    event.time =
        choose<core::Millis>(x, {1, 100, 1000, 1999, 2000, 5000, 10000, 30000, 60000, 600000,
                                 (1LL << 31) - 1000, (1LL << 32) - 1000, 1'800'000'000'000});
    trace(event.time, event.kind == JavaEvent::pause ? " ms pass" : " ms are taken off the clock");
  } else if (event.kind == JavaEvent::request) {
    if ((y & 1) != 0) event.last = event.broker;
    event.resets = (y & 2) != 0;
    event.counter = counter_of(x, (y & 4) != 0);
  } else if (event.kind == JavaEvent::removal) {
    trace("the fault item of broker ", event.broker, " is removed");
  } else if (event.kind == JavaEvent::insert) {
    if (brokers + queues < kMaxBrokersAndQueues) event.queues = choose(y, {1, 1, 2, 3, 8});
    event.first_id =
        choose(static_cast<std::uint8_t>(y / 8), {0, 0, 0, 1, 2, 100, -2, INT32_MAX - 7});
  } else if (event.kind == JavaEvent::other_topic) {
    trace("the other topic is used from now on");
  } else if (event.kind == JavaEvent::update || event.kind == JavaEvent::update_others) {
    event.time = choose<core::Millis>(
        x, {0,    550,  549,  50,    100,   999,   1000,    1799,    1800,      2000,     2999,
            3000, 4999, 5000, 10000, 14999, 15000, 1 << 15, 1 << 16, 1LL << 31, 1LL << 32});
    if (is_unusual && y >= 224) event.time = -event.time;  // the clock was set back meanwhile
    event.failed = (y & 3) == 1;
    event.reachable = (y & 4) == 0;
    trace(event.kind == JavaEvent::update ? "broker " : "each broker but ", event.broker,
          event.failed ? " fails" : " responds", " after ", event.time, " ms",
          event.reachable ? "" : ", unreachable");
  }
  return event;
}

/// Appends the queues of the joining brokers, whose numbers begin at `first`.
inline void add_queues(std::vector<core::Queue>& list, std::size_t first, const JavaEvent& join) {
  for (core::BrokerId added = 0; added < join.brokers; ++added)
    for (std::int32_t id = 0; id < join.queues; ++id)
      list.push_back({static_cast<core::BrokerId>(first) + added, id});
}

/// Applies `insert`, `erase`, `rotate` or `interleave`. The list keeps at least one queue.
inline void rearrange(std::vector<core::Queue>& list, const JavaEvent& event) {
  const auto entry = list.begin() + event.position;
  if (event.kind == JavaEvent::erase && entry != list.end() && list.size() > 1) list.erase(entry);
  if (event.kind == JavaEvent::rotate) std::ranges::rotate(list, entry);
  if (event.kind == JavaEvent::interleave) std::ranges::stable_sort(list, {}, &core::Queue::id);
  for (std::int32_t i = 0; i < event.queues; ++i)
    list.insert(list.begin() + event.position + i, {event.broker, event.first_id + i});

  if (scenario_out == nullptr) return;
  *scenario_out << "the queue list, as broker/id, becomes";
  for (const core::Queue queue : list) *scenario_out << " " << queue.broker << "/" << queue.id;
  trace("");
}

}  // namespace sidestep::fuzz
