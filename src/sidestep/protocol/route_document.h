// Converts the body of a route response to route data. docs/wire-format.md
// describes the format.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "../route_data.h"
#include "error.h"

namespace sidestep::protocol {

/// The largest document that read_route() accepts, in bytes. It has room for more than
/// 10,000 brokers. Reading a document takes many times its size in memory, so a larger one could
/// harm the client.
inline constexpr std::size_t kRouteLimit = 4194304;
/// The longest name of a broker, in bytes. Each message queue of a topic repeats the name
/// of its broker.
inline constexpr std::size_t kNameLimit = 255;

/// Accepts quoted and bare broker ids, ignores unknown members, and treats null as absent. Whether
/// the data give a queue list is left to to_publish_info(). Errors: `not_json` (also for an empty
/// or incomplete document), `missing`, `wrong_type`, `illegal`, `out_of_range` (also for a document
/// or a name above its limit). Each error names the place: `queueDatas[0].perm`.
Result<RouteData> read_route(std::string_view document);

}  // namespace sidestep::protocol
