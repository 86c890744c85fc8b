#include "route_choice.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <tuple>
#include <utility>

#include "sidestep/publish_info.h"
#include "sidestep/support/json/printable.h"

namespace sidestep::client {

namespace {

/// Compared member by member; the highest rank is the best.
struct Rank {
  std::int64_t working = 0;  ///< the queues on masters that are not failing
  /// The other queues count against a route, unless none works: a failing master is better than
  /// none.
  std::int64_t others = 0;
  /// A route should keep the current masters that work, and replace those that fail. So failing
  /// masters take turns, which is the only way to find the one that recovers.
  std::int64_t kept = 0;
  bool is_current = false;
  auto operator<=>(const Rank&) const = default;
};

Rank rank_of(const TopicRoute& offer, const TopicRoute& current, const std::set<Address>& failing) {
  const QueueList& list = offer.list;
  Rank rank{.is_current = offer == current};
  for (std::size_t i = 0; i < list.queues.size(); ++i) {
    const auto master =
        offer.masters.find(list.owners.empty() ? list.queues[i].broker_name : list.owners[i]);
    if (master == offer.masters.end()) continue;
    const bool works = !failing.contains(master->second);
    ++(works ? rank.working : rank.others);
    const auto known = current.masters.find(master->first);
    if (known != current.masters.end() && *known == *master) rank.kept += works ? 1 : -1;
  }
  if (rank.working > 0) rank.others = rank.working - std::ssize(list.queues);
  return rank;
}

}  // namespace

std::variant<TopicRoute, SendError> to_route(const RouteData& data, const MapAddress& map_address) {
  auto converted = to_publish_info(data);
  if (const RouteError* error = std::get_if<RouteError>(&converted)) {
    const std::string part = printable_line(error->part);
    return SendError{SendErrorKind::bad_route, 0, part, name_of(error->kind) + (": " + part)};
  }
  PublishInfo& info = std::get<PublishInfo>(converted);
  TopicRoute route{.list = std::move(info.list), .skipped = std::move(info.skipped)};
  std::ranges::sort(route.list.brokers);  // each name server has its own order
  for (const auto& [broker, address] : protocol::masters_of(data)) {
    // Without a valid address, attempts at this broker fail, and the others still work.
    if (const auto master = parse_address(map_address ? map_address(address) : address))
      route.masters.emplace(broker, *master);
  }
  return route;
}

const TopicRoute& choose_route(std::span<const TopicRoute> offers, const TopicRoute& current,
                               const std::set<Address>& failing) {
  // The content breaks a tie. Otherwise producers would disagree about the queue of a key.
  const std::map<std::string, Address> any;
  return *std::ranges::max_element(offers, {}, [&](const TopicRoute& offer) {
    const auto& masters = offer.is_from_proxy ? any : offer.masters;
    return std::pair(rank_of(offer, current, failing),
                     std::tie(offer.list.queues, offer.list.owners, masters));
  });
}

std::set<Address> masters_worth_waiting(std::span<const TopicRoute> offers,
                                        const TopicRoute& chosen,
                                        const std::set<Address>& failing) {
  std::set<Address> masters;
  for (const TopicRoute& offer : offers) {
    for (const auto& [broker, master] : chosen.masters) {
      if (offer.masters.contains(broker) && (offer.is_from_proxy || failing.contains(master)))
        masters.insert(offer.masters.at(broker));
    }
  }
  return masters;
}

}  // namespace sidestep::client
