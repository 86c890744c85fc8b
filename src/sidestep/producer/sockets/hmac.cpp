// OpenSSL 1.1 lacks the successor of HMAC_CTX.
#define OPENSSL_SUPPRESS_DEPRECATED
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <new>

#include "openssl.h"

namespace sidestep::producer {

namespace {

/// A global producer signs and encrypts its last requests after main() has returned. So
/// OpenSSL must not free its memory at exit. Only the first use of OpenSSL can ask for that.
[[gnu::constructor(101)]] void keep_openssl() {
  OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
}

}  // namespace

/// Setting up the key costs more than signing a small message, so the function keeps its context.
Hmac hmac_sha1(std::string_view key) {
  const std::shared_ptr<HMAC_CTX> context(HMAC_CTX_new(), HMAC_CTX_free);
  if (!context ||
      !HMAC_Init_ex(context.get(), key.data(), static_cast<int>(key.size()), EVP_sha1(), nullptr))
    throw std::bad_alloc();
  return [context](std::string_view text) {
    std::array<unsigned char, 20> code{};
    std::array<unsigned char, 29> encoded{};
    if (!HMAC_Init_ex(context.get(), nullptr, 0, nullptr, nullptr) ||
        !HMAC_Update(context.get(), reinterpret_cast<const unsigned char*>(text.data()),
                     text.size()) ||
        !HMAC_Final(context.get(), code.data(), nullptr))
      throw std::bad_alloc();
    EVP_EncodeBlock(encoded.data(), code.data(), code.size());
    return std::string(reinterpret_cast<const char*>(encoded.data()));
  };
}

}  // namespace sidestep::producer
