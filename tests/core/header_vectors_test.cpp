// Plays the vectors on core/classic.h and core/modern.h directly. No executor takes part.
// A vector that needs more than the header has lies outside it. The test counts these, by reason.
#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <iostream>

#include "core/classic.h"
#include "core/modern.h"
#include "core/rule.h"
#include "detail/broker_names.h"
#include "spec/format/vectors.h"

namespace sidestep::core {
namespace {

struct Outside {
  std::string reason;
};

/// Keeps what the caller of a header owns: the arrays, the counters and the random numbers.
template <class Strategy, class Item>
class HeaderPlayer {
 public:
  explicit HeaderPlayer(const Settings& settings) : settings_(settings) {}

  /// The outcome of the event. The headers build no queue list, so `expected` supplies it.
  Outcome step(const Event& event, const Outcome& expected) {
    if (std::holds_alternative<Fault>(expected)) throw Outside{"an error, or a bad event"};
    if (const auto* route = std::get_if<SetRoute>(&event)) {
      const auto* published = std::get_if<Published>(&expected);
      if (published && published->changed) set_route(*route, published->queues);
      return expected;
    }
    return std::visit([&](const auto& one) { return play(one); }, event);
  }

  /// Whether a pick had two equal items that no shuffle has ordered [FT-22].
  bool needs_hash_order() const { return needs_hash_order_; }

 private:
  static constexpr bool kIsClassic = std::same_as<Strategy, classic::MQFaultStrategy>;
  using Counters = std::map<std::int32_t, std::int32_t>;  ///< by caller slot
  struct Topic {
    std::vector<Queue> list;
    std::map<std::string, std::int32_t> write_queue_nums;
    Counters counters;
  };

  void set_route(const SetRoute& event, const std::vector<QueueName>& queues) {
    Topic& topic = topics_[event.topic] = {};
    for (const QueueName& queue : queues) topic.list.push_back({names_.id(queue.broker), queue.id});
    if (!kIsClassic) return;
    if (!event.route->queue_datas || event.default_queue_nums) throw Outside{"an irregular route"};
    for (const QueueData& data : *event.route->queue_datas) {
      if (!data.broker_name) throw Outside{"an irregular route"};
      topic.write_queue_nums.try_emplace(*data.broker_name, data.write_queue_nums);
    }
  }

  Outcome play(const SetClock& event) {
    now_ = event.now;
    return Done{};
  }
  Outcome play(const TurnSwitch& event) {
    settings_.latency_switch = event.on;
    return Done{};
  }
  Outcome play(const SetCursor& event) {
    (event.topic ? topics_[*event.topic].counters : pick_counters_)[event.slot] = event.value;
    return Done{};
  }
  Outcome play(const SupplyEntropy& event) {
    for (const std::int32_t number : event.random_numbers) random_numbers_.push_back(number);
    if (event.shuffle) shuffle_ = *event.shuffle;
    return Done{};
  }
  Outcome play(const Remove& event) {
    const BrokerId broker = names_.id(event.broker);
    strategy().latency_fault_tolerance.remove(broker);
    return Done{};
  }

  Outcome play(const Observe& event) {
    if (!event.broker || !event.isolation || !(kIsClassic || event.reachable))
      throw Outside{"the send loop"};
    const BrokerId broker = names_.id(*event.broker);
    const Millis latency = now_ - event.sent;
    if constexpr (kIsClassic)
      strategy().update_fault_item(broker, latency, *event.isolation, now_);
    else
      strategy().update_fault_item(broker, latency, *event.isolation, *event.reachable, now_);
    return Done{};
  }

