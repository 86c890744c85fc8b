#include "tools/test_cluster/request_reader.h"

#define ZLIB_CONST
#include <zlib.h>

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <memory>

#include "sidestep/protocol/bytes.h"
#include "sidestep/protocol/codes.h"
#include "sidestep/protocol/ext_fields.h"

namespace sidestep::test_cluster {

using namespace protocol;

namespace {

constexpr std::size_t kInitialBufferSize = 16384;

class ExtReader {
 public:
  explicit ExtReader(const Command& command) : command_(command), ext_(command.ext) {}

  std::optional<std::string> optional_text(std::string_view name) const {
    const auto found = ext_.find(name);
    return found == ext_.end() ? std::nullopt : std::optional(found->second);
  }
  const std::string& text(std::string_view name) const {
    if (const auto found = ext_.find(name); found != ext_.end()) return found->second;
    fail_missing_field(name);
  }
  template <class Integer>
  Integer integer(std::string_view name) const {
    return field_to_integer<Integer>(text(name), name);
  }
  /// 0 if it is absent. A binary header cannot tell an empty field from an absent one, and with the
  /// request code 10 servers ignore a malformed one.
  std::int32_t optional_integer(std::string_view name) const {
    const std::optional<std::string> digits = optional_text(name);
    if (!digits || (digits->empty() && command_.form == HeaderForm::binary)) return 0;
    if (RequestCode{command_.code} != RequestCode::send_message) return integer<std::int32_t>(name);
    return to_integer<std::int32_t>(*digits).value_or(0);
  }
  /// As in Java, any value other than "true", in any letter case, means false.
  bool boolean(std::string_view name) const {
    return boost::iequals(optional_text(name).value_or(""), "true");
  }

