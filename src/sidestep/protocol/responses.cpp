#include "sidestep/protocol/responses.h"

#include "sidestep/protocol/ext_fields.h"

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
  if (!field) fail_missing_field(name);
  return *field;
}

SendResponse to_send_response(const Command& response, ResponseFields& fields) {
  return {
      .status = store_status(response),
      .message_id = std::move(required(fields.message_id, "msgId")),
      .queue_id = field_to_integer<std::int32_t>(required(fields.queue_id, "queueId"), "queueId"),
      .queue_offset = field_to_integer<std::int64_t>(required(fields.queue_offset, "queueOffset"),
                                                     "queueOffset"),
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

}  // namespace sidestep::protocol
