// The limits of a send in `strict`, and what an observation of an attempt means for the send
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

LastError error_of(ObservationKind what, std::int32_t code);

/// Whether another attempt would not help. `named`: the user named the queue.
bool is_final(ObservationKind what, std::int32_t code, bool named);
/// The ending if the user interrupted or cancelled the send.
std::optional<Ending> ending_if_aborted(ObservationKind what);
/// Whether the broker asks for a new connection.
bool is_go_away(ObservationKind what, std::int32_t code);
/// Whether the broker cannot take this message.
bool refuses_message(ObservationKind what, std::int32_t code);
/// Whether the route may be out of date, because of the broker's response or because the broker has
/// no address.
bool suggests_stale_route(ObservationKind what, std::int32_t code);
/// Whether the broker has no room now, and the send waits for it.
bool is_throttled(const Begin& begin, ObservationKind what, std::int32_t code);
bool is_connect_failure(ObservationKind what);
/// Whether the attempt certainly reached no broker, so that it uses up no retry.
bool reached_no_broker(ObservationKind what);

}  // namespace sidestep::model::strict
