// The addresses of servers.
#pragma once

#include <string_view>
#include <utility>
#include <vector>

#include "settings.h"
#include "sidestep/protocol/address.h"

namespace sidestep::client {

using protocol::Address;
using protocol::parse_address;
using protocol::text;

/// Reads Settings::name_servers. Throws SettingsError, which quotes the invalid address.
inline std::vector<Address> parse_name_servers(std::string_view list) {
  auto addresses = protocol::parse_addresses(list);
  if (!addresses) throw SettingsError("name_servers", addresses.error().text);
  return std::move(*addresses);
}

}  // namespace sidestep::client
