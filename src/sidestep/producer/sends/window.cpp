#include "producer/sends/window.h"

#include <algorithm>
#include <cassert>

#include "producer/sends/batch.h"

namespace sidestep::producer {

namespace {

/// How long an ordered window waits for its requests in flight before it serves other keys.
constexpr Millis kMaxOrderedWait = 1000;
/// How many sends with busy keys dequeue() skips. Without a limit, each request of a burst with one
/// key would search the whole burst.
constexpr std::size_t kMaxSkippedSends = 1024;

bool can_share_batch(const PendingSend& a, const PendingSend& b) {
  return a.is_batchable && b.is_batchable && a.earlier_copies() == b.earlier_copies() &&
         a.message.wait_stored == b.message.wait_stored;
}

}  // namespace

void add_keys(const PendingSend& send, KeySet& keys) {
  if (!send.is_auto_batch()) keys.insert(send.key_hash);
  for (const SharedSend& member : Batch::members_of(send)) keys.insert(member->key_hash);
}

Millis Window::ready_at() const {
  const Millis batch_ready_at = has_full_batch() ? 0 : linger_end_;
  if (!is_ordered() || in_flight_.empty()) return batch_ready_at;
  // Without this wait, while some keys are busy, each new message of another key would be sent at
  // once and alone.
  return std::max(batch_ready_at, in_flight_.back().acquired_at_ + kMaxOrderedWait);
}

KeySet Window::busy_keys() const {
  KeySet keys;
  if (!is_ordered()) return keys;
  for (const PendingSend& send : in_flight_) add_keys(send, keys);
  return keys;
}

void Window::append_sends_to(std::vector<SharedSend>& sends) {
  for (PendingSend& send : in_flight_) sends.push_back(send.shared_from_this());
  for (PendingSend& send : waiting_) sends.push_back(send.shared_from_this());
}

void Window::enqueue(PendingSend& send, bool has_priority) {
  assert(send.window_ == nullptr);
  send.window_ = this;
  send.has_priority_ = has_priority;
  waiting_.insert(has_priority ? waiting_.begin() : waiting_.end(), send);
  bytes_waiting_ += send.request.size_in_batch;
  // [PR-55] A blocking send has too little time to wait behind a burst.
  if (send.caller.waits_for_result()) prioritize(send.key_hash);
}

/// Gives priority to all waiting sends of a key, so that they keep their order.
void Window::prioritize(std::int32_t key_hash) {
  List front;
  waiting_.remove_and_dispose_if(
      [key_hash](const PendingSend& send) {
        return send.has_priority_ || send.key_hash == key_hash;
      },
      [&front](PendingSend* send) {
        send->has_priority_ = true;
        front.push_back(*send);
      });
  waiting_.splice(waiting_.begin(), front);
}

std::vector<SharedSend> Window::dequeue(const KeySet& busy) {
  std::vector<SharedSend> taken;
  std::size_t bytes = 0, skipped = 0, max_members = SIZE_MAX;
  for (auto next = waiting_.begin(); next != waiting_.end() && skipped < kMaxSkippedSends;) {
    PendingSend& send = *next++;
    if (busy.contains(send.key_hash)) {
      ++skipped;
      continue;
    }
    max_members = std::min(max_members, send.max_batch_members());
    bytes += send.request.size_in_batch;
    const bool fits = taken.size() < max_members && bytes <= limits_.batch_bytes;
    if (!taken.empty() && !(fits && can_share_batch(*taken.front(), send))) break;
    taken.push_back(send.shared_from_this());
    remove_waiting(send);
  }
  return taken;
}

void Window::acquire_slot(PendingSend& send, const Environment& clock) {
  assert(send.window_ == nullptr);
  send.window_ = this;
  send.has_slot_ = true;
  if (is_ordered()) send.acquired_at_ = clock.now();
  in_flight_.push_back(send);
  bytes_in_flight_ += send.request.body.size();
}

/// A stored message also frees the slots of the older requests that it has overtaken, so that an
/// unresponsive broker does not stop the sends to the others. Sends keep their slots during a
/// back-off, and in an ordered window.
void Window::remove(PendingSend& send) {
  assert(send.window_ == this);
  if (!send.has_slot_) return remove_waiting(send);
  const bool is_stored = send.result.ok() && send.mode != core::Mode::oneway;
  if (is_stored && !is_ordered()) {
    for (auto next = in_flight_.begin(); &*next != &send;) {
      PendingSend& older = *next++;
      if (!older.open_attempts.empty()) release_slot(older);
    }
  }
  release_slot(send);
}

void Window::remove_waiting(PendingSend& send) {
  send.window_ = nullptr;
  waiting_.erase(waiting_.iterator_to(send));
  bytes_waiting_ -= send.request.size_in_batch;
  if (waiting_.empty()) linger_end_ = kNever;
  assert(!waiting_.empty() || bytes_waiting_ == 0);
}

void Window::release_slot(PendingSend& send) {
  send.window_ = nullptr;
  send.has_slot_ = false;
  in_flight_.erase(in_flight_.iterator_to(send));
  bytes_in_flight_ -= send.request.body.size();
  assert(!in_flight_.empty() || bytes_in_flight_ == 0);
}

}  // namespace sidestep::producer
