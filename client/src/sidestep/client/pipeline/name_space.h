// The prefixes of topics and groups in a namespace.
#pragma once

#include <string>
#include <string_view>

#include "sidestep/validation.h"

namespace sidestep::client {

inline bool belongs_to_rocketmq(std::string_view name) {
  return name.starts_with("rmq_sys_") || name.starts_with("CID_RMQ_SYS_") ||
         name == core::kTemplateTopic || name == "BenchmarkTest" || is_system_topic(name);
}

/// Returns the name that servers know for a topic or a group: `namespace%name`. The Java client
/// builds the same names. RocketMQ's own topics belong to no namespace.
inline std::string in_namespace(const std::string& name_space, const std::string& name) {
  if (name_space.empty() || name.empty() || belongs_to_rocketmq(name)) return name;
  const std::string start = name_space + "%";
  for (const char* special : {"%RETRY%", "%DLQ%"}) {
    if (!name.starts_with(special)) continue;
    const std::string group = name.substr(std::string_view(special).size());
    return special + (group.starts_with(start) ? "" : start) + group;
  }
  return name.starts_with(start) ? name : start + name;
}

}  // namespace sidestep::client
