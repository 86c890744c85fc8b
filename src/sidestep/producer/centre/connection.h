// Many requests at once on one connection to each server. A connection resends nothing: it tells
// each sender what has become of its request.
#pragma once

#include "context.h"
#include "protocol/command.h"

namespace sidestep::producer {

/// Requests share a connection if their endpoints are equal.
struct Endpoint {
  Address address;
  std::string ip{};  ///< one address of the host; empty: the first one that accepts
  /// The name of the broker. Behind a proxy all brokers have the same address, but one that hangs
  /// must not hold up the others.
  std::string broker{};
  auto operator<=>(const Endpoint&) const = default;
};

class Connection;
class Connections;

/// One request. Its sender owns it, and destroys it to give up: an unsent request then stays
/// unsent, and a response is dropped.
class Exchange {
 public:
  /// Returns the head of the frame with this request id.
  using Encode = std::function<protocol::Result<std::string>(std::int32_t opaque)>;

  /// `mailbox` gets an Event::request with this `number` after the write, and another one with the
  /// outcome. It must outlive this object, as must `body`.
  Exchange(std::shared_ptr<Connection> connection, const Encode& encode, std::string_view body,
           bool is_oneway, Mailbox& mailbox, std::int32_t number);
  Exchange(Exchange&&) = delete;
  ~Exchange();

  /// Whether any of its bytes may have left this process.
  bool was_sent() const { return was_sent_; }
  /// Ends the request as if its connection had been lost, unless it has ended.
  void abort(const std::string& why);

  // The outcome: after `response` the first two, and otherwise the last.
  protocol::Command response;
  protocol::ResponseFields fields;
  std::string reason;

 private:
  friend Connection;
  void fail(AttemptOutcome if_unsent, const std::string& why);

  std::shared_ptr<Connection> connection_;
  std::int32_t opaque_;
  std::string head_;
  std::string_view body_;
  Mailbox& mailbox_;
  std::int32_t number_;
  bool is_oneway_, is_on_fresh_connection_, was_sent_ = false;
};

/// Three coroutines: one connects and then writes, one reads, and one watches for silence.
class Connection : public std::enable_shared_from_this<Connection> {
 public:
  /// With `is_cautious`, requests wait until the server has responded to a probe.
  Connection(Connections& pool, Endpoint endpoint, bool is_cautious);

  /// Further requests wait while so many are without a response.
  void limit_in_flight(std::ptrdiff_t limit) { max_in_flight_ = limit; }

 private:
  friend Exchange;
  friend Connections;
  using Self = std::shared_ptr<Connection>;  ///< a coroutine keeps its connection alive

  awaitable<void> connect_and_write(Self self);
  awaitable<void> connect();
  void gather(std::string& bytes);
  void on_written(std::int32_t after);
  awaitable<void> read(Self self);
  void deliver(protocol::Command&& command, protocol::ResponseFields&& fields);
  awaitable<void> watch(Self self);
  void check_silence(Duration silence);

  void send_probe();
  void expect_response();
  /// Takes no new requests, and closes as soon as none is open.
  void drain();
  void close_if_drained();
  /// `if_unsent`: the outcome of the requests that were not sent.
  void close(const std::string& reason, AttemptOutcome if_unsent = AttemptOutcome::connect_refused);
  void close_after(const std::runtime_error& error);
  bool is_ready() const { return is_connected_ && (has_responded_ || !is_cautious_); }

  Connections& pool_;
  Context& context_;
  const Endpoint endpoint_;
  const bool is_cautious_;
  std::unique_ptr<Stream> stream_;
  Signal writer_, watchdog_;

  /// The open requests by their ids. Those after `last_sent_` wait for the writer.
  std::map<std::int32_t, Exchange*> exchanges_;
  std::int32_t last_opaque_ = 0, last_sent_ = 0;
  std::optional<std::ptrdiff_t> max_in_flight_;
  std::string probe_;  ///< a frame that waits for the writer
  Time used_at_;

  /// While the server owes a response: since when it has given none, and how much was written.
  struct Silence {
    Time since;
    std::int64_t bytes = 0;
    bool was_probed = false, was_replaced = false;
  };
  std::optional<Silence> silence_;
  Self successor_;  ///< shows whether only this connection is silent, or the server
  bool is_watchdog_idle_ = false;

  bool is_connected_ = false, has_responded_ = false, is_draining_ = false;
  struct Closure {
    Time time;
    std::string reason;
    AttemptOutcome if_unsent;
    bool is_loss = false;  ///< the server or the network has closed an open connection
  };
  std::optional<Closure> closure_;
};

/// The connections to the brokers, or those to the name servers.
class Connections {
 public:
  /// `probe` is a request that these servers respond to at once. If `is_heartbeat`, each connection
  /// also begins with it, and repeats it regularly.
  Connections(Context& context, protocol::Command probe, bool is_heartbeat)
      : context_(context), probe_(std::move(probe)), is_heartbeat_(is_heartbeat) {}

  /// [PR-3] The connection for a new request, which is opened on first use.
  const std::shared_ptr<Connection>& to(const Endpoint& endpoint);
  /// Sends `farewell` on each connection, and waits for the responses until the deadline.
  awaitable<void> send_to_all(const protocol::Command& farewell, Time deadline);
  void close();

 private:
  friend Connection;
  std::shared_ptr<Connection> open(const Endpoint& endpoint, bool is_cautious);

  Context& context_;
  const protocol::Command probe_;
  const bool is_heartbeat_;
  std::map<Endpoint, std::shared_ptr<Connection>> current_;
};

}  // namespace sidestep::producer
