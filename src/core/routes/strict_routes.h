// How `strict` applies new route data.
// Spec: spec/route.md (RT-6, RT-7). Not part of the public interface.
#pragma once

#include <variant>

#include "route.h"

namespace sidestep::core {

/// Converts route data to publish info. The fault is bad_route or too_many_queues, with the path of
/// the part that is wrong.
std::variant<PublishInfo, Fault> build_strict(const RouteData& route);

/// [RT-6] Builds the list, then compares it with the previous one.
Refresh refresh_strict(const KnownRoute& known, const RouteData& route);

}  // namespace sidestep::core
