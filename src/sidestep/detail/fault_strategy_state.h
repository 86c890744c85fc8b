// The memory behind <sidestep/fault_strategy.h>. The pure functions of classic.h and modern.h work
// on numbered brokers and on arrays, which these classes own. Their only decision is
// skip_brokers(), for the retries of overlapping sends.
#pragma once

#include <algorithm>
#include <concepts>
#include <memory>
#include <set>
#include <utility>

#include "../core/classic_send.h"
#include "../core/modern_send.h"
#include "../thread_key.h"
#include "broker_names.h"
#include "mutex.h"

namespace sidestep::detail {

template <class Rule>
inline constexpr bool kIsClassic =
    std::same_as<typename Rule::Pure, core::classic::MQFaultStrategy>;

using TieBreakerSource = std::function<std::uint32_t(std::string_view broker_name)>;

/// Unlike other durations, a latency may be negative.
inline core::Millis latency_millis(Duration latency) {
  const std::chrono::years limit(100);
  require(latency >= -limit && latency <= limit, "current_latency",
          "is out of range; expected -100 to 100 years");
  return std::chrono::duration_cast<std::chrono::milliseconds>(latency).count();
}

/// What a strategy shares with its topics and sends. Lock `mutex` around each use.
template <class Rule>
class SharedState {
 public:
  SharedState(RandomSource random_source, TieBreakerSource tie_breaker)
      : random(std::move(random_source)), tie_breaker_(std::move(tie_breaker)) {}

  Mutex mutex;
  RandomSource random;
  BrokerNames names;
  typename Rule::Pure pure;  ///< points into this object; each selection sets its topic

  auto& table() { return pure.latency_fault_tolerance; }

  void set_latency_tables(std::vector<core::Millis> latencies,
                          std::vector<core::Millis> durations) {
    latency_max_ = std::move(latencies);
    durations_ = std::move(durations);
    pure.latency_max = latency_max_.data();
    pure.not_available_duration = durations_.data();
    pure.levels = static_cast<std::int32_t>(latency_max_.size());
  }

  /// The broker's number, which it keeps until names.release().
  core::BrokerId hold(std::string_view name) {
    if (names.find(name)) return names.hold(name);
    release_removed_items();
    const core::BrokerId broker = names.hold(name);
    items_.resize(names.size());
    tie_breakers_.resize(names.size());
    table().fault_item_table = items_.data();
    table().brokers = static_cast<core::BrokerId>(items_.size());
    if constexpr (kIsClassic<Rule>) table().tie_breakers = tie_breakers_.data();
    tie_breakers_[broker] =
        draw_tie_breaker(broker);  // last, because the user's function may throw
    return broker;
  }

  /// An unknown name gets a number that no broker has.
  core::BrokerId last_broker(std::string_view name) {
    return name.empty() ? core::kNoBroker : names.find(name).value_or(table().brokers);
  }

  /// Call it before each update. Returns the broker's number, which its fault item then holds.
  core::BrokerId prepare_update(std::string_view name, core::Millis now) {
    if (kIsClassic<Rule> && (now >= latest_update_ || updater_ == ThreadKey::current())) {
      latest_update_ = now;
      updater_ = ThreadKey::current();
    }
    const std::optional<core::BrokerId> known = names.find(name);
    if (known && updated_.contains(*known)) return *known;
    return *updated_.insert(hold(name)).first;
  }

  /// [IX-11] Callers read the clock before they get the mutex, so another thread may have made a
  /// later update meanwhile. Classic would take that broker for isolated, however fast it was.
  core::Millis selection_time(core::Millis now) const {
    return now < latest_update_ && updater_ != ThreadKey::current() ? latest_update_ : now;
  }

  /// Runs `call`, which may pick a broker from the fault table, with the thread's whichItemWorst.
  auto with_pick_counter([[maybe_unused]] const ThreadKey& thread, auto call) {
    if constexpr (kIsClassic<Rule>) {
      std::int32_t& counter = which_item_worst_.of(thread, random);
      table().which_item_worst.value = counter;
      const auto result = call();
      // Each pick among two or more items steps the counter.
      if (counter != table().which_item_worst.value) shuffle();
      counter = table().which_item_worst.value;
      return result;
    } else {
      return call();
    }
  }

  const std::uint32_t* tie_breakers() const { return tie_breakers_.data(); }
  /// Java shuffles before each pick. Few selections pick, so the tie-breakers are drawn after a
  /// pick.
  void shuffle() {
    for (const core::BrokerId broker : updated_) tie_breakers_[broker] = draw_tie_breaker(broker);
  }

 private:
  std::uint32_t draw_tie_breaker(core::BrokerId broker) {
    return tie_breaker_ ? tie_breaker_(names.name(broker)) : static_cast<std::uint32_t>(random());
  }

  /// A selection of Classic removes items without telling us, so we look for them here.
  void release_removed_items() {
    std::erase_if(updated_, [this](core::BrokerId broker) {
      if (items_[broker].present) return false;
      names.release(broker);
      return true;
    });
  }

