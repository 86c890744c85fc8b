#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include "protocol/codes.h"
#include "protocol/json_body.h"
#include "protocol/requests.h"

namespace sidestep::protocol {
namespace {

struct ProducerData {
  std::string group_name;
};
struct HeartbeatData {
  Heartbeat request;
  std::vector<ProducerData> producers;
};

}  // namespace
}  // namespace sidestep::protocol

namespace sidestep {

template <>
struct Members<protocol::ProducerData> {
  template <class V>
  static void list(V& v) {
    v.required("groupName", &protocol::ProducerData::group_name);
  }
};
template <>
struct Members<protocol::HeartbeatData> {
  template <class V>
  static void list(V& v) {
    v.required("clientID", [](auto& data) -> auto& { return data.request.client_id; });
    v.optional("producerDataSet", &protocol::HeartbeatData::producers);
    v.optional("heartbeatFingerprint",
               [](auto& data) -> auto& { return data.request.fingerprint; });
    v.optional("withoutSub", [](auto& data) -> auto& { return data.request.without_sub; });
  }
};

}  // namespace sidestep

namespace sidestep::protocol {

Command to_command(const Heartbeat& request) {
  json::array groups;
  for (const std::string& group : request.producer_groups)
    groups.push_back(json::object{{"groupName", group}});
  json::object body{{"clientID", request.client_id},
                    {"consumerDataSet", json::array{}},
                    {"producerDataSet", std::move(groups)}};
  if (request.fingerprint) body["heartbeatFingerprint"] = *request.fingerprint;
  if (request.without_sub) body["withoutSub"] = *request.without_sub;
  Command command{.code = static_cast<std::int32_t>(RequestCode::heart_beat)};
  command.body = json::serialize(body);
  return command;
}

Result<Heartbeat> read_heartbeat(const Command& command) {
  return catch_json_errors([&] {
    auto data = read_json_body<HeartbeatData>(command.body);
    for (ProducerData& producer : data.producers)
      data.request.producer_groups.push_back(std::move(producer.group_name));
    return std::move(data.request);
  });
}

}  // namespace sidestep::protocol
