// MQFaultStrategy, LatencyFaultTolerance and TopicPublishInfo: how a RocketMQ producer chooses the
// queue for a message, and how it avoids slow brokers. The header needs no compiled library.
//
//   sidestep::MQFaultStrategy<sidestep::Modern> strategy({.send_latency_fault_enable = true});
//   sidestep::TopicPublishInfo orders(strategy, {{"broker-a", 4}, {"broker-b", 4}});
//
//   sidestep::MessageQueue queue = strategy.select_one_message_queue(orders, now);
//   // You send the message. The broker answers after 600 ms, which isolates it for 2 s:
//   strategy.update_fault_item(queue.broker_name, 600ms, /*isolation=*/false, now + 600ms);
//   // If an attempt fails, pass isolation = true, and retry:
//   queue = strategy.select_one_message_queue(orders, queue.broker_name, now + 600ms);
//
// These classes check arguments and own the memory. The proved functions of core/classic.h and
// core/modern.h make each decision, with Java's defects. Spec: spec/classic.md, spec/modern.md.
//
// Errors. A bad argument throws FaultStrategyError, and changes nothing.
// Threads. Lock one mutex around each call of a strategy, its fault table and its topics, also
// around a topic's constructor. Read the clock while you hold the mutex: if the time goes back,
// Classic may isolate a quick broker. Java has a counter for each thread; here all share one.
#pragma once

#include <algorithm>
#include <concepts>
#include <memory>
#include <optional>
#include <random>
#include <string_view>
#include <utility>

#include "core/classic.h"
#include "core/modern.h"
#include "strategy_types.h"

namespace sidestep {

/// The rule of the Java clients 4.0.0 to 4.7.1.
struct Classic {
  using Pure = core::classic::MQFaultStrategy;
  using Item = core::classic::FaultItem;
};
/// The rule of the Java clients 5.2.0 to 5.5.1, without their detector.
struct Modern {
  using Pure = core::modern::MQFaultStrategy;
  using Item = core::modern::FaultItem;
};

template <class Rule>
class MQFaultStrategy;
template <class Rule>
class TopicPublishInfo;

/// What the latest update has said about a broker.
struct FaultItem {
  std::chrono::milliseconds current_latency{};
  Time start_timestamp{};  ///< in spite of Java's name, the end of the isolation
  bool reachable = true;   ///< always true for Classic
  bool operator==(const FaultItem&) const = default;
};

/// The fault table of a strategy, which all its topics share. These calls ignore the switch.
template <class Rule>
class LatencyFaultTolerance {
 public:
  LatencyFaultTolerance(LatencyFaultTolerance&&) = delete;  // its topics refer to it

  /// Isolates the broker for a duration of your choice. Classic replaces an isolation [FT-6].
  /// Modern never shortens one [FT-7], and notes that the broker is reachable.
  void update_fault_item(std::string_view broker_name, Duration current_latency,
                         Duration not_available_duration, Time now) {
    update(broker_name, current_latency, not_available_duration, true, now);
  }
  void update_fault_item(std::string_view broker_name, Duration current_latency,
                         Duration not_available_duration, bool reachable, Time now)
    requires std::same_as<Rule, Modern>
  {
    update(broker_name, current_latency, not_available_duration, reachable, now);
  }

  /// [FT-9] Whether the broker is not isolated. A broker without a fault item is available.
  bool is_available(std::string_view broker_name, Time now) const {
    const core::Millis time = detail::millis(now);
    const std::optional<core::BrokerId> broker = names_.find(broker_name);
    return !broker || pure_.is_available(*broker, time);
  }
  /// [FT-8] A broker without a fault item is reachable.
  bool is_reachable(std::string_view broker_name) const
    requires std::same_as<Rule, Modern>
  {
    const std::optional<core::BrokerId> broker = names_.find(broker_name);
    return !broker || pure_.is_reachable(*broker);
  }
  /// nullopt: the broker has no fault item.
  std::optional<FaultItem> fault_item(std::string_view broker_name) const {
    const std::optional<core::BrokerId> broker = names_.find(broker_name);
    if (!broker || !items_[*broker].present) return std::nullopt;
    const typename Rule::Item& item = items_[*broker];
    FaultItem shown{std::chrono::milliseconds(item.current_latency),
                    detail::time_of(item.start_timestamp)};
    if constexpr (!kIsClassic) shown.reachable = item.reachable;
    return shown;
  }

