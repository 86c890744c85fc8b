// Reserved property names, and namespace prefixes for topics and groups.
#pragma once

#include <string>
#include <string_view>

namespace sidestep::protocol {

/// [PR-44] Whether servers or consumers set or interpret a property with this name.
bool is_internal_property(std::string_view name);

/// Returns the name that servers know for a topic or a group: `namespace%name`. The Java client
/// builds the same names. RocketMQ's own topics belong to no namespace. [PR-35]
std::string in_namespace(const std::string& name_space, const std::string& name);

}  // namespace sidestep::protocol
