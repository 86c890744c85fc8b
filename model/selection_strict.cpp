// Selection in `strict` (spec/strict.md, ST-14 to SE-37).
#include <algorithm>
#include <set>
#include <utility>

#include "model/ladders.h"
#include "model/names.h"
#include "model/world.h"

namespace sidestep::model {
namespace {

using core::QueueName;

/// The health of a broker: 0 is the best.
enum Health { available = 0, reachable = 1, unreachable = 2 };

/// The rank of a candidate: the number of the last attempt at its broker (0: none), then the health of the
/// broker. The smallest rank is the best [ST-14].
using Rank = std::pair<std::size_t, Health>;

std::size_t last_attempt(const SelectionRequest& request, const std::string& broker) {
  for (std::size_t number = request.tried.size(); number > 0; --number) {
    if (request.tried[number - 1] == broker) return number;
  }
  return 0;
}

/// Whether the broker answered "system busy" a short time ago.
bool was_busy(World& world, const std::string& broker) {
  const FaultItem* item = find_item(world, broker);
  return item != nullptr && item->busy_at && world.now - *item->busy_at < kBusyWindow;
}

Health health_of(World& world, const std::string& broker) {
  if (is_available(world, broker)) return available;
  return is_reachable(world, broker) ? reachable : unreachable;
}

/// The worst health that counts as available, because the list needs these brokers [SE-36] [SE-37].
Health worst_needed(World& world, const PublishInfo& info) {
  std::set<std::string> brokers;
  for (const QueueName& queue : info.queues) brokers.insert(owner_of(info, queue));
  std::size_t strained = 0, with_room = 0;
  for (const std::string& broker : brokers) {
    const bool busy = was_busy(world, broker);
    const Health health = health_of(world, broker);
    if (busy || health != available) ++strained;
    if (!busy && health != unreachable) ++with_room;
  }
  const std::size_t allowed = brokers.size() < 10 ? 1 : brokers.size() / 5;
  if (strained > 1 && strained <= allowed) world.record_branch("takes.one_in_five");
  if (with_room == 0) {
    world.record_branch("takes.all_busy");
    return unreachable;
  }
  if (strained <= allowed) return available;
  world.record_branch("takes.needed");
  return reachable;
}

/// The branch to record for a selection that chooses a candidate with this rank.
std::string_view branch_of(const Rank& rank) {
  const bool tried = rank.first > 0;
  switch (rank.second) {
    case available: return tried ? "takes.available_tried" : "takes.available_untried";
    case reachable: return tried ? "takes.reachable_tried" : "takes.reachable_untried";
    case unreachable: return tried ? "takes.unreachable_tried" : "takes.unreachable_untried";
  }
  return "";
}

}  // namespace

std::optional<Selected> select_strict(World& world, PublishInfo& info, const SelectionRequest& request) {
  const auto is_candidate = [&](const QueueName& queue) { return !contains(request.refused, owner_of(info, queue)); };  // [ST-14]
  if (std::none_of(info.queues.begin(), info.queues.end(), is_candidate)) {
    world.record_branch("takes.none");
    return std::nullopt;  // [ST-14]
  }
  const Health needed = worst_needed(world, info);

  const auto n = static_cast<std::int64_t>(info.queues.size());
  const std::int64_t start = mod(info.cursors.contains(0) ? info.cursors[0] : world.draw(), n);  // [ST-13]
  std::optional<Rank> best;
  std::int64_t chosen = 0;
  for (std::int64_t step = 0; step < n; ++step) {  // [ST-12]
    const std::int64_t position = mod(start + step, n);
    const QueueName& queue = info.queues[static_cast<std::size_t>(position)];
    if (!is_candidate(queue)) continue;
    const std::string broker = owner_of(info, queue);
    const Health health = health_of(world, broker);
    const Rank rank{last_attempt(request, broker), health <= needed ? available : health};
    if (best && *best <= rank) continue;  // [ST-14]
    best = rank;
    chosen = position;
  }
  world.record_branch(branch_of(*best));
  info.cursors[0] = static_cast<std::int32_t>(mod(chosen + 1, n));  // [ST-15]
  return Selected{info.queues[static_cast<std::size_t>(chosen)], static_cast<std::size_t>(chosen)};
}

}  // namespace sidestep::model
