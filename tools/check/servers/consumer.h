// What a consumer would get of a message that a broker has stored. Spec: spec/check.md, DL-19.
#pragma once

#include "tools/check/record.h"
#include "tools/test_cluster/send_rules.h"

namespace sidestep::check {

struct Arrival {
  std::string body;  ///< decompressed; empty if that fails
  std::string id;    ///< the client's message id; may be empty
  Labels labels{};
  std::string damage{};  ///< as in Attempt
};

/// Whether RocketMQ has a meaning for this name, so that the property is not a user's own.
bool is_system_property(std::string_view name);

/// Sets the body, or else the damage.
void set_body(Arrival& arrival, protocol::Result<std::string> decompressed);

/// The messages of a request in the remoting protocol.
std::vector<Arrival> arrivals_of(const test_cluster::AcceptedSend& send, bool is_over_ipv6);

}  // namespace sidestep::check
