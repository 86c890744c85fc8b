#include "capacity.h"

#include <algorithm>
#include <chrono>
#include <string>

namespace sidestep::client {

namespace {

/// Waking a caller for each send would cost more than the send, so release() does it when one in so
/// many pending sends has ended.
constexpr std::size_t kWakeRatio = 64;
/// The other sends may hang, so a blocked caller also checks for room at this interval.
constexpr milliseconds kRoomCheckInterval{10};

std::size_t body_bytes(const Call& call) {
  std::size_t bytes = call.message.body.size();
  for (const Message& message : call.batch_messages) bytes += message.body.size();
  return bytes;
}

}  // namespace

SendError shut_down_error() {
  return {SendErrorKind::shut_down, 0, "", "the producer was shut down before the call"};
}

std::size_t bytes_of(Job& job) {
  std::size_t others = 0;
  for (const Message& message : job.call.messages()) {
    others += message.tags.size();
    for (const std::string& key : message.keys) others += key.size();
    for (const auto& [name, value] : message.properties) others += name.size() + value.size();
  }
  // The request has a copy of everything but a single body.
  const std::size_t bodies = (job.call.as_batch ? 2 : 1) * body_bytes(job.call);
  return bodies + 2 * others + job.submission.compressed.size();
}

bool Capacity::open() {
  State before = State::created;
  return state_.compare_exchange_strong(before, State::open);
}

void Capacity::close() {
  const std::lock_guard lock(mutex_);
  state_ = State::closed;
  changed_.notify_all();
}

std::optional<SendError> Capacity::check_open() const {
  if (state_ == State::created)
    return SendError{SendErrorKind::not_started, 0, "", "call start() before the first send"};
  if (state_ == State::closed) return shut_down_error();
  return std::nullopt;
}

std::optional<SendError> Capacity::admit(const Job& job, bool may_block,
                                         const std::function<void()>& start) {
  std::unique_lock lock(mutex_);
  if (may_block && !find_room(job)) wait_for_room(job, lock);
  if (auto error = check_open()) return error;
  if (!find_room(job)) {
    const char* const limit = sends_ < settings_.max_pending ? "max_pending_bytes" : "max_pending";
    return SendError{SendErrorKind::queue_full, 0, limit,
                     std::string(limit) + " is reached; raise it, or set block_when_full"};
  }
  ++sends_;
  bytes_ += job.bytes;
  start();  // under the lock, because no send may start after a shutdown has begun
  return std::nullopt;
}

void Capacity::release(const Job& job) {
  released_bytes_ += job.bytes;
  ++released_sends_;
  if (blocked_callers_ == 0) return;
  const std::lock_guard lock(mutex_);
  // If a caller has just collected this job, it has woken the others.
  if (released_sends_ > sends_ / kWakeRatio) changed_.notify_all();
}

std::size_t Capacity::pending() const {
  const std::lock_guard lock(mutex_);
  return sends_ - released_sends_;
}

/// Like has_room(), but collects the room of the released jobs if it needs that.
bool Capacity::find_room(const Job& job) {
  if (has_room(job)) return true;
  const std::size_t released = released_sends_.exchange(0);
  SIDESTEP_ASSERT(released <= sends_);
  sends_ -= released;
  bytes_ -= released_bytes_.exchange(0);
  if (released > 0) changed_.notify_all();
  return has_room(job);
}

/// The number of threads bounds the blocking sends. And an empty queue takes any send whose bodies
/// are not themselves larger than the limit.
bool Capacity::has_room(const Job& job) const {
  if (job.call.blocks) return true;
  if (sends_ == 0) return body_bytes(job.call) <= settings_.max_pending_bytes;
  return sends_ < settings_.max_pending && bytes_ + job.bytes <= settings_.max_pending_bytes;
}

void Capacity::wait_for_room(const Job& job, std::unique_lock<std::mutex>& lock) {
  using Clock = std::chrono::steady_clock;  // a thread cannot block in virtual time
  const Time end = Clock::now() + max_wait(job.submission.timeout);
  ++blocked_callers_;
  while (state_ == State::open && !find_room(job) && sends_ > 0 && Clock::now() < end)
    changed_.wait_until(lock, std::min<Time>(end, Clock::now() + kRoomCheckInterval));
  --blocked_callers_;
}

}  // namespace sidestep::client
