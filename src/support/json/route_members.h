// The members of route data in JSON: in a name server's answer (docs/wire-format.md), and in the
// event `route`.
#pragma once

#include "../../core/event.h"
#include "form.h"

namespace sidestep {

template <>
inline constexpr bool kNullIsAbsent<core::RouteData> = true;
template <>
inline constexpr bool kNullIsAbsent<core::QueueData> = true;
template <>
inline constexpr bool kNullIsAbsent<core::BrokerData> = true;
template <>
inline constexpr bool kNullIsAbsent<core::QueueMapping> = true;

template <>
struct Members<core::QueueData> {
  template <class V>
  static void list(V& v) {
    v.optional_name("brokerName", &core::QueueData::broker_name);
    v.required("readQueueNums", &core::QueueData::read_queue_nums);
    v.required("writeQueueNums", &core::QueueData::write_queue_nums);
    v.required("perm", &core::QueueData::perm);
    v.optional("topicSysFlag", &core::QueueData::topic_sys_flag);
  }
};
template <>
struct Members<core::BrokerData> {
  template <class V>
  static void list(V& v) {
    v.optional_name("brokerName", &core::BrokerData::broker_name);
    v.optional("brokerAddrs", &core::BrokerData::broker_addrs);
  }
};
template <>
struct Members<core::QueueMapping> {
  template <class V>
  static void list(V& v) {
    v.optional_name("bname", &core::QueueMapping::bname);
    v.optional_name("scope", &core::QueueMapping::scope);
    v.required("epoch", &core::QueueMapping::epoch);
    v.required("totalQueues", &core::QueueMapping::total_queues);
    v.optional("currIdMap", &core::QueueMapping::curr_id_map);
  }
};
template <>
struct Members<core::RouteData> {
  template <class V>
  static void list(V& v) {
    v.optional("orderTopicConf", &core::RouteData::order_topic_conf);
    v.optional("queueDatas", &core::RouteData::queue_datas);
    v.optional("brokerDatas", &core::RouteData::broker_datas);
    v.optional("topicQueueMappingByBroker", &core::RouteData::topic_queue_mapping);
  }
};

}  // namespace sidestep
