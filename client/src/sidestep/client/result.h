// The result of a send.
#pragma once

#include <boost/system/error_code.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include <sidestep/enum_names.h>
#include <sidestep/protocol/send_status.h>
#include "message.h"

namespace sidestep::client {

using core::AttemptOutcome;
using core::name_of;
using core::operator<<;
using protocol::name_of;
using protocol::SendStatus;

/// Why a send failed. It converts to an error code: `error == SendErrorKind::queue_full`.
enum class SendErrorKind : std::uint8_t {
  not_started = 1,
  shut_down,
  invalid_message,  ///< the message or an option is invalid: the text begins with `part`
  queue_full,       ///< the queue was full, and the message was not sent
  no_name_server,   ///< no name server gave a usable response
  no_route,         ///< the topic is unknown, or has no writable message queue
  bad_route,        ///< the name server's route data is invalid: see `part`
  broker_error,     ///< the broker responded with an error: see `code`
  connect_failed,
  no_response,      ///< no broker responded within the timeout
  connection_lost,  ///< the connection was closed, or the response was invalid
  no_address,       ///< no route has a valid address for the broker's master
  expired_unsent,   ///< the send timed out while it waited in the producer
  cancelled,        ///< the caller cancelled the send, or a shutdown reached its limit
  forked,           ///< this is a child process of the one that created the producer
};

/// The name of the enumerator.
const char* name_of(SendErrorKind kind);

/// [PR-117] The category of the error codes of sends. Its name is "sidestep.send".
const boost::system::error_category& send_category();
/// The code of `kind` in send_category(). The exception is `cancelled`, whose code is
/// `boost::asio::error::operation_aborted`.
boost::system::error_code make_error_code(SendErrorKind kind);

/// The error of a failed send. SendResult::may_be_stored says whether a resend risks a duplicate.
struct SendError {
  SendErrorKind kind = SendErrorKind::cancelled;
  std::int32_t code = 0;  ///< for `broker_error` the response code, as PR-74 maps it
  std::string part{};     ///< the invalid part: `topic`, `properties.KEYS`, `brokerDatas[0]`
  std::string text{};     ///< a human-readable line that is safe to print [PR-54]
};

/// What happened in one attempt. All times count from the call.
struct AttemptRecord {
  MessageQueue queue;
  milliseconds started{};
  milliseconds ended{};
  /// How the attempt ended. If the send ended first: `cancelled` if the send was cancelled or an
  /// earlier attempt was confirmed, and otherwise `timed_out`.
  AttemptOutcome outcome = AttemptOutcome::timed_out;
  std::int32_t code = 0;  ///< the broker's response code, or the one that it counts as [PR-74]
};

/// Without an `error`, the broker has stored the message. For a oneway send, the request was only
/// handed to the socket.
struct SendResult {
  std::optional<SendError> error{};
  /// After an error: an attempt reached a broker and got no valid response, or code 1 (system
  /// error), so a resend may create a duplicate [PR-31]. For a timed message, see also [PR-155].
  bool may_be_stored = false;
  /// After an error: the message of the call, or those of its batch, for another send. They keep
  /// their ids, so that consumers can deduplicate [PR-68].
  std::vector<Message> messages{};

  SendStatus status = SendStatus::ok;
  std::string message_id{};         ///< Message::id, or the one that the producer generated
  std::string offset_message_id{};  ///< the id that the broker generated; empty for a oneway send
  MessageQueue queue{};             ///< where the message is stored
  std::int64_t queue_offset = 0;
  std::string transaction_id{};
  std::string region{};

  /// With timed delivery, another client can use this handle to recall the message from a broker of
  /// version 5.3 or later; this library cannot. It names only the confirmed copy. If `attempts` has
  /// several entries, another one may have stored the message, too, and a recall misses that copy
  /// [PR-113].
  std::string recall_handle{};

  /// The first ten attempts, the latest ten, and each that may have stored the message, in the
  /// order of their starts [PR-154]. With `linger`, those of each batch that had the message,
  /// unless the send ended before its batch.
  std::vector<AttemptRecord> attempts{};
  milliseconds duration{};  ///< from the call to the result
  /// Whether the send succeeded, with any store status.
  bool ok() const { return !error; }
};

/// The result of Producer::queues().
struct QueuesResult {
  std::optional<SendError> error{};    ///< why the topic has no writable queue
  std::vector<MessageQueue> queues{};  ///< not empty, unless there is an error
};

}  // namespace sidestep::client

/// @cond
template <>
struct boost::system::is_error_code_enum<sidestep::client::SendErrorKind> : std::true_type {};
template <>
struct std::is_error_code_enum<sidestep::client::SendErrorKind> : std::true_type {};
/// @endcond
