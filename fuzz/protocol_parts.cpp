#include "fuzz/wire_parts.h"

#include <algorithm>

#include "core/executor.h"
#include "model/model.h"
#include "wire/answers.h"
#include "wire/batch.h"
#include "wire/compression.h"
#include "wire/frame.h"
#include "wire/message_id.h"
#include "wire/properties.h"
#include "wire/requests.h"
#include "wire/signature.h"

namespace sidestep::fuzz {

namespace {

constexpr std::size_t kInflateLimit = 100000;

void check_error(const wire::Error& error) {
  require(wire::word(error.kind) != "unknown" && !wire::describe(error).empty(), "an error does not say what is wrong");
}

template <class T>
void check_typed(const wire::Command& command, wire::Result<T> (*read)(const wire::Command&)) {
  const wire::Result<T> value = read(command);
  if (!value) return check_error(value.error());
  const wire::Result<T> again = read(wire::to_command(*value));
  require(again.has_value() && *again == *value, "a request changes when it is written and read");
}

/// A producer encodes its messages without a command. The bytes must be the same.
void check_send_head(const wire::Command& command) {
  const auto request = wire::read_send_request(command);
  if (!request) return;
  wire::Command same = wire::to_command(*request);
  same.version = command.version;
  same.language = command.language;
  same.opaque = command.opaque;
  same.response = command.response;
  same.oneway = command.oneway;
  same.remark = command.remark;
  const auto head = wire::SendHead::prepare(same);
  require(head.has_value(), "the head of a request that was read can't be prepared");
  const auto quick =
      head->encode({request->sys_flag, request->born, request->flag, request->properties}, same.opaque, request->body.size());
  const auto slow = wire::encode_head(same, request->body.size());
  require(quick.has_value() && slow.has_value() && *quick == *slow, "the quick way to encode a message gives other bytes");
}

/// The core and the model must build the same queue list from a route, also from one with a bad order configuration.
void check_route(const wire::Command& command, const core::RouteData& route) {
  for (const auto keys : {wire::IntegerKeys::quoted, wire::IntegerKeys::bare}) {
    const auto again = wire::read_route_answer(wire::answer_to(command, route, keys));
    require(again ? *again == route : again.error().kind == wire::ErrorKind::missing, "a route changes when it is written and read");
  }
  core::SetRoute event;
  event.topic = "T";
  event.route = route;
  for (const core::Revision* revision : {&core::revisions().front(), &core::revisions().back()})
    require(core::Executor(*revision, {}).step(event) == model::Model(*revision, {}).step(event),
            "core and model read a route differently");
}

void check_answer(const wire::Command& command) {
  const std::optional<wire::Error> error = wire::error_of(command);
  if (error) check_error(*error);
  require(!error || !wire::read_route_answer(command), "an error is read as a route");
  const auto answer = wire::read_send_answer(command);
  if (!answer) return check_error(answer.error());
  const auto again = wire::read_send_answer(wire::answer_to(command, *answer));
  require(again.has_value() && *again == *answer, "an answer changes when it is written and read");
}

void check_properties(std::string_view text) {
  const auto properties = wire::read_properties(text);
  if (!properties) return check_error(properties.error());
  for (const auto end : {wire::PropertiesEnd::separator, wire::PropertiesEnd::bare}) {
    const auto again = wire::write_properties(*properties, end);
    require(again.has_value() && *wire::read_properties(*again) == *properties, "properties change when they are written and read");
  }
}

void check_compression(const std::string& body, std::int32_t flags) {
  for (const std::int32_t some : {wire::kZlibBody, flags}) {
    const auto inflated = wire::decompress(body, some, kInflateLimit);
    if (!inflated) check_error(inflated.error());
    require(!inflated || inflated->size() <= kInflateLimit, "a decompressed body exceeds its limit");
  }
  const int level = static_cast<int>(body.size() % 11);
  const auto packed = wire::compress(body, level);
  require(packed.has_value() == (level >= 1 && level <= 9), "a level of compression is taken for another");
  require(!packed || *wire::decompress(*packed, wire::kZlibBody, body.size()) == body, "a body changes when it is compressed");
}

/// What a client signs must not depend on the signature. A message id has two digits for each byte of its parts.
void check_origin(const wire::Command& command) {
  wire::ExtFields unsigned_fields = command.ext;
  if (const auto old = unsigned_fields.find(wire::access::kSignature); old != unsigned_fields.end()) unsigned_fields.erase(old);
  require(wire::signed_bytes(command.ext, command.body) == wire::signed_bytes(unsigned_fields, command.body), "a signature signs itself");
  const std::string address = command.body.substr(0, 16);
  const auto id = wire::message_id({{address.begin(), address.end()}, command.opaque, 7}, command.code, 1);
  const bool good = (address.size() == 4 || address.size() == 16) && command.code >= 0;
  require(id ? good && id->size() == 24 + 2 * address.size() : !good, "a message id has a wrong length");
}

}  // namespace

std::string stream_of(std::string_view bytes, std::uint8_t form, std::uint8_t body) {
  if (form % 3 == 0) return std::string(bytes);
  const std::size_t header = bytes.size() - std::min<std::size_t>(body, bytes.size());
  std::string frame;
  for (const std::size_t word : {bytes.size() + 4, header | ((form % 3 - 1U) << 24)})
    for (int shift = 24; shift >= 0; shift -= 8) frame += static_cast<char>(word >> shift);
  return frame.append(bytes);
}

void check_parts(const wire::Command& command) {
  check_typed(command, wire::read_send_request);
  check_typed(command, wire::read_route_request);
  check_typed(command, wire::read_heartbeat);
  check_typed(command, wire::read_unregister_request);
  check_typed(command, wire::read_update_topic_request);
  check_send_head(command);
  check_answer(command);
  check_properties(command.body);
  check_compression(command.body, command.opaque);
  check_origin(command);
  if (const auto route = wire::read_route(command.body)) check_route(command, *route);
  if (const auto messages = wire::read_batch(command.body)) {
    const auto again = wire::write_batch(*messages);
    require(again.has_value() && *wire::read_batch(*again) == *messages, "a batch changes when it is written and read");
  }
}

}  // namespace sidestep::fuzz
