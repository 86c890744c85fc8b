// What a broker's response means, as pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sidestep/client/result.h"
#include "sidestep/protocol/responses.h"
#include "sidestep/send_types.h"

namespace sidestep::client {

/// What the meaning of a response depends on.
struct Circumstances {
  Duration latency{};
  bool is_batch = false;
  /// The response comes from a proxy, through which the topic has stored messages before.
  bool has_worked_through_proxy = false;
};

/// How an attempt has ended.
struct Outcome {
  AttemptOutcome what = AttemptOutcome::response;
  std::int32_t code = 0;       ///< the store status, or the error code
  std::int32_t counts_as = 0;  ///< [PR-74] the code that describes the remark best
  bool may_be_stored = false;  ///< [PR-31] although the attempt has failed
  std::string reason{};        ///< of a failure; safe to print
};

Outcome outcome_of(const protocol::Result<protocol::SendResponse>& response,
                   const Circumstances& circumstances);

/// The kind of error that such an attempt gives its send.
SendErrorKind kind_of(AttemptOutcome what);

/// [PR-54] Returns a server's remark as one short and printable line, with a remedy if one is
/// known.
std::string explain(std::string_view remark);

/// [PR-32] Whether an error response comes from the server's access control.
bool denies_access(std::int32_t code, std::string_view remark);

}  // namespace sidestep::client
