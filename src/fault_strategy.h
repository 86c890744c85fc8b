// MQFaultStrategy, LatencyFaultTolerance and TopicPublishInfo: how a RocketMQ producer chooses the
// queue for a message, and how it avoids slow brokers. Link sidestep::core.
//
//   sidestep::MQFaultStrategy strategy({.send_latency_fault_enable = true});
//   sidestep::TopicPublishInfo orders(strategy, {{"broker-a", 4}, {"broker-b", 4}});
//
//   sidestep::MessageQueue queue = strategy.select_one_message_queue(orders, now);
//   // You send the message. The broker answers after 600 ms, which isolates it for 30 s:
//   strategy.update_fault_item(queue.broker_name, 600ms, /*isolation=*/false, now + 600ms);
//   // If an attempt fails, pass isolation = true, and retry:
//   queue = strategy.select_one_message_queue(orders, queue.broker_name, now + 600ms);
//
// Rules. `classic` is the algorithm of the Java clients 4.0.0 to 4.7.1, and runs core/classic.h.
// A release such as "5.5.1" does what that Java client does. Both include Java's defects. `strict`
// never takes an isolated broker while an alternative exists. A call says which rules have it.
//
// Time. Nothing here reads a clock, sleeps or does I/O. You pass `now` as the time since any fixed
// moment, best from a steady clock. Each time and each duration is 0 <= t < 2^61 ms. The time may
// go back, but a Java rule may then isolate even a quick broker until the time of its last update.
// So threads should read the clock after they have locked the mutex.
//
// Errors. A bad argument, and a setting or call that the rule lacks, throw FaultStrategyError and
// change nothing. A broker's name is any text that is not empty.
//
// Threads. A strategy, its topics and its fault table are one object for this purpose: lock one
// mutex around all their calls, also the const ones and a topic's constructor and destructor.
// Different strategies share nothing. Java has a counter for each thread; here all share one.
//
// Memory. These objects own their memory together, so you may destroy them in any order. They keep
// the name of each broker that they were told about.
#pragma once

#include <chrono>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/common/terms.h"

namespace sidestep {

class LatencyFaultTolerance;
class TopicPublishInfo;
namespace fault_strategy {
class State;
struct Topic;
}  // namespace fault_strategy

/// How an attempt ended: answer, broker_error, connect_refused, silent and so on.
using ObservationKind = core::ObservationKind;

struct MessageQueue {
  std::string broker_name;
  std::int32_t queue_id = 0;  ///< 4.8.0 to 4.9.3: may be negative after an overflow [SE-13]
  auto operator<=>(const MessageQueue&) const = default;
};

class MQFaultStrategy {
 public:
  using Milliseconds = std::chrono::milliseconds;

  struct Settings {
    /// "classic", "strict", or a release of the Java client from "4.0.0" on.
    std::string rule = "classic";
    /// Java rules: whether brokers are isolated at all. Unset: off, as in Java [FT-5].
    std::optional<bool> send_latency_fault_enable{};
    /// Java rules: a latency of at least latency_max[i] isolates for not_available_duration[i].
    /// Both have the same length, and the latencies do not descend [FT-18]. Unset: the release's.
    std::optional<std::vector<Milliseconds>> latency_max{};
    std::optional<std::vector<Milliseconds>> not_available_duration{};
    /// `strict`: a smaller difference between brokers means nothing; 1 ms to 1000 s [ST-8].
    /// Unset: 25 ms.
    std::optional<Milliseconds> tolerance{};
    /// Counters start at the numbers of std::mt19937(seed), so the same seed and the same calls
    /// give the same results. Unset: a random seed, so that producers start at different queues.
    std::optional<std::uint32_t> seed{};
  };

  /// `classic`, with the switch off.
  MQFaultStrategy();
  explicit MQFaultStrategy(const Settings& settings);
  /// After a move, each call of the old object throws.
  MQFaultStrategy(MQFaultStrategy&&) noexcept = default;
  MQFaultStrategy& operator=(MQFaultStrategy&&) noexcept = default;

  // ---- All rules ----

  /// The queue for the first attempt of a message [SE-1] [ST-14]. If all brokers are isolated, it
  /// is a queue of one of them. The topic must have been made with this strategy.
  MessageQueue select_one_message_queue(TopicPublishInfo& topic, Milliseconds now);

  /// An attempt that began at `started` has ended now. A Java rule makes the update of its sync
  /// send [SL-50], and `strict` notes what the attempt has cost [ST-4]. `code` is 0, except:
  /// - for `answer` it is the store status: 0 (OK), 10, 11 or 12;
  /// - for `broker_error` it is the broker's response code, which is no store status.
  void report_result(std::string_view broker_name, ObservationKind what, Milliseconds started,
                     Milliseconds now, std::int32_t code = 0);

  /// The fault table, which all topics of this strategy share.
  LatencyFaultTolerance latency_fault_tolerance();

  // ---- Java rules, `classic` among them ----

  /// The queue for a retry, after an attempt at `last_broker_name` [SE-5] [SE-8] [SE-17].
  MessageQueue select_one_message_queue(TopicPublishInfo& topic, std::string_view last_broker_name,
                                        Milliseconds now);
  /// From 5.1.4. `reset_index`: with the switch on, the search starts at a random queue [SE-20].
  MessageQueue select_one_message_queue(TopicPublishInfo& topic, std::string_view last_broker_name,
                                        bool reset_index, Milliseconds now);
  /// Where Java passes null, call the selection for a first attempt.
  MessageQueue select_one_message_queue(TopicPublishInfo&, std::nullptr_t, Milliseconds) = delete;
  MessageQueue select_one_message_queue(TopicPublishInfo&, std::nullptr_t, bool,
                                        Milliseconds) = delete;

