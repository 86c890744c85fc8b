// The JSON members of a name server's route response (docs/wire-format.md).
#pragma once

#include "sidestep/route_data.h"
#include "sidestep/support/json/codec.h"

namespace sidestep {

template <>
struct Members<QueueData> {
  template <class V>
  static void list(V& v) {
    v.optional_name("brokerName", &QueueData::broker_name);
    v.required("readQueueNums", &QueueData::read_queue_nums);
    v.required("writeQueueNums", &QueueData::write_queue_nums);
    v.required("perm", &QueueData::perm);
    v.optional("topicSysFlag", &QueueData::topic_sys_flag);
  }
};
template <>
struct Members<BrokerData> {
  template <class V>
  static void list(V& v) {
    v.optional_name("brokerName", &BrokerData::broker_name);
    v.optional("brokerAddrs", &BrokerData::broker_addrs);
  }
};
template <>
struct Members<QueueMapping> {
  template <class V>
  static void list(V& v) {
    v.optional_name("bname", &QueueMapping::bname);
    v.optional_name("scope", &QueueMapping::scope);
    v.required("epoch", &QueueMapping::epoch);
    v.required("totalQueues", &QueueMapping::total_queues);
    v.optional("currIdMap", &QueueMapping::curr_id_map);
  }
};
template <>
struct Members<RouteData> {
  template <class V>
  static void list(V& v) {
    v.optional("orderTopicConf", &RouteData::order_topic_conf);
    v.optional("queueDatas", &RouteData::queue_datas);
    v.optional("brokerDatas", &RouteData::broker_datas);
    v.optional("topicQueueMappingByBroker", &RouteData::topic_queue_mapping);
  }
};

}  // namespace sidestep
