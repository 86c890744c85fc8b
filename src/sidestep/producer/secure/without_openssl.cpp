// Replaces the other files of this folder that need OpenSSL, if CMake is called with
// SIDESTEP_TLS=OFF or finds no OpenSSL.
#include "producer/secure/openssl.h"
#include "producer/secure/tls_stream.h"
#include "producer/settings.h"

namespace sidestep::producer {

namespace {

[[noreturn]] void throw_no_openssl(const char* setting) {
  throw SettingsError(setting,
                      "this build of sidestep has no OpenSSL; install OpenSSL and build again with "
                      "-DSIDESTEP_TLS=ON");
}

}  // namespace

/// An opaque handle to the certificates of Settings::tls, which Environment::connect() receives.
class TlsContext {};

Hmac hmac_sha1(std::string_view) { throw_no_openssl("credentials"); }

std::shared_ptr<const TlsContext> load_tls(const std::optional<Tls>& tls) {
  if (tls) throw_no_openssl("tls");
  return nullptr;
}

std::unique_ptr<Connecting> start_handshake(Socket, const TlsContext&, const std::string&,
                                            Connected) {
  throw_no_openssl("tls");
}

}  // namespace sidestep::producer
