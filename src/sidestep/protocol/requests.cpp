#include "sidestep/protocol/requests.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <charconv>

#include "sidestep/protocol/codes.h"
#include "sidestep/protocol/failure.h"
#include "sidestep/protocol/frame.h"
#include "sidestep/protocol/header.h"
#include "sidestep/protocol/signature.h"
#include "sidestep/protocol/text.h"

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
    } else if (name < "f") {  // the SendFields are "f" to "i"
      head.signed_start_ += value;
    } else if (name > "i") {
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

Command to_command(const RouteRequest& request) {
  Command command = command_of(RequestCode::get_routeinfo_by_topic);
  command.ext = {{"topic", request.topic}};
  if (request.standard_json) command.ext.emplace("acceptStandardJsonOnly", "true");
  return command;
}

Command to_command(const Heartbeat& request) {
  boost::json::array groups;
  for (const std::string& group : request.producer_groups)
    groups.push_back(boost::json::object{{"groupName", group}});
  boost::json::object body{{"clientID", request.client_id},
                           {"consumerDataSet", boost::json::array{}},
                           {"producerDataSet", std::move(groups)}};
  Command command = command_of(RequestCode::heart_beat);
  command.body = boost::json::serialize(body);
  return command;
}

Command to_command(const UnregisterRequest& request) {
  Command command = command_of(RequestCode::unregister_client);
  command.ext = {{"clientID", request.client_id}};
  if (request.producer_group) command.ext.emplace("producerGroup", *request.producer_group);
  return command;
}

}  // namespace sidestep::protocol
