// One request or response of the remoting protocol, as a value.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace sidestep::protocol {

/// The format of a frame's header. The value is the frame's type byte.
enum class HeaderForm : std::uint8_t { json = 0, binary = 1 };

/// The sender's programming language, numbered as in the binary header. An unknown or missing
/// language reads as `other`.
enum class Language : std::uint8_t {
  java,
  cpp,
  dotnet,
  python,
  delphi,
  erlang,
  ruby,
  other,
  http,
  go,
  php,
  oms,
  rust,
  node_js
};

/// Extension fields, by name. Java calls them extFields.
using ExtFields = std::map<std::string, std::string, std::less<>>;

/// The version code of RocketMQ 5.4.0. Brokers respond with GO_AWAY only to requests with a version
/// above that of 5.3.1.
inline constexpr std::int32_t kVersion = 493;

struct Command {
  HeaderForm form = HeaderForm::json;
  /// request or response code, see codes.h; a header without a code reads as 0
  std::int32_t code = 0;
  Language language = Language::other;
  /// the sender's release, as RocketMQ numbers it: 407 is 4.9.7; a header without a version reads
  /// as 0
  std::int32_t version = 0;
  /// request id, repeated in the response. Use ids from 1 on: a header without an id reads as 0
  std::int32_t opaque = 0;
  bool response = false;
  bool oneway = false;                  ///< the sender expects no response
  std::optional<std::string> remark{};  ///< never empty: an empty remark reads as nullopt
  ExtFields ext{};
  std::string body{};
  bool operator==(const Command&) const = default;
};

/// The extension fields of the response to a send. A producer reads no others, and building a map
/// for each response would take longer than running the fault strategy.
struct ResponseFields {
  std::optional<std::string> message_id, queue_id, queue_offset, transaction_id, region,
      recall_handle, trace_on;

  /// The member for a field's name; null for other fields.
  std::optional<std::string>* find(std::string_view name);
  static ResponseFields of(const ExtFields& ext);
  bool operator==(const ResponseFields&) const = default;
};

}  // namespace sidestep::protocol
