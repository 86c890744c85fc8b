#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <new>

#include "producer/secure/openssl.h"

namespace sidestep::producer {

namespace {

/// [PR-23] A global producer signs and encrypts its last requests after main() has returned. So
/// OpenSSL must not free its memory at exit. Only the first use of OpenSSL can ask for that.
[[gnu::constructor(101)]] void keep_openssl() {
  OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
}

}  // namespace

std::string hmac_sha1(std::string_view key, std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> code{};
  unsigned size = 0;
  if (!HMAC(EVP_sha1(), key.data(), static_cast<int>(key.size()),
            reinterpret_cast<const unsigned char*>(text.data()), text.size(), code.data(), &size))
    throw std::bad_alloc();
  std::array<unsigned char, 4 * EVP_MAX_MD_SIZE / 3 + 4> encoded{};
  const int length = EVP_EncodeBlock(encoded.data(), code.data(), static_cast<int>(size));
  return {reinterpret_cast<const char*>(encoded.data()), static_cast<std::size_t>(length)};
}

}  // namespace sidestep::producer
