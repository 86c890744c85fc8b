#include "sidestep/protocol/address.h"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <boost/asio/ip/address_v6.hpp>
#include <charconv>
#include <cstddef>

namespace sidestep::protocol {

std::string text(const Address& address) {
  const bool is_v6 = address.host.find(':') != std::string::npos;
  return (is_v6 ? "[" + address.host + "]" : address.host) + ":" + std::to_string(address.port);
}

std::optional<Address> parse_address(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  if (colon == text.npos) return std::nullopt;
  std::uint16_t port = 0;  // stays 0 unless the number fits
  const char* const end = text.data() + text.size();
  if (std::from_chars(text.data() + colon + 1, end, port).ptr != end) return std::nullopt;

  std::string_view host = text.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  boost::system::error_code not_v6;
  if (host.find(':') != host.npos) boost::asio::ip::make_address_v6(host, not_v6);
  const auto is_illegal = [](unsigned char c) { return c <= ' ' || c == '[' || c == '/'; };
  if (port == 0 || host.empty() || not_v6 || std::ranges::any_of(host, is_illegal))
    return std::nullopt;
  return Address{std::string(host), port};
}

Result<std::vector<Address>> parse_addresses(std::string_view list) {
  std::vector<std::string> parts;
  std::vector<Address> addresses;
  for (std::string& part : boost::split(parts, list, boost::is_any_of(";,"))) {
    boost::trim(part);
    if (part.empty()) continue;
    const auto address = parse_address(part);
    if (!address)
      return Error{ErrorKind::illegal, "addresses", "'" + part + "' is not of the form host:port"};
    if (std::ranges::count(addresses, *address) == 0) addresses.push_back(*address);
  }
  if (addresses.empty())
    return Error{ErrorKind::missing, "addresses", "needs at least one host:port"};
  return addresses;
}

std::map<std::string, std::string> masters_of(const RouteData& route) {
  constexpr std::int64_t kMasterId = 0;
  std::map<std::string, std::string> masters;
  if (!route.broker_datas) return masters;
  for (const auto& [broker, addresses] : *route.broker_datas) {
    if (broker && addresses && addresses->contains(kMasterId))
      masters.emplace(*broker, addresses->at(kMasterId).value_or(""));
  }
  return masters;
}

}  // namespace sidestep::protocol