  /// Removes the fault item, which ends an isolation. As in Java, a new route removes no item.
  void remove(std::string_view broker_name) {
    if (const auto broker = names_.find(broker_name)) pure_.remove(*broker);
  }

  /// Classic: a broker of the table's better half [FT-23]. Modern: any reachable broker that has a
  /// fault item [FT-25]. nullopt: there is none.
  std::optional<std::string> pick_one_at_least(Time now) {
    [[maybe_unused]] const core::Millis time = detail::millis(now);
    core::BrokerId broker = core::kNoBroker;
    if constexpr (kIsClassic)
      broker = pure_.pick_one_at_least(time);
    else
      broker = pure_.pick_one_at_least(lots_.data());
    shuffle();
    return broker == core::kNoBroker ? std::nullopt : std::optional(names_.name(broker));
  }

 private:
  friend class MQFaultStrategy<Rule>;
  friend class TopicPublishInfo<Rule>;
  static constexpr bool kIsClassic = std::same_as<Rule, Classic>;
  using PureTable = decltype(Rule::Pure::latency_fault_tolerance);
  /// A broker keeps its number while a topic has a copy of the broker's Hold.
  using Hold = std::shared_ptr<const core::BrokerId>;

  explicit LatencyFaultTolerance(std::uint32_t seed) : random_(seed) {
    if constexpr (kIsClassic) pure_.which_item_worst.value = random_index();
  }

  /// Each standard library has its own distributions and std::shuffle, but the same engine.
  std::int32_t random_index() { return static_cast<std::int32_t>(random_() / 2); }
  /// Java shuffles before each pick. Few selections pick, so the lots are drawn after a pick.
  void shuffle() {
    for (std::uint32_t& lot : lots_) lot = static_cast<std::uint32_t>(random_());
  }

  /// The broker's number. A new name may get the number of a broker that has left.
  core::BrokerId add(std::string_view broker_name) {
    if (const auto known = names_.find(broker_name)) return *known;
    if (names_.has_doubled()) {
      std::vector<bool> used(names_.size());
      for (std::size_t b = 0; b < used.size(); ++b)
        used[b] = items_[b].present || holds_[b].use_count() > 1;
      names_.keep(used);
    }
    const core::BrokerId broker = names_.id(broker_name);
    if (broker < items_.size()) return broker;
    items_.emplace_back();
    holds_.push_back(std::make_shared<core::BrokerId>(broker));
    lots_.push_back(static_cast<std::uint32_t>(random_()));
    pure_.fault_item_table = items_.data();
    pure_.brokers = broker + 1;
    if constexpr (kIsClassic) pure_.lots = lots_.data();
    return broker;
  }

  void update(std::string_view broker_name, Duration current_latency,
              Duration not_available_duration, [[maybe_unused]] bool reachable, Time now) {
    detail::require(!broker_name.empty(), "broker_name", "is empty; give the broker's name");
    const core::Millis latency = detail::millis(current_latency, "current_latency");
    const core::Millis duration = detail::millis(not_available_duration, "not_available_duration");
    const core::Millis time = detail::millis(now);
    const core::BrokerId broker = add(broker_name);
    if constexpr (kIsClassic)
      pure_.update_fault_item(broker, latency, duration, time);
    else
      pure_.update_fault_item(broker, latency, duration, reachable, time);
  }

