// Signs requests for servers with access control. Private to producer.h.
#pragma once

#include <vector>

#include "producer/secure/credentials.h"
#include "producer/secure/openssl.h"
#include "protocol/command.h"

namespace sidestep::producer {

/// Leaves requests unsigned if there are no credentials. [PR-32]
class Signer {
 public:
  explicit Signer(std::optional<Credentials> credentials) : credentials_(std::move(credentials)) {}

  /// [PR-120] Signs with these credentials from now on.
  void replace(const Credentials& credentials);
  /// Adds the fields `AccessKey`, `SecurityToken` and `Signature`. `body` is the request's body;
  /// `request.body` is ignored.
  void sign(protocol::Command& request, std::string_view body) const;
  /// The signature of these bytes. There must be credentials.
  std::string signature(std::string_view bytes) const;
  bool signs() const { return credentials_.has_value(); }
  /// Replaces the security token in a server's remark, because errors and log lines quote remarks.
  /// Servers never get the secret key.
  void redact_token(std::string& remark) const;
  /// Explains a broker's remark for the user if the broker refused the request because of the
  /// credentials. Otherwise returns nullopt.
  std::optional<std::string> explain(std::string_view remark) const;

 private:
  std::optional<Credentials> credentials_;
  /// The latest replaced tokens, which responses to earlier requests may still quote.
  std::vector<std::string> old_tokens_;
  mutable Hmac hmac_;  ///< empty until its first use, because only start() checks the credentials
};

}  // namespace sidestep::producer
