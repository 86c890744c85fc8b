// The limits of a send in `strict`, and what the outcome of an attempt means for the send
// (spec/strict/send.md).
#pragma once

#include <cstdint>
#include <optional>

#include "model/strict/model.h"

namespace sidestep::model::strict {

/// How many attempts may reach a broker.
std::int64_t attempts_allowed(const Begin& begin);
/// The per-attempt timeout in ms.
std::int64_t attempt_timeout_of(const Begin& begin);

LastError error_of(AttemptOutcome what, std::int32_t code);

/// Whether another attempt would not help. `named`: the user named the queue.
bool is_final(AttemptOutcome what, std::int32_t code, bool named);
/// The outcome if the user interrupted or cancelled the send.
std::optional<SendOutcome> outcome_if_aborted(AttemptOutcome what);
/// Whether the broker asks for a new connection.
bool is_go_away(AttemptOutcome what, std::int32_t code);
/// Whether the broker cannot take this message.
bool refuses_message(AttemptOutcome what, std::int32_t code);
/// Whether the route may be out of date, because of the broker's response or because the broker has
/// no address.
bool suggests_stale_route(AttemptOutcome what, std::int32_t code);
/// Whether the broker is overloaded, and the send waits for it.
bool is_throttled(const Begin& begin, AttemptOutcome what, std::int32_t code);
bool is_connect_failure(AttemptOutcome what);
/// Whether the attempt certainly reached no broker, so that it uses up no retry.
bool reached_no_broker(AttemptOutcome what);

}  // namespace sidestep::model::strict
