// Everything that needs OpenSSL. In a build without OpenSSL (SIDESTEP_TLS=OFF), hmac_sha1() and
// load_tls() throw SettingsError. Private to producer.h.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "producer/io/environment.h"
#include "producer/secure/tls.h"

namespace sidestep::producer {

/// Returns the HMAC-SHA1 of `text` in Base64.
std::string hmac_sha1(std::string_view key, std::string_view text);

/// Loads the certificates and the key. Throws SettingsError for the first invalid file. Returns
/// null if `tls` is absent.
std::shared_ptr<const TlsContext> load_tls(const std::optional<Tls>& tls);

}  // namespace sidestep::producer
