#include "producer/sends/dispatcher.h"

#include <algorithm>
#include <cassert>

#include "core/common/codes.h"
#include "producer/sends/prepare.h"
#include "producer/sends/send_queue.h"

namespace sidestep::producer {

namespace {

/// For a send or a batch that keeps its queue although the topic has these new ones.
void mark_if_overtaken(PendingSend& send, std::span<const MessageQueue> queues) {
  for (const SharedSend& member : Batch::members_of(send)) mark_if_overtaken(*member, queues);
  if (send.has_key())
    send.is_overtaken |= queues[send.options.selector(queues)] != send.options.queue;
}

}  // namespace

Dispatcher::Dispatcher(const Dependencies& deps)
    : deps_(deps),
      sender_(deps_, deadlines_, router_, *this),
      deadlines_(deps.environment, [this](PendingSend& send) { on_timer(send); }),
      accumulator_(deps_, deadlines_, *this),
      router_(deps_, deadlines_, *this) {}

Dispatcher::~Dispatcher() {
  for (PendingSend& send : deadlines_) send.abandon_route_wait();
}

// ---- The path of a send, in order ----

void Dispatcher::dispatch(PendingSend& send) {
  assert(send.stage() == Stage::queued);
  if (send.result.error) return finish(send, deps_.environment.now());  // refused inside the call
  if (send.service() == ServiceState::not_started)
    return fail(send, {SendErrorKind::not_started, 0, "", "call start() first"});
  if (send.service() == ServiceState::shut_down) return fail(send, shut_down_error());
  if (send.is_cancelled) return fail(send, cancelled_error(send));
  // Step 1 validates the message, so an invalid one causes no route query [PR-21].
  if (auto error = deps_.preparer.prepare(send, deps_.environment.wall_clock()))
    return fail(send, std::move(*error));
  router_.route(send);  // step 2 finds the publish info
}

void Dispatcher::on_routed(PendingSend& send) { accumulator_.add(send); }

/// Steps 3 and 4: the rule's retry loop selects a queue, sends, and updates the fault table.
void Dispatcher::on_ready(PendingSend& send) { sender_.start(send); }

void Dispatcher::on_route_result(PendingSend& send, const QueuesResult& found) {
  sender_.on_route(send, found);
}

void Dispatcher::on_back_off(PendingSend& send) {
  // [PR-71] The send holds a slot, so that it is not replaced by one more send that the brokers
  // would refuse.
  if (!router_.has_lost_queue(send)) return accumulator_.ensure_slot(send);
  follow_keys(withdraw(send.shared_from_this()));  // its request was in flight when the queue left
}

/// Every dispatched send and every batch ends here.
void Dispatcher::finish(PendingSend& send, Millis at) {
  release(send, at);
  if (send.is_auto_batch()) return finish_batch(static_cast<Batch&>(send), at);
  deps_.queue.complete(send);
}

/// Frees whatever an ending send still holds, and records its duration.
void Dispatcher::release(PendingSend& send, Millis at) {
  router_.remove(send);
  deadlines_.disarm(send);
  accumulator_.remove(send);
  send.result.time.total = send.age_at(at);
}

/// [PR-63] The members share the batch's result, unless smaller batches may still succeed.
void Dispatcher::finish_batch(Batch& batch, Millis at) {
  batch.transition_to(Stage::ended);
  const bool is_refused = batch.result.error && batch.result.error->code == core::kMessageIllegal;
  if (is_refused && at < batch.deadline() && retries_left(batch, deps_.settings) >= 0)
    return follow_keys(requeue_unless_lost(batch.split()));
  const std::vector<PendingSend*> members = batch.distribute_result();
  for (PendingSend* member : members) release(*member, at);
  deps_.queue.complete(members);
}

// ---- Sends by key whose queue has left the publish info [PR-25] ----

/// They all move at once and in call order, before any later send can use the new list.
void Dispatcher::on_new_queues(const std::string& topic) {
  const SharedQueues queues = deps_.routes.known_queues(topic);
  std::vector<SharedSend> keyed;
  for (const SharedSend& send : accumulator_.sends_to(topic)) {
    if (router_.has_lost_queue(*send) &&
        std::ranges::none_of(send->open_attempts, &Attempt::is_sent))
      std::ranges::move(withdraw(send), std::back_inserter(keyed));
    else
      mark_if_overtaken(*send, *queues);
  }
  follow_keys(std::move(keyed));
  router_.resume_all(topic, queues);
}

/// Takes a send or a batch from its owners, and returns the sends by key among it.
std::vector<SharedSend> Dispatcher::withdraw(const SharedSend& send) {
  const Millis now = deps_.environment.now();
  if (send->stage() == Stage::sending) {
    sender_.cancel(*send);
    if (send->result.ok()) {  // it was retrying only for a better store status [ST-27]
      finish(*send, now);
      return {};
    }
  }
  release(*send, now);
  send->result.error.reset();
  if (!send->is_auto_batch()) return {send};
  send->transition_to(Stage::ended);
  return requeue_unless_lost(static_cast<Batch&>(*send).dissolve());
}

/// Returns the former members of a batch that have lost their queue. The others wait for it again.
std::vector<SharedSend> Dispatcher::requeue_unless_lost(std::vector<SharedSend> members) {
  const auto is_lost = [this](const SharedSend& send) { return router_.has_lost_queue(*send); };
  const auto others = std::stable_partition(members.begin(), members.end(), is_lost);
  accumulator_.requeue({others, members.end()});
  members.erase(others, members.end());
  return members;
}

/// A send ends instead of moving if consumers could get it out of order: from a copy in the old
/// queue, or behind a later message, which only `linger` promises to prevent.
void Dispatcher::follow_keys(std::vector<SharedSend> sends) {
  const bool promises_order = deps_.settings.linger > Duration::zero();
  std::ranges::sort(sends, {}, &PendingSend::sequence);
  for (const SharedSend& send : sends) {
    send->transition_to(Stage::routing);
    if (send->result.may_be_stored || (promises_order && send->is_overtaken))
      fail(*send, lost_queue_error(*send->options.queue));
    else
      router_.reroute(*send);
  }
}

// ---- Errors, timeouts and cancellation ----

void Dispatcher::fail(PendingSend& send, SendError error) {
  assert(send.stage() != Stage::sending);  // only its retry loop ends such a send
  send.result.error = std::move(error);
  finish(send, deps_.environment.now());
}

void Dispatcher::on_timer(PendingSend& send) {
  switch (send.stage()) {
    case Stage::routing:
    case Stage::selecting: return router_.on_timer(send);
    case Stage::waiting: return accumulator_.on_timer(send);
    case Stage::batched: return on_member_timer(send);
    case Stage::sending:
      return send.is_suspended() ? router_.on_timer(send) : sender_.on_timer(send);
    case Stage::queued:
    case Stage::ended: assert(false && "this stage has no timer");
  }
}

/// A member of a batch still has the timer of the stage `waiting`, which fires before its deadline.
/// It needs another one only if the batch may end after that deadline.
void Dispatcher::on_member_timer(PendingSend& member) {
  if (member.timer_due() < member.deadline()) {
    const SharedSend batch = member.batch();
    if (!batch || member.deadline() < batch->deadline()) deadlines_.arm(member, member.deadline());
    return;
  }
  Batch::detach(member, deps_.environment.now());
  fail(member,
       {SendErrorKind::no_response, 0, "", "no broker confirmed the message's batch in time"});
}

void Dispatcher::cancel(PendingSend& send) {
  send.is_cancelled = true;
  interrupt(send);
}

/// The members of a batch end with it. All other sends have a timer or a retry loop.
void Dispatcher::cancel_all() {
  std::vector<SharedSend> all;
  for (PendingSend& send : deadlines_) {
    if (send.stage() != Stage::sending && send.stage() != Stage::batched)
      all.push_back(send.shared_from_this());
  }
  std::ranges::copy(sender_.sends(), std::back_inserter(all));
  for (const SharedSend& send : all) interrupt(*send);
  deadlines_.stop();
}

/// Ends a send as `cancelled`. A send that is still queued ends in dispatch().
void Dispatcher::interrupt(PendingSend& send) {
  if (send.stage() == Stage::queued || send.stage() == Stage::ended) return;
  if (send.stage() == Stage::sending) {
    sender_.cancel(send);
    return finish(send, deps_.environment.now());
  }
  if (send.stage() == Stage::batched) Batch::detach(send, deps_.environment.now());
  fail(send, cancelled_error(send));
}

}  // namespace sidestep::producer
