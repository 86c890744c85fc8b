// The common part of the test servers: they accept connections, decode requests, and respond as the
// test says.
#pragma once

#include <functional>
#include <memory>
#include <set>

#include "sidestep/protocol/codes.h"
#include "tools/test_cluster/environment.h"
#include "tools/test_cluster/request_decoder.h"

namespace sidestep::test_cluster {

/// How a server reacts to a request.
struct Reaction {
  enum class Kind : std::uint8_t {
    serve,             ///< responds like a working server
    refuse,            ///< responds with `code` and `remark`
    serve_and_refuse,  ///< does the work of the request, but responds like `refuse`
    silence,           ///< never responds
    close,             ///< closes the connection
    garbage,           ///< responds with bytes that are not a valid frame
    half,              ///< responds with the first half of a frame, then closes the connection
  };
  Kind kind = Kind::serve;
  Millis delay = 0;  ///< ms to wait first
  std::int32_t code = protocol::to_int(protocol::ResponseCode::system_error);
  std::string remark = "refused on purpose";
  /// For `serve`: the code of a successful response. Any code but `success` means that the message
  /// is stored, but not flushed or replicated.
  protocol::ResponseCode status = protocol::ResponseCode::success;
  /// changes the bytes of the response; may be empty
  std::function<void(std::string& frame)> damage{};
};

using React = std::function<Reaction(const protocol::Command&)>;

class Server {
 public:
  /// Listens at `at`, or on a free port if the port is 0. Throws std::system_error if the server
  /// cannot listen.
  Server(Environment& environment, const Address& at);
  virtual ~Server();
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  Address address() const { return address_; }
  /// Sets the function that chooses the reaction to each request. If it is empty, the server reacts
  /// as usual.
  void react(React react) { react_ = std::move(react); }
  /// `notify` learns why the server closes a connection whose request it cannot read.
  void on_unreadable(std::function<void(const protocol::Error&)> notify) {
    on_unreadable_ = std::move(notify);
  }
  /// Behaves like a suspended process: accepts connections and requests, but never responds. After
  /// freeze(false) the server responds to the requests that have arrived in between.
  void freeze(bool frozen);
  /// Behaves like a killed process: closes all connections and stops listening.
  void stop();
  /// Listens again, at the same address.
  void start();
  /// Closes the connections without a request in the last `idle_timeout` ms.
  void close_idle(Millis idle_timeout);
  /// Behaves like a firewall that has forgotten the open connections: their requests never arrive.
  /// New connections work.
  void drop_traffic_of_open_connections();
  /// The number of requests received, with a response or not.
  std::size_t requests() const { return requests_; }
  /// The number of open connections.
  std::size_t connections() const { return sessions_.size(); }

 protected:
  struct Connection {
    std::unique_ptr<Socket> socket;  ///< null once it is closed
    Millis last_used = 0;
    RequestDecoder decoder{};
    bool drops_traffic = false;
  };
  using Session = std::shared_ptr<Connection>;

  /// Serves a request, by default at once and with the response of serve().
  virtual void handle(const Session& session, const protocol::Command& request,
                      const Reaction& reaction);
  /// The response of a working server; nullopt if it sends none.
  virtual std::optional<protocol::Command> serve(const protocol::Command& request) = 0;
  /// The reaction of a healthy server.
  virtual Reaction default_reaction(const protocol::Command&) { return {}; }
  void respond(const Session& session, const protocol::Command& response, const Reaction& reaction);
  Millis now() const { return environment_->now(); }

 private:
  void on_accept(std::unique_ptr<Socket> socket);
  void on_bytes(const Session& session, std::string_view bytes);
  void close(const Session& session);
  void on_request(const Session& session, const protocol::Command& request);
  void perform(const Session& session, const protocol::Command& request, const Reaction& reaction);

  Environment* environment_;
  Address address_;
  std::unique_ptr<Listener> listener_;
  std::set<Session> sessions_;
  React react_;
  std::function<void(const protocol::Error&)> on_unreadable_;
  bool frozen_ = false;
  std::vector<std::function<void()>> deferred_work_;
  std::shared_ptr<bool> is_running_;  ///< delayed work ends with it
  std::size_t requests_ = 0;
};

}  // namespace sidestep::test_cluster
