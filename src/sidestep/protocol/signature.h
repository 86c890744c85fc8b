// What a client signs for servers with access control. The signature itself needs a cryptographic
// library, so it has a header of its own: hmac.h.
#pragma once

#include <string>
#include <string_view>

#include "command.h"

namespace sidestep::protocol {

/// Extension fields of a signed request.
namespace access {
inline constexpr std::string_view kAccessKey = "AccessKey", kSecurityToken = "SecurityToken",
                                  kSignature = "Signature";
}

/// The bytes that the signature covers: the values of all fields except the signature, in the order
/// of their names, then the body. The signature is the HMAC-SHA1 of these bytes in Base64, with the
/// secret key as key. It does not depend on the header's form.
std::string signed_bytes(const ExtFields& ext, std::string_view body);

}  // namespace sidestep::protocol
