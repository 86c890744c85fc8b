#include "net/sends/gate.h"

#include <algorithm>
#include <exception>
#include <new>
#include <utility>

#include "json/printable.h"
#include "net/completion.h"
#include "net/sends/outcome.h"

namespace sidestep::net {

namespace {

constexpr std::size_t kMaxErrorText = 4000;   ///< of an error, in bytes: servers choose a part of it [PR-54]
constexpr std::size_t kBytesPerLoad = 16384;  ///< [PR-61] so many bytes count like one more send
constexpr std::size_t kLeastLoad = 1024, kBurstLoad = 4096;
constexpr Millis kLongestLead = 86400000;    ///< keeps the products small
constexpr std::size_t kUsualTimeout = 3000;  ///< the credit for a burst grows with longer timeouts

thread_local bool is_in_refusal = false;

std::size_t bytes_of(const Message& message) {
  std::size_t bytes = message.body.size() + message.tags.size();
  for (const std::string& key : message.keys) bytes += key.size();
  for (const auto& [name, value] : message.properties) bytes += name.size() + value.size();
  return bytes;
}

}  // namespace

bool completion::is_refusing() { return is_in_refusal; }

Gate::Gate(const Settings& settings)
    : max_count_(settings.max_in_flight),
      max_bytes_(settings.max_bytes_in_flight),
      window_(settings.window),
      linger_(static_cast<std::size_t>(settings.linger)),
      no_room_("the message was not sent: the async sends in flight exceed the pace of the brokers, max_in_flight (" +
               std::to_string(max_count_) + ") or max_bytes_in_flight (" + std::to_string(max_bytes_) + "); " +
               (settings.wait_for_room ? "check the brokers, or raise the timeout" : "send more slowly, or set Settings::wait_for_room")) {}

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
  if (send->blocks || ((!send->may_wait || waiting_.empty()) && fits(*send, 0)))
    enter(node, *send, true);
  else if (send->may_wait && send->bytes <= max_bytes_)
    wait_for_room(lock, node, *send);
  if (send->number > 0) return {send->service == core::ServiceState::running, !std::exchange(is_awake_, true)};
  if (send->bytes <= max_bytes_) overloaded_in_ = second_;
  send->service = service_;
  lock.unlock();
  if (!is_in_refusal) {
    refuse(*send, refusal(*send));
    return {};
  }
  send->result.error = refusal(*send);  // a callback has sent again; the calls would nest without an end
  for (Message& message : send->messages) std::string().swap(message.body);  // no limit counts it
  lock.lock();
  enter(node, *send, false);
  return {false, !std::exchange(is_awake_, true)};
}

bool Gate::fits(const Send& send, std::size_t spare) const {
  const auto share = [spare](std::size_t limit) { return limit - limit / 8 * spare; };
  if (counters_.in_flight == 0) return send.bytes <= max_bytes_;
  return counters_.in_flight < share(max_count_) && bytes_ + send.bytes <= share(max_bytes_) &&
         (load_ == 0 || load_ + send.load <= share(load_limit(send)));
}

/// [PR-61] Brokers have shown what they store in a second. Idle brokers have shown nothing, so a burst gets some credit. A caller that may
/// wait loses nothing in a short line, which needs less memory and less time of the processor.
std::size_t Gate::load_limit(const Send& send) const {
  const auto timeout = static_cast<std::size_t>(std::clamp<Millis>(send.timeout, 0, kLongestLead));
  const bool has_credit = !send.may_wait && second_ > overloaded_in_ + 1;
  const std::size_t least = has_credit ? kBurstLoad * std::max(timeout, kUsualTimeout) / kUsualTimeout : kLeastLoad;
  const std::size_t lead = std::max(send.may_wait ? 0 : timeout / 6, 2 * std::min(linger_, timeout / 6));  // in ms of work
  return std::max({window_, least, std::max(stored_, stored_before_) * lead / 1000});
}

