// Credentials for servers with access control.
#pragma once

#include <string>

namespace sidestep::client {

/// The secret key signs every request, and is never sent. Neither the secret key nor the security
/// token appears in errors or logs.
struct Credentials {
  std::string access_key;  ///< the name of the account
  std::string secret_key;
  std::string security_token{};  ///< only for temporary accounts; empty: none
};

}  // namespace sidestep::client
