// Builds the turn of a queue list, and owns its memory.
// Spec: spec/strict/selection.md. Not part of the public interface.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "../core/strict/select.h"

namespace sidestep::detail {

class TurnTable {
 public:
  TurnTable() = default;
  TurnTable(const TurnTable&) = delete;  // the brokers point into `places_`
  TurnTable& operator=(const TurnTable&) = delete;

  /// [ST-11] [ST-12] Call it once.
  void build(const std::vector<core::Queue>& list);

  core::Turn view() const {
    return {entries_.data(), static_cast<std::uint32_t>(entries_.size()), brokers_.data(),
            static_cast<std::uint32_t>(brokers_.size())};
  }
  const std::vector<core::TurnBroker>& brokers() const { return brokers_; }

 private:
  std::vector<core::TurnEntry> entries_;
  std::vector<core::TurnBroker> brokers_;           ///< by seat
  std::vector<std::vector<std::uint32_t>> places_;  ///< by seat
};

inline void TurnTable::build(const std::vector<core::Queue>& list) {
  std::map<core::BrokerId, std::uint32_t> numbers;  // in the order in which the brokers first occur
  for (const core::Queue& queue : list)
    numbers.try_emplace(queue.broker, static_cast<std::uint32_t>(numbers.size()));
  brokers_.resize(numbers.size());
  for (std::uint32_t position = 0; position < list.size(); ++position) {
    const core::BrokerId id = list[position].broker;
    const std::uint32_t seat =
        core::seat_of(numbers[id], static_cast<std::uint32_t>(numbers.size()));
    brokers_[seat].id = id;
    entries_.push_back({seat, brokers_[seat].queues++, position});
  }
  // The order needs each broker's number of queues, which is known only now.
  std::ranges::sort(entries_, [turn = view()](core::TurnEntry a, core::TurnEntry b) {
    return core::comes_before(turn, a, b);
  });
  places_.resize(numbers.size());
  for (std::uint32_t place = 0; place < entries_.size(); ++place)
    places_[entries_[place].seat].push_back(place);
  // The pointers come last, because a vector moves its elements while it grows.
  for (std::size_t seat = 0; seat < brokers_.size(); ++seat)
    brokers_[seat].places = places_[seat].data();
}

}  // namespace sidestep::detail
