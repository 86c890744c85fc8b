#include "producer/centre/encoder.h"

#include "protocol/frame.h"
#include "protocol/signature.h"

namespace sidestep::producer {

void Encoder::set_access(Access access) {
  access_ = std::move(access);
  heads_.clear();
}

void Encoder::complete(protocol::Command& request) const {
  request.language = protocol::Language::cpp;
  request.version = protocol::kVersion;  // [PR-8] older clients are never told to go away
  if (!access_.sign) return;
  request.ext.insert(access_.fields.begin(), access_.fields.end());
  const std::string signature = access_.sign(protocol::signed_bytes(request.ext, request.body));
  request.ext.emplace(protocol::access::kSignature, signature);
}

protocol::Result<std::string> Encoder::head(protocol::Command request, std::int32_t opaque) const {
  request.opaque = opaque;
  complete(request);
  return protocol::encode_head(request, request.body.size());
}

protocol::Result<std::string> Encoder::head(const Submission& submission, const Request& request,
                                            const Step& attempt, std::int32_t opaque) {
  constexpr std::size_t kMaxHeads = 8192;
  const Key<std::string_view> key(attempt.queue->queue_id, submission.is_batch, submission.mode,
                                  attempt.broker, submission.topic);
  auto known = heads_.find(key);
  if (known == heads_.end()) {
    protocol::Command command =
        to_command(protocol::SendRequest{.group = settings_.group,
                                         .topic = std::string(submission.topic),
                                         .default_topic = core::kTemplateTopic,
                                         .default_queue_nums = settings_.default_queue_nums,
                                         .queue_id = attempt.queue->queue_id,
                                         .batch = submission.is_batch,
                                         .broker_name = attempt.broker});
    command.oneway = submission.mode == core::Mode::oneway;
    complete(command);
    auto prepared = protocol::SendHead::prepare(command);
    if (!prepared) return prepared.error();
    if (heads_.size() == kMaxHeads) heads_.clear();
    known = heads_.emplace(key, std::move(*prepared)).first;
  }
  const protocol::SendHead& shared = known->second;
  const std::string_view body = request.body(submission);
  return shared.encode(request.fields, opaque, body.size(),
                       access_.sign ? access_.sign(shared.signed_bytes(request.fields, body)) : "");
}

}  // namespace sidestep::producer
