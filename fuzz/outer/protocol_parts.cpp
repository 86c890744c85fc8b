#include "fuzz/outer/protocol_parts.h"

#include <algorithm>

#include "sidestep/protocol/batch.h"
#include "sidestep/protocol/deflate.h"
#include "sidestep/protocol/frame.h"
#include "sidestep/protocol/message_id.h"
#include "sidestep/protocol/properties.h"
#include "sidestep/protocol/requests.h"
#include "sidestep/protocol/responses.h"
#include "sidestep/protocol/signature.h"
#include "sidestep/publish_info.h"
#include "sidestep/validation.h"
#include "tools/test_cluster/request_reader.h"
#include "tools/test_cluster/response_writer.h"

namespace sidestep::fuzz {

namespace {

constexpr std::size_t kInflateLimit = 100000;

void check_error(const protocol::Error& error) {
  require(protocol::name_of(error.kind) != "unknown" && !protocol::describe(error).empty(),
          "an error does not say what is wrong");
}

template <class T>
void check_typed(const protocol::Command& command,
                 protocol::Result<T> (*read)(const protocol::Command&)) {
  const protocol::Result<T> value = read(command);
  if (!value) return check_error(value.error());
  const protocol::Result<T> again = read(protocol::to_command(*value));
  require(again.has_value() && *again == *value, "a request changes when it is written and read");
}

/// The number of queues that a route without an order configuration or a mapping offers.
std::int64_t writable_queues(const RouteData& route) {
  std::int64_t count = 0;
  for (const QueueData& data : route.queue_datas.value()) {
    if ((data.perm & 2) == 0) continue;
    const auto broker =
        std::ranges::find(route.broker_datas.value(), data.broker_name, &BrokerData::broker_name);
    if (broker != route.broker_datas->end() && broker->broker_addrs.value().contains(0))
      count += std::max(data.write_queue_nums, 0);
  }
  return count;
}

/// Any route gives an error that names a part, or a list that the rules accept.
void check_publish_info(const RouteData& route) {
  const auto converted = to_publish_info(route);
  if (const auto* error = std::get_if<RouteError>(&converted))
    return require(!error->part.empty(), "a route's error names no part");
  const QueueList& list = std::get<PublishInfo>(converted).list;
  detail::check_queues(list);
  if (route.order_topic_conf || route.topic_queue_mapping) return;
  require(std::ssize(list.queues) == writable_queues(route), "a list has a wrong number of queues");
}

void check_validation(std::string_view topic, std::int64_t body_size) {
  if (const auto error = validate_message(topic, body_size))
    return require(!error->problem.empty(), "a message is refused without a reason");
  const bool is_printable = std::ranges::all_of(topic, [](char c) { return c > ' ' && c < 127; });
  require(
      is_printable && !topic.empty() && topic.size() < 128 && body_size > 0 && body_size <= 4 << 20,
      "an invalid message is accepted");
}

void check_route(const protocol::Command& command, const RouteData& route) {
  for (const auto keys : {test_cluster::IntegerKeys::quoted, test_cluster::IntegerKeys::bare}) {
    const auto again =
        protocol::read_route_response(test_cluster::response_to(command, route, keys));
    require(again ? *again == route : again.error().kind == protocol::ErrorKind::missing,
            "a route changes when it is written and read");
  }
  check_publish_info(route);
  check_publish_info(from_template(route, 4));
}

void check_as_response(const protocol::Command& command) {
  const std::optional<protocol::Error> error = protocol::error_of(command);
  if (error) check_error(*error);
  require(!error || !protocol::read_route_response(command), "an error is read as a route");
  const auto response = protocol::read_send_response(command);
  if (!response) return check_error(response.error());
  const auto again = protocol::read_send_response(test_cluster::response_to(command, *response));
  require(again.has_value() && *again == *response,
          "a response changes when it is written and read");
}

void check_properties(std::string_view text) {
  const auto properties = test_cluster::read_properties(text);
  if (!properties) return check_error(properties.error());
  const auto again = protocol::write_properties(*properties);
  require(again.has_value() && *test_cluster::read_properties(*again) == *properties,
          "properties change when they are written and read");
}

void check_compression(const std::string& body, std::int32_t flags) {
  for (const std::int32_t some : {protocol::kZlibBody, flags}) {
    const auto inflated = test_cluster::decompress(body, some, kInflateLimit);
    if (!inflated) check_error(inflated.error());
    require(!inflated || inflated->size() <= kInflateLimit,
            "a decompressed body exceeds its limit");
  }
  const int level = static_cast<int>(body.size() % 11);
  const auto packed = protocol::compress(body, level);
  require(packed.has_value() == (level >= 1 && level <= 9),
          "a level of compression is taken for another");
  require(!packed || *test_cluster::decompress(*packed, protocol::kZlibBody, body.size()) == body,
          "a body changes when it is compressed");
}

/// What a client signs must not depend on the signature. A message id has two digits for each byte
/// of its parts.
void check_origin(const protocol::Command& command) {
  protocol::ExtFields unsigned_fields = command.ext;
  if (const auto old = unsigned_fields.find(protocol::access::kSignature);
      old != unsigned_fields.end())
    unsigned_fields.erase(old);
  require(protocol::signed_bytes(command.ext, command.body) ==
              protocol::signed_bytes(unsigned_fields, command.body),
          "a signature signs itself");
  const std::string address = command.body.substr(0, 16);
  const auto id =
      protocol::message_id({{address.begin(), address.end()}, command.opaque, 7}, command.code, 1);
  const bool good = (address.size() == 4 || address.size() == 16) && command.code >= 0;
  require(id ? good && id->size() == 24 + 2 * address.size() : !good,
          "a message id has a wrong length");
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

void check_parts(const protocol::Command& command) {
  check_typed(command, test_cluster::read_send_request);
  check_typed(command, test_cluster::read_route_request);
  check_as_response(command);
  check_properties(command.body);
  check_compression(command.body, command.opaque);
  check_origin(command);
  check_validation(command.body, command.opaque);
  if (const auto route = protocol::read_route(command.body)) check_route(command, *route);
  if (const auto messages = test_cluster::read_batch(command.body)) {
    std::string again;
    for (const protocol::BatchMessage& message : *messages)
      protocol::append_to_batch(again, message.flag, message.body, message.properties);
    require(*test_cluster::read_batch(again) == *messages,
            "a batch changes when it is written and read");
  }
}

}  // namespace sidestep::fuzz
