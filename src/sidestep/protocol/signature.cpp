#include "sidestep/protocol/signature.h"

namespace sidestep::protocol {

std::string signed_bytes(const ExtFields& ext, std::string_view body) {
  std::string bytes;
  for (const auto& [name, value] : ext) {
    if (name != access::kSignature) bytes += value;
  }
  return bytes.append(body);
}

}  // namespace sidestep::protocol
