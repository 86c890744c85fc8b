// Names within a namespace, which separates the topics and groups of several users of one cluster.
#pragma once

#include <string>

namespace sidestep::producer {

/// Returns the name that servers know for a topic or a group: `namespace%name`. The Java client
/// builds the same names. RocketMQ's own topics belong to no namespace. [PR-35]
std::string in_namespace(const std::string& name_space, const std::string& name);

}  // namespace sidestep::producer
