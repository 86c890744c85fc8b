// The result of a send.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "../core/declarations.h"

namespace sidestep::producer {

using core::Millis;

/// How safely the message is stored; the numbers are the broker's codes.
enum class SendStatus : std::int32_t {
  ok = 0,
  flush_disk_timeout = 10,
  slave_not_available = 11,
  flush_slave_timeout = 12
};

enum class SendErrorKind : std::uint8_t {
  not_started,
  shut_down,
  invalid_message,  ///< the message or an option is invalid: the text begins with `part`
  refused_by_hook,  ///< Settings::validate refused the message
  /// the producer had no room for the send, and has not sent it: see Settings::wait_for_room
  too_much_in_flight,
  no_name_server,  ///< no name server is set, or none gave a usable answer
  no_route,        ///< the topic is unknown, or has no writable message queue
  bad_route,       ///< the name server's route data is invalid: see `part`
  broker_error,    ///< the broker answered with an error: see `code`
  connect_failed,
  no_answer,        ///< no broker answered within the timeout
  connection_lost,  ///< the connection was closed, or the answer was invalid
  no_address,       ///< no route has a valid address for the broker's master
  timed_out,        ///< the send reached its timeout before its first attempt
  cancelled,        ///< the caller cancelled the send, or a shutdown reached its limit
  forked,           ///< this is a child process of the one that created the producer
  out_of_memory,    ///< the producer ran out of memory, and gave up all sends
};

/// The name of a kind: `no_route`.
const char* text(SendErrorKind kind);

/// Says how an attempt ended: AttemptRecord::what.
const char* text(core::ObservationKind what);

struct SendError {
  SendErrorKind kind = SendErrorKind::cancelled;
  std::int32_t code = 0;  ///< for `broker_error` the broker's response code
  std::string part{};     ///< the invalid part: `topic`, `properties.KEYS`, `brokerDatas[0]`
  std::string text{};     ///< describes the error for people; one line, safe to print [PR-54]
};

/// What happened in one attempt. All times are in ms since the call.
struct AttemptRecord {
  core::QueueName queue;
  Millis started = 0;
  std::optional<Millis> connected{};  ///< absent if there was no connection
  /// when the request was handed to the socket; absent if it never was
  std::optional<Millis> sent{};
  Millis ended = 0;
  /// how it ended; if the send ended first, `silent`, or `cancelled` before its limit
  core::ObservationKind what = core::ObservationKind::silent;
  std::int32_t code = 0;  ///< the broker's response code
};

/// Where the time of a send went, in ms. Attempts may overlap, and the time of each one counts.
/// Pauses between attempts have no member.
struct TimeSpent {
  Millis total = 0;
  /// waiting for the topic's route, before the first attempt or between two
  Millis looking_up = 0;
  Millis connecting = 0;
  Millis in_flight = 0;  ///< from handing the request to the socket until the attempt ended
};

/// Without an `error`, the broker has stored the message. For a oneway send, the request was only
/// handed to the socket.
struct SendResult {
  std::optional<SendError> error{};
  /// with an error: an attempt reached a broker and got no valid answer, so the message may be
  /// stored [PR-31]
  bool may_be_stored = false;
  SendStatus status = SendStatus::ok;
  std::string message_id{};         ///< the unique id that the producer generated
  std::string offset_message_id{};  ///< the id that the broker generated; empty for a oneway send
  core::QueueName queue{};          ///< where the message is stored
  std::int64_t queue_offset = 0;
  std::string transaction_id{};
  std::string region{};
  /// with timed delivery: a broker from 5.3 on takes the message back if it gets this handle
  std::string recall_handle{};
  std::vector<AttemptRecord> attempts{};
  TimeSpent time{};
  bool ok() const { return !error; }
};

}  // namespace sidestep::producer
