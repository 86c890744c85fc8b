// What the send vectors call the outcomes of attempts and the results of sends.
#pragma once

#include <map>
#include <string>

#include "core/common/terms.h"

namespace sidestep::testing {

inline const std::map<std::string, core::ObservationKind> kOutcomesByName{
    {"stored", core::ObservationKind::response},
    {"written", core::ObservationKind::handed_off},
    {"error_code", core::ObservationKind::broker_error},
    {"connect_failed", core::ObservationKind::connect_refused},
    {"request_failed", core::ObservationKind::send_failed},
    {"timed_out", core::ObservationKind::silent},
    {"client_error", core::ObservationKind::no_address},
    {"invalid_response", core::ObservationKind::undecodable},
    {"interrupted", core::ObservationKind::interrupted}};

inline const std::map<core::Ending, std::string> kResultNames{
    {core::Ending::stored, "stored"},
    {core::Ending::handed_over, "written"},
    {core::Ending::client_error, "client_error"},
    {core::Ending::broker_error, "broker_error"},
    {core::Ending::remoting_error, "transport_error"},
    {core::Ending::call_timeout, "call_timeout"},
    {core::Ending::unchecked, "unchecked_error"},
    {core::Ending::interrupted, "interrupted"}};

/// Whether Java's result or exception has a code.
inline bool has_code(core::Ending result) {
  using enum core::Ending;
  return result == stored || result == client_error || result == broker_error;
}

}  // namespace sidestep::testing
