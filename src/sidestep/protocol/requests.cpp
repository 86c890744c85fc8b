#include "sidestep/protocol/requests.h"

#include "sidestep/protocol/codes.h"

namespace sidestep::protocol {
namespace {

std::string boolean(bool value) { return value ? "true" : "false"; }

Command command_of(RequestCode code) { return {.code = static_cast<std::int32_t>(code)}; }

RequestCode code_of(const SendRequest& request) {
  return request.batch ? RequestCode::send_batch_message : RequestCode::send_message_v2;
}

}  // namespace

Command to_command(SendRequest request) {
  Command command = command_of(code_of(request));
  command.ext = {{"a", request.group},
                 {"b", request.topic},
                 {"c", request.default_topic},
                 {"d", std::to_string(request.default_queue_nums)},
                 {"e", std::to_string(request.queue_id)},
                 {"f", std::to_string(request.sys_flag)},
                 {"g", std::to_string(request.born)},
                 {"h", std::to_string(request.flag)},
                 {"i", request.properties},
                 {"j", std::to_string(request.reconsume_times)},
                 {"k", boolean(request.unit_mode)},
                 {"m", boolean(request.batch)}};
  if (request.broker_name) command.ext.emplace("n", *request.broker_name);
  command.body = std::move(request.body);
  return command;
}

Command to_command(const RouteRequest& request) {
  Command command = command_of(RequestCode::get_routeinfo_by_topic);
  command.ext = {{"topic", request.topic}};
  if (request.standard_json) command.ext.emplace("acceptStandardJsonOnly", "true");
  return command;
}

}  // namespace sidestep::protocol
