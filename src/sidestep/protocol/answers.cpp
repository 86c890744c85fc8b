#include "protocol/answers.h"

#include "protocol/ext_reader.h"

namespace sidestep::protocol {
namespace {

Error refusal(const Command& answer) {
  return {.kind = ErrorKind::refused,
          .part = "code",
          .text = answer.remark.value_or(""),
          .code = answer.code};
}

ResponseCode store_status(const Command& answer) {
  const auto code = static_cast<ResponseCode>(answer.code);
  switch (code) {
    case ResponseCode::success:
    case ResponseCode::flush_disk_timeout:
    case ResponseCode::slave_not_available:
    case ResponseCode::flush_slave_timeout: return code;
    default: throw ErrorException(refusal(answer));
  }
}

std::string& required(std::optional<std::string>& field, std::string_view name) {
  if (!field) ExtReader::fail_missing(name);
  return *field;
}

SendAnswer send_answer(const Command& answer, AnswerFields& fields) {
  return {.status = store_status(answer),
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

std::optional<std::string>* AnswerFields::find(std::string_view name) {
  using namespace std::string_view_literals;
  if (name == "msgId"sv) return &message_id;
  if (name == "queueId"sv) return &queue_id;
  if (name == "queueOffset"sv) return &queue_offset;
  if (name == "transactionId"sv) return &transaction_id;
  if (name == "MSG_REGION"sv) return &region;
  if (name == "recallHandle"sv) return &recall_handle;
  return name == "TRACE_ON"sv ? &trace_on : nullptr;
}

AnswerFields AnswerFields::of(const ExtFields& ext) {
  AnswerFields fields;
  for (const auto& [name, value] : ext) {
    if (std::optional<std::string>* field = fields.find(name)) *field = value;
  }
  return fields;
}

Result<SendAnswer> read_send_answer(const Command& answer) {
  return read_send_answer(answer, AnswerFields::of(answer.ext));
}

Result<SendAnswer> read_send_answer(const Command& answer, AnswerFields&& fields) {
  return attempt([&] { return send_answer(answer, fields); });
}

Result<RouteData> read_route_answer(const Command& answer) {
  if (std::optional<Error> error = error_of(answer)) return std::move(*error);
  Result<RouteData> route = read_route(answer.body);
  if (route && is_empty(*route))
    return Error{.kind = ErrorKind::missing,
                 .part = "brokerDatas",
                 .text = "the route has neither queues nor brokers"};
  return route;
}

std::optional<Error> error_of(const Command& answer) {
  if (static_cast<ResponseCode>(answer.code) != ResponseCode::success) return refusal(answer);
  return std::nullopt;
}

Command answer_to(const Command& request, ResponseCode code, std::string remark) {
  Command answer{.form = request.form,
                 .code = static_cast<std::int32_t>(code),
                 .opaque = request.opaque,
                 .response = true};
  if (!remark.empty()) answer.remark = std::move(remark);
  return answer;
}

Command answer_to(const Command& request, const SendAnswer& answer) {
  Command command = answer_to(request, answer.status);
  command.ext = {{"msgId", answer.message_id},
                 {"queueId", std::to_string(answer.queue_id)},
                 {"queueOffset", std::to_string(answer.queue_offset)},
                 {"TRACE_ON", answer.trace_on ? "true" : "false"}};
  if (!answer.transaction_id.empty()) command.ext.emplace("transactionId", answer.transaction_id);
  if (!answer.region.empty()) command.ext.emplace("MSG_REGION", answer.region);
  if (!answer.recall_handle.empty()) command.ext.emplace("recallHandle", answer.recall_handle);
  return command;
}

Command answer_to(const Command& request, const RouteData& route, IntegerKeys keys) {
  Command command = answer_to(request, ResponseCode::success);
  command.body = write_route(route, keys);
  return command;
}

}  // namespace sidestep::protocol
