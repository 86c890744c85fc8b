// What the send vectors call the outcomes of attempts and the results of sends.
#pragma once

#include <map>
#include <string>

#include "sidestep/core/common/outcomes.h"

namespace sidestep::testing::vectors {

inline const std::map<std::string, core::AttemptOutcome> kOutcomesByName{
    {"stored", core::AttemptOutcome::response},
    {"written", core::AttemptOutcome::written},
    {"error_code", core::AttemptOutcome::broker_error},
    {"connect_failed", core::AttemptOutcome::connect_refused},
    {"request_failed", core::AttemptOutcome::send_failed},
    {"timed_out", core::AttemptOutcome::timed_out},
    {"client_error", core::AttemptOutcome::no_address},
    {"invalid_response", core::AttemptOutcome::undecodable},
    {"interrupted", core::AttemptOutcome::interrupted}};

inline const std::map<core::SendOutcome, std::string> kResultNames{
    {core::SendOutcome::stored, "stored"},
    {core::SendOutcome::written, "written"},
    {core::SendOutcome::client_error, "client_error"},
    {core::SendOutcome::broker_error, "broker_error"},
    {core::SendOutcome::remoting_error, "transport_error"},
    {core::SendOutcome::call_timeout, "call_timeout"},
    {core::SendOutcome::unchecked, "unchecked_error"},
    {core::SendOutcome::interrupted, "interrupted"}};

/// Whether Java's result or exception has a code.
inline bool has_code(core::SendOutcome result) {
  using enum core::SendOutcome;
  return result == stored || result == client_error || result == broker_error;
}

}  // namespace sidestep::testing::vectors