  detail::BrokerNames names_;
  std::vector<typename Rule::Item> items_;  ///< by broker
  std::vector<Hold> holds_;                 ///< by broker
  std::vector<std::uint32_t> lots_;         ///< by broker
  PureTable pure_;                          ///< points into the vectors above
  std::mt19937 random_;
};

/// The queues of one topic, and the counter that takes them in turn. It may outlive its strategy.
template <class Rule>
class TopicPublishInfo {
 public:
  TopicPublishInfo(MQFaultStrategy<Rule>& strategy, const Route& route) : table_(strategy.table_) {
    set_route(route);
  }
  /// After a move, each call that needs the old object's queues throws.
  TopicPublishInfo(TopicPublishInfo&&) = default;
  TopicPublishInfo& operator=(TopicPublishInfo&&) = default;

  /// The same route as before changes nothing [RT-6]. Another route makes a new list, and starts
  /// the counter at a random number.
  void set_route(const Route& route) {
    LatencyFaultTolerance<Rule>& table = this->table();
    detail::check_route(route);
    if (route == route_) return;
    route_ = route;
    std::vector<Hold> holds;
    for (const auto& [name, queues] : route) {
      const core::BrokerId broker = table.add(name);
      holds.push_back(table.holds_[broker]);
    }
    holds_ = std::move(holds);
    list_ = detail::queue_list(route, table.names_);
    write_queue_nums_.assign(table.names_.size(), -1);
    for (const auto& [name, queues] : route) write_queue_nums_[table.names_.id(name)] = queues;
    send_which_queue_ = table.random_index();
  }

  /// Whether the list has a queue. If not, a selection throws.
  bool ok() const { return !list_.empty(); }
  /// Sorted by broker name and queue id [QL-9], until Classic overwrites an entry [SE-12].
  std::vector<MessageQueue> message_queue_list() const {
    std::vector<MessageQueue> list;
    for (const core::Queue queue : list_) list.push_back(named(queue));
    return list;
  }
  /// [SE-21] In spite of Java's name, the broker's number of queues; -1 if the route lacks it.
  std::int32_t get_queue_id_by_broker(std::string_view broker_name) const {
    const auto found = route_.find(std::string(broker_name));
    return found == route_.end() ? -1 : found->second;
  }

  /// [IX-2] [IX-6] The counter. After a value v of 0 or more, the next queue in turn has the
  /// position (v + 1) mod the size of the list, until v + 1 overflows.
  std::int32_t send_which_queue() const { return send_which_queue_; }
  void set_send_which_queue(std::int32_t value) { send_which_queue_ = value; }

  /// [SE-3] [SE-5] The next queue in turn, whatever the fault table says. If possible, it is not a
  /// queue of the last broker.
  MessageQueue select_one_message_queue(std::string_view last_broker_name = {}) {
    PureTopic topic = pure();
    return take(topic, topic.select_one_message_queue(number_of(last_broker_name)));
  }
  MessageQueue select_one_message_queue(std::nullptr_t) = delete;

 private:
  friend class MQFaultStrategy<Rule>;
  using PureTopic = decltype(Rule::Pure::tp_info);
  using Hold = typename LatencyFaultTolerance<Rule>::Hold;

  LatencyFaultTolerance<Rule>& table() const {
    detail::require(table_ != nullptr, "topic", "was moved; use the new object");
    return *table_;
  }
  MessageQueue named(core::Queue queue) const {
    return {table_->names_.name(queue.broker), queue.id};
  }
  /// An unknown name gets a number that no broker has.
  core::BrokerId number_of(std::string_view last_broker_name) const {
    if (last_broker_name.empty()) return core::kNoBroker;
    return table_->names_.find(last_broker_name).value_or(table_->pure_.brokers);
  }

  PureTopic pure() {
    [[maybe_unused]] const core::BrokerId brokers = table().pure_.brokers;
    detail::require(ok(), "topic", "has no queue; ask ok() before a selection");
    PureTopic topic;
    topic.message_queue_list = list_.data();
    topic.size = static_cast<std::int32_t>(list_.size());
    topic.send_which_queue.value = send_which_queue_;
    if constexpr (std::same_as<Rule, Classic>) {
      // A pick may name a broker that another topic has added since.
      if (write_queue_nums_.size() < brokers) write_queue_nums_.resize(brokers, -1);
      topic.write_queue_nums = write_queue_nums_.data();
    }
    return topic;
  }
  MessageQueue take(const PureTopic& topic, std::int32_t position) {
    send_which_queue_ = topic.send_which_queue.value;
    return named(topic.message_queue_list[position]);
  }

