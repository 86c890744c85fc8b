#include "producer/sends/prepare.h"

#include <algorithm>
#include <boost/algorithm/string/join.hpp>

#include "producer/sends/outcome.h"
#include "protocol/batch.h"
#include "protocol/compression.h"
#include "protocol/names.h"
#include "protocol/utf8.h"

namespace sidestep::producer {

namespace {

namespace property = protocol::property;

constexpr std::string_view kTimerTopic = "rmq_sys_wheel_timer";
constexpr std::size_t kMaxPropertyBytes = 32767;  ///< [PR-46] brokers store the length in two bytes
/// [PR-52] The cache of encoded request headers is cleared when it reaches this size.
constexpr std::size_t kMaxCachedHeads = 8192;

/// The properties that members of Message set, each with its member.
constexpr std::pair<std::string_view, const char*> kMembers[] = {
    {property::kKeys, "keys"},         {property::kTags, "tags"},
    {property::kDelay, "delay_level"}, {property::kDelayMs, "delay"},
    {"TIMER_DELAY_SEC", "delay"},      {property::kDeliverAt, "deliver_at"},
    {property::kWait, "wait_stored"},  {property::kUniqueKey, "id"}};

/// Thrown inside prepare(), which returns the error.
struct Refused {
  SendError error;
};

[[noreturn]] void refuse(std::string part, const std::string& text) {
  throw Refused{invalid(std::move(part), text)};
}

template <class T>
T value_or_refuse(protocol::Result<T> result, const std::string& where) {
  if (!result) refuse(where + result.error().part, result.error().text);
  return std::move(*result);
}

void require_utf8(std::string_view text, const std::string& where, const char* member) {
  if (!protocol::is_utf8(text)) refuse(where + member, "must be valid UTF-8");
}

void check_options(const SendOptions& options) {
  if (options.queue && options.selector)
    refuse("selector", "set either `queue` or `selector`, not both");
  if (options.queue && (options.queue->broker_name.empty() || options.queue->queue_id < 0))
    refuse("queue", "needs the name of a broker and an id of at least 0");
  if (options.timeout > kMaxDuration || options.timeout.value_or(kMaxDuration) < -kMaxDuration)
    refuse("timeout", "must be from -2^40 to 2^40 ms");
}

void check_topic(const std::string& topic, const std::string& where) {
  require_utf8(topic, where, "topic");
  if (topic == kTimerTopic)  // such a message would stop the broker's timed delivery [PR-45]
    refuse(where + "topic",
           "is reserved for the broker's timer; set `delay` or "
           "`deliver_at` instead");
}

/// [PR-46] Subscriptions list tags as `a || b`, and consumers remove the blanks around each tag.
void check_tags_and_keys(const Message& message, const std::string& where) {
  require_utf8(message.tags, where, "tags");
  const auto is_blank = [](char c) { return static_cast<unsigned char>(c) <= ' '; };
  const std::string& tags = message.tags;
  if (tags.find("||") != std::string::npos ||
      (!tags.empty() && (is_blank(tags.front()) || is_blank(tags.back()))))
    refuse(where + "tags",
           "no subscription matches a tag that contains || or has blanks around it; a message has "
           "one tag");
  if (!tags.empty() && (tags == "*" || tags.front() == '|' || tags.back() == '|'))
    refuse(where + "tags",
           "subscriptions cannot select the tag *, or list a tag that begins or ends with |; use "
           "another tag");
  for (const std::string& key : message.keys) {
    if (key.empty() || key.find(' ') != std::string::npos)
      refuse(where + "keys", "each key must be one word, without spaces");
    require_utf8(key, where, "keys");
  }
}

protocol::Properties user_properties(const protocol::Properties& properties,
                                     const std::string& where) {
  for (const auto& [name, text] : properties) {
    require_utf8(name, where, "properties, a name");
    const std::string part = std::string(where).append("properties.").append(name);
    require_utf8(text, part, "");
    for (const auto& [reserved, member] : kMembers) {
      if (name == reserved)
        refuse(part, std::string("reserved: set Message::") + member + " instead");
    }
    if (protocol::is_internal_property(name))  // the message might never be delivered [PR-44]
      refuse(part, "reserved for RocketMQ itself; if you copy a message, leave this property out");
  }
  return properties;
}

/// [PR-44] Delays travel in reserved properties, which users cannot set directly.
void add_delay(protocol::Properties& properties, const Message& message, const std::string& where) {
  const auto add = [&](const char* member, std::int64_t amount, std::string_view property) {
    if (amount < 0) refuse(where + member, "must not be negative");
    if (amount > 0) properties.emplace(property, std::to_string(amount));
    return amount > 0 ? 1 : 0;
  };
  if (message.delay_level < 0)
    refuse(where + "delay_level", "must be 0 (no delay) or a level from 1 on");
  const int set =
      add("delay_level", message.delay_level, property::kDelay) +
      add("delay", in_ms(message.delay), property::kDelayMs) +
      add("deliver_at", in_ms(message.deliver_at.time_since_epoch()), property::kDeliverAt);
  if (set > 1) refuse(where + "delay", "set only one of delay_level, delay and deliver_at");
}

bool is_delayed(const Message& message) {
  return message.delay_level != 0 || has_timed_delivery(message);
}

/// [PR-63] Returns a property of the message that brokers ignore in a batch, or an empty name.
std::string_view unbatchable_property(const Message& message) {
  for (const auto& [name, text] : message.properties) {
    if (name == property::kLiteTopic || name == property::kPriority ||
        name == property::kLightQueues)
      return name;
  }
  return {};
}

// Every message has the properties UNIQ_KEY and WAIT. They are written straight into its request,
// so that a message without other properties needs no separate property string.
constexpr std::string_view kIdPrefix = "UNIQ_KEY\1";

std::string_view wait_property(const Message& message) {
  using namespace std::string_view_literals;
  return message.wait_stored ? "WAIT\1true\2"sv : "WAIT\1false\2"sv;
}

void append_id_and_wait(std::string& properties, std::string_view id, const Message& message) {
  properties.append(kIdPrefix).append(id).push_back('\2');
  properties.append(wait_property(message));
}

std::size_t size_of_id_and_wait(std::string_view id, const Message& message) {
  return kIdPrefix.size() + id.size() + 1 + wait_property(message).size();
}

/// Checks a message, and returns its properties without UNIQ_KEY and WAIT.
std::string properties_of(const Message& message, std::string_view id, std::string_view key,
                          const std::string& where) {
  check_topic(message.topic, where);
  if (!message.id.empty() && !protocol::is_message_id(message.id))
    refuse(where + "id",
           "must be empty, or the id of an earlier send: 32 or 56 upper-case hex digits");
  if (message.tags.empty() && message.keys.empty() && message.properties.empty() && key.empty() &&
      !is_delayed(message))
    return {};
  check_tags_and_keys(message, where);
  protocol::Properties all = user_properties(message.properties, where);
  if (!message.keys.empty())
    all.emplace(property::kKeys, boost::algorithm::join(message.keys, " "));
  if (!message.tags.empty()) all.emplace(property::kTags, message.tags);
  add_delay(all, message, where);
  if (!key.empty()) {
    require_utf8(key, "", "selector, the key");
    if (!all.emplace(property::kShardingKey, key).second)
      refuse(where + "properties." + std::string(property::kShardingKey),
             "is set by by_key(); leave it out");
  }
  std::string text = value_or_refuse(protocol::write_properties(all), where);
  if (const std::size_t size = text.size() + size_of_id_and_wait(id, message);
      size > kMaxPropertyBytes)
    refuse(where + "properties",
           "take " + std::to_string(size) +
               " bytes with names, keys and tags, but brokers accept at most " +
               std::to_string(kMaxPropertyBytes));
  return text;
}

/// The key of by_key(); empty without one.
std::string_view sharding_key(const PendingSend& send) {
  const auto* keyed = send.options.selector.target<KeySelector>();
  return keyed ? std::string_view(keyed->key) : std::string_view();
}

/// Brokers copy the properties of a batch's request over those of every message. So the request has
/// only what all messages share, and no message id. A proxy looks for the key in the request
/// [PR-67].
std::string batch_properties(const Message& first, std::string_view key) {
  std::string text(wait_property(first));
  if (!key.empty()) protocol::append_property(text, property::kShardingKey, key);
  return text;
}

/// A batch is a single request. So its messages must agree on everything that a request has only
/// once.
void check_batch(std::span<const Message> messages) {
  if (messages.empty()) refuse("messages", "a batch needs at least one message");
  if (messages[0].topic.starts_with("%RETRY%"))
    refuse("messages[0].topic", "takes no batches; send the messages one by one");
  for (std::size_t i = 0; i < messages.size(); ++i) {
    const std::string where = "messages[" + std::to_string(i) + "].";
    if (messages[i].topic != messages[0].topic)
      refuse(where + "topic", "must be the same for all messages of a batch");
    if (messages[i].wait_stored != messages[0].wait_stored)
      refuse(where + "wait_stored", "must be the same for all messages of a batch");
    if (messages[i].body.empty()) refuse(where + "body", "must not be empty");
    const auto refuse_delay = [&where](const char* member, std::int64_t amount) {
      if (amount != 0) refuse(where + member, "must be 0: messages of a batch cannot be delayed");
    };
    refuse_delay("delay_level", messages[i].delay_level);
    refuse_delay("delay", in_ms(messages[i].delay));
    refuse_delay("deliver_at", in_ms(messages[i].deliver_at.time_since_epoch()));
    if (const std::string_view name = unbatchable_property(messages[i]); !name.empty())
      refuse(where + "properties." + std::string(name),
             "brokers ignore it in a batch; send this message alone");
  }
}

}  // namespace

void compress(PendingSend& send, const Settings& settings) {
  if (send.as_batch) return;
  const std::string& body = send.message.body;
  const auto size = static_cast<std::int64_t>(body.size());
  // validation refuses larger messages later
  if (size <= settings.compress_above || size > settings.max_message_size) return;
  // [PR-63] Leave ordered messages uncompressed: a compressed message cannot be batched, and each
  // key has only one request in flight.
  const bool is_ordered =
      settings.linger > Duration::zero() && (send.options.selector || send.options.queue);
  if (is_ordered && send.mode == core::Mode::async && body.size() <= settings.batch_size / 2)
    return;
  auto compressed = protocol::compress(body, settings.compression_level);
  // a larger result might exceed the broker's limit
  if (!compressed || compressed->size() >= body.size()) return;
  send.request.body = std::move(*compressed);
  send.request.fields.sys_flag |= protocol::kZlibBody;
}

std::optional<SendError> run_validator(const Settings& settings,
                                       std::span<const Message> messages) {
  std::optional<std::string> problem;
  for (std::size_t i = 0; i < messages.size() && !problem; ++i) {
    try {
      problem = settings.validate(messages[i]);
    } catch (const std::exception& thrown) {
      problem = std::string("Settings::validate threw: ") + thrown.what();
    } catch (...) {
      problem = "Settings::validate threw an exception without a text";
    }
  }
  if (!problem) return std::nullopt;
  return SendError{SendErrorKind::refused_by_hook, 0, "message", std::move(*problem)};
}

std::optional<SendError> Preparer::prepare(PendingSend& send, Millis now) {
  try {
    check_options(send.options);
    send.as_batch ? prepare_batch(send, now) : prepare_one(send, now);
  } catch (Refused& refused) {
    send.result.message_id.clear();
    return std::move(refused.error);
  }
  send.request.topic = protocol::in_namespace(settings_.name_space,
                                              send.messages().front().topic);  // as in Java [PR-35]
  send.request.fields.born = now;
  if (const auto error = validate_message(send.topic(), send.request.uncompressed_size,
                                          settings_.max_message_size))
    return invalid(std::string(error->part), error->problem);
  return std::nullopt;
}

void Preparer::prepare_one(PendingSend& send, Millis now) {
  Message& message = send.message;
  send.result.message_id = message.id.empty() ? next_id(now) : message.id;
  send.request.fields.properties =
      properties_of(message, send.result.message_id, sharding_key(send), {});
  send.request.fields.flag = message.flag;
  send.request.uncompressed_size = std::ssize(message.body);
  if (send.request.fields.sys_flag == 0) send.request.body.swap(message.body);
  send.request.size_in_batch = protocol::kBatchOverhead + send.request.body.size() +
                               send.request.fields.properties.size() +
                               size_of_id_and_wait(send.result.message_id, message);
}

/// A batch is not compressed, because brokers split it without decompressing.
void Preparer::prepare_batch(PendingSend& send, Millis now) {
  check_batch(send.batch_messages);
  std::vector<protocol::BatchMessage> encoded;
  for (Message& message : send.batch_messages) {
    if (message.id.empty()) message.id = next_id(now);
    const std::string& id = message.id;
    const std::string where = "messages[" + std::to_string(encoded.size()) + "].";
    send.result.message_id += (encoded.empty() ? "" : ",") + id;
    encoded.push_back(
        {message.flag, message.body, properties_of(message, id, sharding_key(send), where)});
    append_id_and_wait(encoded.back().properties, id, message);
  }
  send.request.body = value_or_refuse(protocol::write_batch(encoded), "");
  send.request.fields.properties =
      batch_properties(send.batch_messages.front(), sharding_key(send));
  send.request.uncompressed_size = std::ssize(send.request.body);
  send.request.size_in_batch = send.request.body.size();
}

/// Within one ms, ids differ only in their last four digits.
const std::string& Preparer::next_id(Millis now) {
  if (id_.empty() || now != id_time_)
    id_ = value_or_refuse(protocol::message_id(origin_, now, 0), "");
  id_time_ = now;
  const unsigned counter = counter_++;
  for (std::size_t i = 0; i < 4; ++i)
    id_[id_.size() - 1 - i] = "0123456789ABCDEF"[(counter >> (4 * i)) & 15U];
  return id_;
}

bool has_timed_delivery(const Message& message) {
  return message.delay != Duration::zero() ||
         message.deliver_at != std::chrono::system_clock::time_point();
}

/// The properties of the request may repeat the key, and count for the limit of each message.
bool brokers_accept_in_batch(const PendingSend& send) {
  if (send.mode != core::Mode::async || send.as_batch || send.request.fields.sys_flag != 0)
    return false;
  if (is_delayed(send.message) || !unbatchable_property(send.message).empty()) return false;
  return !send.topic().starts_with("%RETRY%") &&
         send.request.fields.properties.size() <= kMaxPropertyBytes / 2;
}

PreparedRequest merge_requests(std::span<const SharedSend> members) {
  const PendingSend& first = *members.front();
  std::size_t bytes = 0;
  for (const SharedSend& member : members) bytes += member->request.size_in_batch;
  std::string body;
  body.reserve(bytes);
  std::string_view common_key = sharding_key(first);
  std::string properties;
  for (const SharedSend& member : members) {
    PreparedRequest& request = member->request;
    properties = request.fields.properties;
    append_id_and_wait(properties, member->result.message_id, member->message);
    protocol::append_to_batch(body, request.fields.flag, request.body, properties);
    request.body.clear();
    if (request.body.capacity() > kSmallMessage) request.body.shrink_to_fit();
    if (!common_key.empty() && common_key != sharding_key(*member)) common_key = {};
  }
  return {.topic = first.topic(),
          .fields = {.born = first.request.fields.born,
                     .properties = batch_properties(first.message, common_key)},
          .body = std::move(body),
          .uncompressed_size = static_cast<std::int64_t>(bytes)};
}

protocol::Result<std::string> Preparer::head(const PendingSend& send, const std::string& broker,
                                             std::int32_t queue, std::int32_t opaque) {
  const bool oneway = send.mode == core::Mode::oneway;
  const std::tuple key(queue, send.as_batch, oneway, std::string_view(broker),
                       std::string_view(send.topic()));
  auto known = heads_.find(key);
  if (known == heads_.end()) {
    protocol::Command command = protocol::to_command(
        protocol::SendRequest{.group = settings_.group,
                              .topic = send.topic(),
                              .default_topic = core::kTemplateTopic,
                              .default_queue_nums = settings_.default_queue_nums,
                              .queue_id = queue,
                              .batch = send.as_batch,
                              .broker_name = broker});
    command.language = protocol::Language::cpp;
    command.version = protocol::kVersion;  // older clients do not receive GO_AWAY [PR-8]
    command.oneway = oneway;
    signer_.sign(command, {});  // each request replaces the signature
    auto prepared = protocol::SendHead::prepare(command);
    if (!prepared) return prepared.error();
    if (heads_.size() >= kMaxCachedHeads) heads_.clear();
    known = heads_.emplace(Heads::key_type(key), std::move(*prepared)).first;
  }
  const protocol::SendHead& head = known->second;
  fields_ = send.request.fields;
  if (!send.as_batch) append_id_and_wait(fields_.properties, send.result.message_id, send.message);
  const std::string signature =
      signer_.signs() ? signer_.signature(head.signed_bytes(fields_, send.request.body)) : "";
  return head.encode(fields_, opaque, send.request.body.size(), signature);
}

}  // namespace sidestep::producer
