// Which calls a real proxy 5.5.1 refuses. These functions throw test_cluster::Refusal.
#pragma once

#include "tools/check/servers/consumer.h"

namespace sidestep::check {

/// The value of the header x-mq-client-id, which each call needs.
void accept_client_id(const std::string& id);
/// Returns the topic of a QueryRouteRequest.
std::string accept_route_query(const std::string& request);

struct AcceptedMessages {
  std::string topic;
  std::vector<Arrival> arrivals{};
};
/// Reads a SendMessageRequest.
AcceptedMessages accept_messages(const std::string& request);

}  // namespace sidestep::check
