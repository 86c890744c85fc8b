#include "producer/sends/name_space.h"

#include <algorithm>
#include <string_view>

#include "core/strict/validate.h"

namespace sidestep::producer {

namespace {

bool belongs_to_rocketmq(std::string_view name) {
  const auto is_name = [name](const char* reserved) { return name == reserved; };
  return name.starts_with("rmq_sys_") || name.starts_with("CID_RMQ_SYS_") ||
         name == core::kTemplateTopic || name == "BenchmarkTest" ||
         std::ranges::any_of(core::kForbiddenTopics, is_name);
}

}  // namespace

std::string in_namespace(const std::string& name_space, const std::string& name) {
  if (name_space.empty() || name.empty() || belongs_to_rocketmq(name)) return name;
  const std::string start = name_space + "%";
  for (const char* special : {"%RETRY%", "%DLQ%"}) {
    if (!name.starts_with(special)) continue;
    const std::string group = name.substr(std::string_view(special).size());
    return special + (group.starts_with(start) ? "" : start) + group;
  }
  return name.starts_with(start) ? name : start + name;
}

}  // namespace sidestep::producer
