// Everything that needs OpenSSL. In a build without OpenSSL (SIDESTEP_TLS=OFF), hmac_sha1() and
// load_tls() throw SettingsError. Private to producer.h.
#pragma once

#include "producer/io/environment.h"
#include "producer/secure/tls.h"

namespace sidestep::producer {

/// Returns a function that gives the HMAC-SHA1 of a text in Base64. One thread at a time may call
/// it.
using Hmac = std::function<std::string(std::string_view)>;
Hmac hmac_sha1(std::string_view key);

/// Loads the certificates and the key. Throws SettingsError for the first invalid file. Returns
/// null if `tls` is absent.
std::shared_ptr<const TlsContext> load_tls(const std::optional<Tls>& tls);

}  // namespace sidestep::producer
