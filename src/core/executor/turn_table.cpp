#include "core/executor/turn_table.h"

#include <algorithm>
#include <map>

namespace sidestep::core {

void TurnTable::build(const std::vector<Queue>& list) {
  std::map<BrokerId, std::uint32_t> numbers;  // in the order in which the brokers first occur
  for (const Queue& queue : list)
    numbers.try_emplace(queue.broker, static_cast<std::uint32_t>(numbers.size()));
  brokers_.resize(numbers.size());
  for (std::uint32_t position = 0; position < list.size(); ++position) {
    const BrokerId id = list[position].broker;
    const std::uint32_t seat = seat_of(numbers[id], static_cast<std::uint32_t>(numbers.size()));
    brokers_[seat].id = id;
    entries_.push_back({seat, brokers_[seat].queues++, position});
  }
  // The order needs each broker's number of queues, which is known only now.
  std::ranges::sort(entries_,
                    [turn = view()](TurnEntry a, TurnEntry b) { return comes_before(turn, a, b); });
  places_.resize(numbers.size());
  for (std::uint32_t place = 0; place < entries_.size(); ++place)
    places_[entries_[place].seat].push_back(place);
  // The pointers come last, because a vector moves its elements while it grows.
  for (std::size_t seat = 0; seat < brokers_.size(); ++seat)
    brokers_[seat].places = places_[seat].data();
}

}  // namespace sidestep::core
