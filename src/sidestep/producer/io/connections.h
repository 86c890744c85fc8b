// The connections of a producer: at most one for each address, opened on first use.
#pragma once

#include <map>

#include "producer/io/connection.h"
#include "producer/io/log.h"

namespace sidestep::producer {

/// An open connection. `fresh`: it was opened for this caller, not used before.
struct OpenConnection {
  std::shared_ptr<Connection> connection;
  bool fresh = false;
};
using ConnectionOrError = std::variant<OpenConnection, IoError>;

class Connections {
 public:
  struct Limits {
    Millis connect = 3000;
    /// close a connection after this time without traffic; servers close it after 120 s
    Millis idle = 85000;
    /// [PR-114] after a refused connect, get() fails for this time without connecting again
    Millis reconnect_back_off = 0;
  };

  /// Signs all requests. `signer` must outlive this object.
  Connections(Environment& environment, Limits limits, const Signer* signer = nullptr);
  ~Connections();
  void set_log(Log log) { log_ = std::move(log); }
  Connections(const Connections&) = delete;
  Connections& operator=(const Connections&) = delete;

  /// Encrypts all later connections.
  void encrypt(std::shared_ptr<const TlsContext> tls) { tls_ = std::move(tls); }
  std::shared_ptr<const TlsContext> tls() const { return tls_; }
  /// Passes a connection to `done`: at once if one is open, otherwise after connecting. All callers
  /// that wait for an address share one connect [PR-3].
  void get(const Address& to, std::function<void(ConnectionOrError)> done);
  /// The connection that get() would pass at once; null if there is none.
  std::shared_ptr<Connection> find(const Address& to) const;
  /// Returns a new positive request id.
  std::int32_t next_opaque();
  /// Closes the connection to an address as soon as no request is pending. The next get() connects
  /// anew, even during a back-off, because it may reach another server of that host.
  void drain(const Address& to);
  /// Closes connections that have been idle for too long [PR-11].
  void close_idle();
  /// Closes all connections. Callers that wait for a connect get IoError::closed.
  void close_all();
  /// The addresses with a connection that takes requests.
  std::vector<Address> open_addresses() const;
  /// The number of requests without a response, plus the callers that wait for a connect.
  std::size_t pending() const;

 private:
  struct PendingConnect {
    std::unique_ptr<Connecting> connecting;
    std::vector<std::function<void(ConnectionOrError)>> waiters;
  };

  void connected(const Address& to, std::variant<IoError, std::unique_ptr<Stream>> result);
  void on_request(Connection& connection, const protocol::Command& request);
  void on_close(Connection& connection);
  void log(const Address& peer, const char* event, const std::string& reason = "") const;

  Environment& environment_;
  Limits limits_;
  const Signer* signer_;
  std::shared_ptr<const TlsContext> tls_;  ///< null: connections are not encrypted
  std::map<Address, std::shared_ptr<Connection>> open_;
  /// take no requests; they wait for responses, or are about to close
  std::vector<std::shared_ptr<Connection>> draining_;
  std::map<Address, PendingConnect> connecting_;
  std::map<Address, Millis> refused_until_;  ///< the end of each back-off
  std::int32_t opaque_ = 0;
  Log log_;
};

}  // namespace sidestep::producer
