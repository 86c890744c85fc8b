// Access control [PR-32], and the addresses of brokers behind a NAT [PR-34].
#pragma once

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "sidestep/client/sender/context.h"
#include "sidestep/client/sockets/openssl.h"

namespace sidestep::client {

/// Signs with these credentials. [PR-120] It also hides the token of the `previous` ones, which
/// responses to earlier requests may still quote.
inline Access make_access(const Credentials& credentials, const Access& previous) {
  using protocol::access::kAccessKey, protocol::access::kSecurityToken;
  Access access{.sign = hmac_sha1(credentials.secret_key)};
  access.fields.emplace(kAccessKey, credentials.access_key);
  std::vector<std::string> tokens;
  if (!credentials.security_token.empty())
    access.fields.emplace(kSecurityToken, tokens.emplace_back(credentials.security_token));
  if (const auto old = previous.fields.find(kSecurityToken); old != previous.fields.end())
    tokens.push_back(old->second);
  access.redact = [tokens](std::string& remark) {
    for (const std::string& token : tokens) remark = boost::replace_all_copy(remark, token, "***");
  };
  return access;
}

/// Applies Settings::broker_addresses, which must outlive the result.
inline MapAddress make_address_mapping(const std::map<std::string, std::string>& addresses) {
  return [&addresses](const std::string& address) {
    if (const auto exact = addresses.find(address); exact != addresses.end()) return exact->second;
    const std::size_t colon = std::min(address.rfind(':'), address.size());
    const auto host = addresses.find(address.substr(0, colon));
    return host == addresses.end() ? address : host->second + address.substr(colon);
  };
}

}  // namespace sidestep::client
