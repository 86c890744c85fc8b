#include "tools/test_cluster/response_writer.h"

#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

namespace sidestep::test_cluster {

using namespace protocol;

namespace {

namespace json = boost::json;

constexpr const char* kClusterName = "DefaultCluster";

/// An object's members: each has a name, and its value as JSON text.
using MemberTexts = std::vector<std::pair<std::string, std::string>>;

std::string in_quotes(std::string_view text) {
  return json::serialize(json::string(text.data(), text.size()));
}

std::string object(const MemberTexts& members, IntegerKeys keys = IntegerKeys::quoted) {
  std::string all;
  for (const auto& [name, value] : members) {
    if (!all.empty()) all += ',';
    all += (keys == IntegerKeys::bare ? name : in_quotes(name)) + ":" + value;
  }
  return "{" + all + "}";
}

void add(MemberTexts& members, const char* name, const std::optional<std::string>& text) {
  if (text) members.emplace_back(name, in_quotes(*text));
}

std::string write(const QueueData& data) {
  MemberTexts members;
  add(members, "brokerName", data.broker_name);
  members.emplace_back("perm", std::to_string(data.perm));
  members.emplace_back("readQueueNums", std::to_string(data.read_queue_nums));
  members.emplace_back("topicSysFlag", std::to_string(data.topic_sys_flag));
  members.emplace_back("writeQueueNums", std::to_string(data.write_queue_nums));
  return object(members);
}

std::string write(const BrokerData& data, IntegerKeys keys, ServerSeries series) {
  MemberTexts members;
  if (data.broker_addrs) {
    MemberTexts addresses;
    for (const auto& [id, address] : *data.broker_addrs)
      addresses.emplace_back(std::to_string(id), address ? in_quotes(*address) : "null");
    members.emplace_back("brokerAddrs", object(addresses, keys));
  }
  add(members, "brokerName", data.broker_name);
  // the Rust client rejects a route without this member and the next one
  members.emplace_back("cluster", in_quotes(kClusterName));
  if (series == ServerSeries::v5) members.emplace_back("enableActingMaster", "false");
  return object(members);
}

std::string write(const QueueMapping& mapping, IntegerKeys keys) {
  MemberTexts members;
  add(members, "bname", mapping.bname);
  add(members, "scope", mapping.scope);
  members.emplace_back("epoch", std::to_string(mapping.epoch));
  members.emplace_back("totalQueues", std::to_string(mapping.total_queues));
  if (mapping.curr_id_map) {
    MemberTexts ids;
    for (const auto& [global, local] : *mapping.curr_id_map)
      ids.emplace_back(std::to_string(global), std::to_string(local));
    members.emplace_back("currIdMap", object(ids, keys));
  }
  return object(members);
}

template <class Element, class Write>
std::string array(const std::vector<Element>& elements, Write write_one) {
  std::string all;
  for (const Element& element : elements) {
    if (!all.empty()) all += ',';
    all += write_one(element);
  }
  return "[" + all + "]";
}

}  // namespace

std::string write_route(const RouteData& route, IntegerKeys keys, ServerSeries series) {
  MemberTexts members;
  if (route.broker_datas)
    members.emplace_back("brokerDatas", array(*route.broker_datas, [=](const BrokerData& data) {
                           return write(data, keys, series);
                         }));
  members.emplace_back("filterServerTable", "{}");
  add(members, "orderTopicConf", route.order_topic_conf);
  if (route.queue_datas)
    members.emplace_back(
        "queueDatas", array(*route.queue_datas, [](const QueueData& data) { return write(data); }));
  if (route.topic_queue_mapping) {
    MemberTexts mappings;
    for (const auto& [broker, mapping] : *route.topic_queue_mapping)
      mappings.emplace_back(broker, write(mapping, keys));
    members.emplace_back("topicQueueMappingByBroker", object(mappings));
  }
  return object(members);
}

std::string write_cluster(const std::vector<BrokerData>& brokers, ServerSeries series) {
  MemberTexts by_name;
  for (const BrokerData& data : brokers)
    by_name.emplace_back(data.broker_name.value_or(""), write(data, IntegerKeys::bare, series));
  const std::string names = array(by_name, [](const auto& one) { return in_quotes(one.first); });
  return object({{"brokerAddrTable", object(by_name)},
                 {"clusterAddrTable", object({{kClusterName, names}})}});
}

Command response_to(const Command& request, ResponseCode code, std::string remark) {
  Command response{.form = request.form,
                   .code = static_cast<std::int32_t>(code),
                   .opaque = request.opaque,
                   .response = true};
  if (!remark.empty()) response.remark = std::move(remark);
  return response;
}

Command response_to(const Command& request, const SendResponse& response) {
  Command command = response_to(request, response.status);
  command.ext = {{"msgId", response.message_id},
                 {"queueId", std::to_string(response.queue_id)},
                 {"queueOffset", std::to_string(response.queue_offset)},
                 {"TRACE_ON", response.trace_on ? "true" : "false"}};
  if (!response.transaction_id.empty())
    command.ext.emplace("transactionId", response.transaction_id);
  if (!response.region.empty()) command.ext.emplace("MSG_REGION", response.region);
  if (!response.recall_handle.empty()) command.ext.emplace("recallHandle", response.recall_handle);
  return command;
}

Command response_to(const Command& request, const RouteData& route, IntegerKeys keys,
                    ServerSeries series) {
  Command command = response_to(request, ResponseCode::success);
  command.body = write_route(route, keys, series);
  return command;
}

}  // namespace sidestep::test_cluster