  Outcome play(const Select& event) {
    const BrokerId last = event.last ? names_.id(*event.last) : kNoBroker;
    Topic& topic = topics_[event.topic];
    if (topic.list.empty()) throw Outside{"an empty list"};
    Strategy header = strategy();
    header.tp_info.message_queue_list = topic.list.data();
    header.tp_info.size = static_cast<std::int32_t>(topic.list.size());
    const bool resets = !kIsClassic && event.reset && settings_.latency_switch;
    if (!resets && !topic.counters.contains(event.slot)) {
      topic.counters[event.slot] = first_value();
      take_random_number();
    }
    header.tp_info.send_which_queue.value = topic.counters[event.slot];
    std::int32_t position = 0;
    if constexpr (kIsClassic) {
      std::vector<std::int32_t> write_queue_nums;
      for (BrokerId b = 0; b < names_.size(); ++b)
        write_queue_nums.push_back(
            topic.write_queue_nums.try_emplace(names_.name(b), -1).first->second);
      header.tp_info.write_queue_nums = write_queue_nums.data();
      with_pick_counter(header, event.slot,
                        [&] { position = header.select_one_message_queue(last, now_); });
    } else {
      const std::int32_t random_number = resets ? take_random_number() : 0;
      position = header.select_one_message_queue(last, event.reset, random_number, now_);
    }
    topic.counters[event.slot] = header.tp_info.send_which_queue.value;
    return Chosen{name_of(header.tp_info.message_queue_list[position])};
  }

  Outcome play(const Pick&) {
    Strategy header = strategy();
    auto& table = header.latency_fault_tolerance;
    BrokerId broker = kNoBroker;
    if constexpr (kIsClassic) {
      with_pick_counter(header, 0, [&] { broker = table.pick_one_at_least(now_); });
    } else {
      needs_hash_order_ |= has_tie();
      broker = table.pick_one_at_least(lots_.data());
    }
    return broker == kNoBroker ? Outcome(None{}) : Picked{names_.name(broker)};
  }

  Outcome play(const Inspect&) {
    Snapshot snapshot;
    if (pick_counters_.contains(0)) snapshot.pick_cursor = pick_counters_[0];
    for (const auto& [name, topic] : topics_) {
      snapshot.topics[name].cursors = topic.counters;
      for (const Queue queue : topic.list) snapshot.topics[name].queues.push_back(name_of(queue));
    }
    const auto table = strategy().latency_fault_tolerance;
    for (BrokerId b = 0; b < names_.size(); ++b) {
      if (!items_[b].present) continue;
      ItemState& item = snapshot.items[names_.name(b)];
      item = {.until = items_[b].start_timestamp,
              .latency = items_[b].current_latency,
              .available = table.is_available(b, now_)};
      if constexpr (!kIsClassic) item.reachable = table.is_reachable(b);
    }
    return snapshot;
  }

  Outcome play(const Detect&) { throw Outside{"the detector"}; }
  Outcome play(const Validate&) { throw Outside{"validation"}; }
  Outcome play(const auto&) { throw Outside{"the send loop"}; }

  /// The header's strategy on this player's arrays, without a topic.
  Strategy strategy() {
    items_.resize(names_.size());
    lots_.clear();
    for (BrokerId b = 0; b < names_.size(); ++b)
      lots_.push_back(static_cast<std::uint32_t>(std::ranges::find(shuffle_, names_.name(b)) -
                                                 shuffle_.begin()));
    Strategy header;
    header.latency_fault_tolerance.fault_item_table = items_.data();
    header.latency_fault_tolerance.brokers = static_cast<BrokerId>(items_.size());
    if constexpr (kIsClassic) header.latency_fault_tolerance.lots = lots_.data();
    header.send_latency_fault_enable = settings_.latency_switch;
    if (const auto& table = settings_.latency_table) {
      header.latency_max = table->latency.data();
      header.not_available_duration = table->isolation.data();
      header.levels = static_cast<std::int32_t>(table->latency.size());
    }
    return header;
  }

