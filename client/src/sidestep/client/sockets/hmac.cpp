#include "sidestep/protocol/hmac.h"

#include "openssl.h"

#include <string>
#include <string_view>

namespace sidestep::client {

namespace {

/// A global producer signs and encrypts its last requests after main() has returned. So
/// OpenSSL must not free its memory at exit. Only the first use of OpenSSL can ask for that.
[[gnu::constructor(101)]] void keep_openssl() {
  OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
}

}  // namespace

Hmac hmac_sha1(const std::string& key) {
  return [key](std::string_view text) { return protocol::signature_of(text, key); };
}

}  // namespace sidestep::client
