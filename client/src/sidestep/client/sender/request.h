// Step 1 of a send, as pure functions: checks the messages, and turns them into a request.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "send_head.h"
#include "sidestep/client/result.h"
#include "sidestep/client/settings.h"
#include "sidestep/protocol/requests.h"

namespace sidestep::client {

/// [PR-55] [PR-62] How long a send that has this much time left may be held back: two thirds. The
/// rest is for its attempts.
constexpr Duration max_wait(Duration left) { return left / 3 * 2; }
/// The same for something that it can do without, such as a fuller batch or a newer route.
constexpr Duration max_optional_wait(Duration left) { return left / 3; }

/// What the sender is asked to send. The messages and texts must outlive the send.
struct Submission {
  struct Part {
    const Message* message;         ///< with its id
    std::string_view key;           ///< its sharding key, or empty
    bool has_generated_id = false;  ///< which needs no check
    std::string_view properties{};  ///< from check_message(), or empty
  };
  boost::container::small_vector<Part, 1> parts{};  ///< one, unless `is_batch`
  bool is_batch = false;
  std::string compressed{};  ///< if not empty, it replaces the body of the only message
  std::string_view topic{};  ///< with its namespace
  core::strict::Mode mode = core::strict::Mode::sync;
  std::optional<MessageQueue> queue{};  ///< if set, the only queue to try
  std::optional<std::string> key{};     ///< otherwise, if set, the key that chooses the queue
  Time called_at{};
  Duration timeout{};  ///< [PR-1] counts from `called_at`

  Time deadline() const { return called_at + timeout; }
  /// Whether its message has `delay` or `deliver_at`. No valid batch has such a message.
  bool is_timed() const;
};

/// All that the attempts of a send have in common.
struct Request {
  SendFields fields{};
  std::string batch{};  ///< the encoded messages of a batch

  std::string_view body(const Submission& submission) const;
};

/// Returns the request, or an `invalid_message` that names the invalid part. `born`: the time of
/// day in ms since 1970.
std::variant<Request, SendError> make_request(const Submission& submission,
                                              std::int64_t max_message_size, Millis born);

/// Does a part of make_request() in advance, for a submission that is no batch: returns what is
/// wrong with its message apart from the destination, or else its encoded properties.
std::variant<std::string, SendError> check_message(const Submission& submission,
                                                   std::int64_t max_message_size);

/// [PR-46] Returns why brokers would mishandle the message in a batch, if they would.
std::optional<SendError> check_batchable(const Message& message);

/// Whether the message has `delay` or `deliver_at`, so that it can be recalled.
bool has_timed_delivery(const Message& message);
/// Which of the two such a message has.
const char* timed_member(const Message& message);

/// The error `invalid_message`, whose text begins with the invalid part.
SendError invalid(std::string part, const std::string& problem);

/// The error of a send that was cancelled.
SendError cancelled_error();
/// The error of a send whose time is up before it can start.
SendError no_time_error();

}  // namespace sidestep::client
