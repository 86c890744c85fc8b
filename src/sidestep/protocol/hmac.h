// Computes the signature of a request. Only this header of the library needs OpenSSL: a program
// that includes it links libcrypto itself.
#pragma once

#include <openssl/hmac.h>

#include <new>
#include <string>
#include <string_view>

namespace sidestep::protocol {

/// Returns the HMAC-SHA1 of `bytes` in Base64. signed_bytes() of signature.h gives the bytes.
inline std::string signature_of(std::string_view bytes, std::string_view secret_key) {
  unsigned char code[20], encoded[29];
  if (!HMAC(EVP_sha1(), secret_key.data(), static_cast<int>(secret_key.size()),
            reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), code, nullptr))
    throw std::bad_alloc();
  return {encoded, encoded + EVP_EncodeBlock(encoded, code, sizeof code)};
}

}  // namespace sidestep::protocol