  std::shared_ptr<LatencyFaultTolerance<Rule>> table_;
  Route route_;
  std::vector<Hold> holds_;  ///< of the route's brokers
  std::vector<core::Queue> list_;
  std::vector<std::int32_t> write_queue_nums_;  ///< by broker; only Classic reads them
  std::int32_t send_which_queue_ = 0;
};

struct FaultStrategySettings {
  /// [FT-5] Whether brokers are isolated at all. It is off by default, as in Java.
  bool send_latency_fault_enable = false;
  /// [FT-18] A latency of at least latency_max[i] isolates for not_available_duration[i]. Both have
  /// the same length, and the latencies do not descend. Unset: the rule's table [FT-2] [FT-3].
  std::optional<std::vector<std::chrono::milliseconds>> latency_max{};
  std::optional<std::vector<std::chrono::milliseconds>> not_available_duration{};
  /// The same seed and the same calls give the same results, with every standard library.
  /// Unset: a random seed, so that producers start at different queues.
  std::optional<std::uint32_t> seed{};
};

/// `Rule` is Classic or Modern. A call that the rule lacks does not compile.
template <class Rule>
class MQFaultStrategy {
 public:
  explicit MQFaultStrategy(const FaultStrategySettings& settings = {})
      : table_(new Table(settings.seed ? *settings.seed : std::random_device()())) {
    latency_max_ = levels(settings.latency_max, pure_.latency_max, "latency_max");
    durations_ = levels(settings.not_available_duration, pure_.not_available_duration,
                        "not_available_duration");
    detail::require(latency_max_.size() == durations_.size(),
                    settings.latency_max ? "latency_max" : "not_available_duration",
                    "has another length than the other table; give both the same length");
    detail::require(std::ranges::is_sorted(latency_max_), "latency_max", "descends; sort it");
    pure_.send_latency_fault_enable = settings.send_latency_fault_enable;
    pure_.latency_max = latency_max_.data();
    pure_.not_available_duration = durations_.data();
    pure_.levels = static_cast<std::int32_t>(latency_max_.size());
  }
  MQFaultStrategy(MQFaultStrategy&&) = delete;

  /// [SE-7] [SE-18] The queue for the first attempt of a message. If all brokers are isolated, it
  /// is a queue of one of them. The topic must have been made with this strategy.
  MessageQueue select_one_message_queue(TopicPublishInfo<Rule>& topic, Time now) {
    return select(topic, {}, false, now);
  }
  /// [SE-8] [SE-17] The queue for a retry, after an attempt at `last_broker_name`. An empty name
  /// means a first attempt, where Java passes null.
  MessageQueue select_one_message_queue(TopicPublishInfo<Rule>& topic,
                                        std::string_view last_broker_name, Time now) {
    return select(topic, last_broker_name, false, now);
  }
  /// [SE-20] `reset_index`: with the switch on, the search starts at a random queue. Java's
  /// synchronous send sets it for each retry.
  MessageQueue select_one_message_queue(TopicPublishInfo<Rule>& topic,
                                        std::string_view last_broker_name, bool reset_index,
                                        Time now)
    requires std::same_as<Rule, Modern>
  {
    return select(topic, last_broker_name, reset_index, now);
  }
  /// As a std::string_view, null would crash.
  void select_one_message_queue(TopicPublishInfo<Rule>&, std::nullptr_t, auto...) = delete;

