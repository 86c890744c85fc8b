// Many requests at once on one connection to a server. A connection resends nothing: it tells each
// sender what has become of its request. client/docs/internals.md has its state diagram.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>

#include "connector.h"
#include "context.h"
#include "sidestep/client/assertion.h"
#include "sidestep/protocol/responses.h"
#include "silence.h"

namespace sidestep::client {

class Connection;

/// Requests share a connection if their endpoints are equal.
struct Endpoint {
  Address address;
  std::string ip{};  ///< one address of the host; empty: the first one that accepts
  /// The name of the broker. Behind a proxy all brokers have the same address, but one that hangs
  /// must not hold up the others.
  std::string broker{};
  int batch_channel = 0;  ///< from 1 on for the connections of Pool::for_batch()
  /// [PR-155] Timed messages wait until a ping has shown the broker's release. They have their own
  /// connection, so that no other message waits behind them.
  bool is_timed = false;

  /// Whether both are different connections to one proxy.
  bool is_sibling_of(const Endpoint& other) const {
    return address == other.address && ip == other.ip && *this != other;
  }
  auto operator<=>(const Endpoint&) const = default;
};

/// A request that a kind of server responds to at once.
struct Ping {
  protocol::Command command;
  bool is_heartbeat = false;  ///< each connection also begins with it, and repeats it regularly
};

/// [PR-142] A proxy drops responses while more than so many bytes of them wait for one connection.
constexpr std::size_t kProxyBuffer = 65536;

/// [PR-155] Whether a response comes from a broker before 5.0. Version 0 names no release.
inline bool is_from_old_broker(const protocol::Command& response) {
  constexpr std::int32_t kFirstVersionWithTimer = 413;
  return response.version > 0 && response.version < kFirstVersionWithTimer;
}

/// One request. Its sender owns it, and destroys it to give up: an unsent request then stays
/// unsent, and a response is dropped.
struct Exchange {
  /// `receiver` gets an Event::request with the number `tag` after the write, and another one with
  /// the outcome. It must outlive this object.
  Exchange(Mailbox& receiver, std::int32_t tag) : mailbox(receiver), number(tag) {}
  Exchange(Exchange&&) = delete;
  ~Exchange();

  /// Reports that there will be no response. A request that was sent has lost its connection.
  void fail(AttemptOutcome if_unsent, const std::string& why);

  // The sender sets these.
  Mailbox& mailbox;
  const std::int32_t number;
  std::string_view body{};  ///< must outlive this object
  bool is_oneway = false;
  bool write_can_wait = false;     ///< the event of the write need not wake the receiver
  std::size_t response_bytes = 0;  ///< its part of kProxyBuffer; it is not sent until that is free
  /// If set, it is called as soon as `was_sent` is. It may withdraw unsent requests.
  std::function<void()> on_sent;

  // The connection sets the others.
  std::shared_ptr<Connection> connection;
  std::int32_t opaque = 0;  ///< the request id
  std::string head;
  bool is_on_fresh_connection = false;
  bool was_sent = false;  ///< some of its bytes may have left this process

  // The outcome: after `response` the first two, and otherwise the last.
  protocol::Command response;
  protocol::ResponseFields fields;
  std::string reason;
};

/// Three coroutines: one connects and then writes, one reads, and one watches the time. They, the
/// open requests and the pool share the connection's ownership.
class Connection : public std::enable_shared_from_this<Connection> {
 public:
  using Ptr = std::shared_ptr<Connection>;

  /// A connection only moves down this list, and may skip phases.
  enum class Phase : std::uint8_t {
    connecting,     ///< requests wait
    awaiting_ping,  ///< requests wait until the server has responded to a ping
    ready,          ///< requests are written
    draining,       ///< the open requests go on, and new ones use another connection
    closed,         ///< requests fail at once
  };

  /// What the connections of a pool have in common. It must outlive their coroutines.
  struct Group {
    Context& context;
    Ping ping;
    /// Makes a successor the connection for the new requests to its endpoint.
    std::function<void(const Endpoint&, Ptr)> hand_over;
    /// If set, it is called when the server or the network has closed a connection that has worked.
    std::function<void(const Endpoint&)> on_loss{};
  };

  /// A connection that has written no request for so long closes.
  static constexpr Duration kMaxIdle = 5min;

  /// `after_connect` is `ready` or `awaiting_ping`.
  static Ptr open(const Group& group, const Endpoint& endpoint, Phase after_connect);
  /// Only for open(), which also starts the coroutines.
  Connection(const Group& group, Endpoint endpoint);

