#include "connection.h"

#include <boost/system/system_error.hpp>
#include <list>

#include "protocol/decoder.h"
#include "support/json/printable.h"

namespace sidestep::producer {

namespace {

constexpr std::size_t kChunk = 65536;     ///< bytes for each read and write
constexpr std::int32_t kProbeOpaque = 0;  ///< no Exchange has this request id

// [PR-7] The steps after which a silent connection is probed, compared with a new one, and given up
// even though the server's machine acknowledges its bytes.
constexpr Duration kProbeAfter = 500ms, kCompareAfter = 750ms, kMaxSilence = 10s;
constexpr Duration kUploadPerByte = 10us;  ///< on a slow link; extends kMaxSilence
constexpr Duration kWatchInterval = 100ms;

constexpr Duration kReconnectPause = 100ms;  ///< [PR-114]
constexpr Duration kMaxIdle = 5min;

}  // namespace

// ---- One request ----

Exchange::Exchange(std::shared_ptr<Connection> connection, const Encode& encode,
                   std::string_view body, bool is_oneway, Mailbox& mailbox, std::int32_t number)
    : connection_(std::move(connection)),
      opaque_(++connection_->last_opaque_),
      body_(body),
      mailbox_(mailbox),
      number_(number),
      is_oneway_(is_oneway),
      is_on_fresh_connection_(!connection_->has_responded_) {
  if (const auto& closure = connection_->closure_) {
    fail(closure->if_unsent, closure->reason);
  } else if (auto head = encode(opaque_)) {
    head_ = std::move(*head);
    connection_->exchanges_.emplace_hint(connection_->exchanges_.end(), opaque_, this);
    connection_->writer_.notify();
  } else {
    fail(AttemptOutcome::bad_argument, describe(head.error()));
  }
}

Exchange::~Exchange() {
  connection_->exchanges_.erase(opaque_);
  connection_->close_if_drained();
}

void Exchange::abort(const std::string& why) {
  if (connection_->exchanges_.erase(opaque_) > 0) fail(AttemptOutcome::connect_timed_out, why);
}

void Exchange::fail(AttemptOutcome if_unsent, const std::string& why) {
  using enum AttemptOutcome;
  reason = why;
  const AttemptOutcome closed = is_on_fresh_connection_ ? closed_fresh : closed_reused;
  mailbox_.post({Event::request, number_, was_sent_ ? closed : if_unsent});
}

// ---- Connecting and writing ----

Connection::Connection(Connections& pool, Endpoint endpoint, bool is_cautious)
    : pool_(pool),
      context_(pool.context_),
      endpoint_(std::move(endpoint)),
      is_cautious_(is_cautious),
      writer_(context_.network),
      watchdog_(context_.network),
      used_at_(context_.now()) {}

awaitable<void> Connection::connect_and_write(Self self) try {
  co_await connect();
  if (closure_) co_return;
  is_connected_ = true;
  context_.spawn(read(self));
  if (is_cautious_ || pool_.is_heartbeat_) send_probe();

  // The bytes are copied, because a sender may give up during the write.
  for (std::string bytes; !closure_;) {
    const std::int32_t sent_before = last_sent_;
    gather(bytes);
    if (bytes.empty()) {
      co_await writer_.wait();
    } else {
      co_await stream_->write(bytes);
      on_written(sent_before);
    }
  }
} catch (const std::runtime_error& error) {
  close_after(error);
}

/// [PR-4] Resolves the host anew, and tries its addresses in order.
awaitable<void> Connection::connect() {
  std::vector<std::string> ips(1, endpoint_.ip);
  try {
    if (endpoint_.ip.empty()) ips = co_await context_.network.resolve(endpoint_.address.host);
  } catch (const std::runtime_error& error) {
    close(error.what(), AttemptOutcome::name_not_resolved);
  }
  for (std::size_t i = 0; !closure_; ++i) try {
      stream_ = context_.network.make_stream();
      co_await stream_->connect(endpoint_.address, ips[i]);
      co_return;
    } catch (const std::runtime_error&) {
      if (i + 1 == ips.size()) throw;
    }
}

/// Replaces `bytes` with the waiting requests, as many as fit into one write.
void Connection::gather(std::string& bytes) {
  if (bytes.capacity() > 16 * kChunk) std::string().swap(bytes);
  bytes.assign(std::exchange(probe_, {}));
  if (!is_ready()) return;
  auto next = exchanges_.upper_bound(last_sent_);
  std::ptrdiff_t room =
      max_in_flight_ ? *max_in_flight_ - std::distance(exchanges_.begin(), next) : PTRDIFF_MAX;
  for (; next != exchanges_.end() && bytes.size() < kChunk && room > 0; ++next, --room) {
    Exchange& exchange = *next->second;
    bytes.append(exchange.head_).append(exchange.body_);
    exchange.was_sent_ = true;
    last_sent_ = exchange.opaque_;
    if (!exchange.is_oneway_) expect_response();
  }
  if (silence_) silence_->bytes += std::ssize(bytes);
}

/// Reports the write of the requests that follow the id `after`.
void Connection::on_written(std::int32_t after) {
  if (last_sent_ == after) return;
  used_at_ = context_.now();
  const auto end = exchanges_.upper_bound(last_sent_);
  for (auto sent = exchanges_.upper_bound(after); sent != end; ++sent) {
    Exchange& exchange = *sent->second;
    const Event event{Event::request, exchange.number_, AttemptOutcome::written, used_at_};
    // [ST-22] Unless the write ends the send, it only postpones the send's deadline.
    exchange.is_oneway_ ? exchange.mailbox_.post(event) : exchange.mailbox_.post_quietly(event);
  }
}

// ---- Reading ----

awaitable<void> Connection::read(Self) try {
  for (protocol::Decoder decoder; !closure_;) {
    const std::span<char> room = decoder.prepare(kChunk);
    decoder.commit(co_await stream_->read(room));
    while (!closure_) {
      protocol::ResponseFields fields;
      auto next = decoder.next(&fields);
      // [SL-60] The next frame cannot be found.
      if (!next) throw std::runtime_error("the response is invalid: " + describe(next.error()));
      if (!*next) break;
      deliver(std::move(**next), std::move(fields));
    }
    if (!exchanges_.empty() && exchanges_.begin()->first <= last_sent_) expect_response();
    if (!exchanges_.empty() && exchanges_.rbegin()->first > last_sent_) writer_.notify();
  }
} catch (const std::runtime_error& error) {
  close_after(error);
}

void Connection::deliver(protocol::Command&& command, protocol::ResponseFields&& fields) {
  // Servers have no requests for a producer without transactions.
  if (!command.response || command.opaque < kProbeOpaque || command.opaque > last_sent_) return;
  has_responded_ = true;
  silence_.reset();
  if (command.code == core::kGoAway) is_draining_ = true;  // [PR-8]
  if (const auto found = exchanges_.extract(command.opaque)) {
    Exchange& exchange = *found.mapped();
    if (const auto& redact = context_.encoder.access().redact; redact && command.remark)
      redact(*command.remark);
    exchange.response = std::move(command);
    exchange.fields = std::move(fields);
    exchange.mailbox_.post({Event::request, exchange.number_, AttemptOutcome::response});
  }
  close_if_drained();
}

// ---- Heartbeats and silence ----

awaitable<void> Connection::watch(Self) {
  const Time connect_deadline = context_.now() + context_.settings.connect_timeout;
  Time next_heartbeat = context_.now() + context_.settings.heartbeat;
  while (!closure_) {
    const Time now = context_.now();
    if (!is_ready()) {
      if (now >= connect_deadline) close("connecting timed out", AttemptOutcome::connect_timed_out);
    } else if (silence_ && now - silence_->since >= kProbeAfter) {
      check_silence(now - silence_->since);
    } else {
      if (successor_) std::exchange(successor_, nullptr)->drain();
      if (now - used_at_ >= kMaxIdle) drain();
    }
    if (now >= next_heartbeat) {  // [PR-24]
      next_heartbeat = now + context_.settings.heartbeat;
      if (pool_.is_heartbeat_ && !silence_) send_probe();
    }
    is_watchdog_idle_ = is_ready() && !silence_;
    if (!closure_)
      co_await watchdog_.wait(is_watchdog_idle_ ? next_heartbeat : now + kWatchInterval);
  }
}

/// [PR-7] A silent server may be slow, and closing its connection would turn each open request into
/// a duplicate. So a connection counts as dead only if a new one to the same server works.
void Connection::check_silence(Duration silence) {
  const bool is_hopeless = silence >= kMaxSilence + kUploadPerByte * silence_->bytes;
  if (!std::exchange(silence_->was_probed, true)) return send_probe();
  if (is_hopeless && exchanges_.empty()) return drain();
  if (silence >= kCompareAfter && !silence_->was_replaced) {
    if (!successor_ || successor_->closure_) successor_ = pool_.open(endpoint_, true);
    if (!successor_->has_responded_) return;
    silence_->was_replaced = true;
    const auto current = pool_.current_.find(endpoint_);
    if (current != pool_.current_.end() && current->second.get() == this)
      current->second = std::exchange(successor_, nullptr);
    drain();
  }
  if (silence_->was_replaced && (is_hopeless || stream_->is_retransmitting()))
    close("the connection is dead");
}

void Connection::send_probe() {
  if (const auto head = context_.encoder.head(pool_.probe_, kProbeOpaque))
    probe_ = *head + pool_.probe_.body;
  expect_response();
  writer_.notify();
}

void Connection::expect_response() {
  if (!silence_) silence_.emplace(Silence{context_.now()});
  if (std::exchange(is_watchdog_idle_, false)) watchdog_.notify();
}

// ---- Closing ----

void Connection::drain() {
  is_draining_ = true;
  close_if_drained();
}

void Connection::close_if_drained() {
  if (is_draining_ && exchanges_.empty()) close("connection closed");
}

void Connection::close(const std::string& reason, AttemptOutcome if_unsent) {
  if (closure_) return;
  closure_ = {context_.now(), printable_line(reason), if_unsent};
  if (stream_) stream_->close();
  if (successor_) std::exchange(successor_, nullptr)->drain();
  writer_.notify();
  watchdog_.notify();
  for (const auto& [opaque, exchange] : std::exchange(exchanges_, {}))
    exchange->fail(if_unsent, closure_->reason);
}

void Connection::close_after(const std::runtime_error& error) {
  if (closure_) return;
  const auto* system = dynamic_cast<const boost::system::system_error*>(&error);
  if (!system)
    close(error.what());
  else if (!is_connected_)
    close(system->code().message());
  else if (has_responded_)
    close("connection closed");
  else
    close("connection closed without a response; if the server wants TLS, turn it on");
  closure_->is_loss = is_connected_;
}

// ---- All connections ----

const std::shared_ptr<Connection>& Connections::to(const Endpoint& endpoint) {
  bool is_cautious = false;
  if (const auto found = current_.find(endpoint); found != current_.end()) {
    Connection& known = *found->second;
    const auto& closure = known.closure_;
    if (!closure && !known.is_draining_ && known.last_opaque_ < INT32_MAX) return found->second;
    // [PR-114] Requests fail at once for a moment, however many sends wait for this server.
    if (closure && !known.is_ready() && context_.now() < closure->time + kReconnectPause)
      return found->second;
    // [PR-73] A port forwarder accepts connections while its broker is down, and closes them. Each
    // message on such a connection would count as a possible duplicate.
    is_cautious = is_heartbeat_ && closure && closure->is_loss;
    known.drain();
  }
  std::erase_if(current_, [this](const auto& entry) {
    return entry.second->closure_ && context_.now() > entry.second->closure_->time + kMaxIdle;
  });
  return current_[endpoint] = open(endpoint, is_cautious);
}

std::shared_ptr<Connection> Connections::open(const Endpoint& endpoint, bool is_cautious) {
  const auto opened = std::make_shared<Connection>(*this, endpoint, is_cautious);
  context_.spawn(opened->connect_and_write(opened));
  context_.spawn(opened->watch(opened));
  return opened;
}

awaitable<void> Connections::send_to_all(const protocol::Command& farewell, Time deadline) {
  const auto encode = [&](std::int32_t opaque) { return context_.encoder.head(farewell, opaque); };
  Mailbox mailbox(context_.network);
  std::list<Exchange> exchanges;
  for (const auto& [endpoint, connection] : current_) {
    if (connection->is_ready())
      exchanges.emplace_back(connection, encode, farewell.body, false, mailbox, 0);
  }
  for (std::size_t open = exchanges.size(); open > 0;) {
    const Event event = co_await mailbox.receive(deadline);
    if (event.kind == Event::deadline) break;
    if (event.what != AttemptOutcome::written) --open;
  }
}

void Connections::close() {
  for (const auto& [endpoint, connection] : current_)
    connection->close("the producer has shut down");
}

}  // namespace sidestep::producer
