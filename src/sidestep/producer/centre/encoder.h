// Encodes the heads of frames: all that precedes the body.
#pragma once

#include "producer/centre/request.h"
#include "send_types.h"

namespace sidestep::producer {

/// What access control adds to the requests. The default value adds nothing.
struct Access {
  protocol::ExtFields fields{};
  /// Returns the signature of a request's protocol::signed_bytes().
  std::function<std::string(std::string_view bytes)> sign{};
  /// Removes secrets from a server's remark, because errors and log records quote it.
  std::function<void(std::string& remark)> redact{};
};

/// Errors: as protocol::encode_head().
class Encoder {
 public:
  Encoder(const Settings& settings) : settings_(settings) {}

  /// Applies to all later requests.
  void set_access(Access access);
  const Access& access() const { return access_; }

  protocol::Result<std::string> head(protocol::Command request, std::int32_t opaque) const;
  /// The same for an attempt of a send, and much faster.
  protocol::Result<std::string> head(const Submission& submission, const Request& request,
                                     const Step& attempt, std::int32_t opaque);

 private:
  void complete(protocol::Command& request) const;

  /// What the send requests to one queue share, by queue id, is_batch, mode, broker and topic.
  template <class Text>
  using Key = std::tuple<std::int32_t, bool, core::Mode, Text, Text>;
  std::map<Key<std::string>, protocol::SendHead, std::less<>> heads_;
  const Settings& settings_;
  Access access_;
};

}  // namespace sidestep::producer
