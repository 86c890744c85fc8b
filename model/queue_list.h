// Converts route data to a queue list (spec/route.md, QL).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/producer_state.h"

namespace sidestep::model {

/// Bad route data: the error that Java throws, and the part that is wrong.
struct BadRoute {
  core::FaultKind kind;
  std::string part;
};

/// Converts route data to publish info. Throws BadRoute.
PublishInfo to_publish_info(ProducerState& producer, const core::RouteData& route);

/// Adds the queues 0 to count - 1 of a broker to the list. `part` is the part of the route that has
/// the count. Throws BadRoute if the list gets too long [QL-14].
void add_queues(std::vector<core::QueueName>& queues, const std::string& broker, std::int32_t count,
                const std::string& part);

// ---- static_topic.cpp ----
/// Checks what Java stores of a static topic before it builds a list. Throws BadRoute if a mapping
/// has no ids, or if the owner of an id has no name.
void check_owners(const std::map<std::string, core::QueueMapping>& mappings);

/// The publish info of a static topic, with the owners of the queues in `strict`. Throws BadRoute
/// like check_owners(), and if the list gets too long.
PublishInfo from_mappings(const std::map<std::string, core::QueueMapping>& mappings, bool strict);

}  // namespace sidestep::model
