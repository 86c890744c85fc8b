// The names of the outcomes of attempts and sends, for logs and test failures.
#pragma once

#include <array>
#include <ostream>

#include "core/common/terms.h"

namespace sidestep::core {

/// The name of the enumerator.
inline const char* name_of(ObservationKind what) {
  constexpr std::array kNames{
      "response",    "broker_error", "connect_refused", "connect_timed_out", "name_not_resolved",
      "send_failed", "undecodable",  "closed_fresh",    "closed_reused",     "silent",
      "no_address",  "no_time",      "bad_argument",    "flow_control",      "interrupted",
      "cancelled",   "handed_off"};
  static_assert(kNames.size() - 1 == static_cast<std::size_t>(ObservationKind::handed_off));
  return kNames.at(static_cast<std::size_t>(what));
}

/// The name of the enumerator.
inline const char* name_of(Ending ending) {
  constexpr std::array kNames{"stored",       "handed_over",    "client_error",
                              "broker_error", "remoting_error", "call_timeout",
                              "interrupted",  "cancelled",      "unchecked"};
  static_assert(kNames.size() - 1 == static_cast<std::size_t>(Ending::unchecked));
  return kNames.at(static_cast<std::size_t>(ending));
}

/// Prints name_of(what).
inline std::ostream& operator<<(std::ostream& out, ObservationKind what) {
  return out << name_of(what);
}
/// Prints name_of(ending).
inline std::ostream& operator<<(std::ostream& out, Ending ending) { return out << name_of(ending); }

}  // namespace sidestep::core
