// Translates what the producer observed into the rule's terms, and the rule's result into the
// user's.
#pragma once

#include "producer/routes/routes.h"
#include "producer/sends/pending_send.h"

namespace sidestep::producer {

/// Translates a failed connect for the rule.
AttemptOutcome to_outcome(IoError connecting);
/// Translates a failed request for the rule. `fresh`: the connection was opened for this request.
AttemptOutcome to_outcome(RequestError why, bool fresh);

/// The user's error if the send was ended early: by its caller or by a shutdown.
SendError cancelled_error(const PendingSend& send);
/// The user's error if a route query failed.
SendError error_of(RouteQueryFailure why, const NameServerStatus& servers);
/// The user's error if the time ran out before the first attempt.
SendError expired_error(const NameServerStatus& servers);
/// The user's error if there is no message queue to choose from; nullopt if there is one.
std::optional<SendError> error_if_no_queues(const QueuesResult& found,
                                            const NameServerStatus& servers);

/// The user's error for an invalid part of a message or its options. The text begins with the part.
SendError invalid(std::string part, const std::string& problem);
SendError shut_down_error();
SendError no_writable_queue_error();
/// [PR-25] The error of a send that cannot follow its key.
SendError lost_queue_error(const MessageQueue& queue);
/// [PR-67] Adds the remedy to a server's remark, if the remark is a proxy's refusal of a kind of
/// message.
std::string explain_proxy(const std::string& remark);

/// What the text of a send's error is made from.
struct FailureDetails {
  std::map<std::size_t, std::string> attempt_errors;  ///< by the index of the attempt
  std::optional<SendError> route_error;  ///< why there was no queue for the first attempt
};
/// Completes the user's result after the retry loop has ended.
void fill_result(PendingSend& send, const core::SendSummary& finished,
                 const FailureDetails& failures, const Routes& routes);

/// [PR-31] Whether the attempt has failed, although its broker may have the message.
bool may_have_stored(const AttemptRecord& attempt);
/// How many copies of the message its failed attempts may have stored, also in earlier batches.
std::int32_t possible_copies(const PendingSend& send);
/// [PR-48] Whether a broker may have or still get the message if the send is cancelled now.
bool may_be_stored(const PendingSend& send);

}  // namespace sidestep::producer
