// The addresses of name servers and brokers.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "../route_data.h"
#include "error.h"

namespace sidestep::protocol {

/// The address of a server: a host and a port.
struct Address {
  std::string host;  ///< a host name, an IPv4 address, or an IPv6 address without brackets
  std::uint16_t port = 0;
  auto operator<=>(const Address&) const = default;
};

/// Returns `host:port`, or `[address]:port` for IPv6.
std::string text(const Address& address);

/// Reads `host:port`. For an IPv6 address, both `[address]:port` and `address:port` are accepted.
/// Returns nothing for any other text.
std::optional<Address> parse_address(std::string_view text);

/// Reads a list of addresses with semicolons or commas in between. Ignores spaces, empty entries
/// and repeated addresses. Errors: `illegal`, whose text quotes the invalid address, and `missing`
/// for an empty list.
Result<std::vector<Address>> parse_addresses(std::string_view list);

/// The address of each broker's master by the broker's name, as the route spells it. It may be
/// invalid. [QL-11] [QL-12]
std::map<std::string, std::string> masters_of(const RouteData& route);

}  // namespace sidestep::protocol
