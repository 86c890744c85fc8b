// The queue list of a static topic (spec/route.md, QL-5 to QL-8 and QL-16).
#include <algorithm>

#include "model/queue_list.h"

namespace sidestep::model {
namespace {

using core::FaultKind;
using core::QueueMapping;
using core::QueueName;

/// The name of the mock broker that has the queues of a scope.
std::string mock_broker(const std::string& scope) {
  return scope == "__global__" ? "__syslo__global__" : "__syslo__" + scope;
}

/// One scope of a static topic.
struct StaticTopicScope {
  std::int32_t total = 0;
  std::string largest;                         ///< the broker whose mapping has the largest total
  std::map<std::int32_t, std::string> owners;  ///< by queue id: the broker whose mapping owns it
};

/// Groups the mappings by scope. Throws BadRoute if a part is missing.
std::map<std::string, StaticTopicScope> read_scopes(
    const std::map<std::string, QueueMapping>& mappings, bool strict) {
  std::map<std::string, StaticTopicScope> scopes;
  for (const auto& [broker, mapping] : mappings) {
    const std::string member = "topicQueueMappingByBroker." + broker;
    if (!mapping.scope && strict) throw BadRoute{FaultKind::null, member + ".scope"};
    if (!mapping.scope) continue;
    if (!mapping.curr_id_map) throw BadRoute{FaultKind::null, member + ".currIdMap"};
    if (!mapping.bname && strict) throw BadRoute{FaultKind::null, member + ".bname"};
    StaticTopicScope& scope = scopes[*mapping.scope];
    if (mapping.epoch >= -1 && mapping.total_queues > scope.total) {
      scope.total = mapping.total_queues;
      scope.largest = broker;
    }
    for (const auto& [global_id, local_id] : *mapping.curr_id_map) {
      const auto known = scope.owners.find(global_id);
      const bool newest =
          known == scope.owners.end() || mappings.at(known->second).epoch <= mapping.epoch;
      if (newest) scope.owners[global_id] = broker;
    }
  }
  return scopes;
}

/// Throws BadRoute unless the owner of each id has a name.
void require_owner_names(const std::map<std::string, QueueMapping>& mappings,
                         const StaticTopicScope& scope) {
  for (const auto& [id, owner] : scope.owners) {
    if (0 <= id && id < scope.total && !mappings.at(owner).bname)
      throw BadRoute{FaultKind::null, "topicQueueMappingByBroker." + owner + ".bname"};
  }
}

}  // namespace

void check_owners(const std::map<std::string, QueueMapping>& mappings) {
  for (const auto& [name, scope] : read_scopes(mappings, false))
    require_owner_names(mappings, scope);
}

PublishInfo from_mappings(const std::map<std::string, QueueMapping>& mappings, bool strict) {
  PublishInfo info;
  const auto scopes = read_scopes(mappings, strict);
  for (const auto& [name, scope] : scopes) require_owner_names(mappings, scope);
  for (const auto& [name, scope] : scopes) {
    add_queues(info.queues, mock_broker(name), scope.total,
               "topicQueueMappingByBroker." + scope.largest + ".totalQueues");
    for (const auto& [id, broker] : scope.owners) {
      // [QL-16]
      if (strict && 0 <= id && id < scope.total)
        info.owners[{mock_broker(name), id}] = *mappings.at(broker).bname;
    }
  }
  std::stable_sort(info.queues.begin(), info.queues.end(),
                   [](const QueueName& a, const QueueName& b) { return a.id < b.id; });
  return info;
}

std::string owner_of(const PublishInfo& info, const QueueName& queue) {
  const auto owner = info.owners.find(queue);
  return owner == info.owners.end() ? queue.broker : owner->second;
}

std::string owner_of(const ProducerState& producer, const std::string& topic,
                     const QueueName& queue) {
  const auto known = producer.topics.find(topic);
  return known == producer.topics.end() ? queue.broker : owner_of(*known->second.info, queue);
}

}  // namespace sidestep::model
