// Access control, as an rpc_hook. A program that includes this header links OpenSSL's libcrypto.
//
//   settings.rpc_hook = sidestep::producer::signing_hook(access_key, secret_key);
#pragma once

#include <openssl/crypto.h>

#include <functional>
#include <stdexcept>
#include <string>

#include "../protocol/hmac.h"
#include "../protocol/signature.h"

namespace sidestep::producer {

/// [TP-13] Returns a hook that signs each request for this account. Java: AclClientRPCHook. The
/// secret key is never sent. Throws std::invalid_argument if a key is empty.
inline std::function<void(protocol::Command&)> signing_hook(const std::string& access_key,
                                                            const std::string& secret_key) {
  if (access_key.empty()) throw std::invalid_argument("access_key: must not be empty");
  if (secret_key.empty()) throw std::invalid_argument("secret_key: must not be empty");
  // A global producer may sign a refresh while the process exits, so OpenSSL must not free its
  // memory then. Only the first use of OpenSSL can ask for that; see docs/producer.md.
  OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
  return [access_key, secret_key](protocol::Command& request) {
    request.ext.emplace(protocol::access::kAccessKey, access_key);
    const std::string bytes = protocol::signed_bytes(request.ext, request.body);
    request.ext.emplace(protocol::access::kSignature, protocol::signature_of(bytes, secret_key));
  };
}

}  // namespace sidestep::producer
