// Which route a topic gets if the name servers disagree, as pure functions.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "sidestep/client/address.h"
#include "sidestep/client/result.h"
#include "sidestep/route_data.h"

namespace sidestep::client {

/// A topic's queues, and where to find them.
struct TopicRoute {
  QueueList list{};
  std::map<std::string, Address> masters{};  ///< by broker name; only valid addresses
  std::vector<std::string> skipped{};        ///< [QL-15] the invalid entries of an ordered topic
  bool is_from_proxy = false;                ///< which names itself as each master
  bool operator==(const TopicRoute&) const = default;
};

using MapAddress = std::function<std::string(const std::string& address)>;

/// Converts a name server's data. Errors: `bad_route`. `map_address` may be empty.
std::variant<TopicRoute, SendError> to_route(const RouteData& data, const MapAddress& map_address);

/// [PR-140] Chooses one of the name servers' routes, of which there must be at least one. Any of
/// them may be stale, or know only some brokers after a restart, so the brokers decide. `failing`
/// has the masters whose attempts fail. Of equal proxies, it takes the first.
const TopicRoute& choose_route(std::span<const TopicRoute> offers, const TopicRoute& current,
                               const std::set<Address>& failing);

/// [PR-19] The offered masters from which it would not help to move a request to the chosen one:
/// that one fails too, or both are proxies of the same broker.
std::set<Address> masters_worth_waiting(std::span<const TopicRoute> offers,
                                        const TopicRoute& chosen, const std::set<Address>& failing);

}  // namespace sidestep::client
