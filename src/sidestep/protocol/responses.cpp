#include "protocol/responses.h"

#include "protocol/ext_reader.h"

namespace sidestep::protocol {
namespace {

Error refusal(const Command& response) {
  return {.kind = ErrorKind::refused,
          .part = "code",
          .text = response.remark.value_or(""),
          .code = response.code};
}

ResponseCode store_status(const Command& response) {
  const auto code = static_cast<ResponseCode>(response.code);
  switch (code) {
    case ResponseCode::success:
    case ResponseCode::flush_disk_timeout:
    case ResponseCode::slave_not_available:
    case ResponseCode::flush_slave_timeout: return code;
    default: throw ErrorException(refusal(response));
  }
}

std::string& required(std::optional<std::string>& field, std::string_view name) {
  if (!field) ExtReader::fail_missing(name);
  return *field;
}

SendResponse to_send_response(const Command& response, ResponseFields& fields) {
  return {.status = store_status(response),
          .message_id = std::move(required(fields.message_id, "msgId")),
          .queue_id =
              ExtReader::to_number<std::int32_t>(required(fields.queue_id, "queueId"), "queueId"),
          .queue_offset = ExtReader::to_number<std::int64_t>(
              required(fields.queue_offset, "queueOffset"), "queueOffset"),
          .transaction_id = std::move(fields.transaction_id).value_or(std::string()),
          .region = std::move(fields.region).value_or(std::string()),
          .recall_handle = std::move(fields.recall_handle).value_or(std::string()),
          .trace_on = fields.trace_on != std::string_view("false")};
}

bool is_empty(const RouteData& route) {
  const auto none = [](const auto& datas) { return !datas || datas->empty(); };
  return none(route.queue_datas) && none(route.broker_datas) && !route.order_topic_conf;
}

}  // namespace

/// Without gnu::flatten, GCC does not inline the string comparisons.
[[gnu::flatten]] std::optional<std::string>* ResponseFields::find(std::string_view name) {
  using namespace std::string_view_literals;
  if (name == "msgId"sv) return &message_id;
  if (name == "queueId"sv) return &queue_id;
  if (name == "queueOffset"sv) return &queue_offset;
  if (name == "transactionId"sv) return &transaction_id;
  if (name == "MSG_REGION"sv) return &region;
  if (name == "recallHandle"sv) return &recall_handle;
  return name == "TRACE_ON"sv ? &trace_on : nullptr;
}

ResponseFields ResponseFields::of(const ExtFields& ext) {
  ResponseFields fields;
  for (const auto& [name, value] : ext) {
    if (std::optional<std::string>* field = fields.find(name)) *field = value;
  }
  return fields;
}

Result<SendResponse> read_send_response(const Command& response) {
  return read_send_response(response, ResponseFields::of(response.ext));
}

Result<SendResponse> read_send_response(const Command& response, ResponseFields&& fields) {
  return catch_as_result([&] { return to_send_response(response, fields); });
}

Result<RouteData> read_route_response(const Command& response) {
  if (std::optional<Error> error = error_of(response)) return std::move(*error);
  Result<RouteData> route = read_route(response.body);
  if (route && is_empty(*route))
    return Error{.kind = ErrorKind::missing,
                 .part = "brokerDatas",
                 .text = "the route has neither queues nor brokers"};
  return route;
}

std::optional<Error> error_of(const Command& response) {
  if (static_cast<ResponseCode>(response.code) != ResponseCode::success) return refusal(response);
  return std::nullopt;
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

Command response_to(const Command& request, const RouteData& route, IntegerKeys keys) {
  Command command = response_to(request, ResponseCode::success);
  command.body = write_route(route, keys);
  return command;
}

}  // namespace sidestep::protocol
