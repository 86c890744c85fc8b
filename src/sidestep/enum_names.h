// The names of the outcomes of route queries, attempts and sends, for logs and test failures.
#pragma once

#include <array>
#include <ostream>

#include "core/common/outcomes.h"

namespace sidestep::core {

/// The name of the enumerator.
inline const char* name_of(AttemptOutcome what) {
  constexpr std::array kNames{
      "response",          "broker_error", "connect_refused", "connect_timed_out",
      "name_not_resolved", "send_failed",  "undecodable",     "closed_fresh",
      "closed_reused",     "timed_out",    "no_address",      "bad_argument",
      "flow_control",      "interrupted",  "cancelled",       "written"};
  static_assert(kNames.size() - 1 == static_cast<std::size_t>(AttemptOutcome::written));
  return kNames.at(static_cast<std::size_t>(what));
}

/// The name of the enumerator.
inline const char* name_of(SendOutcome outcome) {
  constexpr std::array kNames{"stored",       "written",        "client_error",
                              "broker_error", "remoting_error", "call_timeout",
                              "interrupted",  "cancelled",      "unchecked"};
  static_assert(kNames.size() - 1 == static_cast<std::size_t>(SendOutcome::unchecked));
  return kNames.at(static_cast<std::size_t>(outcome));
}

/// The name of the enumerator.
inline const char* name_of(RouteQueryFailure failure) {
  constexpr std::array kNames{"unknown_topic", "no_name_server", "connect_failed", "timed_out",
                              "bad_response"};
  static_assert(kNames.size() - 1 == static_cast<std::size_t>(RouteQueryFailure::bad_response));
  return kNames.at(static_cast<std::size_t>(failure));
}

/// Prints name_of(value), for these enumerators and those of the producer.
template <class Enum>
  requires std::is_enum_v<Enum> && requires(Enum value) { name_of(value); }
std::ostream& operator<<(std::ostream& out, Enum value) {
  return out << name_of(value);
}

}  // namespace sidestep::core
