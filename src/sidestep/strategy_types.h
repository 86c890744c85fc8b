// What <sidestep/fault_strategy.h> and <sidestep/strict.h> share: time, queues, routes and errors.
#pragma once

#include <chrono>
#include <compare>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <map>
#include <optional>
#include <ostream>
#include <random>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "core/common/types.h"

namespace sidestep {

/// A time point, 0 to 100 years after the clock's epoch, which the rules round down to whole ms.
/// They never read a clock: a program passes `steady_clock::now()`, and a test `Time(600ms)`.
using Time = std::chrono::steady_clock::time_point;
/// A latency or a timeout of 0 to 100 years, which the rules round down to whole ms.
using Duration = std::chrono::steady_clock::duration;

/// A Duration as an argument or a setting. The plain conversion of a value such as
/// `milliseconds::max()` would overflow before it could be validated; this one saturates.
struct SaturatedDuration : Duration {
  /// A duration of 0.
  constexpr SaturatedDuration() : Duration(0) {}
  /// Converts `value`, clamping it to the range of Duration.
  template <class Rep, class Period>
    requires std::convertible_to<std::chrono::duration<Rep, Period>, Duration>
  constexpr SaturatedDuration(std::chrono::duration<Rep, Period> value)
      : Duration(saturate(value)) {}

 private:
  template <class Rep, class Period>
  static constexpr Duration saturate(std::chrono::duration<Rep, Period> value) {
    constexpr Duration kMax = (Duration::max)();
    constexpr auto kLimit = kMax / std::chrono::duration<Duration::rep, Period>(1);
    if (std::cmp_greater(value.count(), kLimit)) return kMax;
    return std::cmp_less(value.count(), -kLimit) ? -kMax : Duration(value);
  }
};

/// [FT-18] One column of a latency table, such as `{550ms, 3s}`. If unset, the rule's own applies.
struct LatencyLevels : std::optional<std::vector<std::chrono::milliseconds>> {
  LatencyLevels() = default;
  /// Sets the column from a braced list.
  LatencyLevels(std::initializer_list<std::chrono::milliseconds> levels) : optional(levels) {}
  /// Takes a vector, an optional vector or nullopt.
  LatencyLevels(std::convertible_to<optional> auto levels) : optional(std::move(levels)) {}
};

/// One queue of a topic. Each broker's queue ids start at 0.
struct MessageQueue {
  std::string broker_name;
  std::int32_t queue_id = 0;
  auto operator<=>(const MessageQueue&) const = default;
  /// Prints "broker-a/0".
  friend std::ostream& operator<<(std::ostream& out, const MessageQueue& queue) {
    return out << queue.broker_name << '/' << queue.queue_id;
  }
};

/// [QL-14] The most queues that a topic may have.
inline constexpr std::int32_t kMaxQueues = 65536;

/// A topic's number of write queues, by broker name. A name is not empty. A broker with 0 queues is
/// skipped. A topic has at most 65536 queues [QL-14].
using Route = std::map<std::string, std::int32_t>;

/// An explicit queue list, for what a Route cannot express: a custom queue order, or the logical
/// queues of a static topic. No broker name may be empty.
struct QueueList {
  std::vector<MessageQueue> queues{};  ///< at most 65536
  /// [QL-16] For a static topic, the broker that has each queue. Otherwise empty. A queue that
  /// the list repeats must have the same owner each time.
  std::vector<std::string> owners{};
  /// [ST-6] The brokers of the route. Those with a queue in the list may be left out.
  std::vector<std::string> brokers{};
  bool operator==(const QueueList&) const = default;

  /// The broker that receives the messages for a queue.
  const std::string& owner_of(const MessageQueue& queue) const {
    for (std::size_t i = 0; i < owners.size(); ++i)
      if (queues[i] == queue) return owners[i];
    return queue.broker_name;
  }
};

/// An invalid argument; the call had no effect. what() is "PART: the problem; the remedy".
/// In a program without exceptions, the call prints that text to stderr and aborts.
class FaultStrategyError : public std::invalid_argument {
 public:
  /// `part` names the argument or setting, and `problem` says what is wrong with it.
  FaultStrategyError(const std::string& part, const std::string& problem)
      : std::invalid_argument(part + ": " + problem), part_size_(part.size()) {}

  /// The name of the argument or setting, such as `now` or `route["broker-a"]`.
  std::string part() const { return {what(), part_size_}; }

 private:
  std::size_t part_size_;
};

namespace detail {

/// A separate function, to keep the construction of the error message out of the callers' code.
[[noreturn]] inline void refuse(const char* part, const char* problem) {
#if defined(__cpp_exceptions) || defined(_CPPUNWIND)
  throw FaultStrategyError(part, problem);
#else
  std::fprintf(stderr, "sidestep: %s\n", FaultStrategyError(part, problem).what());
  std::abort();
#endif
}
inline void require(bool condition, const char* part, const char* problem) {
  if (!condition) refuse(part, problem);
}

/// The limit lets a Time hold the sum of a time point and a duration. The check comes before any
/// conversion to a finer unit, which could overflow.
core::Millis millis(auto duration, const char* part) {
  require(duration >= duration.zero() && duration <= std::chrono::years(100), part,
          "is out of range; expected 0 to 100 years");
  return std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
}
inline core::Millis millis(Time now) { return millis(now.time_since_epoch(), "now"); }
inline Time time_of(core::Millis moment) { return Time(std::chrono::milliseconds(moment)); }

inline void check_broker_name(const std::string& name, const char* part) {
  require(!name.empty(), part, "has an empty broker name; give each broker a name");
}

inline void check_route(const Route& route) {
  std::int32_t room = kMaxQueues;
  for (const auto& [name, queues] : route) {
    check_broker_name(name, "route");
    if (queues < 0 || queues > room)
      refuse(("route[\"" + name + "\"]").c_str(),
             "is out of range; expected 0 or more queues, and 65536 at most in all");
    room -= queues;
  }
}

inline void check_queues(const QueueList& list) {
  require(std::ssize(list.queues) <= kMaxQueues, "queues", "must have at most 65536 entries");
  require(list.owners.empty() || list.owners.size() == list.queues.size(), "owners",
          "must be empty or have one entry per queue");
  for (const MessageQueue& queue : list.queues) check_broker_name(queue.broker_name, "queues");
  for (const std::string& name : list.owners) check_broker_name(name, "owners");
  for (const std::string& name : list.brokers) check_broker_name(name, "brokers");
}

/// [QL-9] The queues of a route, sorted by broker name and queue id.
inline QueueList queues_of(const Route& route) {
  check_route(route);
  QueueList list;
  for (const auto& [name, queues] : route) {
    list.brokers.push_back(name);
    for (std::int32_t id = 0; id < queues; ++id) list.queues.push_back({name, id});
  }
  return list;
}

using RandomSource = std::function<std::int32_t()>;

/// Numbers from 0 to 2^31 - 1. Avoids std::uniform_int_distribution, whose output differs between
/// standard libraries. A missing seed is drawn at the first call, so that each child of an earlier
/// fork() gets its own.
inline RandomSource random_source(std::optional<std::uint32_t> seed) {
  return [seed, engine = std::optional<std::mt19937>()]() mutable {
    if (!engine) engine.emplace(seed ? *seed : std::random_device()());
    return static_cast<std::int32_t>((*engine)() / 2);
  };
}

}  // namespace detail
}  // namespace sidestep
