// The queue lists of the properties. An ordinary list has the brokers in their order, each with one
// block of the ids 0, 1, 2 and so on. The theorems allow any list, such as a/0 b/0 a/0, which the
// order configuration a:1;b:1;a:1 gives.
//
// A broker is any type with the members `queues`, its number of queues in the route, and `blocks`.
#pragma once

#include <algorithm>
#include <ostream>

#include "proptests/generators.h"

namespace sidestep::proptests {

/// Queues of one broker that have consecutive ids and are adjacent in the list.
struct Block {
  int queues = 1;
  std::int32_t first_id = 0;
  int place = 0;  ///< the list is sorted by it, and then by broker
};

/// A broker's blocks, if it has any, replace its ordinary block.
std::vector<Queue> queue_list_of(const auto& brokers) {
  std::vector<std::pair<Block, BrokerId>> blocks;
  for (BrokerId b = 0; b < brokers.size(); ++b) {
    if (brokers[b].blocks.empty()) blocks.emplace_back(Block{brokers[b].queues}, b);
    for (const Block& block : brokers[b].blocks) blocks.emplace_back(block, b);
  }
  std::ranges::stable_sort(blocks, {}, [](const auto& each) { return each.first.place; });

  std::vector<Queue> list;
  for (const auto& [block, broker] : blocks)
    for (int i = 0; i < block.queues; ++i) list.push_back({broker, block.first_id + i});
  return list;
}

/// Up to about `most` brokers. In one case of three they get blocks, which may reorder, split and
/// repeat their queues. Shrinking removes each block that a failure does not need.
template <class Broker>
rc::Gen<std::vector<Broker>> any_brokers(const rc::Gen<Broker>& broker, int most) {
  const auto block = rc::gen::construct<Block>(
      one_of<int>({1, 1, 2, 3, 8}), one_of<std::int32_t>({0, 0, 0, 1, 2, 100, -2, INT32_MAX - 7}),
      one_of<int>({0, 1, -1, 2, -2, 3, -3}));
  const auto blocks = rc::gen::resize(3, rc::gen::container<std::vector<Block>>(block));
  const auto with_blocks = rc::gen::build(broker, rc::gen::set(&Broker::blocks, blocks));
  return rc::gen::oneOf(list_of(broker, most), list_of(broker, most), list_of(with_blocks, most));
}

/// Prints nothing for an ordinary list, which follows from the brokers' numbers of queues.
void print_unusual_list(std::ostream& out, const auto& brokers) {
  if (std::ranges::all_of(brokers, [](const auto& each) { return each.blocks.empty(); })) return;
  out << "\n  but the queue list, as broker/id, is";
  for (const Queue queue : queue_list_of(brokers)) out << " " << queue.broker << "/" << queue.id;
}

}  // namespace sidestep::proptests
