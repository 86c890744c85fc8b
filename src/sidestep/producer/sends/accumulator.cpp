#include "producer/sends/accumulator.h"

#include <algorithm>

#include "producer/sends/batch.h"
#include "producer/sends/outcome.h"
#include "producer/sends/prepare.h"

namespace sidestep::producer {

namespace {

constexpr std::size_t kSendsPerBatch = 32;  ///< what a batch counts against Settings::window
/// A window's limit in bytes grows with Settings::window, but is never below that of the default.
constexpr std::size_t kWindowBytesPerSend = 8192, kMinWindowBytes = 1024 * kWindowBytesPerSend;
constexpr std::size_t kLargeBody = 65536;  ///< in bytes

/// The unordered windows of a topic. They are separate so that an unbatchable message does not end
/// a batch early, and a large message does not delay small ones.
enum Lane : std::uint8_t { kSingleLane, kBatchLane, kLargeLane };

Lane lane_of(const PendingSend& send) {
  if (send.is_batchable) return kBatchLane;
  return !send.options.queue && send.request.body.size() > kLargeBody ? kLargeLane : kSingleLane;
}

}  // namespace

Accumulator::Accumulator(const Dependencies& deps, DeadlineQueue& deadlines,
                         StageListener& listener)
    : deps_(deps),
      deadlines_(deadlines),
      listener_(listener),
      max_batch_bytes_(std::min(deps.settings.batch_size,
                                static_cast<std::size_t>(deps.settings.max_message_size))) {}

void Accumulator::add(PendingSend& send) {
  if (send.mode != core::Mode::async && !send.options.queue) return listener_.on_ready(send);
  const auto has_time = [&] { return deps_.environment.now() < send.deadline(); };
  send.is_batchable = deps_.settings.linger > Duration::zero() && has_time() &&
                      brokers_accept_in_batch(send) &&
                      send.request.size_in_batch <= max_batch_bytes_;
  TimedWindow& window = window_for(send);
  if (send.is_batchable) return enqueue(window, send);
  if (window.admits_at_once()) {
    window.acquire_slot(send, deps_.environment);
    return listener_.on_ready(send);
  }
  // A send that is bound to fail gets its error without waiting.
  if (!has_time()) return listener_.on_ready(send);
  enqueue(window, send);
}

void Accumulator::requeue(std::span<const SharedSend> members) {
  for (auto member = members.rbegin(); member != members.rend(); ++member)
    enqueue(window_for(**member), **member);
}

void Accumulator::ensure_slot(PendingSend& send) {
  if (send.window() == nullptr) window_for(send).acquire_slot(send, deps_.environment);
}

void Accumulator::flush_up_to(std::uint64_t sequence) {
  flushed_up_to_ = std::max(flushed_up_to_, sequence);
  for (auto& [key, window] : windows_) {
    if (!window.has_waiting()) continue;
    window.end_linger_by(0);
    schedule(window);
  }
}

std::vector<SharedSend> Accumulator::sends_to(const std::string& topic) {
  std::vector<SharedSend> sends;
  for (auto& [key, window] : windows_) {
    if (std::get<2>(key) == topic) window.append_sends_to(sends);
  }
  return sends;
}

void Accumulator::on_timer(PendingSend& send) {
  if (deps_.routes.is_unwritable(send.topic()))
    return listener_.fail(send, no_writable_queue_error());
  if (send.window()->is_full())
    return listener_.fail(send, {SendErrorKind::expired_unsent, 0, "window",
                                 "the send timed out in the queue, because the window of " +
                                     std::to_string(deps_.settings.window) +
                                     " sends in flight was full; check the brokers, send more "
                                     "slowly, or raise Settings::window"});
  listener_.fail(send, {SendErrorKind::expired_unsent, 0, "",
                        "the send timed out in the queue, because the brokers did not respond "
                        "to earlier sends in time; send more slowly, or raise the timeout"});
}

void Accumulator::remove(PendingSend& send) {
  if (send.window() == nullptr) return;
  auto& window = static_cast<TimedWindow&>(*send.window());
  window.remove(send);
  schedule(window);
}

/// With `linger`, each named queue has an ordered window, so that neither a retry nor a broker
/// reorders the messages of a key.
Accumulator::TimedWindow& Accumulator::window_for(const PendingSend& send) {
  const Settings& settings = deps_.settings;
  const std::optional<MessageQueue>& queue = send.options.queue;
  const bool is_ordered = queue && settings.linger > Duration::zero();
  const std::tuple target(is_ordered ? queue->queue_id : std::int32_t{lane_of(send)},
                          queue ? std::string_view(queue->broker_name) : std::string_view(),
                          std::string_view(send.topic()));
  if (const auto known = windows_.find(target); known != windows_.end()) return known->second;
  const std::size_t sends_per_slot = is_ordered || send.is_batchable ? kSendsPerBatch : 1;
  const Window::Limits limits{
      .slots = std::max<std::size_t>(settings.window / sends_per_slot, 1),
      .bytes_in_flight = std::max(settings.window * kWindowBytesPerSend, kMinWindowBytes),
      .batch_bytes = max_batch_bytes_,
      .is_ordered = is_ordered};
  auto& [key, window] = *windows_.try_emplace(Windows::key_type(target), limits).first;
  window.key = &key;
  return window;
}

void Accumulator::enqueue(TimedWindow& window, PendingSend& send) {
  const bool is_requeued = send.stage() == Stage::batched;
  send.transition_to(Stage::waiting);
  window.enqueue(send, is_requeued);
  const bool lingers = send.is_batchable && !is_requeued && send.sequence() > flushed_up_to_;
  const Millis linger = std::min(in_ms(deps_.settings.linger), send.timeout / 3);
  window.end_linger_by(lingers ? send.called_at + linger : 0);
  // A third of the remaining time is reserved for the response. Otherwise all sends would start too
  // late while an overload lasts.
  const Millis reserve = (send.deadline() - deps_.environment.now() + 2) / 3;
  deadlines_.arm(send, send.deadline() - reserve);
  schedule(window);
}

/// Sends start from a timer even if they are ready now: they may end at once and free their slots,
/// and the recursion would have no bound.
void Accumulator::schedule(TimedWindow& window) {
  if (&window == draining_) return;
  if (window.is_empty()) {
    windows_.erase(windows_.find(*window.key));
    return;
  }
  if (!window.has_waiting() || window.is_full()) return;
  const Millis due = window.ready_at();
  if (window.timer && window.timer_due <= due) return;
  window.timer_due = due;
  window.timer = deps_.environment.after(std::max<Millis>(due - deps_.environment.now(), 0),
                                         [this, &window] { drain(window); });
}

void Accumulator::drain(TimedWindow& window) {
  window.timer.reset();
  draining_ = &window;
  const bool has_lingered = window.linger_end() <= deps_.environment.now();
  KeySet busy = window.busy_keys();
  bool waits_for_key = false;
  while (window.has_waiting() && !window.is_full() && (has_lingered || window.has_full_batch())) {
    std::vector<SharedSend> taken = window.dequeue(busy);
    waits_for_key = taken.empty();
    if (waits_for_key) break;
    const SharedSend send = taken.size() == 1 ? taken.front() : Batch::create(std::move(taken));
    window.acquire_slot(*send, deps_.environment);
    listener_.on_ready(*send);
    if (window.is_ordered() && send->stage() != Stage::ended) add_keys(*send, busy);
  }
  draining_ = nullptr;
  // Only the end of a request frees a key, and remove() schedules the window then.
  if (!waits_for_key) schedule(window);
}

}  // namespace sidestep::producer
