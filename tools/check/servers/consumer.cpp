#include "tools/check/servers/consumer.h"

#include <lz4frame.h>
#include <zstd.h>

#include <boost/algorithm/string.hpp>
#include <memory>

#include "sidestep/protocol/frame.h"
#include "sidestep/protocol/names.h"

namespace sidestep::check {
namespace {

namespace property = protocol::property;
namespace sys_flag = protocol::sys_flag;

constexpr std::int32_t kZstd = 0x200, kIpv6Hosts = 0x30;  ///< in the sys flag

protocol::Error unreadable_body(const std::string& text) {
  return {.kind = protocol::ErrorKind::illegal, .part = "body", .text = text};
}

/// Room for the largest body. Its pages take no memory until they are used.
auto room_for_body() { return std::make_unique_for_overwrite<char[]>(protocol::kFrameLimit); }

protocol::Result<std::string> from_zstd(std::string_view body) {
  const auto room = room_for_body();
  const std::size_t size =
      ZSTD_decompress(room.get(), protocol::kFrameLimit, body.data(), body.size());
  if (ZSTD_isError(size) != 0) return unreadable_body("is not a whole ZSTD frame");
  return std::string(room.get(), size);
}

protocol::Result<std::string> from_lz4(std::string_view body) {
  constexpr std::size_t kFlags = 4;  // in a frame
  constexpr char kIndependentBlocks = 0x20;
  LZ4F_dctx* context = nullptr;
  if (LZ4F_createDecompressionContext(&context, LZ4F_VERSION) != 0) throw std::bad_alloc();
  const std::unique_ptr<LZ4F_dctx, decltype(&LZ4F_freeDecompressionContext)> owner(
      context, LZ4F_freeDecompressionContext);
  const auto room = room_for_body();
  std::size_t size = 0;
  while (!body.empty()) {
    std::size_t written = protocol::kFrameLimit - size, read = body.size();
    if (LZ4F_decompress(context, room.get() + size, &written, body.data(), &read, nullptr) != 0)
      return unreadable_body("is not a whole LZ4 frame");
    if (written > 0 && (body[kFlags] & kIndependentBlocks) == 0)
      return unreadable_body("has linked LZ4 blocks, which Java's consumer cannot read");
    size += written;
    body.remove_prefix(read);
  }
  return std::string(room.get(), size);
}

protocol::Result<std::string> plain_body(std::string_view body, std::int32_t flags) {
  const std::int32_t method = flags & (sys_flag::kCompressed | sys_flag::kCompressionMask);
  if (method == (sys_flag::kCompressed | sys_flag::kLz4)) return from_lz4(body);
  if (method == (sys_flag::kCompressed | kZstd)) return from_zstd(body);
  return test_cluster::decompress(body, flags, protocol::kFrameLimit);
}

/// How an entry of the properties has tried to set the property `name`, which the broker has not
/// found. Empty if it has not.
std::string slip_in(const std::string& entry, const std::string& name) {
  const std::size_t end = entry.find(protocol::kNameEnd);
  const std::string written =
      boost::trim_copy_if(entry.substr(0, end), boost::is_space() || boost::is_cntrl());
  if (end == std::string::npos) {
    const bool may_be_empty = entry == name && name != property::kUniqueKey;
    return boost::istarts_with(written, name) && !may_be_empty ? "has no \\x01 after its name" : "";
  }
  // A user may have a property `tags` or `keys`, but only the client sets the id.
  const bool is_meant =
      name == property::kUniqueKey ? boost::iequals(written, name) : written == name;
  if (is_meant && entry.substr(0, end) != name) return "is misspelled";
  const bool is_in_value = entry.find(name + protocol::kNameEnd, end) != std::string::npos;
  return is_in_value ? "has no \\x02 before its name" : "";
}

/// Brokers skip stray separators. So properties count as unreadable only if all are lost, or if
/// the id, the tag or the keys are.
std::string damage_of_properties(std::string_view text, const protocol::Properties& stored) {
  if (text.find(protocol::kNameEnd) == std::string_view::npos &&
      text.find_first_not_of(protocol::kValueEnd) != std::string_view::npos)
    return "properties: have no \\x01 between name and value";
  std::vector<std::string> entries;
  boost::split(entries, text, [](char c) { return c == protocol::kValueEnd; });
  for (const std::string_view needed : {property::kUniqueKey, property::kTags, property::kKeys}) {
    const std::string name(needed);
    const std::string field = "properties." + name + ": ";
    if (stored.contains(name)) {
      if (stored.at(name).find(protocol::kNameEnd) == std::string::npos) continue;
      return field + "has no \\x02 after its value";
    }
    for (const std::string& entry : entries)
      if (const std::string slip = slip_in(entry, name); !slip.empty()) return field + slip;
  }
  return "";
}

Labels labels_in(const protocol::Properties& properties) {
  Labels labels;
  for (const auto& [name, value] : properties) {
    // Clients have properties of their own, for example for the key that keeps the order.
    const bool is_of_client = name.starts_with("__") || name == "SHARDING_KEY";
    if (name == property::kTags) labels[{Label::tag, value}] = "";
    if (name == property::kKeys) {
      std::vector<std::string> keys;
      for (const std::string& key : boost::split(keys, value, boost::is_any_of(" ")))
        if (!key.empty()) labels[{Label::key, key}] = "";
    }
    if (!is_system_property(name) && !is_of_client) labels[{Label::property, name}] = value;
  }
  return labels;
}

Arrival arrival_of(std::string_view body, std::string_view properties, std::int32_t flags) {
  protocol::Properties stored = test_cluster::stored_properties(properties);
  Arrival arrival{.body = "",
                  .id = "",
                  .labels = labels_in(stored),
                  .damage = damage_of_properties(properties, stored)};
  arrival.id = stored[std::string(property::kUniqueKey)];
  set_body(arrival, plain_body(body, flags));
  return arrival;
}

/// What keeps a broker from delivering the request's messages; empty if nothing does.
std::string hidden_by(const protocol::SendRequest& request, bool is_over_ipv6) {
  if ((request.sys_flag & sys_flag::kPrepared) != 0)
    return "sys flag: the bit 0x4 marks a transaction that is not committed";
  if ((request.sys_flag & kIpv6Hosts) != 0 && !is_over_ipv6)
    return "sys flag: the bits 0x10 and 0x20 mark IPv6 hosts, but the connection has IPv4";
  if (boost::iequals(test_cluster::stored_properties(request.properties)["TRAN_MSG"], "true"))
    return "properties.TRAN_MSG: marks a transaction that is not committed";
  if (test_cluster::delay_level(request.properties) > 0) return "properties.DELAY: delays it";
  return "";
}

}  // namespace

bool is_system_property(std::string_view name) {
  static const std::set<std::string_view> kSetByUsers{"DELAY",
                                                      "KEYS",
                                                      "TAGS",
                                                      "TIMER_DELAY_MS",
                                                      "TIMER_DELAY_SEC",
                                                      "TIMER_DELIVER_MS",
                                                      "WAIT",
                                                      "__LITE_TOPIC",
                                                      "_SYS_MSG_PRIORITY_"};
  return kSetByUsers.contains(name) || protocol::is_internal_property(name);
}

void set_body(Arrival& arrival, protocol::Result<std::string> decompressed) {
  if (decompressed)
    arrival.body = *std::move(decompressed);
  else
    arrival.damage = protocol::describe(decompressed.error());
}

std::vector<Arrival> arrivals_of(const test_cluster::AcceptedSend& send, bool is_over_ipv6) {
  const protocol::SendRequest& request = send.request;
  std::vector<Arrival> arrivals;
  if (!request.batch)
    arrivals.push_back(arrival_of(request.body, request.properties, request.sys_flag));
  for (const protocol::BatchMessage& message : send.batch)
    arrivals.push_back(arrival_of(message.body, message.properties, request.sys_flag));
  if (const std::string reason = hidden_by(request, is_over_ipv6); !reason.empty())
    for (Arrival& arrival : arrivals) arrival.damage = reason;
  return arrivals;
}

}  // namespace sidestep::check