  /// The request id for the head that the next send() gets.
  std::int32_t next_opaque() const { return last_opaque_ + 1; }
  /// Queues a request for the writer. If `head` is an error, so is the request's outcome.
  void send(Exchange& exchange, protocol::Result<std::string>&& head);
  /// Takes a request back. Returns false if it has ended.
  bool withdraw(const Exchange& exchange);
  /// Returns a new connection if this one takes no more requests, and otherwise null.
  Ptr renew();
  /// [PR-73] Takes no new requests, as if it had been lost, while the open ones go on. One that is
  /// still connecting begins with a ping instead.
  void doubt();
  /// `if_unsent`: the outcome of the requests that were not sent.
  void close(const std::string& reason, AttemptOutcome if_unsent = AttemptOutcome::connect_refused);

  Phase phase() const { return phase_; }
  /// Whether the connection writes its requests.
  bool is_established() const { return phase_ == Phase::ready || phase_ == Phase::draining; }
  /// Whether the server has accepted the connection, even if the TLS handshake has then failed.
  bool has_reached_server() const { return has_reached_server_; }
  bool was_closed_before(Time time) const { return is_closed() && closure_.time <= time; }
  /// The Exchange::response_bytes of all open requests, whether they were sent or not.
  std::size_t expected_bytes() const { return expected_bytes_; }
  /// Whether the server must respond to a ping before it gets further messages.
  bool is_in_doubt() const;
  /// [PR-155] Whether it is for timed messages, and refuses them because of the broker's release.
  bool has_old_broker() const { return has_old_broker_; }
  /// [PR-4] Whether DNS has withdrawn its address.
  bool is_at_former_address() const { return addresses_.are_outdated(); }

 private:
  using Exchanges = std::map<std::int32_t, Exchange*>;

  /// The time in which the server owes a response, and has given none.
  struct Silence {
    Time since;
    SilenceStage stage = SilenceStage::waiting;
    std::int64_t written_bytes = 0;
  };

  struct Closure {
    Time time{};
    Phase previous_phase = Phase::connecting;
    std::string reason{};
    AttemptOutcome if_unsent = AttemptOutcome::connect_refused;
  };

  // The life cycle.
  bool is_closed() const { return phase_ == Phase::closed; }
  bool accepts_requests() const;
  bool is_in_reconnect_pause() const;
  void enter(Phase next);
  void drain();
  void close_if_drained();
  void close_after(const std::runtime_error& error);

  // Connecting and writing. A coroutine's `self` keeps its connection alive.
  awaitable<void> connect_and_write(Ptr self, Phase after_connect);
  awaitable<void> connect();
  void gather(std::string& bytes);
  void report_writes(std::int32_t after);

  // Reading.
  awaitable<void> read(Ptr self);
  void deliver(protocol::Command&& command, protocol::ResponseFields&& fields);
  void remove(Exchanges::iterator entry);
  void refuse_unsent();

  // Timeouts, heartbeats and silence.
  awaitable<void> watch(Ptr self);
  bool needs_watching(Time now) const;
  SilenceFacts silence_facts(Time now) const;
  void handle_silence(Time now);
  void close_successor();
  void send_ping();
  void expect_response();
  void expect_acknowledgement();
  void wake_watchdog();

  const Group& group_;
  Context& context_ = group_.context;
  const Endpoint endpoint_;

  Phase phase_ = Phase::connecting;
  bool has_reached_server_ = false;
  bool has_old_broker_ = false;
  bool has_responded_ = false;  ///< to any request or ping
  bool has_seen_loss_ = false;  ///< of this connection, or of another one to the same proxy
  Closure closure_;             ///< in the phase `closed`

  dns::Addresses addresses_;
  const std::shared_ptr<Connector> connector_;
  std::shared_ptr<Stream> stream_;  ///< null until it is connected
  Signal writer_{context_.network};

  /// The open requests by their ids. Those after `last_sent_` wait for the writer.
  Exchanges exchanges_;
  std::int32_t last_opaque_ = 0;
  std::int32_t last_sent_ = 0;
  std::string ping_frame_;  ///< waits for the writer
  std::size_t expected_bytes_ = 0;
  std::size_t owed_bytes_ = 0;  ///< the part of `expected_bytes_` whose requests were sent
  Time written_at_ = context_.now();

  Signal watchdog_{context_.network};
  bool is_watchdog_idle_ = false;  ///< it sleeps until the next heartbeat
  Time watches_tcp_until_{};       ///< see expect_acknowledgement()
  std::optional<Silence> silence_;
  Ptr successor_;  ///< only during a silence: shows whether the server is silent, too
};

}  // namespace sidestep::client
