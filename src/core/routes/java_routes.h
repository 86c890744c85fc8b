// How the Java releases apply new route data.
// Spec: spec/route.md (RT-6 .. RT-13), spec/classic.md (SE-21),
// spec/releases/selection.md (SE-22).
#pragma once

#include <string_view>
#include <variant>

#include "../releases/choices.h"
#include "route.h"

namespace sidestep::core {

/// Converts route data to publish info. The fault is Java's error (null, index or number) without a
/// part, or too_many_queues with the part that is too large.
std::variant<PublishInfo, Fault> build_java(const RouteData& route,
                                            const SelectionChoices& choices);

/// [RT-6] Builds the list only if the route is a change. `from_template`: the route is that of the
/// template topic.
Refresh refresh_java(const KnownRoute& known, const RouteData& route, bool from_template,
                     const SelectionChoices& choices);

/// The result of a search for the write queue number of a broker.
struct WriteQueueNums {
  bool null_error = false;  ///< the search is a null error
  std::int32_t value = -1;  ///< -1: the broker has no queue data
};

/// [SE-21] [SE-22] The write queue number of a broker in this topic.
/// Java: TopicPublishInfo.getQueueIdByBroker; some releases call it getWriteQueueIdByBroker.
WriteQueueNums write_queue_nums_of(const PublishInfo& info, std::string_view broker,
                                   const SelectionChoices& choices);

}  // namespace sidestep::core
