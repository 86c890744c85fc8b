// Turns a user's messages into a send request. Everything that all attempts share is prepared once.
#pragma once

#include "producer/secure/signer.h"
#include "producer/sends/by_target.h"
#include "producer/sends/pending_send.h"
#include "producer/settings.h"

namespace sidestep::producer {

/// [PR-22] Compresses the body of a large message. Compressing takes long, so call this on the
/// user's thread, not on the thread that all sends share.
void compress(PendingSend& send, const Settings& settings);

/// Calls Settings::validate, which must be set, for each message. Returns an error if it rejects
/// one or throws.
std::optional<SendError> run_validator(const Settings& settings, std::span<const Message> messages);

/// Whether the message has `delay` or `deliver_at`, so that it can be recalled.
bool has_timed_delivery(const Message& message);

/// [PR-63] Whether brokers take the message of a prepared send in a batch.
bool brokers_accept_in_batch(const PendingSend& send);
/// Merges the requests of batchable sends into one batch request, and clears their bodies.
PreparedRequest merge_requests(std::span<const SharedSend> members);

class Preparer {
 public:
  /// `settings` and `signer` must outlive this object.
  Preparer(const Settings& settings, const Signer& signer, protocol::ClientOrigin origin)
      : settings_(settings), signer_(signer), origin_(std::move(origin)) {}

  /// Validates and prepares the send's message, or its messages as one batch [PR-22]. The body of a
  /// single uncompressed message is moved into the request. `now`: Unix time in ms. Errors:
  /// `invalid_message`, naming the part (`properties.KEYS`, `messages[1].topic`).
  std::optional<SendError> prepare(PendingSend& send, Millis now);
  /// The part of an attempt's frame before the body. Errors: as protocol::encode_head().
  protocol::Result<std::string> head(const PendingSend& send, const std::string& broker,
                                     std::int32_t queue, std::int32_t opaque);
  /// Call it when the credentials change, because the heads contain the access key and the token.
  void clear_cached_heads() { heads_.clear(); }

 private:
  /// By queue id, batch and oneway.
  using Heads = ByTarget<protocol::SendHead, std::int32_t, bool, bool>::Map;

  void prepare_one(PendingSend& send, Millis now);
  void prepare_batch(PendingSend& send, Millis now);
  const std::string& next_id(Millis now);

  const Settings& settings_;
  const Signer& signer_;
  protocol::ClientOrigin origin_;
  std::uint16_t counter_ = 0;
  std::string id_;      ///< the latest message id
  Millis id_time_ = 0;  ///< when it was generated
  Heads heads_;
  protocol::SendFields fields_;  ///< of the latest head; a member, so that its memory is reused
};

}  // namespace sidestep::producer
