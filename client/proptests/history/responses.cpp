#include "client/proptests/history/responses.h"

#include <cstdint>
#include <stdexcept>

#include "client/tests/unit/reactions.h"

namespace sidestep::proptests::history {

using core::kSystemError;
using protocol::ResponseCode;
using test::delayed;
using test::refusal;
using test_cluster::Reaction;

namespace {

constexpr Millis kLate = 1000;  ///< the first delay that is not "within 1 s"
constexpr std::int32_t kUnassignedCode = 4711;

Reaction stored_despite(Reaction reaction) {
  reaction.kind = Reaction::Kind::serve_and_refuse;
  return reaction;
}

}  // namespace

Reaction reaction_for(Response response, bool is_batch) {
  const auto synchronized = [is_batch](std::int32_t code) {
    const Reaction reaction = refusal(code, "[PC_SYNCHRONIZED]broker busy");
    return is_batch ? stored_despite(reaction) : reaction;
  };
  const Reaction busy = refusal(kSystemError, "broker busy");
  const Reaction lack_of_replicas = refusal(kSystemError, "in-sync replicas not enough");

  using enum Response;
  switch (response) {
    case other_system_error: return stored_despite(refusal(kSystemError, "UNKNOWN_ERROR"));
    case flush_disk_timeout: return {.status = ResponseCode::flush_disk_timeout};
    case slave_not_available: return {.status = ResponseCode::slave_not_available};
    case flush_slave_timeout: return {.status = ResponseCode::flush_slave_timeout};
    case synchronized_as_busy: return synchronized(core::kSystemBusy);
    case synchronized_as_error: return synchronized(kSystemError);
    case access_denied: return refusal(kSystemError, "AclException: No default permission");
    case prompt_busy: return busy;
    case late_busy: return delayed(kLate, stored_despite(busy));
    case prompt_lack_of_replicas: return lack_of_replicas;
    case late_lack_of_replicas: return delayed(kLate, stored_despite(lack_of_replicas));
    case no_mapped_file: return refusal(kSystemError, "create mapped file failed");
    case unable_to_service: return refusal(kSystemError, "broker unable to service");
    case proxy_cannot_connect: return refusal(kSystemError, "connect to 10.0.0.1:10911 failed");
    case timer_flow_control: return refusal(kSystemError, "timer message is under flow control");
    case size_exceeded: return refusal(kSystemError, "message size exceeded");
    case illegal_queue_id: return refusal(kSystemError, "request queueId[9] is illegal");
    case timer_disabled: return refusal(kSystemError, "accurate timer message is not enabled");
    case too_many_light_queues: return refusal(kSystemError, "[LMQ_CONSUME_QUEUE_NUM_EXCEEDED]");
    case unknown_topic: return refusal(core::kTopicNotExist);
    case unknown_type: return refusal(core::kMessageIllegal, "expected type is UNSPECIFIED");
    case other_code: return refusal(kUnassignedCode);
  }
  throw std::invalid_argument("response: no such enumerator");
}

}  // namespace sidestep::proptests::history
