// Reserved names of properties and topics, and namespace prefixes for topics and groups.
#pragma once

#include <string>
#include <string_view>

namespace sidestep::protocol {

/// Whether servers or consumers set or interpret a property with this name.
bool is_internal_property(std::string_view name);

/// Whether this is the topic of the broker's timer. Brokers and the Java client accept a message to
/// it, which then stops the broker's timed delivery for all clients.
inline bool is_timer_topic(std::string_view topic) { return topic == "rmq_sys_wheel_timer"; }

/// Returns the name that servers know for a topic or a group: `namespace%name`. The Java client
/// builds the same names. RocketMQ's own topics belong to no namespace.
std::string in_namespace(const std::string& name_space, const std::string& name);

}  // namespace sidestep::protocol
