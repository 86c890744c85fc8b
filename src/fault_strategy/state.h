// What a strategy, its topics and its fault table share. It hands each call to classic.h or to the
// steps of the executor, and decides nothing itself. Its callers have checked the arguments.
#pragma once

#include <memory>
#include <optional>
#include <random>
#include <string>
#include <string_view>
#include <vector>

#include "../core/classic.h"
#include "../core/executor/producer_state.h"
#include "../core/releases/send_types.h"

namespace sidestep::fault_strategy {

class State;

/// Holds an entry in the state's table of topics for as long as it lives.
struct Topic {
  explicit Topic(std::shared_ptr<State> its_state);
  Topic(const Topic&) = delete;
  Topic& operator=(const Topic&) = delete;
  ~Topic();

  /// The number of queues on a broker; -1: none.
  std::int32_t queues_on(std::string_view broker) const;

  std::shared_ptr<State> state;
  std::string key;  ///< stands for the topic's name, which users need not give
  core::TopicEntry& entry;
  std::vector<std::int32_t> write_queue_nums;  ///< for classic.h, by broker; filled when needed
};

/// What a message has been through before this selection.
struct Retry {
  std::optional<std::string_view> last_broker{};    ///< Java rules
  bool reset_index = false;                         ///< Java rules
  const std::vector<std::string>* tried = nullptr;  ///< `strict`
};

class State : public std::enable_shared_from_this<State> {
 public:
  State(const core::Rule& rule, core::Settings settings, std::uint32_t seed);

  const core::Rule& rule() const { return *producer_.rule; }
  const core::Settings& settings() const { return producer_.settings; }
  void set_switch(bool on) { producer_.settings.latency_switch = on; }

  void set_route(Topic& topic, core::RouteData route);
  std::vector<core::QueueName> queues_of(const Topic& topic) const;

  core::QueueName select(Topic& topic, const Retry& retry, core::Millis now);
  /// Java's TopicPublishInfo selects as MQFaultStrategy does with the switch off.
  core::QueueName select_in_turn(Topic& topic, const Retry& retry);

  void observe(const core::Observe& event, core::Millis now);
  void update(std::string_view broker, const core::JavaUpdate& update);
  void isolate(std::string_view broker, core::Millis latency, core::Millis duration,
               core::Millis now);
  core::Millis duration_for(core::Millis latency);
  bool is_available(std::string_view broker, core::Millis now);
  void remove(std::string_view broker);
  std::optional<std::string> pick(core::Millis now);

 private:
  friend struct Topic;

  void supply_random_numbers();
  void shuffle();
  core::QueueName select_classic(Topic& topic, const Retry& retry);
  core::classic::MQFaultStrategy classic();
  std::int32_t value_of(const core::Counter& counter, std::uint32_t drawn_before) const;
  void store(core::Counter& counter, std::int32_t value);

  core::ProducerState producer_;
  std::uint64_t topics_made_ = 0;
  std::mt19937 numbers_;       ///< for the counters
  std::minstd_rand shuffler_;  ///< apart, so that a seed gives the counters documented numbers
  std::vector<std::uint32_t> lots_;  ///< by broker: its place after the shuffle
  std::int32_t shuffled_at_ = 0;     ///< the counter of pick at that shuffle
  // Kept between calls, so that a selection can use their memory again.
  core::Select request_;
  std::vector<core::ProbeNote> notes_;

  bool is_classic_;
  std::vector<core::classic::FaultItem> classic_items_;  ///< by broker
};

}  // namespace sidestep::fault_strategy
