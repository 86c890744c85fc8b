#include "client/tests/real_servers/result_log.h"

#include <boost/crc.hpp>
#include <boost/json.hpp>
#include <cerrno>
#include <system_error>

namespace sidestep::interop {

namespace json = boost::json;

namespace {

/// The result of a batch has the ids of all parts in one text, separated by commas.
std::string_view part_of(std::string_view list, std::size_t part) {
  for (; part > 0 && !list.empty(); --part) {
    const std::size_t comma = list.find(',');
    list = comma == std::string_view::npos ? std::string_view() : list.substr(comma + 1);
  }
  return list.substr(0, list.find(','));
}

json::object line_of(const MessageInfo& info) {
  json::object properties;
  for (const auto& [name, value] : info.properties) properties[name] = value;
  json::object line{{"n", info.n},
                    {"kind", info.kind},
                    {"expected", info.stored ? "stored" : "failed"},
                    {"compressed", info.compressed},
                    {"flag", info.flag},
                    {"size", info.size},
                    {"crc", info.crc},
                    {"properties", std::move(properties)}};
  if (!info.key.empty()) line["key"] = info.key;
  if (info.delay_level != 0) line["delay_level"] = info.delay_level;
  if (info.delay != 0) line["delay"] = info.delay;
  return line;
}

/// A oneway send gets no response, so its offset is unknown.
void write_result(json::object& line, const client::SendResult& result, std::size_t part) {
  if (result.error) {
    line["outcome"] = "failed";
    line["may_be_stored"] = result.may_be_stored;
    line["error"] = name_of(result.error->kind);
    line["text"] = result.error->part + ": " + result.error->text;
    return;
  }
  line["broker"] = result.queue.broker_name;
  line["queue"] = result.queue.queue_id;
  line["outcome"] = result.offset_message_id.empty() ? "handed over" : "stored";
  line["recallable"] = !result.recall_handle.empty();
  if (result.offset_message_id.empty()) return;
  line["offset"] = result.queue_offset + static_cast<std::int64_t>(part);
  line["offset_id"] = part_of(result.offset_message_id, part);
}

}  // namespace

MessageInfo make_info(std::int64_t n, std::string kind, client::Message& message) {
  message.properties["n"] = std::to_string(n);
  MessageInfo info{.n = n, .kind = std::move(kind)};
  info.delay_level = message.delay_level;
  const std::int64_t delay = client::in_ms(message.delay);
  const std::int64_t deliver_at = client::in_ms(message.deliver_at.time_since_epoch());
  info.delay = deliver_at != 0
                   ? client::in_ms(message.deliver_at - std::chrono::system_clock::now())
                   : delay;
  info.flag = message.flag;
  info.size = message.body.size();
  boost::crc_32_type crc;
  crc.process_bytes(message.body.data(), message.body.size());
  info.crc = crc.checksum();
  info.properties = message.properties;
  if (delay != 0) info.properties["TIMER_DELAY_MS"] = std::to_string(delay);
  if (deliver_at != 0) info.properties["TIMER_DELIVER_MS"] = std::to_string(deliver_at);
  if (!message.tags.empty()) info.properties["TAGS"] = message.tags;
  std::string keys;
  for (const std::string& key : message.keys) keys += (keys.empty() ? "" : " ") + key;
  if (!keys.empty()) info.properties["KEYS"] = keys;
  return info;
}

ResultLog::ResultLog(const std::string& path) : file_(path) {
  if (!file_) throw std::system_error(errno, std::generic_category(), path);
}

void ResultLog::write(const MessageInfo& info, const client::SendResult& result, std::size_t part) {
  json::object line = line_of(info);
  line["id"] = part_of(result.message_id, part);
  line["delayed"] = result.attempts.size() > 1 ||
                    (!result.attempts.empty() && result.attempts.front().started > 1s);
  write_result(line, result, part);
  const std::lock_guard lock(mutex_);
  file_ << json::serialize(line) << '\n';
}

void ResultLog::end(std::int64_t sent) {
  const std::lock_guard lock(mutex_);
  file_ << json::serialize(json::object{{"sent", sent}}) << std::endl;
  if (!file_) throw std::system_error(errno, std::generic_category(), "writing the record");
}

}  // namespace sidestep::interop
