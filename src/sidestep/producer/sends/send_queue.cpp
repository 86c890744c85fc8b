#include "producer/sends/send_queue.h"

#include <algorithm>
#include <exception>
#include <utility>

#include "producer/sends/outcome.h"
#include "support/json/printable.h"

namespace sidestep::producer {

namespace {

/// Error messages include text from servers, so their size in bytes is limited [PR-54].
constexpr std::size_t kMaxErrorText = 4000;
/// [PR-20] The limit for refused sends that wait for the producer's thread, and the minimum size
/// charged for each.
constexpr std::size_t kMaxRefusedBytes = 33554432, kMinRefusedBytes = 2048;

/// [PR-61] The memory overhead per send, charged against max_pending_bytes. The first
/// kExemptRecords sends are exempt, so that a small limit applies to the messages alone.
constexpr std::size_t kRecordBytes = 4096, kExemptRecords = 16384;
/// Waking a blocked caller for each free slot would cost more than the send.
constexpr std::size_t kSlotsPerWake = 256;

/// Not null during the callback of a refusal: the refused sends whose callbacks this thread calls
/// afterwards.
thread_local SendList* next_refusals = nullptr;

std::size_t record_bytes(std::size_t sends) {
  return (sends - std::min(sends, kExemptRecords)) * kRecordBytes;
}

/// Calls the callback. A failed send gives its messages back [PR-68].
void deliver(PendingSend& send) {
  if (std::optional<SendError>& error = send.result.error) {
    error->part = printable_line(error->part);
    error->text = printable_line(error->text, kMaxErrorText);
    // The body is copied, because a socket may still be writing it.
    if (!send.as_batch && send.message.body.empty()) send.message.body = send.request.body;
    if (!send.as_batch && send.message.id.empty()) send.message.id = send.result.message_id;
    send.result.messages = send.take_messages();
  }
  send.transition_to(Stage::ended);
  std::exchange(send.caller.callback, nullptr)(std::move(send.result));
  send.result.messages.clear();  // a socket may keep the send alive
}

/// Destroys the user's selector, which must not outlive the send, and the result, whose memory this
/// thread has allocated.
void prepare_to_retire(PendingSend& send) {
  send.options.selector = nullptr;
  const SendResult discarded = std::move(send.result);
}

}  // namespace

bool SendQueue::is_refusing() { return next_refusals != nullptr; }

SendQueue::SendQueue(const Settings& settings, std::function<void()> wake, Post post)
    : max_count_(settings.max_pending),
      max_bytes_(settings.max_pending_bytes),
      queue_full_message_(
          "the message was not sent: the pending async sends have reached max_pending (" +
          std::to_string(max_count_) + ") or max_pending_bytes (" + std::to_string(max_bytes_) +
          "); " +
          (settings.block_when_full ? "check the brokers, or raise the timeout"
                                    : "send more slowly, or set Settings::block_when_full")),
      wake_(std::move(wake)),
      post_(std::move(post)) {}

void SendQueue::open() {
  const std::lock_guard lock(mutex_);
  if (service_ == ServiceState::not_started) service_ = ServiceState::running;
}

void SendQueue::close() {
  const std::lock_guard lock(mutex_);
  service_ = ServiceState::shut_down;
  admitted_.notify_all();
}

// ---- From the caller to the producer's thread ----

/// Sets the bytes charged for a send, and returns the size of its messages. The send keeps its
/// messages for the result, so whatever the request holds in another form counts twice.
std::size_t SendQueue::measure(PendingSend& send) {
  std::size_t bodies = 0, properties = 0;
  for (const Message& message : send.messages()) {
    bodies += message.body.size();
    properties += message.tags.size();
    for (const std::string& key : message.keys) properties += key.size();
    for (const auto& [name, value] : message.properties) properties += name.size() + value.size();
  }
  send.bytes_ = bodies + 2 * properties + (send.as_batch ? bodies : send.request.body.size());
  return bodies + properties;
}

void SendQueue::push(const SharedSend& send) {
  const bool is_too_large = measure(*send) > max_bytes_;
  SendList node;
  node.adopt(send);
  SharedSend retired;  // destroyed without the lock
  std::unique_lock lock(mutex_);
  if (!retired_.empty()) retired = retired_.release(retired_.front());
  if (send->caller.waits_for_result()) return admit(node, *send);
  if (!is_too_large) {
    admit_blocked();
    if (blocked_.empty() && fits(*send)) return admit(node, *send);
    if (send->caller.blocks_when_full) block_until_admitted(lock, node, *send);
    if (node.empty()) return;
  }
  SendError error = refusal_error(is_too_large);
  if (next_refusals == nullptr) {
    lock.unlock();
    return refuse(*send, std::move(error));
  }
  // The callback of a refusal has sent again. Another callback inside this call could nest without
  // an end, so the producer's thread calls it.
  send->result.error = std::move(error);
  send->is_refused_ = true;
  send->bytes_ = std::max(send->bytes_, kMinRefusedBytes);
  if (send->caller.is_producer_thread || refused_bytes_ < kMaxRefusedBytes)
    return admit(node, *send);
  count(*send);
  next_refusals->splice(next_refusals->end(), node);
}

bool SendQueue::fits(const PendingSend& send, std::size_t spare) const {
  const std::size_t count = counters_.pending;
  return count == 0 ||
         (count + spare < max_count_ && bytes_ + record_bytes(count) + send.bytes_ <= max_bytes_);
}

/// Only the wake-up can throw, and it comes first. So std::bad_alloc leaves the queue unchanged
/// [PR-53].
void SendQueue::admit(SendList& from, PendingSend& send) {
  if (next_ == sends_.end()) {
    wake_();
    next_ = from.iterator_to(send);
  }
  sends_.take_from(from, send);
  send.sequence_ = ++last_sequence_;
  send.service_ = service_;
  (send.is_refused_ ? refused_bytes_ : bytes_) += send.bytes_;
  if (!send.is_refused_) ++counters_.pending;
}

/// [PR-62] A third of the time is kept for the response. If the wait times out, the send returns
/// to `from`.
void SendQueue::block_until_admitted(std::unique_lock<std::mutex>& lock, SendList& from,
                                     PendingSend& send) {
  blocked_.splice(blocked_.end(), from);
  const auto start = std::chrono::steady_clock::now();
  admitted_.wait_for(lock, std::chrono::milliseconds(send.timeout * 2 / 3),
                     [&] { return send.sequence_ > 0 || service_ == ServiceState::shut_down; });
  if (service_ != ServiceState::shut_down) admit_blocked();
  if (send.sequence_ > 0) return;
  send.result.time.total =
      std::chrono::floor<milliseconds>(std::chrono::steady_clock::now() - start);
  from.take_from(blocked_, send);
  admit_blocked();  // a smaller send may have waited for this one
}

/// Whoever frees a slot gives it to the first blocked caller, so that no caller starves.
void SendQueue::admit_blocked(std::size_t spare) {
  while (!blocked_.empty() && fits(blocked_.front(), spare)) {
    admit(blocked_, blocked_.front());
    admitted_.notify_all();
  }
}

SendError SendQueue::refusal_error(bool is_too_large) const {
  if (service_ == ServiceState::shut_down) return shut_down_error();
  if (is_too_large)
    return invalid("body", "is larger than Settings::max_pending_bytes, " +
                               std::to_string(max_bytes_) + " bytes");
  return {SendErrorKind::queue_full, 0, "", queue_full_message_};
}

void SendQueue::refuse(PendingSend& send, SendError error) {
  send.result.error = std::move(error);
  {
    const std::lock_guard lock(mutex_);
    count(send);
  }
  struct Refusing {
    SendList next;
    SendList* before = std::exchange(next_refusals, &next);
    ~Refusing() { next_refusals = before; }
  } refusing;
  std::exception_ptr thrown;
  const auto deliver_and_catch = [&thrown](PendingSend& refused) {
    try {
      deliver(refused);
    } catch (...) {  // [PR-119] the others must still end
      if (!thrown) thrown = std::current_exception();
    }
  };
  deliver_and_catch(send);
  for (; !refusing.next.empty(); refusing.next.drop_first())
    deliver_and_catch(refusing.next.front());
  if (thrown) std::rethrow_exception(thrown);
}

std::vector<SharedSend> SendQueue::take(std::size_t max_count) {
  std::vector<SharedSend> taken;
  const std::lock_guard lock(mutex_);
  for (; next_ != sends_.end() && taken.size() < max_count; ++next_) taken.push_back(next_->self_);
  if (next_ != sends_.end()) wake_();
  return taken;
}

// ---- Back to the caller ----

void SendQueue::count(const PendingSend& send) {
  const SendResult& result = send.result;
  if (result.error) {
    ++counters_.failed[result.error->kind];
    if (!send.is_cancelled)
      failures_.add(send.messages().empty() ? "" : send.messages().front().topic, *result.error);
    return;
  }
  ++counters_.sent;
  counters_.total_time += result.time.total;
  for (std::size_t i = 0; i < Counters::kBounds.size(); ++i)
    counters_.latency_buckets[i] += result.time.total.count() <= Counters::kBounds[i] ? 1 : 0;
}

/// A send's slot is freed before its callback runs, so the callback can send again. A flush ends
/// only after the callback.
void SendQueue::complete(std::span<PendingSend* const> sends) {
  const bool is_batch = sends.size() > 1;
  SendList ended;  // the user's functions in the sends are destroyed without the lock
  std::unique_lock lock(mutex_);
  for (const PendingSend* send : sends) {
    count(*send);
    (send->is_refused_ ? refused_bytes_ : bytes_) -= send->bytes_;
    if (!send->is_refused_) --counters_.pending;
  }
  admit_blocked(std::min(kSlotsPerWake, max_count_ / 64));
  lock.unlock();

  for (PendingSend* send : sends) {
    try {
      deliver(*send);
    } catch (...) {
      post_(make_rethrower());
    }
    if (is_batch) prepare_to_retire(*send);
  }

  lock.lock();
  for (PendingSend* send : sends)
    (is_batch && send->bytes_ <= kSmallMessage ? retired_ : ended).take_from(sends_, *send);
  if (sends_.empty()) ended.splice(ended.end(), retired_);
  Flushes ready;
  while (!flushes_.empty() && (sends_.empty() || sends_.front().sequence_ > flushes_.front().first))
    ready.splice(ready.end(), flushes_, flushes_.begin());
  lock.unlock();
  for (const auto& [last, done] : ready) done();
}

// ---- Flushes and counters ----

void SendQueue::on_all_ended(std::function<void()> done) {
  std::unique_lock lock(mutex_);
  if (!sends_.empty()) return flushes_.push_back({last_sequence_, std::move(done)});
  lock.unlock();
  done();
}

bool SendQueue::is_over_half_full() const {
  const std::lock_guard lock(mutex_);
  const std::size_t count = counters_.pending;
  return count > max_count_ / 2 || bytes_ + record_bytes(count) > max_bytes_ / 2;
}

std::uint64_t SendQueue::last_sequence() const {
  const std::lock_guard lock(mutex_);
  return last_sequence_;
}

std::size_t SendQueue::pending() const {
  const std::lock_guard lock(mutex_);
  return counters_.pending;
}

Counters SendQueue::counters() const {
  const std::lock_guard lock(mutex_);
  Counters counters = counters_;
  counters.failed_by_topic = failures_.counters();
  return counters;
}

std::vector<LogRecord> SendQueue::summarize_failures(Millis now, bool is_final) {
  const std::lock_guard lock(mutex_);
  return failures_.update(now, is_final);
}

}  // namespace sidestep::producer
