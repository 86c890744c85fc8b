#include "batching.h"

#include <algorithm>
#include <chrono>

#include "sidestep/core/common/codes.h"
#include "sidestep/protocol/batch.h"

namespace sidestep::client {

namespace {

/// A request has only one WAIT property, number of retries and deadline. If the calls are close
/// enough, jobs with equal timeouts can all use the deadline of the first one.
bool can_follow(const Job& first, const Job& job) {
  const Submission& own = job.submission;
  return job.call.mode == first.call.mode &&
         job.call.message.wait_stored == first.call.message.wait_stored &&
         own.called_at - first.submission.called_at <= own.timeout - max_wait(own.timeout);
}

/// A batch should not end before then.
Time needed_until(const Submission& own) { return own.called_at + max_wait(own.timeout); }

}  // namespace

std::size_t max_batch_of(const Job& job) {
  const Call& call = job.call;
  if (call.mode == core::strict::Mode::oneway || call.as_batch ||
      !job.submission.compressed.empty() || check_batchable(call.message))
    return 1;
  // A chosen queue gets one request per round trip, so that takes all it can, even blocking sends.
  if (call.options.queue || call.options.selector) return SIZE_MAX;
  return call.mode == core::strict::Mode::async ? kMaxBatchMessages : 1;
}

std::size_t size_in_batch(const Job& job) {
  constexpr std::size_t kIdAndWait = 52;  // the properties that every message has
  return protocol::kBatchOverhead + kIdAndWait + job.bytes;
}

std::size_t next_batch_count(const Jobs& waiting, std::size_t max_bytes) {
  SIDESTEP_ASSERT(!waiting.empty());
  const Job& first = *waiting.begin()->second;
  std::size_t count = 0;
  std::size_t bytes = 0;
  Time deadline = Time::max();
  Time needed = Time::min();
  for (const auto& [number, job] : waiting) {
    bytes += size_in_batch(*job);
    const bool fits = count < std::min(first.max_batch, job->max_batch) && bytes <= max_bytes;
    if (!fits || !can_follow(first, *job)) break;
    deadline = std::min(deadline, job->submission.deadline());
    needed = std::max(needed, needed_until(job->submission));
    if (deadline < needed && !first.submission.queue) break;
    ++count;
  }
  return std::max<std::size_t>(count, 1);
}

const Submission& choose_timing(const InFlightRequest& request) {
  Time needed = Time::min();
  for (const JobPtr& job : request.jobs) needed = std::max(needed, needed_until(job->submission));

  const Submission* chosen = nullptr;
  for (const JobPtr& job : request.jobs) {
    const Time deadline = job->submission.deadline();
    if (deadline >= needed && (!chosen || deadline < chosen->deadline())) chosen = &job->submission;
  }
  SIDESTEP_ASSERT(chosen != nullptr);
  return *chosen;
}

Submission combine(const InFlightRequest& request) {
  Submission batch = *request.timing;
  batch.is_batch = true;
  batch.parts.clear();
  batch.parts.reserve(request.jobs.size());
  for (const JobPtr& job : request.jobs) batch.parts.push_back(job->submission.parts.front());
  return batch;
}

bool may_succeed_in_halves(const SendError& error) {
  return error.kind == SendErrorKind::invalid_message || error.code == core::kMessageIllegal;
}

SendResult result_for(const Job& job, const InFlightRequest& request, const SendResult& shared) {
  const auto shift = std::chrono::duration_cast<milliseconds>(request.timing->called_at -
                                                              job.submission.called_at);
  SendResult result = shared;
  for (AttemptRecord& attempt : result.attempts) {
    attempt.started += shift;
    attempt.ended += shift;
  }
  return result;
}

}  // namespace sidestep::client
