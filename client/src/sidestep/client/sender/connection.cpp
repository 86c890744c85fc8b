#include "connection.h"

#include <algorithm>
#include <boost/system/system_error.hpp>
#include <iterator>
#include <span>
#include <utility>
#include <vector>

#include "sidestep/protocol/decoder.h"
#include "sidestep/support/json/printable.h"

namespace sidestep::client {

namespace {

constexpr std::size_t kChunk = 65536;                ///< bytes for each read and write
constexpr std::size_t kMaxKeptBuffer = 16 * kChunk;  ///< a larger one is freed after its write
constexpr std::int32_t kPingOpaque = 0;              ///< no Exchange has this request id

constexpr Duration kReconnectPause = 100ms;
constexpr Duration kWatchInterval = 100ms;
/// TCP has retransmitted unacknowledged bytes several times by then.
constexpr Duration kAcknowledgementTime = 5s;

}  // namespace

Exchange::~Exchange() {
  if (connection) connection->withdraw(*this);
}

void Exchange::fail(AttemptOutcome if_unsent, const std::string& why) {
  reason = why;
  const AttemptOutcome if_sent =
      is_on_fresh_connection ? AttemptOutcome::closed_fresh : AttemptOutcome::closed_reused;
  mailbox.post({Event::request, number, was_sent ? if_sent : if_unsent});
}

// ---- The life cycle ----

Connection::Connection(const Group& group, Endpoint endpoint)
    : group_(group),
      endpoint_(std::move(endpoint)),
      connector_(std::make_shared<Connector>(context_, endpoint_.address)) {}

Connection::Ptr Connection::open(const Group& group, const Endpoint& endpoint,
                                 Phase after_connect) {
  SIDESTEP_ASSERT(after_connect == Phase::ready || after_connect == Phase::awaiting_ping);
  auto connection = std::make_shared<Connection>(group, endpoint);
  group.context.spawn(connection->connect_and_write(connection, after_connect));
  group.context.spawn(connection->watch(connection));
  return connection;
}

Connection::Ptr Connection::renew() {
  if (accepts_requests() || is_in_reconnect_pause()) return nullptr;
  drain();
  const bool needs_ping = group_.ping.is_heartbeat && is_in_doubt();
  return open(group_, endpoint_, needs_ping ? Phase::awaiting_ping : Phase::ready);
}

/// [PR-73] A port forwarder accepts connections while its broker is down, and closes them. Each
/// message on such a connection would count as a possible duplicate.
bool Connection::is_in_doubt() const {
  const Phase latest = is_closed() ? closure_.previous_phase : phase_;
  return has_seen_loss_ || (latest == Phase::awaiting_ping && !endpoint_.is_timed);
}

void Connection::doubt() {
  if (phase_ == Phase::awaiting_ping) return;
  has_seen_loss_ = true;
  drain();
}

bool Connection::accepts_requests() const {
  constexpr std::int32_t kLastOpaque = INT32_MAX - 1;  // leaves one for Pool::send_to_all()
  if (phase_ == Phase::ready && is_at_former_address()) return false;
  return phase_ < Phase::draining && last_opaque_ < kLastOpaque;
}

/// [PR-114] After a failed connect, requests fail at once for a moment, however many sends wait.
bool Connection::is_in_reconnect_pause() const {
  return is_closed() && closure_.previous_phase < Phase::ready &&
         context_.now() < closure_.time + kReconnectPause;
}

void Connection::enter(Phase next) {
  SIDESTEP_ASSERT(next > phase_);
  phase_ = next;
}

/// Takes no new requests, and closes as soon as none is open.
void Connection::drain() {
  if (phase_ == Phase::ready) enter(Phase::draining);
  close_if_drained();
}

void Connection::close_if_drained() {
  if (phase_ == Phase::draining && exchanges_.empty()) close("connection closed");
}

void Connection::close(const std::string& reason, AttemptOutcome if_unsent) {
  if (is_closed()) return;
  closure_ = {.time = context_.now(),
              .previous_phase = phase_,
              .reason = printable_line(reason),
              .if_unsent = if_unsent};
  enter(Phase::closed);
  connector_->cancel();
  if (stream_) stream_->close();
  close_successor();
  writer_.notify();
  watchdog_.notify();
  while (!exchanges_.empty()) {
    exchanges_.begin()->second->fail(if_unsent, closure_.reason);
    remove(exchanges_.begin());
  }
}

/// Closes the connection because an operation of its stream has failed.
void Connection::close_after(const std::runtime_error& error) {
  if (is_closed()) return;
  const bool was_connected = phase_ != Phase::connecting;
  // A server that closes only new connections may still serve the others.
  if (has_responded_ && group_.on_loss) group_.on_loss(endpoint_);
  const auto* system = dynamic_cast<const boost::system::system_error*>(&error);
  if (!system) has_reached_server_ = true;  // only the socket throws system errors
  if (!system)
    close(error.what());
  else if (!was_connected)
    close(system->code().message());
  else if (has_responded_)
    close("connection closed");
  else
    close("connection closed without a response; if the server wants TLS, turn it on");
  has_seen_loss_ = was_connected;
}

// ---- Requests ----

void Connection::send(Exchange& exchange, protocol::Result<std::string>&& head) {
  SIDESTEP_ASSERT(!exchange.connection);
  exchange.connection = shared_from_this();
  exchange.opaque = ++last_opaque_;
  exchange.is_on_fresh_connection = !has_responded_;
  if (is_closed()) return exchange.fail(closure_.if_unsent, closure_.reason);
  if (!head) return exchange.fail(AttemptOutcome::bad_argument, describe(head.error()));
  exchange.head = std::move(*head);
  exchanges_.emplace_hint(exchanges_.end(), exchange.opaque, &exchange);
  expected_bytes_ += exchange.response_bytes;
  if (has_old_broker_) return refuse_unsent();
  writer_.notify();
}

/// [PR-155] The outcome is a local error, which the rule does not hold against the broker.
void Connection::refuse_unsent() {
  while (!exchanges_.empty() && !exchanges_.rbegin()->second->was_sent) {
    const auto last = std::prev(exchanges_.end());
    last->second->fail(AttemptOutcome::bad_argument, "it is too old for timed messages");
    remove(last);
  }
}

bool Connection::withdraw(const Exchange& exchange) {
  const auto entry = exchanges_.find(exchange.opaque);
  if (entry == exchanges_.end()) return false;
  remove(entry);
  if (exchange.response_bytes > 0) writer_.notify();  // the next request may fit now
  close_if_drained();
  return true;
}

void Connection::remove(Exchanges::iterator entry) {
  const Exchange& exchange = *entry->second;
  expected_bytes_ -= exchange.response_bytes;
  if (exchange.was_sent) owed_bytes_ -= exchange.response_bytes;
  exchanges_.erase(entry);
  SIDESTEP_ASSERT(owed_bytes_ <= expected_bytes_);
  SIDESTEP_ASSERT(!exchanges_.empty() || expected_bytes_ == 0);
}

// ---- Connecting and writing ----

/// Connects, starts the reader, and then writes the waiting requests until the connection closes.
awaitable<void> Connection::connect_and_write(Ptr self, Phase after_connect) {
  try {
    co_await connect();
    if (is_closed()) co_return;
    has_reached_server_ = true;
    // [PR-73] A sibling may have been lost during the connect.
    const bool needs_ping = std::exchange(has_seen_loss_, false) || endpoint_.is_timed;
    enter(needs_ping ? Phase::awaiting_ping : after_connect);
    context_.spawn(read(self));
    if (phase_ == Phase::awaiting_ping || group_.ping.is_heartbeat) send_ping();

    std::string bytes;  // a copy, because a sender may give up during the write
    while (!is_closed()) {
      const std::int32_t sent_before = last_sent_;
      gather(bytes);
      if (bytes.empty()) {
        co_await writer_.wait();
      } else {
        co_await stream_->write(bytes);  // TcpStream in sockets/tcp_network.h
        report_writes(sent_before);
      }
    }
  } catch (const std::runtime_error& error) {
    close_after(error);
  }
}

/// [PR-4] Resolves the host anew, and sets `stream_` unless the connection closes meanwhile.
awaitable<void> Connection::connect() {
  addresses_.ips.assign(1, endpoint_.ip);
  const Time deadline = context_.now() + context_.settings.connect_timeout;
  try {
    if (endpoint_.ip.empty())
      addresses_ = co_await context_.network.resolve(endpoint_.address.host, deadline);
  } catch (const std::runtime_error& error) {
    close(error.what(), AttemptOutcome::name_not_resolved);
    co_return;
  }
  std::shared_ptr<Stream> stream = co_await connector_->connect(addresses_.ips);
  if (!is_closed()) stream_ = std::move(stream);
}

/// Replaces `bytes` with the waiting requests, as many as fit into one write.
void Connection::gather(std::string& bytes) {
  if (bytes.capacity() > kMaxKeptBuffer) std::string().swap(bytes);
  bytes.assign(ping_frame_);
  ping_frame_.clear();
  if (!is_established()) return;
  for (auto next = exchanges_.upper_bound(last_sent_);
       next != exchanges_.end() && bytes.size() < kChunk; ++next) {
    Exchange& exchange = *next->second;
    SIDESTEP_ASSERT(!exchange.was_sent);
    // [PR-142] A response that is larger than the buffer gets through if it is alone.
    if (owed_bytes_ > 0 && owed_bytes_ + exchange.response_bytes > kProxyBuffer) break;
    owed_bytes_ += exchange.response_bytes;
    bytes.append(exchange.head).append(exchange.body);
    exchange.was_sent = true;
    last_sent_ = exchange.opaque;
    if (exchange.on_sent) exchange.on_sent();
    if (exchange.is_oneway)
      expect_acknowledgement();
    else
      expect_response();
  }
  if (silence_) silence_->written_bytes += std::ssize(bytes);
}

/// Reports the write of the requests that follow the id `after`.
void Connection::report_writes(std::int32_t after) {
  if (last_sent_ == after) return;
  written_at_ = context_.now();
  const auto end = exchanges_.upper_bound(last_sent_);
  for (auto sent = exchanges_.upper_bound(after); sent != end; ++sent) {
    const Exchange& exchange = *sent->second;
    const Event event{Event::request, exchange.number, AttemptOutcome::written, written_at_};
    if (exchange.write_can_wait)
      exchange.mailbox.post_quietly(event);
    else
      exchange.mailbox.post(event);
  }
}

// ---- Reading ----

/// Passes each response to its request until the connection closes.
awaitable<void> Connection::read(Ptr) {
  try {
    protocol::Decoder decoder;
    while (!is_closed()) {
      const std::span<char> room = decoder.prepare(kChunk);
      decoder.commit(co_await stream_->read(room));
      while (!is_closed()) {
        protocol::ResponseFields fields;
        auto next = decoder.next(&fields);
        // [SL-60] The next frame cannot be found.
        if (!next) throw std::runtime_error("the response is invalid: " + describe(next.error()));
        if (!*next) break;
        deliver(std::move(**next), std::move(fields));
      }
      if (exchanges_.empty()) continue;
      // A response has ended the silence, but the server may owe more.
      if (exchanges_.begin()->second->was_sent) expect_response();
      // Unsent requests may have waited for a ping's response, or for a proxy's buffer.
      if (!exchanges_.rbegin()->second->was_sent) writer_.notify();
    }
  } catch (const std::runtime_error& error) {
    close_after(error);
  }
}

void Connection::deliver(protocol::Command&& command, protocol::ResponseFields&& fields) {
  // Servers have no requests for a producer without transactions.
  if (!command.response || command.opaque < kPingOpaque || command.opaque > last_sent_) return;
  has_responded_ = true;
  silence_.reset();
  close_successor();
  if (phase_ == Phase::awaiting_ping) enter(Phase::ready);
  // [PR-8] The server is about to stop, but still responds to the open requests.
  if (phase_ == Phase::ready && command.code == core::kGoAway) enter(Phase::draining);
  // [PR-155] A proxy answers a ping with its own version, and a send with that of the broker.
  if (endpoint_.is_timed && is_from_old_broker(command)) {
    has_old_broker_ = true;
    refuse_unsent();
  }

  if (const auto entry = exchanges_.find(command.opaque); entry != exchanges_.end()) {
    Exchange& exchange = *entry->second;
    remove(entry);
    const auto& redact = context_.encoder.access().redact;
    if (redact && command.remark) redact(*command.remark);
    exchange.response = std::move(command);
    exchange.fields = std::move(fields);
    exchange.mailbox.post({Event::request, exchange.number, AttemptOutcome::response});
  }
  close_if_drained();
}

// ---- Timeouts, heartbeats and silence ----

/// The watchdog. It checks the connection at short intervals while the server owes something, and
/// otherwise at each heartbeat.
awaitable<void> Connection::watch(Ptr) {
  const Time connect_deadline = context_.now() + context_.settings.connect_timeout;
  Time next_heartbeat = context_.now() + context_.settings.heartbeat;
  while (!is_closed()) {
    const Time now = context_.now();
    if (is_established()) {
      if (now < watches_tcp_until_ && stream_->is_retransmitting()) expect_response();
      if (silence_) handle_silence(now);
      if (now - written_at_ >= kMaxIdle) drain();
    } else if (now >= connect_deadline) {
      close("connecting timed out", AttemptOutcome::connect_timed_out);
    }
    if (is_closed()) break;

    if (now >= next_heartbeat) {  // [PR-24] keeps the producer registered at the broker
      next_heartbeat = now + context_.settings.heartbeat;
      if (group_.ping.is_heartbeat && !silence_) send_ping();
    }
    is_watchdog_idle_ = !needs_watching(now);
    co_await watchdog_.wait(is_watchdog_idle_ ? next_heartbeat : now + kWatchInterval);
  }
}

bool Connection::needs_watching(Time now) const {
  return !is_established() || silence_ || now < watches_tcp_until_;
}

SilenceFacts Connection::silence_facts(Time now) const {
  SilenceFacts facts{.duration = now - silence_->since,
                     .stage = silence_->stage,
                     .has_requests = !exchanges_.empty(),
                     .is_retransmitting = stream_->is_retransmitting()};
  if (successor_ && !successor_->is_closed())
    facts.successor =
        successor_->is_established() ? SuccessorState::working : SuccessorState::pending;
  std::int64_t open_bytes = 0;  // their upload may have begun before the silence
  for (const auto& [opaque, exchange] : exchanges_) {
    if (!exchange->was_sent) break;
    open_bytes += std::ssize(exchange->body);
  }
  facts.upload_bytes = std::max(silence_->written_bytes, open_bytes);
  return facts;
}

/// Carries out what on_silence() decides.
void Connection::handle_silence(Time now) {
  switch (on_silence(silence_facts(now))) {
    case SilenceAction::wait: break;
    case SilenceAction::ping:
      silence_->stage = SilenceStage::pinged;
      send_ping();
      break;
    case SilenceAction::open_successor:
      successor_ = open(group_, endpoint_, Phase::awaiting_ping);
      break;
    case SilenceAction::hand_over:
      silence_->stage = SilenceStage::handed_over;
      // The pool replaces a draining connection by itself, and may have done so.
      if (phase_ == Phase::ready) group_.hand_over(endpoint_, std::exchange(successor_, nullptr));
      drain();
      if (!is_closed()) handle_silence(now);  // it may already be known to be dead
      break;
    case SilenceAction::close: close("the connection is dead"); break;
  }
}

void Connection::close_successor() {
  if (!successor_) return;
  SIDESTEP_ASSERT(successor_->exchanges_.empty());
  successor_->close("connection closed");
  successor_.reset();
}

void Connection::send_ping() {
  const protocol::Command& ping = group_.ping.command;
  if (const auto head = context_.encoder.head(ping, kPingOpaque)) ping_frame_ = *head + ping.body;
  expect_response();
  writer_.notify();
}

void Connection::expect_response() {
  if (!silence_) silence_ = Silence{context_.now()};
  wake_watchdog();
}

/// [PR-7] A oneway request has no response, so only TCP can tell that the server is silent.
void Connection::expect_acknowledgement() {
  watches_tcp_until_ = context_.now() + kAcknowledgementTime;
  wake_watchdog();
}

void Connection::wake_watchdog() {
  if (is_watchdog_idle_) watchdog_.notify();
  is_watchdog_idle_ = false;
}

}  // namespace sidestep::client
