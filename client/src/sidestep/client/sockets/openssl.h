// Everything that needs OpenSSL. In a build without it (SIDESTEP_TLS=OFF), both functions throw
// SettingsError.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "sidestep/client/settings.h"
#include "tcp_network.h"

namespace sidestep::client {

/// Returns a function that gives the HMAC-SHA1 of a text in Base64.
using Hmac = std::function<std::string(std::string_view)>;
Hmac hmac_sha1(const std::string& key);

/// [PR-33] Loads the certificates and the key, and returns a function that makes encrypted streams.
/// Throws SettingsError for the first invalid file.
MakeStream load_tls(const Tls& tls);

}  // namespace sidestep::client
