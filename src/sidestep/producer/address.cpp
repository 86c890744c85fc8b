#include "address.h"

#include <algorithm>
#include <boost/algorithm/string/split.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <boost/asio/ip/address_v6.hpp>
#include <charconv>

namespace sidestep::producer {

namespace {

bool is_host_character(char c) {
  return static_cast<unsigned char>(c) > ' ' && c != '[' && c != ']' && c != '/' && c != 127;
}

std::uint16_t parse_port(std::string_view port, std::string_view whole) {
  std::uint16_t value = 0;
  const auto [stop, error] = std::from_chars(port.data(), port.data() + port.size(), value);
  if (error != std::errc() || stop != port.data() + port.size() || value == 0)
    throw AddressError{std::string(whole), "the port must be a number from 1 to 65535"};
  return value;
}

}  // namespace

std::string text(const Address& address) {
  const bool is_v6 = address.host.find(':') != std::string::npos;
  return (is_v6 ? "[" + address.host + "]" : address.host) + ":" + std::to_string(address.port);
}

Address parse_address(std::string_view text) {
  if (text.find("://") != std::string_view::npos)
    throw AddressError{
        std::string(text),
        "expected host:port, not a URL; write the server's own address, without http://"};
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos || colon + 1 == text.size() || text.ends_with(']'))
    throw AddressError{std::string(text), "expected host:port, but the port is missing"};
  std::string_view host = text.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  if (host.empty())
    throw AddressError{std::string(text), "expected host:port, but the host is missing"};
  if (!std::ranges::all_of(host, is_host_character))
    throw AddressError{std::string(text), "the host contains an invalid character"};
  boost::system::error_code v6_error;
  if (host.find(':') != std::string_view::npos) boost::asio::ip::make_address_v6(host, v6_error);
  if (v6_error)
    throw AddressError{std::string(text),
                       "expected host:port, but the host has a colon and is not an IPv6 address"};
  return {std::string(host), parse_port(text.substr(colon + 1), text)};
}

std::vector<Address> parse_addresses(std::string_view list) {
  std::vector<std::string> parts;
  boost::algorithm::split(parts, list, [](char c) { return c == ';' || c == ','; });
  std::vector<Address> addresses;
  for (std::string& part : parts) {
    boost::algorithm::trim(part);
    if (part.empty()) continue;
    const Address address = parse_address(part);
    if (std::ranges::count(addresses, address) == 0) addresses.push_back(address);
  }
  if (addresses.empty())
    throw AddressError{std::string(list),
                       "expected host:port, with ; or , between several addresses"};
  return addresses;
}

}  // namespace sidestep::producer
