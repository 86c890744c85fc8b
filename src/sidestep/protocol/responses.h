// The responses to a producer's requests: typed values, and conversions from commands.
//
// If the response is an error, the readers fail with `refused` and the server's code and remark. If
// a field is missing or invalid, they fail with `missing`, `wrong_type` or `out_of_range`, and name
// the field.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "../route_data.h"
#include "codes.h"
#include "command.h"
#include "error.h"
#include "route_document.h"

namespace sidestep::protocol {

/// The broker stored the message. `status` shows how safely.
struct SendResponse {
  /// success, flush_disk_timeout, slave_not_available, flush_slave_timeout
  ResponseCode status = ResponseCode::success;
  std::string message_id;  ///< the broker's id; for a batch one id per message, separated by commas
  std::int32_t queue_id = 0;
  std::int64_t queue_offset = 0;
  /// since 5.x the client's message id; empty in responses of older brokers
  std::string transaction_id{};
  std::string region{};
  /// identifies a message with timed delivery that may still be recalled; since 5.3
  std::string recall_handle{};
  bool trace_on = true;  ///< as in Java, only the text "false" means false
  bool operator==(const SendResponse&) const = default;
};
Result<SendResponse> read_send_response(const Command& response);
/// The same for a response whose fields the decoder has put into `fields`.
Result<SendResponse> read_send_response(const Command& response, ResponseFields&& fields);

/// Reads a topic's route. Errors: `refused` with code 17 if the name server does not know the
/// topic; `not_json` if the response has no body; `missing` if the route has neither queues nor
/// brokers. (No existing topic has such a route.)
Result<RouteData> read_route_response(const Command& response);

/// The error of a response that carries no data: the responses to a heartbeat, to unregistering and
/// to a topic update. Nullopt on success.
std::optional<Error> error_of(const Command& response);

}  // namespace sidestep::protocol