  TieBreakerSource tie_breaker_;
  std::vector<core::Millis> latency_max_, durations_;
  std::vector<typename Rule::Item> items_;   ///< by broker
  std::vector<std::uint32_t> tie_breakers_;  ///< by broker
  std::set<core::BrokerId> updated_;         ///< the brokers that may have a fault item
  ThreadCounters which_item_worst_;
  core::Millis latest_update_ = 0;
  ThreadKey updater_;  ///< the thread that made the latest update
};

/// One version of a topic's route, with its counters: an object of Java's TopicPublishInfo.
/// The constructor and the destructor lock the mutex. Lock it yourself for everything else.
template <class Rule>
class RouteVersion {
 public:
  RouteVersion(std::shared_ptr<SharedState<Rule>> state, QueueList queues)
      : route(std::move(queues)), state_(std::move(state)) {
    const Lock lock(state_->mutex);
    for (const MessageQueue& queue : route.queues)
      list.push_back({state_->hold(queue.broker_name)});
    number_queues();
  }
  RouteVersion(RouteVersion&&) = delete;
  ~RouteVersion() {
    const Lock lock(state_->mutex);
    for (const MessageQueue& queue : route.queues)
      state_->names.release(*state_->names.find(queue.broker_name));
  }

  const QueueList route;
  std::vector<core::Queue> list;  ///< route.queues, until Classic overwrites an entry [SE-12]

  /// The public form of an entry of `list`.
  const MessageQueue& named(core::Queue queue) const { return route.queues[first_position(queue)]; }
  /// Where route.queues has the queue that `list` has at this position.
  std::size_t route_position(std::size_t position) const {
    const std::size_t first = first_position(list[position]);
    return first == position || route.queues[first] == route.queues[position] ? position : first;
  }
  /// The number of distinct queues that the broker has in the route.
  std::int32_t write_queue_nums(core::BrokerId broker) const {
    return broker < write_queue_nums_.size() ? write_queue_nums_[broker] : 0;
  }
  std::int32_t& counter_of(const ThreadKey& thread) { return counters_.of(thread, state_->random); }

  /// Runs `call` while the pure strategy has this topic and this counter.
  auto with_counter(std::int32_t& counter, auto call) {
    auto& topic = state_->pure.tp_info;
    topic.message_queue_list = list.data();
    topic.size = static_cast<std::int32_t>(list.size());
    topic.send_which_queue.value = counter;
    if constexpr (kIsClassic<Rule>) {
      // A pick may name a broker that another topic has added since.
      const core::BrokerId brokers = state_->table().brokers;
      if (write_queue_nums_.size() < brokers) write_queue_nums_.resize(brokers);
      topic.write_queue_nums = write_queue_nums_.data();
    }
    const auto result = call();
    counter = topic.send_which_queue.value;
    return result;
  }

  /// [IX-10] Steps the counter until the next queue is on none of these brokers, if there is one.
  void skip_brokers(std::int32_t& counter, const std::set<core::BrokerId>& brokers) {
    std::int32_t ahead = counter;
    for (std::size_t skipped = 0; skipped < list.size(); ++skipped) {
      const std::int32_t before = ahead;
      const std::int32_t position =
          with_counter(ahead, [this] { return state_->pure.tp_info.select_one_message_queue(); });
      if (brokers.contains(list[static_cast<std::size_t>(position)].broker)) continue;
      counter = before;
      return;
    }
  }

 private:
  /// Classic's fallback assumes that a broker's n queues have the ids 0 to n - 1 [SE-12], but a
  /// list may repeat or omit ids. So the core sees each id as its rank among those of its broker.
  void number_queues() {
    std::map<std::pair<core::BrokerId, std::int32_t>, std::vector<std::size_t>> occurrences;
    for (std::size_t position = 0; position < list.size(); ++position)
      occurrences[{list[position].broker, route.queues[position].queue_id}].push_back(position);
    write_queue_nums_.resize(state_->names.size());
    first_positions_.resize(state_->names.size());
    for (const auto& [queue, positions] : occurrences) {
      const core::BrokerId broker = queue.first;
      for (const std::size_t position : positions) list[position].id = write_queue_nums_[broker];
      ++write_queue_nums_[broker];
      first_positions_[broker].push_back(positions.front());
    }
  }
  std::size_t first_position(core::Queue queue) const {
    return first_positions_[queue.broker][static_cast<std::size_t>(queue.id)];
  }

  std::shared_ptr<SharedState<Rule>> state_;
  std::vector<std::int32_t> write_queue_nums_;             ///< by broker
  std::vector<std::vector<std::size_t>> first_positions_;  ///< in route.queues, by broker and rank
  ThreadCounters counters_;
};

/// What a topic shares with its sends.
template <class Rule>
struct TopicState {
  std::shared_ptr<SharedState<Rule>> shared;
  std::shared_ptr<RouteVersion<Rule>> info;  ///< of the latest route; guarded by the mutex
};

}  // namespace sidestep::detail
