// Translates what the producer observed into the rule's terms, and the rule's result into the
// user's.
#pragma once

#include "producer/routes/routes.h"
#include "producer/sends/send.h"

namespace sidestep::producer {

/// Translates a failed connect for the rule.
ObservationKind seen(IoError connecting);
/// Translates a failed request for the rule. `fresh`: the connection was opened for this request.
ObservationKind seen(RequestError why, bool fresh);

/// The user's error if the send was ended early: by its caller or by a shutdown.
SendError cancelled(bool by_caller, bool may_be_stored);
/// The user's error if a route query failed.
SendError error_of(RouteQueryFailure why, const NameServerStatus& asked);
/// The user's error if there is no message queue to choose from; nullopt if there is one. `found`
/// is nullptr if the route query took too long.
std::optional<SendError> no_queues(const QueuesResult* found, const NameServerStatus& asked);

/// The user's error for an invalid part of a message or its options. The text begins with the part.
SendError invalid(std::string part, const std::string& complaint);
SendError shut_down_error();
SendError nothing_to_write_to();
/// [PR-67] Adds the remedy to a server's remark, if the remark is a proxy's refusal of a kind of
/// message.
std::string explain_proxy(const std::string& remark);

/// Why a send must not begin: the producer does not run, or the message is invalid.
std::optional<SendError> refusal_of(const Send& send);
/// Completes the user's result after the rule has finished the send.
void settle(Send& send, const core::SendEnd& finished, const Routes& routes);

/// [PR-31] Whether the attempt has failed, although its broker may have the
/// message.
bool may_have_stored(const AttemptRecord& attempt);
/// How many copies of the message its failed attempts may have stored, also in earlier batches.
std::int32_t possible_copies(const Send& send);

}  // namespace sidestep::producer
