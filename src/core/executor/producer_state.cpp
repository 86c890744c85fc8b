#include "core/executor/producer_state.h"

#include <tuple>

#include "core/routes/utf16.h"

namespace sidestep::core {

JavaFaultItem& FaultItemTable::at(BrokerId broker) {
  if (broker >= items_.size()) {
    items_.resize(broker + 1);
    insertion_order_.resize(broker + 1);
  }
  return items_[broker];
}

void FaultItemTable::remove(BrokerId broker) { put(broker, JavaFaultItem{}); }

void FaultItemTable::put(BrokerId broker, const JavaFaultItem& item) {
  JavaFaultItem& stored = at(broker);
  if (!stored.present && item.present) {
    insertion_order_[broker] = ++insertions_;
    ++present_;
  }
  if (stored.present && !item.present) --present_;
  max_present_ = std::max(max_present_, present_);
  stored = item;
}

JavaFaultTable FaultItemTable::table(std::size_t brokers) {
  if (brokers > items_.size()) at(static_cast<BrokerId>(brokers - 1));
  return {items_.data(), static_cast<std::uint32_t>(items_.size())};
}

std::vector<BrokerId> FaultItemTable::by_name(const BrokerNames& names) const {
  std::vector<BrokerId> present;
  present.reserve(items_.size());
  for (BrokerId b = 0; b < items_.size(); ++b) {
    if (items_[b].present) present.push_back(b);
  }
  std::sort(present.begin(), present.end(),
            [&](BrokerId a, BrokerId b) { return names.name(a) < names.name(b); });
  return present;
}

std::vector<BrokerId> FaultItemTable::in_table_order(const BrokerNames& names) const {
  std::vector<BrokerId> present = by_name(names);
  // ConcurrentHashMap(16) has 32 buckets, and doubles them when it is three quarters full.
  std::size_t buckets = 32;
  while (max_present_ >= buckets / 4 * 3) buckets *= 2;
  const auto sort_key = [&](BrokerId b) {
    const std::uint32_t hash = java_hash(names.name(b));
    // The map mixes the high bits of a hash into the low ones, which choose the bucket.
    return std::tuple((hash ^ (hash >> 16U)) & (buckets - 1), insertion_order_[b]);
  };
  std::sort(present.begin(), present.end(),
            [&](BrokerId a, BrokerId b) { return sort_key(a) < sort_key(b); });
  return present;
}

FaultItem& ProducerState::strict_item(BrokerId broker) {
  strict_items.resize(names.size());
  return strict_items[broker];
}

void ProducerState::remove_fault_item(const std::string& name) {
  const BrokerId broker = names.id(name);
  strict_item(broker) = {};
  java_items.remove(broker);
}

std::vector<BrokerId> ProducerState::pick_order(bool shuffles) const {
  std::vector<BrokerId> order = java_items.in_table_order(names);
  if (!shuffles) return order;
  // The caller has supplied the result of the shuffle. Brokers that it does not name come last.
  const auto rank = [&](BrokerId b) {
    return std::find(shuffle.begin(), shuffle.end(), names.name(b)) - shuffle.begin();
  };
  std::stable_sort(order.begin(), order.end(),
                   [&](BrokerId a, BrokerId b) { return rank(a) < rank(b); });
  return order;
}

}  // namespace sidestep::core
