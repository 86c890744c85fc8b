// A message, and the result or the error of its send.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "../protocol/properties.h"
#include "../protocol/responses.h"
#include "../protocol/send_status.h"
#include "../send_types.h"

namespace sidestep::producer {

using protocol::SendStatus;

/// A message to send. Only `topic` and `body` are required [TP-4].
struct Message {
  std::string topic;
  std::string body;                   ///< any bytes
  std::string tags{};                 ///< one tag, by which consumers can filter
  std::vector<std::string> keys{};    ///< search keys; each is one word
  protocol::Properties properties{};  ///< your own; names that servers use internally are refused
  bool wait_store_msg_ok = true;  ///< the broker responds after flushing and replicating as set up
  /// [TP-5] Empty for a new id, or SendError::msg_id to send a message again.
  std::string msg_id{};
};

/// One attempt of the rule, and how it has ended.
struct SendAttempt {
  MessageQueue queue;
  AttemptOutcome outcome = AttemptOutcome::response;  ///< [SL-60]
  std::int32_t code = 0;  ///< the store status of a `response`, or the code of a `broker_error`
  std::optional<protocol::SendResponse> response{};  ///< set if the broker has stored the message
  std::string reason{};                              ///< otherwise why not; safe to print
};

/// [TP-14] A broker has stored the message.
struct SendResult {
  /// Any status but `ok` means that the message is not yet flushed or replicated.
  SendStatus send_status = SendStatus::ok;
  std::string msg_id;  ///< all attempts share it, so that consumers can recognize a duplicate
  MessageQueue message_queue;
  std::int64_t queue_offset = 0;
  std::vector<SendAttempt> attempts;
};

/// [TP-15] Why a send has failed. If there were attempts, the last one gives the cause [SL-32].
enum class SendFailure : std::uint8_t {
  invalid_message,  ///< the text begins with the invalid part
  no_name_server,   ///< no name server has given a valid response in time
  no_route,         ///< the topic is unknown, or lacks a writable queue or the broker's address
  connect_failed,
  timed_out,
  request_failed,  ///< a lost connection, an invalid response, or a local error
  broker_error,    ///< the last attempt has the broker's code
};

/// The name of the enumerator.
inline const char* name_of(SendFailure cause) {
  constexpr std::array kNames{"invalid_message", "no_name_server", "no_route",    "connect_failed",
                              "timed_out",       "request_failed", "broker_error"};
  return kNames.at(static_cast<std::size_t>(cause));
}
using core::operator<<;

/// A send has failed. what() explains why in one line, and is safe to print.
struct SendError : std::runtime_error {
  /// An error without attempts.
  SendError(SendFailure why, const std::string& text) : std::runtime_error(text), cause(why) {}

  SendFailure cause;
  bool may_be_stored = false;  ///< [TP-16] if so, sending the message again may create a duplicate
  std::string msg_id;          ///< empty after `invalid_message`
  std::vector<SendAttempt> attempts;
  /// The kind of Java's exception and its code [SL-32]; unset after `invalid_message`.
  std::optional<core::SendSummary> end;
};

}  // namespace sidestep::producer