  /// Isolates the broker from `now` on, for as long as the two tables say [FT-4]. `isolation`: the
  /// attempt has failed, which counts as a latency of 30 s, from 5.1.4 of 10 s.
  /// **With the switch off this does nothing** [FT-5].
  void update_fault_item(std::string_view broker_name, Milliseconds current_latency, bool isolation,
                         Milliseconds now);
  /// From 5.1.4, which also notes whether the broker is reachable [FT-8]. The call above says yes.
  void update_fault_item(std::string_view broker_name, Milliseconds current_latency, bool isolation,
                         bool reachable, Milliseconds now);

  /// The isolation that the two tables give for a latency [FT-1].
  Milliseconds compute_not_available_duration(Milliseconds current_latency) const;
  std::vector<Milliseconds> latency_max() const;
  std::vector<Milliseconds> not_available_duration() const;

  bool is_send_latency_fault_enable() const;
  /// The fault table stays while the switch is off, and counts again once it is on [FT-5].
  void set_send_latency_fault_enable(bool on);

  // ---- `strict` ----

  /// An attempt begins now. So the rule can isolate a silent broker before any timeout [ST-3].
  /// Call report_result() when the attempt ends, also if you give it up.
  void report_start(std::string_view broker_name, Milliseconds now);

  /// The queue for a retry. `tried`: the broker of each earlier attempt, oldest first [ST-14].
  MessageQueue select_for_retry(TopicPublishInfo& topic, const std::vector<std::string>& tried,
                                Milliseconds now);

 private:
  friend class TopicPublishInfo;
  fault_strategy::State& state() const;
  std::shared_ptr<fault_strategy::State> state_;
};

/// The queues of one topic, and the counter that takes them in turn.
class TopicPublishInfo {
 public:
  /// The topic has the queues 0 .. write_queue_nums-1 on this broker.
  struct Broker {
    std::string broker_name;
    std::int32_t write_queue_nums = 0;
  };

  /// `brokers`: at least one, with different names and at least one queue each. A topic has at
  /// most 65536 queues [QL-14].
  TopicPublishInfo(MQFaultStrategy& strategy, const std::vector<Broker>& brokers);
  /// After a move, each call of the old object throws.
  TopicPublishInfo(TopicPublishInfo&&) noexcept;
  TopicPublishInfo& operator=(TopicPublishInfo&&) noexcept;
  ~TopicPublishInfo();

  /// The topic's route is now this one. The same brokers and numbers as before change nothing
  /// [RT-6]. Otherwise a Java rule starts a new counter. `strict` keeps its counter, and forgets a
  /// broker that no topic has any more [ST-6].
  void set_brokers(const std::vector<Broker>& brokers);

  /// Sorted by broker name and queue id [QL-9], until a Java rule overwrites an entry [SE-12].
  std::vector<MessageQueue> message_queue_list() const;

  /// In spite of Java's name, the broker's number of queues; -1 if the topic has none there.
  std::int32_t get_queue_id_by_broker(std::string_view broker_name) const;

  /// Java rules: the next queue in turn, whatever the fault table says [SE-3].
  MessageQueue select_one_message_queue();
  /// Java rules: the same, but of another broker if the list has one [SE-5].
  MessageQueue select_one_message_queue(std::string_view last_broker_name);
  MessageQueue select_one_message_queue(std::nullptr_t) = delete;

 private:
  friend class MQFaultStrategy;
  fault_strategy::Topic& topic() const;
  std::unique_ptr<fault_strategy::Topic> topic_;
};

/// The fault table of a strategy. A copy refers to the same table. These calls ignore the switch.
class LatencyFaultTolerance {
 public:
  using Milliseconds = std::chrono::milliseconds;

  LatencyFaultTolerance(const LatencyFaultTolerance&) = default;
  LatencyFaultTolerance& operator=(const LatencyFaultTolerance&) = default;

  /// Whether the broker is not isolated [FT-9]. An unknown broker is available. `strict` compares
  /// the brokers within each topic, so there it means: isolated in no topic [ST-10].
  bool is_available(std::string_view broker_name, Milliseconds now) const;

  /// Forgets what is known about the broker, which ends its isolation.
  void remove(std::string_view broker_name);

  /// Java rules: isolates the broker for a duration of your choice. From 5.1.4 this never shortens
  /// an isolation [FT-6] [FT-7], and it marks the broker as reachable.
  void update_fault_item(std::string_view broker_name, Milliseconds current_latency,
                         Milliseconds not_available_duration, Milliseconds now);

  /// Java rules: a broker of the table's better half, or nullopt if the table is empty [FT-23].
  /// From 5.1.4: any reachable broker, or nullopt [FT-25]. Like Java, 4.8.0 to 4.9.3 may throw
  /// std::out_of_range when the counter overflows [FT-24].
  std::optional<std::string> pick_one_at_least(Milliseconds now);

 private:
  friend class MQFaultStrategy;
  explicit LatencyFaultTolerance(std::shared_ptr<fault_strategy::State> state)
      : state_(std::move(state)) {}
  std::shared_ptr<fault_strategy::State> state_;
};

/// what() is "PART: the problem, and the remedy".
class FaultStrategyError : public std::invalid_argument {
 public:
  enum class Kind : std::uint8_t {
    bad_argument,
    not_in_rule,  ///< the rule has no such setting, method or parameter
  };

  FaultStrategyError(Kind kind, const std::string& part, const std::string& problem)
      : std::invalid_argument(part + ": " + problem), kind_(kind), part_size_(part.size()) {}

  Kind kind() const { return kind_; }
  /// The name of the argument, setting or method, such as "now" or "brokers[1].broker_name".
  std::string part() const { return {what(), part_size_}; }

 private:
  Kind kind_;
  std::size_t part_size_;
};

}  // namespace sidestep
