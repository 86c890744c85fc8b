// The producer's only access to the outside world: time, random numbers, connections. Tests replace
// the environment, and so run the whole producer with simulated time and a simulated network.
//
// An environment runs one callback at a time, and never from within the call that requested the
// callback. After a Timer, Stream or Connecting was destroyed, none of its callbacks runs
// any more.
#pragma once

#include <cstdint>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "../../core/common/types.h"
#include "address.h"

namespace sidestep::strict {
class Strategy;
}
namespace sidestep {
struct Step;
}

namespace sidestep::producer {

using core::Millis;

/// Bytes that several writes share: all attempts of a send use the same body.
using Bytes = std::shared_ptr<const std::string>;

/// Why connecting failed, or why a connection ended.
enum class IoError : std::uint8_t {
  refused,       ///< the host refused the connection, or is unreachable
  timed_out,     ///< connecting took longer than allowed
  not_resolved,  ///< the host name has no address
  closed,        ///< the other side closed the connection, properly or not
  no_tls,        ///< the TLS handshake failed
  tls_too_old,   ///< the server supports only versions before TLS 1.2
  certificate_expired,
  certificate_not_trusted,      ///< no trusted authority has signed the server's certificate
  certificate_of_another_host,  ///< the server's certificate has another name
  certificate_required,         ///< the server wants a client certificate, or refuses ours
  failed,  ///< another error; when connecting: this machine lacks a resource, such as a socket
};

/// The certificates for encrypted connections. See secure/tls.h.
class TlsContext;

/// The error's text for messages: "connection refused".
const char* text(IoError error);

/// What is left of a stream's writes, in bytes. The numbers include the send queue of the system,
/// if the system shows that queue.
struct SocketQueue {
  std::size_t unsent = 0;          ///< they have not left this machine
  std::size_t unacknowledged = 0;  ///< the other machine has not confirmed them; includes `unsent`
};

/// One TCP connection. Callbacks get nullopt on success.
class Stream {
 public:
  virtual ~Stream() = default;
  /// Reads at least one byte. Only one read at a time is allowed. `into` must stay valid until the
  /// callback, or until the stream is destroyed.
  virtual void read(std::span<char> into,
                    std::function<void(std::optional<IoError>, std::size_t)> done) = 0;
  /// Writes all pieces. Only one write at a time is allowed.
  virtual void write(std::vector<Bytes> pieces,
                     std::function<void(std::optional<IoError>)> done) = 0;
  virtual SocketQueue socket_queue() const = 0;
};

/// Every callback first checks watch().expired(): its owner may have been destroyed.
class LifetimeToken {
 public:
  std::weak_ptr<bool> watch() const { return alive_; }

 private:
  std::shared_ptr<bool> alive_ = std::make_shared<bool>();
};

/// A handle from Environment::after(). Destroying it cancels the timer.
class Timer {
 public:
  virtual ~Timer() = default;
};

/// A connection that is being opened.
class Connecting {
 public:
  virtual ~Connecting() = default;
};

/// [PR-119] Returns work that throws the current exception again. An exception from the user's code
/// is caught and posted like this, so that it leaves run() without unwinding the producer's work.
inline std::function<void()> make_rethrower() {
  return [thrown = std::current_exception()] { std::rethrow_exception(thrown); };
}

using Connected = std::function<void(std::variant<IoError, std::unique_ptr<Stream>>)>;

class Environment {
 public:
  virtual ~Environment() = default;
  /// The monotonic clock in ms; 0 to 100 years. May be called from any thread.
  virtual Millis now() const = 0;
  /// The time of day in ms since 1970. Messages contain this time.
  virtual Millis wall_clock() const = 0;
  /// A random int32, uniformly distributed.
  virtual std::int32_t random_number() = 0;
  /// For tests: a send of `strict` is about to carry out this step.
  virtual void before_step(const strict::Strategy&, const Step&) {}
  /// Runs `work` soon. May be called from any thread.
  virtual void post(std::function<void()> work) = 0;
  /// Whether the calling thread currently runs callbacks of this environment. Only such a thread
  /// may call the functions below.
  virtual bool running_in_this_thread() const = 0;
  virtual std::unique_ptr<Timer> after(Millis delay, std::function<void()> work) = 0;
  /// Resolves the host name again for each call, then tries its addresses. Encrypts the connection
  /// unless `tls` is null. All of this together takes at most `limit` ms.
  virtual std::unique_ptr<Connecting> connect(const Address& to,
                                              std::shared_ptr<const TlsContext> tls, Millis limit,
                                              Connected done) = 0;
  /// The number of addresses that the host had at the latest connect; 1 if that is unknown.
  virtual std::size_t address_count(const std::string& host) const = 0;
  /// From now on, connects to this host begin with its next address.
  virtual void rotate_addresses(const std::string& host) = 0;
};

}  // namespace sidestep::producer
