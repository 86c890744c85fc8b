// How jobs share a request with `linger` [PR-63], as pure functions.
#pragma once

#include <cstddef>

#include "job.h"

namespace sidestep::client {

/// For the batches whose broker the rule chooses. After a pause, one broker would otherwise get the
/// whole backlog, and a hedge would duplicate it.
constexpr std::size_t kMaxBatchMessages = 128;

/// The most messages in a request with this job: 1 if it cannot join a batch.
std::size_t max_batch_of(const Job& job);

/// An estimate of the bytes that the job adds to a batch.
std::size_t size_in_batch(const Job& job);

/// How many of the first jobs share the next request: at least 1. `waiting` must not be empty.
/// Jobs with very different timeouts share it only if they have a chosen queue, because that gets
/// one request per round trip, and would fall behind.
std::size_t next_batch_count(const Jobs& waiting, std::size_t max_bytes);

/// Chooses InFlightRequest::timing. A request has only one deadline: the earliest one of its jobs
/// that leaves each of them two thirds of its timeout. A job with an earlier deadline ends on its
/// own.
const Submission& choose_timing(const InFlightRequest& request);

/// What the sender is asked to send for a request of several jobs.
Submission combine(const InFlightRequest& request);

/// Whether a batch may have failed for its size, or for one of its messages.
bool may_succeed_in_halves(const SendError& error);

/// A copy of a request's result whose times count from the call of `job`.
SendResult result_for(const Job& job, const InFlightRequest& request, const SendResult& shared);

}  // namespace sidestep::client
