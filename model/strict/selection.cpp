// Selection in `strict` (spec/strict/selection.md).
#include <algorithm>
#include <tuple>

#include "model/strict/model.h"

namespace sidestep::model::strict {
namespace {

/// The remainder that is not negative.
std::int64_t mod(std::int64_t value, std::int64_t size) { return (value % size + size) % size; }

/// [ST-11]
std::size_t broker_slot_of(std::size_t broker, std::size_t brokers) {
  if (brokers <= 3) return broker;
  const std::size_t half = (brokers + 1) / 2;
  return broker < half ? 2 * broker : 2 * (broker - half) + 1;
}

/// A queue in the rotation. Its key is numerator / denominator.
struct RotationEntry {
  MessageQueue queue;
  std::size_t slot = 0;
  std::size_t numerator = 0;
  std::size_t denominator = 1;
};

/// [ST-12]
std::vector<RotationEntry> rotation_of(const Topic& topic) {
  const std::vector<std::string> brokers = brokers_in(topic);
  std::vector<RotationEntry> rotation;
  for (std::size_t i = 0; i < brokers.size(); ++i) {
    std::vector<MessageQueue> queues = topic.list.queues;
    std::erase_if(queues,
                  [&](const MessageQueue& queue) { return owner_of(topic, queue) != brokers[i]; });
    const std::size_t slot = broker_slot_of(i, brokers.size());
    for (std::size_t k = 0; k < queues.size(); ++k)
      rotation.push_back({queues[k], slot, k * brokers.size() + slot, queues.size()});
  }
  std::sort(rotation.begin(), rotation.end(), [](const RotationEntry& a, const RotationEntry& b) {
    return std::pair(a.numerator * b.denominator, a.slot) <
           std::pair(b.numerator * a.denominator, b.slot);
  });
  return rotation;
}

/// What a broker is by the criteria 2 and 3, the best first.
enum class Health { good, suspect, isolated };

/// The number of the send's last attempt at a broker (0: none), the broker's health, and a cost.
/// The smallest rank is the best.
using Rank = std::tuple<std::size_t, Health, std::int64_t>;

/// [ST-37]
bool is_rested(const Send& send, const std::string& broker) {
  return send.begin.retry_until_timeout && contains(send.brokers, broker) &&
         last_attempt_at(send.brokers, broker) < send.attempts_before_back_off;
}

/// [ST-14]
Rank rank_of(const Producer& producer, const std::string& broker, const Send& send,
             std::optional<std::int64_t> threshold) {
  const std::size_t attempt = is_rested(send, broker) ? 1 : last_attempt_at(send.brokers, broker);
  if (is_isolated(producer, broker, threshold))
    return {attempt, Health::isolated, current_cost(producer, broker)};
  const bool works = item_of(producer, broker).last == Result::stored &&
                     (!threshold || expected_cost(producer, broker) <= *threshold);
  if (send.made() == 0 || is_rested(send, broker) || works) return {attempt, Health::good, 0};
  return {attempt, Health::suspect, expected_cost(producer, broker)};
}

}  // namespace

std::string owner_of(const Topic& topic, const MessageQueue& queue) {
  const auto& [queues, owners, brokers] = topic.list;
  const auto position = static_cast<std::size_t>(std::ranges::find(queues, queue) - queues.begin());
  return position < owners.size() ? owners[position] : queue.broker_name;
}

std::vector<std::string> brokers_in(const Topic& topic) {
  std::vector<std::string> brokers;
  for (const MessageQueue& queue : topic.list.queues) {
    if (!contains(brokers, owner_of(topic, queue))) brokers.push_back(owner_of(topic, queue));
  }
  return brokers;
}

std::size_t last_attempt_at(const std::vector<std::string>& tried, const std::string& broker) {
  return static_cast<std::size_t>(tried.rend() - std::find(tried.rbegin(), tried.rend(), broker));
}

std::optional<Choice> select(Producer& producer, Topic& topic, const Send& send,
                             const std::vector<std::string>& no_candidates) {
  const std::vector<RotationEntry> rotation = rotation_of(topic);
  const auto length = std::ssize(rotation);
  // [ST-13]
  if (length > 0 && !topic.cursor)
    topic.cursor = static_cast<std::int32_t>(mod(producer.settings.random_number, length));
  const std::optional<std::int64_t> threshold = threshold_of(producer, brokers_in(topic));

  std::optional<Rank> best;
  std::optional<Choice> choice;
  for (std::int64_t step = 0; step < length; ++step) {
    const std::int64_t position = mod(*topic.cursor + step, length);
    const MessageQueue& queue = rotation[static_cast<std::size_t>(position)].queue;
    const std::string broker = owner_of(topic, queue);
    if (contains(no_candidates, broker)) continue;
    const Rank rank = rank_of(producer, broker, send, threshold);
    if (!best || rank < *best) {
      best = rank;
      // [ST-15]
      const bool moves = send.made() == 0 || is_rested(send, broker);
      const std::int64_t next_position = mod(moves ? position + 1 : *topic.cursor, length);
      choice = Choice{queue, broker, static_cast<std::int32_t>(next_position)};
    }
  }
  return choice;
}

/// [ST-15]
void use_choice(Producer& producer, Topic& topic, const Choice& choice) {
  topic.cursor = choice.next_position;
  ++producer.selections;
}

}  // namespace sidestep::model::strict
