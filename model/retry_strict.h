// The limits of a send in `strict`, and what an observation of an attempt means for the send
// (spec/strict/send.md).
#pragma once

#include <cstdint>
#include <optional>

#include "core/event.h"

namespace sidestep::model {

/// How many attempts may reach a broker.
std::int64_t attempts_allowed(const core::Begin& begin);
/// The per-attempt timeout in ms.
std::int64_t attempt_timeout_of(const core::Begin& begin);

/// The error with which the send ends if there is no next attempt.
struct LastError {
  core::Ending ending = core::Ending::client_error;
  std::int32_t code = 0;
};
LastError error_of(core::ObservationKind what, std::int32_t code);

/// Whether another attempt would not help. `named`: the user named the queue.
bool is_final(core::ObservationKind what, std::int32_t code, bool named);
/// The ending if the user interrupted or cancelled the send.
std::optional<core::Ending> ending_if_aborted(core::ObservationKind what);
/// Whether the broker asks for a new connection.
bool is_go_away(core::ObservationKind what, std::int32_t code);
/// Whether the broker can't take this message.
bool refuses_message(core::ObservationKind what, std::int32_t code);
/// Whether the route may be out of date, because of the broker's answer or because the broker has
/// no address.
bool suggests_stale_route(core::ObservationKind what, std::int32_t code);
/// Whether the attempt certainly reached no broker, so that it uses up no retry.
bool reached_no_broker(core::ObservationKind what);

}  // namespace sidestep::model
