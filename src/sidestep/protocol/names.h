// Reserved names of properties and topics.
#pragma once

#include <string_view>

namespace sidestep::protocol {

/// Whether servers or consumers set or interpret a property with this name.
bool is_internal_property(std::string_view name);

/// Whether this is the topic of the broker's timer. Brokers and the Java client accept a message to
/// it, which then stops the broker's timed delivery for all clients.
inline bool is_timer_topic(std::string_view topic) { return topic == "rmq_sys_wheel_timer"; }

}  // namespace sidestep::protocol
