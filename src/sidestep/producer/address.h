// The address of a server: a host and a port.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sidestep::producer {

struct Address {
  std::string host;  ///< a host name, an IPv4 address, or an IPv6 address without brackets
  std::uint16_t port = 0;
  auto operator<=>(const Address&) const = default;
};

/// Returns `host:port`, or `[address]:port` for IPv6.
std::string text(const Address& address);

/// Thrown for an invalid address.
struct AddressError {
  std::string part;  ///< the invalid text
  std::string message;
};

/// Reads `host:port`. For an IPv6 address, both `[address]:port` and `address:port` are accepted.
/// Throws AddressError.
Address parse_address(std::string_view text);

/// Reads addresses separated by `;` or `,`. Ignores spaces, empty entries and repeated addresses.
/// Throws AddressError with the invalid address, or with the whole list if the list has no address.
std::vector<Address> parse_addresses(std::string_view list);

}  // namespace sidestep::producer
