// A producer's requests: typed values, and conversions to commands. docs/wire-format.md
// lists the names of the extension fields.
//
// to_command() leaves the header's own fields to the sender: form, language, version, opaque,
// oneway.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "command.h"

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

struct RouteRequest {
  std::string topic;
  /// ask for quoted broker ids, whatever the header's version; false leaves the field out
  bool standard_json = true;
  bool operator==(const RouteRequest&) const = default;
};
Command to_command(const RouteRequest& request);

}  // namespace sidestep::protocol
