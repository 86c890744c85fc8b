// The core's enumerations in words, for the messages of failing tests.
#pragma once

#include <array>
#include <sstream>

#include "core/common/terms.h"

namespace sidestep::proptests {

/// Prints all parts into a string.
std::string text(const auto&... parts) {
  std::ostringstream out;
  ((out << std::boolalpha) << ... << parts);
  return out.str();
}

inline const char* name_of(core::ObservationKind what) {
  constexpr std::array kNames{
      "response",    "broker_error", "connect_refused", "connect_timed_out", "name_not_resolved",
      "send_failed", "undecodable",  "closed_fresh",    "closed_reused",     "silent",
      "no_address",  "no_time",      "bad_argument",    "flow_control",      "interrupted",
      "cancelled",   "handed_off"};
  static_assert(kNames.size() - 1 == static_cast<std::size_t>(core::ObservationKind::handed_off));
  return kNames.at(static_cast<std::size_t>(what));
}

inline const char* name_of(core::Ending ending) {
  constexpr std::array kNames{"stored",       "handed_over",    "client_error",
                              "broker_error", "remoting_error", "call_timeout",
                              "interrupted",  "cancelled",      "unchecked"};
  static_assert(kNames.size() - 1 == static_cast<std::size_t>(core::Ending::unchecked));
  return kNames.at(static_cast<std::size_t>(ending));
}

}  // namespace sidestep::proptests
