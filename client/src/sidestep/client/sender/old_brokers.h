// [PR-155] Keeps timed messages from old brokers, which would deliver them at once. Such a broker
// is healthy, so the rule does not hear of a fault. It gets a second list of queues instead.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "pool.h"
#include "request.h"
#include "sidestep/strict.h"
#include "topic.h"

namespace sidestep::client {

/// The name under which the rule has a topic's queues for timed messages. No topic can have it.
std::string timed_list_name(std::string_view topic);

/// Whether the rule chooses the send's queue from that list.
bool uses_timed_list(const Submission& submission);

/// Gives the rule the topic's queues on the brokers that are not known to be old.
void update_timed_list(strict::Strategy& rule, Topic& topic, const Pool& brokers);

/// Returns an error if the message is timed, and each queue that it may go to is on an old broker.
std::optional<SendError> check_brokers(const Submission& submission, const Topic& topic,
                                       const Pool& brokers);

/// The error of a timed message that has only this old broker to go to.
SendError old_broker_error(const Submission& submission, const std::string& broker);

}  // namespace sidestep::client
