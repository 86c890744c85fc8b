// Carries out the actions of the send loop. Selections are made at once. A route query, an attempt,
// a wait and the end are returned as outcomes. Not part of the public interface.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "choose.h"
#include "steps.h"
#include "strict_steps.h"

namespace sidestep::core {

struct SendInProgress {
  AnySendState state;
  std::string topic;
  std::int32_t counter_slot = 0;  ///< Java releases: the caller slot whose counters the send uses
  bool open = false;              ///< the send has begun, and has not ended
  /// Java releases: the publish info of the first selection [SL-19]
  std::shared_ptr<ActivePublishInfo> info;
  std::vector<AttemptState> attempts;  ///< `strict`
  std::vector<QueueName> queues;       ///< `strict`: the queue of each attempt, as users see it
  std::optional<QueueName> named;      ///< the queue that the user named
  std::vector<std::string> brokers;    ///< the broker of each attempt, in order
  std::optional<Fault> route_fault;    ///< the fault of the last route query, with its part
  /// why the last route query before the first attempt failed [ST-17]
  std::optional<RouteQueryFailure> route_query_failure;
};

/// The send of each caller slot. A send that has ended stays until the next one begins.
using SendsBySlot = std::map<std::int32_t, SendInProgress>;

/// Each function returns the next action of the send. The outcome is bad_event if the slot has no
/// send, or if the event does not fit it.
Outcome begin_send(ProducerState& producer, SendsBySlot& sends, const Begin& event,
                   std::vector<ProbeNote>& notes);
Outcome resume_with_route(ProducerState& producer, SendsBySlot& sends, const SetRoute& event,
                          std::vector<ProbeNote>& notes);
Outcome resume_with_observation(ProducerState& producer, SendsBySlot& sends, const Observe& event,
                                std::vector<ProbeNote>& notes);
Outcome resume_with_timer(ProducerState& producer, SendsBySlot& sends, const Timer& event,
                          std::vector<ProbeNote>& notes);

}  // namespace sidestep::core
