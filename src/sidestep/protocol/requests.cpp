#include "protocol/requests.h"

#include <algorithm>
#include <charconv>

#include "protocol/codes.h"
#include "protocol/ext_reader.h"
#include "protocol/frame.h"
#include "protocol/header.h"
#include "protocol/signature.h"

namespace sidestep::protocol {
namespace {

std::string boolean(bool value) { return value ? "true" : "false"; }

Command command_of(RequestCode code) { return {.code = static_cast<std::int32_t>(code)}; }

RequestCode code_of(const SendRequest& request) {
  return request.batch ? RequestCode::send_batch_message : RequestCode::send_message_v2;
}

/// Writes a number of at most 20 characters, and a text after it. Returns the end.
char* put_number(char* at, std::int64_t number, std::string_view after) {
  return std::ranges::copy(after, std::to_chars(at, at + 20, number).ptr).out;
}

/// The names of a send request's fields.
struct SendNames {
  std::string_view group, topic, default_topic, default_queue_nums, queue_id, sys_flag, born, flag,
      properties, reconsume_times, unit_mode, batch, broker_name;
};
constexpr SendNames kShortNames{.group = "a",
                                .topic = "b",
                                .default_topic = "c",
                                .default_queue_nums = "d",
                                .queue_id = "e",
                                .sys_flag = "f",
                                .born = "g",
                                .flag = "h",
                                .properties = "i",
                                .reconsume_times = "j",
                                .unit_mode = "k",
                                .batch = "m",
                                .broker_name = "n"};
/// The field names of request code 10, which some clients still use.
constexpr SendNames kLongNames{.group = "producerGroup",
                               .topic = "topic",
                               .default_topic = "defaultTopic",
                               .default_queue_nums = "defaultTopicQueueNums",
                               .queue_id = "queueId",
                               .sys_flag = "sysFlag",
                               .born = "bornTimestamp",
                               .flag = "flag",
                               .properties = "properties",
                               .reconsume_times = "reconsumeTimes",
                               .unit_mode = "unitMode",
                               .batch = "batch",
                               .broker_name = "bname"};

SendRequest send_request(const Command& command) {
  const SendNames& names =
      RequestCode{command.code} == RequestCode::send_message ? kLongNames : kShortNames;
  const ExtReader ext(command.ext);
  SendRequest request{.group = ext.optional_text(names.group).value_or(""),
                      .topic = ext.text(names.topic)};
  request.default_topic = ext.optional_text(names.default_topic).value_or("");
  request.default_queue_nums = ext.integer<std::int32_t>(names.default_queue_nums, 0);
  request.queue_id = ext.integer<std::int32_t>(names.queue_id);
  request.sys_flag = ext.integer<std::int32_t>(names.sys_flag, 0);
  request.born = ext.integer<std::int64_t>(names.born, 0);
  request.flag = ext.integer<std::int32_t>(names.flag, 0);
  request.properties = ext.optional_text(names.properties).value_or("");
  request.reconsume_times = ext.integer<std::int32_t>(names.reconsume_times, 0);
  request.unit_mode = ext.boolean(names.unit_mode);
  request.batch = ext.boolean(names.batch);
  request.broker_name = ext.optional_text(names.broker_name);
  request.body = command.body;
  return request;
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

/// Quotes inside a JSON string are escaped, so a search for a quoted member name cannot match user
/// data.
Result<SendHead> SendHead::prepare(const Command& request) {
  const Result<std::string> frame = encode_head(request, 0);
  if (!frame) return frame.error();
  const std::size_t own = frame->find(R"(,"f":)"), shared = frame->find(R"(,"j":)");
  const std::size_t opaque = frame->find(R"(,"opaque":)");
  SendHead head;
  head.start_ = frame->substr(0, own) + R"(,"f":")";
  head.middle_ = frame->substr(shared, opaque - shared) + R"(,"opaque":)";
  head.end_ = frame->substr(frame->find(',', opaque + 1));
  for (const auto& [name, value] : request.ext) {
    if (name == access::kSignature) {
      const std::string member = '"' + name + R"(":")";
      head.signature_at_ = frame->find(member) + member.size();
      head.signature_size_ = frame->find('"', head.signature_at_) - head.signature_at_;
    } else if (name < kShortNames.sys_flag) {
      head.signed_start_ += value;
    } else if (name > kShortNames.properties) {
      head.signed_end_ += value;
    }
  }
  return head;
}

std::string SendHead::signed_bytes(const SendFields& own, std::string_view body) const {
  char numbers[60];
  const char* end =
      put_number(put_number(put_number(numbers, own.sys_flag, {}), own.born, {}), own.flag, {});
  std::string bytes;
  bytes.reserve(signed_start_.size() + sizeof numbers + own.properties.size() + signed_end_.size() +
                body.size());
  bytes.append(signed_start_).append(std::string_view(numbers, end)).append(own.properties);
  bytes.append(signed_end_).append(body);
  return bytes;
}

Result<std::string> SendHead::encode(const SendFields& own, std::int32_t opaque,
                                     std::size_t body_size, std::string_view signature) const {
  return catch_as_result([&] {
    require_utf8(own.properties, "header.extFields.i");
    char numbers[96];
    const char* end = put_number(
        put_number(put_number(numbers, own.sys_flag, R"(","g":")"), own.born, R"(","h":")"),
        own.flag, R"(","i":)");
    std::string head;
    head.reserve(start_.size() + sizeof numbers + own.properties.size() + middle_.size() +
                 end_.size());
    head.append(start_);
    if (signature_at_ > 0) head.replace(signature_at_, signature_size_, signature);
    put_text(head.append(std::string_view(numbers, end)), own.properties);
    end = put_number(numbers, opaque, {});
    write_frame_prefix(head.append(middle_).append(std::string_view(numbers, end)).append(end_),
                       HeaderForm::json, body_size, kFrameLimit);
    return head;
  });
}

Result<SendRequest> read_send_request(const Command& command) {
  return catch_as_result([&] { return send_request(command); });
}

Command to_command(const RouteRequest& request) {
  Command command = command_of(RequestCode::get_routeinfo_by_topic);
  command.ext = {{"topic", request.topic}};
  if (request.standard_json) command.ext.emplace("acceptStandardJsonOnly", "true");
  return command;
}

Result<RouteRequest> read_route_request(const Command& command) {
  return catch_as_result([&] {
    const ExtReader ext(command.ext);
    return RouteRequest{.topic = ext.text("topic"),
                        .standard_json = ext.boolean("acceptStandardJsonOnly")};
  });
}

Command to_command(const UnregisterRequest& request) {
  Command command = command_of(RequestCode::unregister_client);
  command.ext = {{"clientID", request.client_id}};
  if (request.producer_group) command.ext.emplace("producerGroup", *request.producer_group);
  return command;
}

Result<UnregisterRequest> read_unregister_request(const Command& command) {
  return catch_as_result([&] {
    const ExtReader ext(command.ext);
    return UnregisterRequest{.client_id = ext.optional_text("clientID").value_or(""),
                             .producer_group = ext.optional_text("producerGroup")};
  });
}

}  // namespace sidestep::protocol