  /// Java starts the counter of pick at its first step, so only that step takes a random number.
  void with_pick_counter(Strategy& header, std::int32_t slot, auto call) {
    std::int32_t& counter = header.latency_fault_tolerance.which_item_worst.value;
    const bool is_new = !pick_counters_.contains(slot);
    const std::int32_t before = counter = is_new ? first_value() : pick_counters_[slot];
    const bool had_tie = has_tie();
    call();
    if (counter == before) return;
    if (is_new) take_random_number();
    pick_counters_[slot] = counter;
    needs_hash_order_ |= had_tie;
  }

  bool has_tie() const {
    for (std::size_t a = 0; a < items_.size(); ++a) {
      for (std::size_t b = 0; b < a; ++b) {
        const bool sort_alike = items_[a].current_latency == items_[b].current_latency &&
                                items_[a].start_timestamp == items_[b].start_timestamp;
        const bool are_equal = lots_[a] == lots_[b] && (sort_alike || !kIsClassic);
        if (items_[a].present && items_[b].present && are_equal) return true;
      }
    }
    return false;
  }

  /// [IX-2] [IX-6] Where a counter starts with the next random number.
  std::int32_t first_value() const {
    const std::int32_t number = random_numbers_.empty() ? 0 : random_numbers_.front();
    return kIsClassic ? std::max(classic::java_abs(number), 0) : number;
  }
  std::int32_t take_random_number() {
    if (random_numbers_.empty()) return 0;
    const std::int32_t number = random_numbers_.front();
    random_numbers_.pop_front();
    return number;
  }
  QueueName name_of(Queue queue) const { return {names_.name(queue.broker), queue.id}; }

  Settings settings_;
  Millis now_ = 0;
  detail::BrokerNames names_;
  std::vector<Item> items_;          ///< by broker
  std::vector<std::uint32_t> lots_;  ///< by broker
  std::map<std::string, Topic> topics_;
  Counters pick_counters_;
  std::deque<std::int32_t> random_numbers_;
  std::vector<std::string> shuffle_;
  bool needs_hash_order_ = false;
};

constexpr const char* kHashOrder = "Java's hash order breaks a tie";

template <class Player>
void play_vector(const spec::Case& c, const std::vector<Outcome>& expected) {
  Player player(c.settings);
  for (std::size_t i = 0; i < c.events.size(); ++i) {
    const bool is_same = player.step(c.events[i], expected[i]) == expected[i];
    if (!is_same && player.needs_hash_order()) throw Outside{kHashOrder};
    ASSERT_TRUE(is_same) << c.id << " differs at event " << i + 1;
  }
}

struct VectorCounts {
  int played = 0;
  std::map<std::string, int> outside;  ///< by reason
};

template <class Player>
VectorCounts play_vectors(std::string_view rule) {
  VectorCounts counts;
  for (const spec::Case& c : spec::load_vectors({SIDESTEP_VECTORS})) {
    for (const spec::Expectation& expectation : c.expect) {
      if (std::ranges::count(expectation.rules, find_rule(rule)->name) == 0) continue;
      try {
        play_vector<Player>(c, expectation.outcomes);
        ++counts.played;
      } catch (const Outside& outside) {
        ++counts.outside[outside.reason];
      }
    }
  }
  std::cout << counts.played << " vectors played\n";
  for (const auto& [reason, count] : counts.outside)
    std::cout << count << " outside: " << reason << "\n";
  return counts;
}

// The limits keep a wrong header from hiding among the vectors outside.

TEST(Vectors, HoldOnTheClassicHeader) {
  VectorCounts counts =
      play_vectors<HeaderPlayer<classic::MQFaultStrategy, classic::FaultItem>>("classic");
  EXPECT_GE(counts.played, 490);
  EXPECT_LE(counts.outside[kHashOrder], 7);
}

TEST(Vectors, HoldOnTheModernHeader) {
  VectorCounts counts =
      play_vectors<HeaderPlayer<modern::MQFaultStrategy, modern::FaultItem>>("modern");
  EXPECT_GE(counts.played, 500);
  EXPECT_LE(counts.outside[kHashOrder], 6);
}

}  // namespace
}  // namespace sidestep::core
