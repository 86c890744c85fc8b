// The records of the send queue: a job for each call of a send function, and the requests in
// flight.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "schedule.h"
#include "sidestep/client/call.h"
#include "sidestep/client/intrusive_list.h"
#include "sidestep/client/sender/request.h"

namespace sidestep::client {

class Lane;
class SendHandle;
struct InFlightRequest;

/// One call of a send function. The pipeline lists it from its start until it has its result.
struct Job : ListHook, Scheduled {
  Job(Call&& given, Callback<SendResult>&& on_end)
      : call(std::move(given)), callback(std::move(on_end)) {}

  Call call;
  Callback<SendResult> callback;

  // The pipeline sets these members.
  std::uint64_t number = 0;            ///< counts the sends in call order, from 1
  std::size_t bytes = 0;               ///< its part of Settings::max_pending_bytes [PR-61]
  bool retries_until_timeout = false;  ///< see retries_until_timeout() in sender/rule.h
  std::string topic;                   ///< with its namespace
  /// With `linger`, the result of check_message().
  std::variant<std::string, SendError> checked;
  Submission submission;  ///< refers to the other members

  // The send queue sets the others.
  enum class State : std::uint8_t {
    pending,
    cancelling,  ///< its request was cancelled, and will tell whether the message may be stored
    ended,       ///< it has its result, but its request may still need its message
  };
  State state = State::pending;
  Lane* lane = nullptr;                         ///< while the job waits
  InFlightRequest* request = nullptr;           ///< while it is being sent
  std::size_t max_batch = 1;                    ///< the most messages in a request with this job
  Time lingers_until{};                         ///< until then, it may wait for a fuller batch
  std::vector<AttemptRecord> earlier_attempts;  ///< of the requests that it was taken out of
  std::string earlier_cause;  ///< [PR-59] why those attempts have failed, or empty
};

using JobPtr = std::unique_ptr<Job>;
/// In call order: the key is Job::number.
using Jobs = std::map<std::uint64_t, JobPtr>;

/// A request in flight: the jobs that the rule sees as one send. Its lane lists it.
struct InFlightRequest : ListHook {
  Lane* lane = nullptr;
  boost::container::small_vector<JobPtr, 1> jobs;  ///< in call order
  /// The submission of the job whose call time and timeout the request has.
  const Submission* timing = nullptr;
  Time started_at{};
  std::size_t bytes = 0;         ///< of its jobs
  std::size_t sends = 0;         ///< its part of Settings::window
  SendHandle* handle = nullptr;  ///< for the use of the queue's driver

  bool has_moved_keys = false;     ///< the route has moved some of its keys to other queues
  bool is_given_up = false;        ///< it was cancelled for the jobs behind it, and not by the user
  Time gives_up_at = Time::max();  ///< set while its queue is missing from the route
};

}  // namespace sidestep::client
