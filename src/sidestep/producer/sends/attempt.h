// One request to one broker: connects, writes, and classifies the outcome.
#pragma once

#include "producer/sends/dependencies.h"

namespace sidestep::producer {

class PendingSend;

/// It lives in PendingSend::open_attempts, and keeps its AttemptRecord in the send's result.
/// Invariant: it has at most one request on a connection, and none after close() or abandon().
class Attempt {
 public:
  class Listener {
   public:
    /// Called when the request is written, and with the outcome. It may destroy the attempt.
    virtual void on_attempt_event(Attempt& attempt, AttemptOutcome what, std::int32_t code) = 0;

   protected:
    ~Listener() = default;
  };

  /// `step` names the queue, the broker and the deadline.
  Attempt(const Dependencies& deps, Listener& listener, PendingSend& send, const Step& step,
          Millis now);
  Attempt(const Attempt&) = delete;
  Attempt& operator=(const Attempt&) = delete;

  void start();
  /// Reports a failure to the listener.
  void fail(AttemptOutcome what, const std::string& remark);
  /// Completes the record and the metrics, and cancels the request. Returns the text of the error,
  /// if there is one.
  std::optional<std::string> close(AttemptOutcome what, std::int32_t code, Millis now);
  /// Only cancels the request.
  void abandon();

  PendingSend& send() const { return send_; }
  /// The index of its record in SendResult::attempts.
  std::size_t index() const { return index_; }
  /// Whether the broker may have received the message.
  bool is_sent() const { return record().connected.has_value(); }
  /// How often data has arrived on its connection.
  std::uint64_t socket_reads() const { return connection_ ? connection_->reads() : 0; }

  bool is_overdue(Millis now) const { return now - timeout_start_ >= timeout_; }
  void restart_timeout(Millis now) { timeout_start_ = now; }
  /// [PR-7] Starts to check whether the connection of an overdue attempt is dead.
  void probe_connections() const;
  /// [PR-130] Keeps querying the route while this attempt is open: its broker may be replaced.
  void watch_route();

  /// Call it after a route has changed the address of a master.
  void check_address();
  /// [PR-19] Whether the broker has moved, and the attempt should end for it. The old master may
  /// still respond, so a request that has reached it waits for its timeout.
  bool is_stuck_at_old_address(Millis now) const {
    return has_old_address_ && (!connection_ || is_overdue(now));
  }

 private:
  template <class Handler>
  auto bind_while_open(Handler handler);
  AttemptRecord& record() const;
  milliseconds age_of_send() const;
  void report(AttemptOutcome what, std::int32_t code = 0);
  void post_failure(AttemptOutcome what, const std::string& remark);

  void connect();
  void on_connected(OpenConnection opened);
  void send_heartbeat_first();
  void write_request();
  void on_written();
  void on_response(const ResponseOrError& reply);
  void resend_after_go_away();
  std::int32_t effective_code(std::int32_t code, std::string_view remark) const;

  const Dependencies& deps_;
  Listener& listener_;
  PendingSend& send_;
  const std::size_t index_;
  const std::uint32_t id_;    ///< unlike the index, it is not reused when the send is rerouted
  const std::string broker_;  ///< for a static topic, the queue's owner, not its placeholder name
  const std::optional<Address> address_;
  ServerMonitor::Entry& metrics_;
  const Millis timeout_;
  Millis timeout_start_;  ///< its start [PR-2], or its latest write
  std::string remark_;    ///< why it has failed, according to the broker or the transport
  std::shared_ptr<Connection> connection_;  ///< null while connecting
  std::int32_t opaque_ = 0;                 ///< the id of its request on that connection
  Routes::Watch route_watch_;
  bool is_fresh_connection_ = false;
  bool has_old_address_ = false;
  bool was_resent_ = false;  ///< after GO_AWAY [SL-61]
};

}  // namespace sidestep::producer
