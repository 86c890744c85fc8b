// One request with a time limit of its own: a route query or a probe. The rule limits the sends.
#pragma once

#include "core/common/outcomes.h"
#include "producer/io/connections.h"
#include "producer/io/late_timer_grace.h"

namespace sidestep::producer {

using core::RouteQueryFailure;

/// The destructor cancels the request.
class Request {
 public:
  struct Failure {
    RouteQueryFailure kind;
    std::string text;
    bool timed_out = false;   ///< the time of set_limit() has passed
    bool was_reused = false;  ///< the server has closed a connection that was open before
  };
  using Result = std::variant<protocol::Command, Failure>;

  /// `done` is called once, never from within a function of this class. It may destroy the request.
  Request(Environment& environment, std::function<void(Result)> done)
      : environment_(environment), done_(std::move(done)) {}
  ~Request();
  Request(const Request&) = delete;
  Request& operator=(const Request&) = delete;

  /// The request fails `limit` ms from now. This replaces an earlier limit.
  void set_limit(Millis limit);
  Millis due() const { return grace_.due(); }
  /// Connects if necessary, calls `connected`, and sends the command.
  void send(
      Connections& connections, const Address& to, protocol::Command command,
      std::function<void()> connected = [] {});

 private:
  void on_reply(ResponseOrError&& reply, bool is_fresh);
  void on_timer();
  void finish(Result result) { std::exchange(done_, nullptr)(std::move(result)); }

  Environment& environment_;
  std::function<void(Result)> done_;
  LifetimeToken alive_;
  Millis limit_ = 0, queued_at_ = 0;
  std::unique_ptr<Timer> timer_;
  LateTimerGrace grace_;
  std::shared_ptr<Connection> connection_;
  std::int32_t opaque_ = 0;
};

}  // namespace sidestep::producer