void Gate::advance(Millis now) {
  const Millis second = now / 1000;
  if (second <= second_) return;
  stored_before_ = second == second_ + 1 ? stored_ : 0;
  stored_ = 0;
  second_ = second;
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
  load_ += send.load;
}

/// [PR-62] A third of the time is kept for the answer.
void Gate::wait_for_room(std::unique_lock<std::mutex>& lock, SendList& from, Send& send) {
  waiting_.splice(waiting_.end(), from);
  const auto start = std::chrono::steady_clock::now();
  room_.wait_for(lock, std::chrono::milliseconds(send.timeout * 2 / 3),
                 [&] { return send.number > 0 || service_ == core::ServiceState::shut_down; });
  if (send.number > 0) return;
  send.result.time.total = (std::chrono::steady_clock::now() - start) / std::chrono::milliseconds(1);
  from.splice(from.end(), waiting_, send.place);
  if (fits(send, 0)) enter(from, send, true);
  let_waiting_in();
}

/// Admits the sends here, in their order, so that no caller starves. Waking a caller for each free place would cost more than the send.
void Gate::let_waiting_in() {
  if (waiting_.empty() || !fits(*waiting_.front(), 1)) return;
  while (!waiting_.empty() && fits(*waiting_.front(), 0)) enter(waiting_, *waiting_.front(), true);
  room_.notify_all();
}

SendError Gate::refusal(const Send& send) const {
  if (send.service == core::ServiceState::shut_down) return shut_down_error();
  if (send.bytes > max_bytes_)
    return invalid("body", "is larger than Settings::max_bytes_in_flight, " + std::to_string(max_bytes_) + " bytes");
  return {SendErrorKind::too_much_in_flight, 0, "", no_room_};
}

void Gate::refuse(Send& send, SendError error) {
  send.result.error = std::move(error);
  {
    const std::lock_guard lock(mutex_);
    count(send.result);
  }
  struct Refusing {
    bool before = std::exchange(is_in_refusal, true);
    ~Refusing() { is_in_refusal = before; }
  } const refusing;
  send.done(std::move(send.result));
}

bool Gate::withdraw(Send& send) {
  std::unique_lock lock(mutex_);
  is_awake_ = false;
  if (next_ == sends_.end() || (*next_)->number > send.number) return false;
  release(send);
  remove(lock, send);
  return true;
}

Gate::Taken Gate::take(std::size_t most) {
  Taken taken;
  const std::lock_guard lock(mutex_);
  if (next_ != sends_.end()) taken.sends.reserve(std::min<std::uint64_t>(most, last_number_ - (*next_)->number + 1));
  for (; next_ != sends_.end() && taken.sends.size() < most; ++next_) taken.sends.push_back(*next_);
  is_awake_ = taken.has_more = next_ != sends_.end();
  return taken;
}

// ---- Back to the caller ----

void Gate::set_aside(Send& send) {
  const std::lock_guard lock(mutex_);
  load_ -= std::exchange(send.load, 0);
  let_waiting_in();
}

void Gate::release(Send& send) {
  if (!send.has_room) return;
  --counters_.in_flight;
  bytes_ -= send.bytes;
  load_ -= send.load;
  let_waiting_in();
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
  for (std::size_t i = 0; i < Counters::kBounds.size(); ++i) counters_.took[i] += result.time.total <= Counters::kBounds[i] ? 1 : 0;
}

void Gate::end(Send& send) {
  if (std::optional<SendError>& error = send.result.error) {
    error->part = in_brief(error->part);
    error->text = in_brief(error->text, kMaxErrorText);
  }
  std::unique_lock lock(mutex_);
  advance(send.began + send.result.time.total);
  if (send.result.ok()) stored_ += send.load;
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
  for (std::unique_lock lock(mutex_); next_ != sends_.begin() && sends_.front()->stage == Stage::lost; lock.lock()) {
    Send& send = *sends_.front();
    lock.unlock();
    send.result = {.error = SendError{SendErrorKind::out_of_memory, 0, "", "the producer ran out of memory; the message may be stored"},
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

}  // namespace sidestep::net
