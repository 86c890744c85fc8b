#include "producer/sends/batch.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "producer/io/server_text.h"
#include "producer/sends/outcome.h"
#include "producer/sends/prepare.h"
#include "protocol/batch.h"

namespace sidestep::producer {

/// A batch ends at the latest deadline of its members. It has their longest timeout, because a
/// shorter one would shorten the per-attempt timeout, and hedge them all.
SharedSend Batch::create(std::vector<SharedSend> members) {
  assert(members.size() >= 2);
  const PendingSend& first = *members.front();
  auto batch = std::make_shared<Batch>(
      Call{.as_batch = true, .mode = core::Mode::async, .options = {.queue = first.options.queue}});
  batch->is_auto_batch_ = true;
  batch->is_batchable = true;
  batch->earlier_copies_ = first.earlier_copies_;
  batch->request = merge_requests(members);
  Millis latest_deadline = first.deadline();
  std::size_t offset = 0;
  for (const SharedSend& member : members) {
    member->transition_to(Stage::batched);
    member->batch_ = batch;
    member->body_offset_ = static_cast<std::uint32_t>(offset + protocol::kBatchBodyOffset);
    offset += member->request.size_in_batch;
    batch->timeout = std::max(batch->timeout, member->timeout);
    latest_deadline = std::max(latest_deadline, member->deadline());
  }
  assert(offset == batch->request.body.size());
  batch->called_at = latest_deadline - batch->timeout;
  batch->members_ = std::move(members);
  return batch;
}

std::span<const SharedSend> Batch::members_of(const PendingSend& send) {
  if (!send.is_auto_batch()) return {};
  return static_cast<const Batch&>(send).members_;
}

void Batch::detach(PendingSend& member, Millis now) {
  member.result.may_be_stored = true;
  const std::shared_ptr<Batch> batch = member.batch();
  if (!batch) return;
  batch->return_body(member);
  batch->copy_attempts_to(member);
  for (const Attempt& attempt : batch->open_attempts)
    member.result.attempts[attempt.index()].ended = member.age_at(now);
}

/// Brokers respond with the first offset, and with one id for each message.
std::vector<PendingSend*> Batch::distribute_result() {
  std::vector<PendingSend*> remaining;
  remaining.reserve(members_.size());
  std::string_view ids = result.offset_message_id;
  auto next_offset = static_cast<std::uint64_t>(result.queue_offset);  // unsigned: it may overflow
  for (const SharedSend& member : std::exchange(members_, {})) {
    std::string_view id = ids.substr(0, ids.find(','));
    if (id.size() > kMaxServerId) id = ids = {};  // [PR-54]
    if (id.size() < ids.size()) ids.remove_prefix(id.size() + 1);
    const auto offset = static_cast<std::int64_t>(result.ok() ? next_offset++ : 0);
    if (member->stage() != Stage::batched) continue;
    SendResult& own = member->result;
    own.error = result.error;
    own.may_be_stored = result.error && (own.may_be_stored || result.may_be_stored);
    if (result.error) return_body(*member);
    own.status = result.status;
    own.offset_message_id = id;
    own.queue = result.queue;
    own.queue_offset = offset;
    own.region = result.region;
    copy_attempts_to(*member);
    member->batch_.reset();
    remaining.push_back(member.get());
  }
  return remaining;
}

std::vector<SharedSend> Batch::split() {
  const auto half = static_cast<std::uint32_t>(members_.size() + 1) / 2;
  for (const SharedSend& member : members_) member->max_batch_members_ = half;
  return dissolve();
}

std::vector<SharedSend> Batch::dissolve() {
  std::erase_if(members_,
                [](const SharedSend& member) { return member->stage() != Stage::batched; });
  for (const SharedSend& member : members_) {
    return_body(*member);
    member->earlier_copies_ = possible_copies(*this);
    member->result.may_be_stored |= result.may_be_stored;
  }
  return std::exchange(members_, {});
}

void Batch::return_body(PendingSend& member) const {
  assert(member.batch().get() == this && member.request.body.empty());
  const auto size = static_cast<std::size_t>(member.request.uncompressed_size);
  member.request.body = request.body.substr(member.body_offset_, size);
  member.batch_.reset();
}

/// Copies the batch's attempt records, with times relative to the member's own call.
void Batch::copy_attempts_to(PendingSend& member) const {
  const milliseconds shift = member.age_at(called_at);
  member.result.attempts = result.attempts;
  for (AttemptRecord& attempt : member.result.attempts) {
    attempt.started += shift;
    attempt.ended += shift;
    if (attempt.connected) *attempt.connected += shift;
    if (attempt.sent) *attempt.sent += shift;
  }
  member.result.time.route_query += result.time.route_query;
  member.result.time.connecting = result.time.connecting;
  member.result.time.in_flight = result.time.in_flight;
}

}  // namespace sidestep::producer
