// One connection to a server. Sends requests, and matches the responses by request id.
#pragma once

#include <deque>
#include <limits>
#include <set>
#include <unordered_map>

#include "producer/io/environment.h"
#include "producer/secure/signer.h"
#include "protocol/decoder.h"

namespace sidestep::producer {

/// Why a request got no response.
enum class RequestError : std::uint8_t {
  closed,       ///< the connection was closed before the response arrived
  send_failed,  ///< the request could not be written
  undecodable,  ///< the server sent an invalid frame
};

using ResponseOrError = std::variant<protocol::Command, RequestError>;

/// The callbacks of a request. None is called after cancel(). `written` and `done` are called at
/// most once, in this order. For a oneway request, only one of them is called: `written` on
/// success, `done` on failure. Each may be empty. Without `done`, none is called.
struct RequestCallbacks {
  std::function<void()> written{};                ///< the socket has taken the whole request
  std::function<void(ResponseOrError&&)> done{};  ///< the response arrived, or the request failed
  /// bytes leave this machine, and the end of the request is still to come [PR-28]
  std::function<void()> progress{};
};

class Connection : public std::enable_shared_from_this<Connection> {
 public:
  /// The owner's callbacks, and what the owner's connections have in common.
  struct Callbacks {
    std::function<void(Connection&)> on_close;  ///< called once, after the last done()
    /// the server sent a request
    std::function<void(Connection&, const protocol::Command&)> on_request;
    const Signer* signer = nullptr;  ///< signs the requests; null: they stay unsigned
    bool encrypted = false;
    bool is_producer = false;  ///< commands arrive without extension fields; see response_fields()
  };

  Connection(Environment& environment, Address peer, std::unique_ptr<Stream> stream,
             Callbacks callbacks);

  /// Begins to read. Call this once, right after construction.
  void start();
  /// The encoded frame of a request, without its body.
  struct Head {
    protocol::Result<std::string> bytes;
    std::int32_t opaque = 0;
    bool oneway = false;
  };
  /// Sends a request. Its opaque must differ from those of all pending requests. If the connection
  /// is closed, the request fails with RequestError::closed. If encoding the head failed, the
  /// request fails with RequestError::send_failed. `body` may be null.
  void send(Head head, Bytes body, RequestCallbacks request);
  void send(protocol::Command head, Bytes body, RequestCallbacks request);
  /// Responds to a request of the server. A peer that keeps sending requests without reading the
  /// responses is disconnected.
  void respond(const protocol::Command& response);
  /// Sends bytes unchanged: a response of a test server. Disconnects the peer in the same case as
  /// respond().
  void send_bytes(Bytes bytes);
  /// Cancels a request. Its response will be dropped; if the request is still in the queue, it is
  /// not sent.
  void cancel(std::int32_t opaque);
  /// Closes the connection. All pending requests fail [PR-6].
  void close();

  bool is_open() const { return stream_ != nullptr; }
  /// Stops taking requests, for example because the server asked its clients to go away. The
  /// connection closes as soon as no request is pending [PR-8].
  void drain();
  /// Reports that a request handed over at `queued_at` got no response in time. If no other
  /// response has arrived since then, the server may have disappeared, and the connection drains
  /// [PR-7].
  void report_timeout(Millis queued_at);
  /// [PR-7] Abandons a connection that brings no responses. Pending requests fail only if the other
  /// machine does not confirm their bytes, or if it has responded to requests that nobody made.
  void abandon();
  bool takes_requests() const { return is_open() && !draining_; }
  const Address& peer() const { return peer_; }
  /// Why the connection was closed, for error messages. Empty if the other side closed it and gave
  /// no reason.
  const std::string& close_reason() const { return close_reason_; }
  std::size_t pending() const { return pending_.size(); }
  /// The fields of the response that done() is getting.
  protocol::ResponseFields& response_fields() { return response_fields_; }
  /// How many times data has arrived.
  std::uint64_t reads() const { return reads_; }
  /// How many whole responses to our requests have arrived, and when the last one did. Neither
  /// single bytes nor responses with a wrong id show that a connection is of use [PR-7].
  std::uint64_t responses() const { return responses_; }
  Millis last_response_at() const { return last_response_at_; }
  /// How many bytes have left this machine. The connection must be open.
  std::uint64_t bytes_sent() const;
  bool has_unsent_bytes() const { return bytes_sent() < bytes_written_; }
  /// When the last request was sent or the last command arrived.
  Millis last_used() const { return last_used_; }

 private:
  struct Outgoing {
    std::int32_t opaque;
    bool has_callback;  ///< whether the request has a done()
    bool oneway;
    std::string head;
    Bytes body;  ///< may be null

    std::size_t size() const { return head.size() + (body ? body->size() : 0); }
  };

  struct Pending {
    RequestCallbacks request;
    bool was_written = false;
    /// `bytes_written_` after this request, once its write has begun
    std::uint64_t end = std::numeric_limits<std::uint64_t>::max();
  };

  void enqueue(Outgoing&& request);
  /// Returns false, and closes the connection, if too many responses wait for the peer to read
  /// them.
  bool check_unread_responses();
  /// Calls `written`, unless this has happened before. Returns whether the request is still
  /// pending.
  bool mark_written(std::int32_t opaque);
  /// Remembers a request whose response nobody waits for.
  void expect_response(std::int32_t opaque);
  void read();
  void on_read(std::optional<IoError> error, std::size_t size);
  std::string reason(IoError error) const;
  void dispatch(protocol::Command&& command);
  void write();
  void on_write(std::optional<IoError> error);
  void watch_progress();
  void report_progress();
  void fail(RequestError error);
  void close_if_drained();

  Environment& environment_;
  Address peer_;
  std::unique_ptr<Stream> stream_;
  Callbacks callbacks_;
  protocol::Decoder decoder_;
  protocol::ResponseFields response_fields_;
  std::unordered_map<std::int32_t, Pending> pending_;
  std::set<std::int32_t> expected_;  ///< see expect_response()
  bool has_wrong_ids_ = false;
  std::deque<Outgoing> queued_;      ///< for the next writes
  std::size_t untracked_ = 0;        ///< number of queued entries without done() …
  std::size_t untracked_bytes_ = 0;  ///< … and their bytes
  /// number of requests cancelled since such requests were last removed from the queue
  std::size_t cancelled_ = 0;
  /// the requests of the current write that have callbacks: id, oneway
  std::vector<std::pair<std::int32_t, bool>> writing_;
  bool is_writing_ = false;
  bool draining_ = false;  ///< see drain()
  Millis last_used_;
  Millis last_response_at_;
  std::uint64_t bytes_written_ = 0;  ///< of all writes that have begun
  std::uint64_t progress_ = 0;       ///< bytes_sent() when report_progress() ran last
  std::unique_ptr<Timer> progress_timer_;
  std::uint64_t reads_ = 0, responses_ = 0;
  std::string close_reason_;
};

/// Describes for error messages why a request got no response.
std::string describe(RequestError error, const Connection& connection);

}  // namespace sidestep::producer
