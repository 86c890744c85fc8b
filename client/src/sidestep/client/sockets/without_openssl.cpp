// Replaces hmac.cpp and tls.cpp if CMake is called with SIDESTEP_TLS=OFF or finds no OpenSSL.
#include "openssl.h"

#include <string>

namespace sidestep::client {

constexpr const char* kNoOpenSsl = "needs OpenSSL; build sidestep with -DSIDESTEP_TLS=ON";

Hmac hmac_sha1(const std::string&) { throw SettingsError("credentials", kNoOpenSsl); }
MakeStream load_tls(const Tls&) { throw SettingsError("tls", kNoOpenSsl); }

}  // namespace sidestep::client
