#include "request.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <iterator>
#include <utility>

#include "sidestep/protocol/batch.h"
#include "sidestep/protocol/compression.h"
#include "sidestep/protocol/message_id.h"
#include "sidestep/protocol/names.h"
#include "sidestep/protocol/utf8.h"
#include "sidestep/support/json/printable.h"

namespace sidestep::client {

namespace {

/// Further properties with a meaning for brokers and consumers.
namespace property {
using namespace protocol::property;
constexpr std::string_view kDelay = "DELAY";  ///< delay level, from 1 on
/// ms until consumers get the message; from 5.0 on
constexpr std::string_view kDelayMs = "TIMER_DELAY_MS";
/// the absolute delivery time, as Unix time in ms
constexpr std::string_view kDeliverAt = "TIMER_DELIVER_MS";
/// messages with the same key keep their order
constexpr std::string_view kShardingKey = "__SHARDINGKEY";
/// the lite topic, within the message's topic, whose consumers get the message
constexpr std::string_view kLiteTopic = "__LITE_TOPIC";
/// in a topic of the type PRIORITY, the broker chooses the message queue by this number
constexpr std::string_view kPriority = "_SYS_MSG_PRIORITY_";
/// the light message queues that also get the message: `%LMQ%a,%LMQ%b`
constexpr std::string_view kLightQueues = "INNER_MULTI_DISPATCH";
}  // namespace property

/// The properties that the members of Message stand for.
constexpr std::string_view kMembers[] = {property::kKeys,     property::kTags, property::kDelay,
                                         property::kDelayMs,  property::kWait, "TIMER_DELAY_SEC",
                                         property::kDeliverAt};

/// Throws a SendError, which make_request() returns.
void require(bool condition, std::string_view part, const char* problem) {
  if (!condition) throw invalid(std::string(part), problem);
}

void add_delay(protocol::Properties& properties, const Message& message) {
  const auto add = [&](const char* member, std::int64_t amount, std::string_view name) {
    require(amount >= 0, member, "must not be negative");
    if (amount > 0) properties.emplace(name, std::to_string(amount));
    return amount > 0 ? 1 : 0;
  };
  const int delays =
      add("delay_level", message.delay_level, property::kDelay) +
      add("delay", in_ms(message.delay), property::kDelayMs) +
      add("deliver_at", in_ms(message.deliver_at.time_since_epoch()), property::kDeliverAt);
  require(delays <= 1, "delay", "set only one of delay_level, delay and deliver_at");
}

/// The properties that only some messages have.
protocol::Properties optional_properties(const Message& message, std::string_view key) {
  // [PR-44] [PR-46] A broker might store such a message, but no consumer would get it.
  auto checked =
      protocol::user_properties(message.properties, message.tags, message.keys, kMembers);
  if (!checked) throw invalid(checked.error().part, checked.error().text);
  protocol::Properties all = std::move(*checked);
  add_delay(all, message);
  require(key.empty() || all.emplace(property::kShardingKey, key).second,
          "properties.__SHARDINGKEY", "is set by by_key(); leave it out");
  require(protocol::is_utf8(key), "selector", "must be valid UTF-8");
  return all;
}

/// Checks what a message has besides its topic and body, and sets `text` to its encoded properties.
/// The messages of a batch reuse the memory of `text`.
void encode_properties(const Submission::Part& part, std::string& text) {
  const Message& message = *part.message;
  require(part.has_generated_id || protocol::is_message_id(message.id), "id",
          "must be empty, or the id of an earlier send: 32 or 56 upper-case hex digits");
  if (const auto error = protocol::write_message_properties(optional_properties(message, part.key),
                                                            message.id, message.wait_stored, text))
    throw invalid(error->part, error->text);
}

Request single_request(const Submission& submission) {
  const Submission::Part& only = submission.parts.front();
  Request request{{.sys_flag = submission.compressed.empty() ? 0 : protocol::kZlibBody,
                   .flag = only.message->flag}};
  encode_properties(only, request.fields.properties);
  return request;
}

/// A batch is a single request, so its messages must agree on all that a request has only once.
Request batch_request(const Submission& submission) {
  require(!submission.parts.empty(), "messages", "a batch needs at least one message");
  const Message& first = *submission.parts.front().message;
  std::string_view common_key = submission.parts.front().key;
  Request request;
  std::size_t known_size = 0;
  for (const Submission::Part& part : submission.parts)
    known_size += protocol::kBatchOverhead + part.message->body.size() + part.properties.size();
  request.batch.reserve(known_size);
  std::string properties;
  for (std::size_t i = 0; i < submission.parts.size(); ++i) {
    try {
      const auto& [message, key, has_generated_id, checked] = submission.parts[i];
      const char* const differs = "must be the same for all messages of a batch";
      require(message->topic == first.topic, "topic", differs);
      require(message->wait_stored == first.wait_stored, "wait_stored", differs);
      require(!message->body.empty(), "body", "must not be empty");
      if (const auto error = check_batchable(*message)) throw SendError(*error);
      if (checked.empty()) encode_properties(submission.parts[i], properties);
      protocol::append_to_batch(request.batch, message->flag, message->body,
                                checked.empty() ? std::string_view(properties) : checked);
      if (key != common_key) common_key = {};
    } catch (SendError& error) {
      const std::string where = "messages[" + std::to_string(i) + "].";
      error.part.insert(0, where);
      error.text.insert(0, where);
      throw;
    }
  }
  // Brokers copy the request's properties over those of each message, so it has only what they
  // share, and no id. [PR-67] A proxy looks for the key there.
  protocol::append_wait(request.fields.properties, first.wait_stored);
  if (!common_key.empty())
    protocol::append_property(request.fields.properties, property::kShardingKey, common_key);
  return request;
}

/// Checks the queue, the topic and the size of a request.
void check_envelope(const Submission& submission, const std::string& body,
                    std::int64_t max_message_size) {
  const auto& queue = submission.queue;
  require(!queue || (!queue->broker_name.empty() && queue->queue_id >= 0), "queue",
          "needs the name of a broker and an id of at least 0");
  if (const auto error = validate_message(submission.topic, std::ssize(body), max_message_size))
    throw invalid(std::string(error->part), error->problem);
  // [PR-45] Such a message would stop the broker's timed delivery for all clients.
  require(!protocol::is_timer_topic(submission.topic), "topic",
          "is reserved for the broker's timer; set `delay` or `deliver_at` instead");
}

}  // namespace

bool Submission::is_timed() const { return has_timed_delivery(*parts.front().message); }

std::string_view Request::body(const Submission& submission) const {
  if (submission.is_batch) return batch;
  if (!submission.compressed.empty()) return submission.compressed;
  return submission.parts.front().message->body;
}

std::variant<Request, SendError> make_request(const Submission& submission,
                                              std::int64_t max_message_size, Millis born) {
  try {
    Request request = submission.is_batch ? batch_request(submission) : single_request(submission);
    request.fields.born = born;
    const std::string& body =
        submission.is_batch ? request.batch : submission.parts[0].message->body;
    check_envelope(submission, body, max_message_size);
    return request;
  } catch (SendError& error) {
    return std::move(error);
  }
}

std::variant<std::string, SendError> check_message(const Submission& submission,
                                                   std::int64_t max_message_size) {
  try {
    const Submission::Part& only = submission.parts.front();
    std::string properties;
    encode_properties(only, properties);
    const std::string& body = only.message->body;
    if (body.empty() || std::ssize(body) > max_message_size)
      check_envelope(submission, body, max_message_size);
    return properties;
  } catch (SendError& error) {
    return std::move(error);
  }
}

std::optional<SendError> check_batchable(const Message& message) {
  const char* const remedy = "brokers ignore it in a batch; send this message alone";
  if (message.topic.starts_with("%RETRY%"))
    return invalid("topic", "takes no batches; send the messages one by one");
  if (message.delay_level != 0) return invalid("delay_level", remedy);
  if (has_timed_delivery(message)) return invalid(timed_member(message), remedy);
  for (const auto& [name, value] : message.properties) {
    if (name == property::kLiteTopic || name == property::kPriority ||
        name == property::kLightQueues)
      return invalid("properties." + name, remedy);
  }
  return std::nullopt;
}

bool has_timed_delivery(const Message& message) {
  return message.delay != Duration::zero() ||
         message.deliver_at != std::chrono::system_clock::time_point();
}

const char* timed_member(const Message& message) {
  return message.delay == Duration::zero() ? "deliver_at" : "delay";
}

SendError invalid(std::string part, const std::string& problem) {
  std::string text = printable_line(part + ": " + problem);
  return {SendErrorKind::invalid_message, 0, std::move(part), std::move(text)};
}

SendError cancelled_error() { return {SendErrorKind::cancelled, 0, "", "the send was cancelled"}; }

SendError no_time_error() {
  return {SendErrorKind::expired_unsent, 0, "", "the send timed out before an attempt could start"};
}

}  // namespace sidestep::client
