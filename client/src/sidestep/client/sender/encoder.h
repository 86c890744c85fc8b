// Encodes the heads of frames: all that precedes the body.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "request.h"
#include "sidestep/protocol/frame.h"
#include "sidestep/protocol/signature.h"
#include "sidestep/send_types.h"

namespace sidestep::client {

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
  void set_access(Access access) {
    access_ = std::move(access);
    heads_.clear();
  }

  const Access& access() const { return access_; }

  protocol::Result<std::string> head(protocol::Command request, std::int32_t opaque) const {
    request.opaque = opaque;
    complete(request);
    return protocol::encode_head(request, request.body.size());
  }

  /// The same for an attempt of a send, and much faster.
  protocol::Result<std::string> head(const std::string& topic, const Submission& submission,
                                     const Request& request, const Step& attempt,
                                     std::int32_t opaque) {
    constexpr std::size_t kMaxHeads = 8192;
    const Key<const std::string&> key(attempt.queue->queue_id, submission.is_batch, submission.mode,
                                      attempt.broker, topic);
    auto known = heads_.find(key);
    if (known == heads_.end()) {
      protocol::Command command =
          to_command(protocol::SendRequest{.group = settings_.group,
                                           .topic = topic,
                                           .default_topic = core::kTemplateTopic,
                                           .default_queue_nums = settings_.default_queue_nums,
                                           .queue_id = attempt.queue->queue_id,
                                           .batch = submission.is_batch,
                                           .broker_name = attempt.broker});
      command.oneway = submission.mode == core::strict::Mode::oneway;
      // [PR-67] Before 5.3.3, a proxy finds the broker of a batch only in this field.
      if (submission.is_batch) command.ext.emplace("bname", attempt.broker);
      complete(command);
      auto prepared = SendHead::prepare(command);
      if (!prepared) return prepared.error();
      if (heads_.size() == kMaxHeads) heads_.clear();
      known = heads_.emplace(key, std::move(*prepared)).first;
    }
    const SendHead& shared = known->second;
    const std::string_view body = request.body(submission);
    return shared.encode(
        request.fields, opaque, body.size(),
        access_.sign ? access_.sign(shared.signed_bytes(request.fields, body)) : "");
  }

 private:
  void complete(protocol::Command& request) const {
    request.language = protocol::Language::cpp;
    request.version = protocol::kVersion;  // [PR-8] older clients are never told to go away
    if (!access_.sign) return;
    request.ext.insert(access_.fields.begin(), access_.fields.end());
    const std::string signature = access_.sign(protocol::signed_bytes(request.ext, request.body));
    request.ext.emplace(protocol::access::kSignature, signature);
  }

  /// What the send requests to one queue share, by queue id, is_batch, mode, broker and topic.
  template <class Text>
  using Key = std::tuple<std::int32_t, bool, core::strict::Mode, Text, Text>;
  std::map<Key<std::string>, SendHead, std::less<>> heads_;
  const Settings& settings_;
  Access access_;
};

}  // namespace sidestep::client
