#include "producer/sends/gate.h"

#include <algorithm>
#include <exception>
#include <new>
#include <utility>

#include "producer/completion.h"
#include "producer/sends/outcome.h"
#include "producer/sends/prepare.h"
#include "protocol/json/printable.h"

namespace sidestep::producer {

namespace {

/// of an error, in bytes: servers choose a part of it [PR-54]
constexpr std::size_t kMaxErrorText = 4000;
constexpr std::size_t kBytesPerLoad = 16384;  ///< [PR-61] so many bytes count like one more send
constexpr std::size_t kLeastLoad = 1024, kBurstLoad = 4096;  ///< of all sends
constexpr std::size_t kLeastBurst = 256, kBurstWindows = 4;  ///< of one flow
constexpr std::size_t kFirstLoad = 32;                       ///< for callers that wait for room
/// [PR-20] refusals that wait for the producer's thread
constexpr std::size_t kMostPassedOn = 16384;
constexpr Millis kLongestLead = 86400000;    ///< keeps the products small
constexpr std::size_t kUsualTimeout = 3000;  ///< the credit for a burst grows with longer timeouts

/// Not null during the callback of a refusal: the refused sends whose callbacks this thread calls
/// afterwards.
thread_local std::list<SharedSend>* next_refusals = nullptr;

std::size_t bytes_of(const Message& message) {
  std::size_t bytes = message.body.size() + message.tags.size();
  for (const std::string& key : message.keys) bytes += key.size();
  for (const auto& [name, value] : message.properties) bytes += name.size() + value.size();
  return bytes;
}

std::size_t without(std::size_t eighths, std::size_t limit) { return limit - limit / 8 * eighths; }

}  // namespace

bool completion::is_refusing() { return next_refusals != nullptr; }

Gate::Gate(const Settings& settings)
    : max_count_(settings.max_in_flight),
      max_bytes_(settings.max_bytes_in_flight),
      window_(settings.window),
      linger_(static_cast<std::size_t>(settings.linger)),
      batch_size_(settings.batch_size),
      no_room_(
          "the message was not sent: the async sends in flight exceed the pace of the brokers, "
          "max_in_flight (" +
          std::to_string(max_count_) + ") or max_bytes_in_flight (" + std::to_string(max_bytes_) +
          "); " +
          (settings.wait_for_room ? "check the brokers, or raise the timeout"
                                  : "send more slowly, or set Settings::wait_for_room")) {}

void Gate::open() {
  const std::lock_guard lock(mutex_);
  if (service_ == core::ServiceState::not_started) service_ = core::ServiceState::running;
}

void Gate::close() {
  const std::lock_guard lock(mutex_);
  service_ = core::ServiceState::shut_down;
  room_.notify_all();
}

// ---- From the caller to the producer's thread ----

Gate::Entry Gate::admit(const SharedSend& send) {
  for (const Message& message : send->messages) send->bytes += bytes_of(message);
  send->load = send->blocks ? 0 : 1 + send->bytes / kBytesPerLoad;
  SendList node;
  send->place = node.insert(node.end(), send);
  std::unique_lock lock(mutex_);
  advance(send->began);
  if (!send->blocks) join_flow(*send);
  // [PR-62] or callbacks could take each place that becomes free
  if (!send->may_wait) let_waiting_in(0);
  if (send->blocks || ((!send->may_wait || waiting_.empty()) && fits(*send)))
    enter(node, *send, true);
  else if (send->may_wait && send->bytes <= max_bytes_)
    wait_for_room(lock, node, *send);
  if (send->number > 0) return {send->service == core::ServiceState::running, !is_awake_};
  if (send->bytes <= max_bytes_) overloaded_in_ = second_;
  send->service = service_;
  lock.unlock();
  if (next_refusals == nullptr) {
    refuse(*send, refusal(*send));
    return {};
  }
  // a callback has sent again; the calls would nest without an end
  send->result.error = refusal(*send);
  send->messages.clear();  // no limit counts them
  lock.lock();
  if (send->is_from_producer || sends_.size() < counters_.in_flight + kMostPassedOn) {
    enter(node, *send, false);
    return {false, !is_awake_};
  }
  count(send->result);
  next_refusals->splice(next_refusals->end(), node);
  return {};
}

void Gate::note_wake(std::uint64_t number) {
  const std::lock_guard lock(mutex_);
  // otherwise take() may have run already
  if (next_ != sends_.end() && (*next_)->number <= number) is_awake_ = true;
}

/// [PR-61] A flow has the sends that are likely to share a line. Only the producer's thread will
/// know the queue that a selector chooses.
void Gate::join_flow(Send& send) {
  const std::optional<core::QueueName>& queue = send.options.queue;
  const bool is_ordered = linger_ > 0 && (queue || send.options.selector);
  const bool goes_alone = linger_ == 0 || ((is_ordered || send.may_wait) && !may_suit_batch(send));
  const std::size_t in_request =
      goes_alone ? 1 : std::clamp<std::size_t>(batch_size_ / (send.bytes + 1), 1, window_);
  send.width = is_ordered ? in_request : window_;
  // the first request may go to a frozen broker
  send.first_load = std::max(kFirstLoad, 2 * in_request * send.load);
  const std::int32_t kind = send.options.selector ? -1 : is_ordered ? queue->id : 0;
  const std::tuple target(
      send.may_wait, is_ordered && goes_alone, kind,
      queue ? std::string_view(queue->broker) : std::string_view(),
      send.messages.empty() ? std::string_view() : std::string_view(send.messages.front().topic));
  if (last_flow_ == flows_.end() || last_flow_->first != target) last_flow_ = flows_.find(target);
  if (last_flow_ == flows_.end())
    last_flow_ = flows_.emplace(Flows::key_type(target), std::make_shared<Flow>()).first;
  send.flow = last_flow_->second;
}

bool Gate::fits_limits(const Send& send, std::size_t spare) const {
  if (counters_.in_flight == 0) return send.bytes <= max_bytes_;
  return counters_.in_flight < without(spare, max_count_) &&
         bytes_ + send.bytes <= without(spare, max_bytes_);
}

/// [PR-61] Brokers have shown what they store in a second. Idle brokers have shown nothing, so a
/// burst gets some credit. A caller that may wait needs no credit, and not even a full window at
/// first. It loses nothing in a short line, which is also safe on a narrow network.
bool Gate::fits_pace(const Send& send, std::size_t spare) const {
  const auto timeout = static_cast<std::size_t>(std::clamp<Millis>(send.timeout, 0, kLongestLead));
  const auto credit = [&](const Flow& flow, std::size_t usual) {
    return send.may_wait || flow.is_behind
               ? 0
               : usual * std::max(timeout, kUsualTimeout) / kUsualTimeout;
  };
  const std::size_t lead = timeout / 6, lingering = 2 * std::min(linger_, lead);  // in ms of work
  const auto start = [&](const Flow& flow) {
    return send.may_wait
               ? std::max(send.first_load, flow.stored_in(std::max(timeout / 4, lingering)))
               : kAll;
  };
  const Flow& flow = *send.flow;
  const std::size_t own_limit =
      std::max(send.width + flow.stored_in(std::max(lead, lingering)),
               credit(flow, std::max(kBurstWindows * send.width, kLeastBurst)));
  if (flow.load >= without(spare, std::min(own_limit, start(flow)))) return false;
  const std::size_t common_limit =
      std::max({window_, kLeastLoad, all_.stored_in(std::max(send.may_wait ? 0 : lead, lingering)),
                second_ > overloaded_in_ + 1 ? credit(all_, kBurstLoad) : 0});
  const std::size_t limit = without(spare, std::min(common_limit, start(all_)));
  // no flow can take the share of another
  return all_.load < limit || flow.load < limit / flows_.size();
}

void Gate::advance(Millis now) {
  const Millis seconds = now / 1000 - second_;
  if (seconds <= 0) return;
  second_ += seconds;
  const auto age = [seconds](Flow& flow) {
    flow.stored_before = seconds == 1 ? flow.stored : 0;
    flow.stored = 0;
    if (flow.load == 0) flow.is_behind = false;
  };
  age(all_);
  for (const auto& [target, flow] : flows_) age(*flow);
  last_flow_ = flows_.end();
  std::erase_if(flows_, [](const auto& entry) {
    return entry.second.use_count() == 1 && entry.second->stored_before == 0;
  });
}

void Gate::enter(SendList& from, Send& send, bool has_room) {
  sends_.splice(sends_.end(), from, send.place);
  if (next_ == sends_.end()) next_ = send.place;
  send.number = ++last_number_;
  send.service = service_;
  send.has_room = has_room;
  if (!has_room) return;
  ++counters_.in_flight;
  bytes_ += send.bytes;
  all_.load += send.load;
  if (send.flow) send.flow->load += send.load;
}

/// [PR-62] A third of the time is kept for the answer.
void Gate::wait_for_room(std::unique_lock<std::mutex>& lock, SendList& from, Send& send) {
  waiting_.splice(waiting_.end(), from);
  let_waiting_in();  // the earlier callers may wait for other flows
  const auto start = std::chrono::steady_clock::now();
  room_.wait_for(lock, std::chrono::milliseconds(send.timeout * 2 / 3),
                 [&] { return send.number > 0 || service_ == core::ServiceState::shut_down; });
  if (send.number > 0) return;
  send.result.time.total =
      (std::chrono::steady_clock::now() - start) / std::chrono::milliseconds(1);
  from.splice(from.end(), waiting_, send.place);
  if (fits(send)) enter(from, send, true);
  let_waiting_in();
}

/// Admits the sends here, in their order, so that no caller starves. Waking a caller for each free
/// place would cost more than the send.
void Gate::let_waiting_in(std::size_t spare) {
  const std::uint64_t before = last_number_;
  for (auto next = waiting_.begin(); next != waiting_.end() && fits_limits(**next, spare);) {
    Send& send = **next++;
    if (!fits_pace(send, spare)) continue;
    enter(waiting_, send, true);
    spare = 0;
  }
  if (last_number_ > before) room_.notify_all();
}

SendError Gate::refusal(const Send& send) const {
  if (send.service == core::ServiceState::shut_down) return shut_down_error();
  if (send.bytes > max_bytes_)
    return invalid("body", "is larger than Settings::max_bytes_in_flight, " +
                               std::to_string(max_bytes_) + " bytes");
  return {SendErrorKind::too_much_in_flight, 0, "", no_room_};
}

void Gate::refuse(Send& send, SendError error) {
  send.result.error = std::move(error);
  {
    const std::lock_guard lock(mutex_);
    count(send.result);
  }
  struct Refusing {
    SendList next;
    SendList* before = std::exchange(next_refusals, &next);
    ~Refusing() { next_refusals = before; }
  } refusing;
  send.done(std::move(send.result));
  for (; !refusing.next.empty(); refusing.next.pop_front())
    refusing.next.front()->done(std::move(refusing.next.front()->result));
}

bool Gate::withdraw(Send& send) {
  std::unique_lock lock(mutex_);
  if (next_ == sends_.end() || (*next_)->number > send.number) return false;
  release(send);
  remove(lock, send);
  return true;
}

Gate::Taken Gate::take(std::size_t most) {
  Taken taken;
  const std::lock_guard lock(mutex_);
  is_awake_ = false;
  if (next_ != sends_.end())
    taken.sends.reserve(std::min<std::uint64_t>(most, last_number_ - (*next_)->number + 1));
  for (; next_ != sends_.end() && taken.sends.size() < most; ++next_) taken.sends.push_back(*next_);
  taken.has_more = next_ != sends_.end();
  return taken;
}

// ---- Back to the caller ----

void Gate::set_aside(Send& send) {
  const std::lock_guard lock(mutex_);
  drop_load(send);
}

void Gate::drop_load(Send& send) {
  all_.load -= send.load;
  if (send.flow) send.flow->load -= send.load;
  send.load = 0;
  let_waiting_in();
}

/// [PR-61] A long line shows that the flow's pace is not that of the send's line: the brokers have
/// slowed down, or one key is busy.
void Gate::note_stored(const Send& send) {
  Flow& flow = *send.flow;
  all_.stored += send.load;
  flow.stored += send.load;
  if (send.forecast > send.timeout / 4) flow = {.load = flow.load, .is_behind = true};
}

void Gate::release(Send& send) {
  if (!send.has_room) return;
  --counters_.in_flight;
  bytes_ -= send.bytes;
  drop_load(send);
}

void Gate::count(SendResult& result) {
  counters_.attempts += result.attempts.size();
  if (result.error) {
    try {
      ++counters_.failed[result.error->kind];
    } catch (const std::bad_alloc&) {  // [PR-53] the caller needs the outcome more than the counter
    }
    return;
  }
  ++counters_.sent;
  counters_.total_time += result.time.total;
  for (std::size_t i = 0; i < Counters::kBounds.size(); ++i)
    counters_.took[i] += result.time.total <= Counters::kBounds[i] ? 1 : 0;
}

void Gate::end(Send& send) {
  if (std::optional<SendError>& error = send.result.error) {
    error->part = in_brief(error->part);
    error->text = in_brief(error->text, kMaxErrorText);
  }
  std::unique_lock lock(mutex_);
  advance(send.began + send.result.time.total);
  if (send.result.ok() && send.load > 0) note_stored(send);
  count(send.result);
  release(send);
  lock.unlock();
  send.stage = Stage::ended;
  std::exception_ptr thrown;
  try {
    std::exchange(send.done, nullptr)(std::move(send.result));
  } catch (...) {  // the send must still be removed, or a shutdown would wait for ever
    thrown = std::current_exception();
  }
  lock.lock();
  remove(lock, send);
  if (thrown) std::rethrow_exception(thrown);
}

void Gate::remove(std::unique_lock<std::mutex>& lock, Send& send) {
  if (next_ == send.place) ++next_;
  SendList ended;  // the user's functions in the send are destroyed without the lock
  ended.splice(ended.end(), sends_, send.place);
  Flushes ready;
  while (!flushes_.empty() && (sends_.empty() || sends_.front()->number > flushes_.front().first))
    ready.splice(ready.end(), flushes_, flushes_.begin());
  lock.unlock();
  for (const auto& [last, done] : ready) done();
}

void Gate::mark_lost() {
  const std::lock_guard lock(mutex_);
  for (auto send = sends_.begin(); send != next_; ++send) (*send)->stage = Stage::lost;
}

void Gate::end_lost() {
  for (std::unique_lock lock(mutex_);
       next_ != sends_.begin() && sends_.front()->stage == Stage::lost; lock.lock()) {
    Send& send = *sends_.front();
    lock.unlock();
    send.result = {.error = SendError{SendErrorKind::out_of_memory, 0, "",
                                      "the producer ran out of memory; the message may be stored"},
                   .may_be_stored = true};
    end(send);
  }
}

// ---- Numbers ----

void Gate::on_all_ended(std::function<void()> done) {
  std::unique_lock lock(mutex_);
  if (!sends_.empty()) return flushes_.push_back({last_number_, std::move(done)});
  lock.unlock();
  done();
}

std::uint64_t Gate::last_number() const {
  const std::lock_guard lock(mutex_);
  return last_number_;
}

std::size_t Gate::pending() const {
  const std::lock_guard lock(mutex_);
  return counters_.in_flight;
}

Counters Gate::counters() const {
  const std::lock_guard lock(mutex_);
  return counters_;
}

void Gate::set_isolated(std::set<std::string> brokers) {
  const std::lock_guard lock(mutex_);
  counters_.isolated = std::move(brokers);
}

}  // namespace sidestep::producer
