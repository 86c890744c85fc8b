// Turns a user's messages into a send request. Everything that all attempts share is prepared once.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <variant>

#include "core/event.h"
#include "net/call.h"
#include "net/io/environment.h"
#include "net/result.h"
#include "net/settings.h"
#include "wire/message_id.h"
#include "wire/requests.h"

namespace sidestep::net {

struct Prepared {
  core::Validate facts;       ///< for the rule's validation
  wire::SendRequest request;  ///< without its body; each attempt sets message queue and broker
  Bytes body;
  std::string message_id;  ///< for a batch one id per message, separated by commas
};

/// Compresses the body of a large message; nullopt if the body is to be sent unchanged. Compressing takes long, so call this on the user's
/// thread, not on the thread that all sends share.
std::optional<std::string> compressed_body(const Call& call, const Settings& settings);

/// Calls the user's validation for each message. Returns the complaint, if there is one; an exception is a complaint, too.
std::optional<SendError> ask_hook(const Settings& settings, std::span<const Message> messages);

class Preparer {
 public:
  /// `settings` must outlive this object.
  Preparer(const Settings& settings, wire::ClientOrigin origin);

  /// Prepares the call's message, or its messages as one batch [PR-22]. Moves the bodies out of `call`. `now`: the time of day in ms since
  /// 1970. Errors: `invalid_message`, naming the part (`properties.KEYS`, `messages[1].topic`).
  std::variant<Prepared, SendError> prepare(Call& call, Millis now);

 private:
  Prepared one(Message& message, const std::string& sharding_key, std::optional<std::string> compressed, Millis now);
  Prepared batch(std::span<Message> messages, const std::string& sharding_key, Millis now);
  Prepared common(const Message& message, std::string properties, Millis now) const;
  std::string next_id(Millis now);
  static std::string properties(const Message& message, const std::string& id, const std::string& sharding_key, const std::string& where);

  const Settings* settings_;
  wire::ClientOrigin origin_;
  std::uint16_t counter_ = 0;
};

}  // namespace sidestep::net
