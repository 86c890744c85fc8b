// The requests with which a producer registers with a broker, and leaves it. docs/wire-format.md
// describes them. The sender sets the header's own fields.
#pragma once

#include <boost/json/serialize.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sidestep/protocol/codes.h"
#include "sidestep/protocol/command.h"

namespace sidestep::client {

/// The body is JSON, with an empty list of consumers.
struct Heartbeat {
  std::string client_id;
  std::vector<std::string> producer_groups;
};

inline protocol::Command to_command(const Heartbeat& request) {
  boost::json::array groups;
  for (const std::string& group : request.producer_groups)
    groups.push_back(boost::json::object{{"groupName", group}});
  const boost::json::object body{{"clientID", request.client_id},
                                 {"consumerDataSet", boost::json::array{}},
                                 {"producerDataSet", std::move(groups)}};
  return {.code = to_int(protocol::RequestCode::heart_beat), .body = boost::json::serialize(body)};
}

struct UnregisterRequest {
  std::string client_id{};
  std::optional<std::string> producer_group{};
};

inline protocol::Command to_command(const UnregisterRequest& request) {
  protocol::Command command{.code = to_int(protocol::RequestCode::unregister_client),
                            .ext = {{"clientID", request.client_id}}};
  if (request.producer_group) command.ext.emplace("producerGroup", *request.producer_group);
  return command;
}

}  // namespace sidestep::client
