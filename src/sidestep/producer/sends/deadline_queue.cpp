#include "producer/sends/deadline_queue.h"

#include <algorithm>
#include <cassert>

#include "producer/sends/batch.h"

namespace sidestep::producer {

void DeadlineQueue::arm(PendingSend& send, Millis due) {
  assert(send.stage() != Stage::ended);
  if (send.timer_due() != due) disarm(send);
  send.grace_ = LateTimerGrace(due);
  if (send.DeadlineEntry::is_linked()) return;
  sends_.insert(sends_.end(), send);
  set_timer();
  assert(timer_ && timer_due_ <= due);
}

void DeadlineQueue::disarm(PendingSend& send) {
  if (send.DeadlineEntry::is_linked()) sends_.erase(sends_.iterator_to(send));
}

/// A new timer is expensive. So one that will fire too early is kept, and set again when it fires.
void DeadlineQueue::set_timer() {
  if (sends_.empty() || (timer_ && timer_due_ <= sends_.begin()->timer_due())) return;
  timer_due_ = sends_.begin()->timer_due();
  timer_ = environment_.after(std::max<Millis>(timer_due_ - environment_.now(), 0),
                              [this] { on_timer(); });
}

void DeadlineQueue::on_timer() {
  timer_.reset();
  set_timer();
  const Millis now = environment_.now();
  std::vector<SharedSend> expired;
  for (auto send = sends_.begin(); send != sends_.end() && send->timer_due() <= now; ++send)
    expired.push_back(send->shared_from_this());
  for (const SharedSend& send : expired) {
    // The expiry of an earlier send may have changed this one's timer.
    if (!send->DeadlineEntry::is_linked() || send->timer_due() > now) continue;
    if (may_have_unread_response(*send, now)) continue;
    disarm(*send);
    on_expiry_(*send);
  }
}

/// [PR-26] If this thread was blocked, the response may have arrived in time but be unread.
bool DeadlineQueue::may_have_unread_response(PendingSend& send, Millis now) {
  if (send.stage() != Stage::sending && send.stage() != Stage::batched) return false;
  const SharedSend batch = send.batch();
  std::uint64_t reads = 0;
  for (const Attempt& attempt : (batch ? *batch : send).open_attempts)
    reads += attempt.socket_reads();
  return send.grace_.should_keep_reading(reads, now);
}

}  // namespace sidestep::producer