 private:
  const Command& command_;
  const ExtFields& ext_;
};

/// The names of a send request's fields.
struct SendNames {
  std::string_view group, topic, default_topic, default_queue_nums, queue_id, sys_flag, born, flag,
      properties, reconsume_times, unit_mode, max_reconsume_times, batch, broker_name;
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
                                .max_reconsume_times = "l",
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
                               .max_reconsume_times = "maxReconsumeTimes",
                               .batch = "batch",
                               .broker_name = "bname"};

SendRequest send_request(const Command& command) {
  const SendNames& names =
      RequestCode{command.code} == RequestCode::send_message ? kLongNames : kShortNames;
  const ExtReader ext(command);
  SendRequest request{.group = ext.optional_text(names.group).value_or(""),
                      .topic = ext.text(names.topic)};
  request.default_topic = ext.optional_text(names.default_topic).value_or("");
  request.default_queue_nums = ext.optional_integer(names.default_queue_nums);
  request.queue_id = ext.integer<std::int32_t>(names.queue_id);
  request.sys_flag = ext.integer<std::int32_t>(names.sys_flag);
  request.born = ext.integer<std::int64_t>(names.born);
  request.flag = ext.integer<std::int32_t>(names.flag);
  request.properties = ext.optional_text(names.properties).value_or("");
  request.reconsume_times = ext.optional_integer(names.reconsume_times);
  ext.optional_integer(names.max_reconsume_times);  // only checked: it concerns consumers
  request.unit_mode = ext.boolean(names.unit_mode);
  request.batch = ext.boolean(names.batch);
  request.broker_name = ext.optional_text(names.broker_name);
  request.body = command.body;
  return request;
}

/// Errors name only the member. Building the whole path for each field would cost more than reading
/// the message.
BatchMessage read_message(ByteReader& reader) {
  const auto total = reader.integer<std::int32_t>("size");
  if (total < static_cast<std::int32_t>(kBatchOverhead))
    fail(ErrorKind::out_of_range, "size",
         std::to_string(total) + " is less than the " + std::to_string(kBatchOverhead) +
             " bytes of the fixed fields");
  ByteReader message(reader.take(static_cast<std::size_t>(total) - sizeof(std::int32_t), "size"));
  message.take(2 * sizeof(std::int32_t), "size");  // magic and checksum, which brokers ignore
  BatchMessage read{.flag = message.integer<std::int32_t>("flag"), .body = {}};
  read.body = message.length_prefixed<std::int32_t>("body");
  read.properties = message.length_prefixed<std::int16_t>("properties");
  message.require_end("size");
  return read;
}

void read_entry(Properties& properties, std::string_view entry, const std::string& part) {
  const std::size_t end = entry.find(kNameEnd);
  if (end == std::string_view::npos)
    fail(ErrorKind::illegal, part, "has no \\x01 between name and value");
  if (end == 0) fail(ErrorKind::illegal, part, "has an empty name");
  const std::string_view value = entry.substr(end + 1);
  if (value.find(kNameEnd) != std::string_view::npos)
    fail(ErrorKind::illegal, part, "has a second \\x01");
  if (!value.empty())
    properties.insert_or_assign(std::string(entry.substr(0, end)), std::string(value));
}

Properties read_entries(std::string_view text) {
  Properties properties;
  for (std::size_t number = 0; !text.empty(); ++number) {
    const std::size_t end = text.find(kValueEnd);
    read_entry(properties, text.substr(0, end), "properties[" + std::to_string(number) + "]");
    text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
  }
  return properties;
}

/// The buffer grows with the output, up to `limit`. So a small body that would expand enormously
/// costs little memory. `window_bits` is that of inflateInit2().
std::string inflated(std::string_view body, std::size_t limit, int window_bits) {
  z_stream stream{};
  if (inflateInit2(&stream, window_bits) != Z_OK) throw std::bad_alloc();
  const std::unique_ptr<z_stream, int (*)(z_stream*)> end(&stream, inflateEnd);
  stream.next_in = reinterpret_cast<const Bytef*>(body.data());
  stream.avail_in = static_cast<uInt>(body.size());
  std::string out;
  int status = Z_OK;
  while (status != Z_STREAM_END) {
    if (stream.total_out == out.size()) out.resize(std::max(kInitialBufferSize, 2 * out.size()));
    stream.next_out = reinterpret_cast<Bytef*>(out.data()) + stream.total_out;
    stream.avail_out = static_cast<uInt>(out.size() - stream.total_out);
    status = inflate(&stream, Z_NO_FLUSH);
    if (stream.total_out > limit)
      fail(ErrorKind::out_of_range, "body",
           "decompresses to more than " + std::to_string(limit) + " bytes");
    if (status == Z_BUF_ERROR)
      fail(ErrorKind::cut, "body", "ends in the middle of its compressed data");
    if (status == Z_MEM_ERROR) throw std::bad_alloc();
    if (status != Z_OK && status != Z_STREAM_END)
      fail(ErrorKind::illegal, "body", "is not zlib data");
  }
  out.resize(stream.total_out);
  return out;
}

std::string original_body(std::string_view body, std::int32_t flags, std::size_t limit) {
  if ((flags & sys_flag::kCompressed) == 0) return std::string(body);
  const std::int32_t type = flags & sys_flag::kCompressionMask;
  if (type != sys_flag::kZlib && type != 0)
    fail(ErrorKind::illegal, "sys flag",
         "compression type " + std::to_string(type >> 8) + " is not supported");
  return inflated(body, limit, MAX_WBITS);
}

}  // namespace

Result<SendRequest> read_send_request(const Command& command) {
  return catch_as_result([&] { return send_request(command); });
}

Result<RouteRequest> read_route_request(const Command& command) {
  return catch_as_result([&] {
    const ExtReader ext(command);
    return RouteRequest{.topic = ext.text("topic"),
                        .standard_json = ext.boolean("acceptStandardJsonOnly")};
  });
}

Result<std::vector<BatchMessage>> read_batch(std::string_view body) {
  std::vector<BatchMessage> messages;
  try {
    ByteReader reader(body);
    while (!reader.empty()) messages.push_back(read_message(reader));
  } catch (ErrorException& failure) {
    failure.error.part = "messages[" + std::to_string(messages.size()) + "]." + failure.error.part;
    return std::move(failure.error);
  }
  return messages;
}

Result<Properties> read_properties(std::string_view text) {
  return catch_as_result([&] { return read_entries(text); });
}

Result<std::string> decompress(std::string_view body, std::int32_t flags, std::size_t limit) {
  return catch_as_result([&] { return original_body(body, flags, limit); });
}

Result<std::string> decompress_gzip(std::string_view body, std::size_t limit) {
  constexpr int kWithEitherHeader = 32;
  return catch_as_result([&] { return inflated(body, limit, MAX_WBITS + kWithEitherHeader); });
}

}  // namespace sidestep::test_cluster