  /// [FT-4] Call it after each attempt. It isolates the broker from `now` on, for as long as the
  /// two tables say. `isolation`: the attempt has failed, which counts as a latency of 30 s for
  /// Classic, and of 10 s for Modern. **With the switch off this does nothing** [FT-5].
  void update_fault_item(std::string_view broker_name, Duration current_latency, bool isolation,
                         Time now) {
    update(broker_name, current_latency, isolation, true, now);
  }
  /// [FT-8] Also notes whether the broker is reachable. The call above says yes.
  void update_fault_item(std::string_view broker_name, Duration current_latency, bool isolation,
                         bool reachable, Time now)
    requires std::same_as<Rule, Modern>
  {
    update(broker_name, current_latency, isolation, reachable, now);
  }

  /// [FT-1] The isolation that the two tables give for a latency.
  std::chrono::milliseconds compute_not_available_duration(Duration current_latency) const {
    const core::Millis latency = detail::millis(current_latency, "current_latency");
    return std::chrono::milliseconds(pure_.compute_not_available_duration(latency));
  }
  std::vector<std::chrono::milliseconds> latency_max() const {
    return {latency_max_.begin(), latency_max_.end()};
  }
  std::vector<std::chrono::milliseconds> not_available_duration() const {
    return {durations_.begin(), durations_.end()};
  }

  bool is_send_latency_fault_enable() const { return pure_.send_latency_fault_enable; }
  /// [FT-5] The fault table stays while the switch is off, and counts again once it is on.
  void set_send_latency_fault_enable(bool on) { pure_.send_latency_fault_enable = on; }

  LatencyFaultTolerance<Rule>& latency_fault_tolerance() { return *table_; }
  const LatencyFaultTolerance<Rule>& latency_fault_tolerance() const { return *table_; }

 private:
  friend class TopicPublishInfo<Rule>;
  using Table = LatencyFaultTolerance<Rule>;

  static std::vector<core::Millis> levels(
      const std::optional<std::vector<std::chrono::milliseconds>>& given,
      const core::Millis* standard, const char* part) {
    if (!given) return {standard, standard + core::java::kLevels};
    std::vector<core::Millis> levels;
    for (const auto level : *given) levels.push_back(detail::millis(level, part));
    return levels;
  }

  MessageQueue select(TopicPublishInfo<Rule>& topic, std::string_view last_broker_name,
                      [[maybe_unused]] bool reset_index, Time now) {
    const core::Millis time = detail::millis(now);
    detail::require(&topic.table() == table_.get(), "topic",
                    "belongs to another strategy; make it with this one");
    pure_.tp_info = topic.pure();
    pure_.latency_fault_tolerance = table_->pure_;
    const core::BrokerId last = topic.number_of(last_broker_name);
    std::int32_t position = 0;
    if constexpr (Table::kIsClassic) {
      position = pure_.select_one_message_queue(last, time);
      // Each pick among two or more items steps this counter.
      const std::int32_t picks = pure_.latency_fault_tolerance.which_item_worst.value;
      if (std::exchange(table_->pure_.which_item_worst.value, picks) != picks) table_->shuffle();
    } else {
      const std::int32_t random_number = reset_index ? table_->random_index() : 0;
      position = pure_.select_one_message_queue(last, reset_index, random_number, time);
    }
    return topic.take(pure_.tp_info, position);
  }

  void update(std::string_view broker_name, Duration current_latency, bool isolation,
              [[maybe_unused]] bool reachable, Time now) {
    detail::require(!broker_name.empty(), "broker_name", "is empty; give the broker's name");
    const core::Millis latency = detail::millis(current_latency, "current_latency");
    const core::Millis time = detail::millis(now);
    const core::BrokerId broker = table_->add(broker_name);
    pure_.latency_fault_tolerance = table_->pure_;
    if constexpr (Table::kIsClassic)
      pure_.update_fault_item(broker, latency, isolation, time);
    else
      pure_.update_fault_item(broker, latency, isolation, reachable, time);
  }

  std::shared_ptr<Table> table_;
  std::vector<core::Millis> latency_max_, durations_;
  typename Rule::Pure pure_;  ///< each call gives it the fault table and the topic anew
};

}  // namespace sidestep
