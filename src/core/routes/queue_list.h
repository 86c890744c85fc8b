// Builds the queue list from route data.
// Spec: spec/route.md (QL). Not part of the public interface.
#pragma once

#include <string>
#include <variant>

#include "route.h"

namespace sidestep::core {

inline constexpr std::int32_t kWritable = 2;  ///< [QL-10] the bit of `perm` for write permission

/// A part of the route data that is wrong.
struct RouteError {
  /// the error that Java throws (null, index or number), or too_many_queues
  FaultKind kind = FaultKind::null;
  std::string path;
  /// the part that Java releases report: `path` for too_many_queues, else empty
  std::string java_part{};
};

using QueueListResult = std::variant<PublishInfo, RouteError>;

/// The source of the list [QL-1] [QL-5] [QL-9].
enum class ListSource : std::uint8_t { order_conf, mapping, queue_datas };
ListSource source_of(const RouteData& route, bool static_topics);

/// Builds the list. If any queue data are writable, `broker_datas` must be set, and each of them
/// must have a name and addresses. `skip_bad_entries`: bad entries of an order configuration are
/// left out; otherwise the first bad entry is an error.
QueueListResult build_list(const RouteData& route, bool static_topics, bool skip_bad_entries);

/// [QL-5] The list of a static topic: the queues of the mapping, sorted by queue id and then by
/// scope.
QueueListResult from_mapping(const RouteData& route);

/// The path of a list element or of its member, such as `queueDatas[1].brokerName`.
std::string path_of(std::string_view list, std::size_t i, std::string_view member = "");

}  // namespace sidestep::core
