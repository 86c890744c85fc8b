// Which sends a real broker refuses. Where the releases 4.9.7 and 5.5.1 disagree, a send is
// accepted.
#pragma once

#include <stdexcept>

#include "tools/test_cluster/request_reader.h"

namespace sidestep::test_cluster {

/// A server refuses a request with this code of its protocol. The text names the offending field.
struct Refusal : std::runtime_error {
  Refusal(std::int32_t response_code, const std::string& reason)
      : std::runtime_error(reason), code(response_code) {}
  std::int32_t code;
};

struct AcceptedSend {
  protocol::SendRequest request;
  std::vector<protocol::BatchMessage> batch{};  ///< its messages, if the request is a batch
};

/// Throws Refusal.
AcceptedSend accept_send(const protocol::Command& command);

/// The properties as a broker reads them: unlike read_properties(), it skips a malformed entry.
protocol::Properties stored_properties(std::string_view text);

/// The property DELAY, or 0 without it. Throws Refusal if it is not a number.
std::int32_t delay_level(std::string_view properties);

}  // namespace sidestep::test_cluster
