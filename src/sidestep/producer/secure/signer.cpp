#include "producer/secure/signer.h"

#include <boost/algorithm/string/replace.hpp>

#include "protocol/signature.h"

namespace sidestep::producer {

void Signer::replace(const Credentials& credentials) {
  constexpr std::size_t kMaxOldTokens = 16;
  if (credentials_ && credentials_->security_token != credentials.security_token) {
    if (old_tokens_.size() == kMaxOldTokens) old_tokens_.pop_back();
    old_tokens_.insert(old_tokens_.begin(), credentials_->security_token);
  }
  credentials_ = credentials;
  hmac_ = nullptr;
}

void Signer::sign(protocol::Command& request, std::string_view body) const {
  if (!credentials_) return;
  request.ext.insert_or_assign(std::string(protocol::access::kAccessKey), credentials_->access_key);
  if (!credentials_->security_token.empty())
    request.ext.insert_or_assign(std::string(protocol::access::kSecurityToken),
                                 credentials_->security_token);
  request.ext.insert_or_assign(std::string(protocol::access::kSignature),
                               signature(protocol::signed_bytes(request.ext, body)));
}

std::string Signer::signature(std::string_view bytes) const {
  if (!hmac_) hmac_ = hmac_sha1(credentials_->secret_key);
  return hmac_(bytes);
}

void Signer::redact_token(std::string& remark) const {
  if (credentials_) boost::algorithm::replace_all(remark, credentials_->security_token, "***");
  for (const std::string& token : old_tokens_) boost::algorithm::replace_all(remark, token, "***");
}

/// Brokers 4.x and 5.x have different texts, and no response code of their own for these cases.
std::optional<std::string> Signer::explain(std::string_view remark) const {
  const auto contains = [remark](std::string_view text) {
    return remark.find(text) != std::string_view::npos;
  };
  if (!credentials_) {
    if (!contains("No accessKey is configured") && !contains("username cannot be null"))
      return std::nullopt;
    return "the broker has access control, and this producer sends no access key; set "
           "Settings::credentials";
  }
  const std::string key = "'" + credentials_->access_key + "'";
  if (contains("No acl config for " + credentials_->access_key) ||
      contains("User:" + credentials_->access_key + " is not found"))
    return "the broker does not know the access key " + key;
  if (contains("heck signature failed"))
    return "the signature does not match the access key " + key + "; check the secret key";
  return std::nullopt;
}

}  // namespace sidestep::producer
