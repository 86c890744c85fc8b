// A producer's requests: typed values, and conversions to commands. docs/wire-format.md
// lists the names of the extension fields.
//
// to_command() leaves the header's own fields to the sender: form, language, version, opaque,
// oneway.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "command.h"
#include "error.h"

namespace sidestep::protocol {

/// One message, or a batch of messages as one body (batch.h). The core checks topic and size.
struct SendRequest {
  std::string group;  ///< the producer's group
  std::string topic;
  /// the template topic: a broker copies its settings if it creates the topic
  std::string default_topic{};
  std::int32_t default_queue_nums = 4;  ///< how many queues such a new topic gets
  std::int32_t queue_id = 0;
  std::int32_t sys_flag = 0;  ///< see compression.h
  std::int64_t born = 0;      ///< when the message was created, ms since 1970
  std::int32_t flag = 0;      ///< application-defined
  std::string properties{};   ///< see properties.h
  std::int32_t reconsume_times = 0;
  bool unit_mode = false;
  bool batch = false;  ///< also selects the request code
  std::optional<std::string> broker_name{};
  std::string body{};
  bool operator==(const SendRequest&) const = default;
};
Command to_command(SendRequest request);

/// The fields of a SendRequest that differ between the messages to one queue.
struct SendFields {
  std::int32_t sys_flag = 0;
  std::int64_t born = 0;
  std::int32_t flag = 0;
  std::string properties{};
};

/// What the JSON frames of all send requests to one queue have in common. Much faster than
/// encode_head(), with the same result.
class SendHead {
 public:
  /// `request` must come from to_command(SendRequest), and have the JSON form. Errors: as
  /// encode_head().
  static Result<SendHead> prepare(const Command& request);
  /// Encodes the part of a frame before a body of `body_size` bytes. If the request was signed,
  /// `signature` replaces its signature. Errors: as encode_head().
  Result<std::string> encode(const SendFields& own, std::int32_t opaque, std::size_t body_size,
                             std::string_view signature = {}) const;
  /// The same as signed_bytes() of signature.h, for the request with these fields.
  std::string signed_bytes(const SendFields& own, std::string_view body) const;

 private:
  // The constant parts of the frame.
  std::string start_;             ///< before the SendFields
  std::string middle_;            ///< between them and the request id
  std::string end_;               ///< after the request id
  std::size_t signature_at_ = 0;  ///< in `start_`
  std::size_t signature_size_ = 0;
  std::string signed_start_;  ///< the signed bytes before the SendFields
  std::string signed_end_;    ///< and those after them
};

struct RouteRequest {
  std::string topic;
  /// ask for quoted broker ids, whatever the header's version; false leaves the field out
  bool standard_json = true;
  bool operator==(const RouteRequest&) const = default;
};
Command to_command(const RouteRequest& request);

/// The body is JSON, with an empty list of consumers.
struct Heartbeat {
  std::string client_id;
  std::vector<std::string> producer_groups;
};
Command to_command(const Heartbeat& request);

struct UnregisterRequest {
  std::string client_id{};
  std::optional<std::string> producer_group{};
};
Command to_command(const UnregisterRequest& request);

}  // namespace sidestep::protocol
