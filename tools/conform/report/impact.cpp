#include "conform/report/impact.h"

#include <optional>
#include <string>

namespace sidestep::conform {
namespace {

/// The queue that gets the message. nullptr: the outcome names none.
const core::QueueName* queue_of(const core::Outcome& outcome) {
  if (const auto* chosen = std::get_if<core::Chosen>(&outcome)) return &chosen->queue;
  const auto* attempt = std::get_if<core::Attempt>(&outcome);
  return attempt == nullptr ? nullptr : &attempt->queue;
}

/// Whether the message may still be stored after this outcome.
bool send_continues(const core::Outcome& outcome) {
  return queue_of(outcome) != nullptr || std::holds_alternative<core::RouteQuery>(outcome) ||
         std::holds_alternative<core::Waiting>(outcome);
}

bool send_ends(const core::Outcome& outcome) {
  return std::holds_alternative<core::Finished>(outcome) ||
         std::holds_alternative<core::None>(outcome) ||
         std::holds_alternative<core::Fault>(outcome);
}

}  // namespace

Impact impact_of(const Difference& difference) {
  if (send_continues(difference.expected) && send_ends(difference.got)) return Impact::send_fails;
  const core::QueueName* wanted = queue_of(difference.expected);
  const core::QueueName* taken = queue_of(difference.got);
  if (wanted != nullptr && taken != nullptr && wanted->broker != taken->broker)
    return Impact::wrong_broker;
  if (wanted != nullptr && taken != nullptr && wanted->id != taken->id) return Impact::wrong_queue;
  if (std::holds_alternative<core::Published>(difference.expected)) return Impact::wrong_list;
  return send_continues(difference.expected) || send_ends(difference.expected)
             ? Impact::wrong_end
             : Impact::wrong_state;
}

std::string_view describe(Impact impact) {
  switch (impact) {
    case Impact::send_fails: return "sends fail that could succeed";
    case Impact::wrong_broker: return "messages go to the wrong broker";
    case Impact::wrong_list: return "the queue list is wrong";
    case Impact::wrong_end: return "sends go on or end in the wrong way";
    case Impact::wrong_queue: return "messages go to the wrong queue of a broker";
    default: return "the state is wrong";
  }
}

}  // namespace sidestep::conform
