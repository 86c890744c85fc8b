// Java's fault items: availability, updates and pick (the requirements FT).
#include <algorithm>

#include "model/java_text.h"
#include "model/producer_state.h"

namespace sidestep::model {
namespace {

using core::Availability;
using core::FaultKind;
using core::LatencyTable;
using core::UpdateKind;

// [FT-2]
const LatencyTable kLongLatencyTable{{50, 100, 550, 1000, 2000, 3000, 15000},
                                     {0, 0, 30000, 60000, 120000, 180000, 600000}};
// [FT-3]
const LatencyTable kShortLatencyTable{{50, 100, 550, 1800, 3000, 5000, 15000},
                                      {0, 0, 2000, 5000, 6000, 10000, 30000}};

/// The latency in ms that an error counts as, also with a configured latency table [FT-4].
std::int64_t latency_of_error(const ProducerState& producer) {
  return producer.choices.short_latency_table ? 10000 : 30000;
}

/// The isolation in ms that a latency earns [FT-1].
std::int64_t duration_for(const ProducerState& producer, std::int64_t latency) {
  const LatencyTable latency_table = producer.settings.latency_table.value_or(
      producer.choices.short_latency_table ? kShortLatencyTable : kLongLatencyTable);
  std::int64_t duration = 0;
  for (std::size_t step = 0; step < latency_table.latency.size(); ++step) {
    if (latency >= latency_table.latency[step]) duration = latency_table.isolation[step];
  }
  return duration;
}

/// The number of buckets of Java's hash table, if `items` is the largest number of items that it
/// ever had (FT-22).
std::uint32_t buckets_for(std::size_t items) {
  std::uint32_t buckets = 32;
  while (4 * items >= 3 * static_cast<std::size_t>(buckets)) buckets *= 2;
  return buckets;
}

/// The bucket of a name. `buckets` is a power of two.
std::uint32_t bucket_of(const std::string& broker, std::uint32_t buckets) {
  const auto hash = static_cast<std::uint32_t>(java_hash(broker));
  return (hash ^ (hash >> 16)) & (buckets - 1);
}

/// Moves the brokers that the shuffle names to the front, in its order.
void shuffle(const ProducerState& producer, std::vector<FaultItem>& items) {
  std::vector<FaultItem> shuffled;
  for (const std::string& name : producer.shuffle) {
    auto found = std::find_if(items.begin(), items.end(),
                              [&](const FaultItem& item) { return item.broker == name; });
    if (found == items.end()) continue;
    shuffled.push_back(*found);
    items.erase(found);
  }
  shuffled.insert(shuffled.end(), items.begin(), items.end());
  items = shuffled;
}

/// Whether pick sorts item `a` before item `b` (FT-21).
bool sorts_before(const ProducerState& producer, const FaultItem& a, const FaultItem& b) {
  if (is_available(producer, a) != is_available(producer, b)) return is_available(producer, a);
  if (a.latency != b.latency) return a.latency < b.latency;
  return a.until < b.until;
}

FaultItem* find_item(ProducerState& producer, const std::string& broker) {
  for (FaultItem& item : producer.items) {
    if (item.broker == broker) return &item;
  }
  return nullptr;
}

/// The fault item of the broker. Creates it if there is none.
FaultItem& item_of(ProducerState& producer, const std::string& broker) {
  if (FaultItem* found = find_item(producer, broker)) return *found;
  producer.items.emplace_back().broker = broker;
  producer.max_items = std::max(producer.max_items, producer.items.size());
  return producer.items.back();
}

}  // namespace

void remove_item(ProducerState& producer, const std::string& broker) {
  producer.strict_items.erase(broker);
  std::erase_if(producer.items, [&](const FaultItem& item) { return item.broker == broker; });
}

bool is_available(const ProducerState& producer, const FaultItem& item) {
  const bool time_has_come = !item.until || *item.until <= producer.now;
  if (producer.choices.availability == Availability::time_and_reachable)
    return item.reachable && time_has_come;
  return time_has_come;
}

bool is_available(ProducerState& producer, const std::string& broker) {
  const FaultItem* item = find_item(producer, broker);
  return item == nullptr || is_available(producer, *item);
}

bool is_reachable(ProducerState& producer, const std::string& broker) {
  const FaultItem* item = find_item(producer, broker);
  return item == nullptr || item->reachable;
}

void update_item(ProducerState& producer, const std::string& broker, std::int64_t latency,
                 bool isolation, bool reachable) {
  if (!producer.settings.latency_switch) return;
  const std::int64_t duration =
      duration_for(producer, isolation ? latency_of_error(producer) : latency);
  FaultItem& item = item_of(producer, broker);
  item.latency = latency;
  if (producer.choices.update == UpdateKind::overwrite) {
    item.until = producer.now + duration;
    return;
  }
  if (!item.until) item.until = 0;
  const bool later = duration > 0 && producer.now + duration > *item.until;
  if (later) item.until = producer.now + duration;
  item.reachable = reachable;
}

std::vector<FaultItem> items_in_table_order(const ProducerState& producer) {
  std::vector<FaultItem> items = producer.items;
  const std::uint32_t buckets = buckets_for(producer.max_items);
  std::stable_sort(items.begin(), items.end(), [&](const FaultItem& a, const FaultItem& b) {
    return bucket_of(a.broker, buckets) < bucket_of(b.broker, buckets);
  });
  return items;
}

std::optional<std::string> pick(ProducerState& producer, std::int32_t slot) {
  if (producer.rule->strict()) return std::nullopt;
  std::vector<FaultItem> items = items_in_table_order(producer);
  if (items.empty()) return std::nullopt;
  if (producer.choices.pick_shuffles) shuffle(producer, items);
  if (producer.choices.pick_reachable) {
    for (const FaultItem& item : items) {
      if (item.reachable) return item.broker;
    }
    return std::nullopt;
  }
  std::stable_sort(items.begin(), items.end(), [&](const FaultItem& a, const FaultItem& b) {
    return sorts_before(producer, a, b);
  });
  const auto half = static_cast<std::int32_t>(items.size() / 2);
  if (half == 0) return items[0].broker;
  const std::int32_t chosen = next_index(producer, producer.pick_counters, slot) % half;
  if (chosen < 0) throw JavaError{FaultKind::index};
  return items[static_cast<std::size_t>(chosen)].broker;
}

}  // namespace sidestep::model
