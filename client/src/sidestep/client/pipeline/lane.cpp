#include "lane.h"

#include <algorithm>
#include <utility>

#include "batching.h"

namespace sidestep::client {

namespace {

/// A batch counts as at most so many sends of Settings::window.
constexpr std::size_t kSendsPerBatch = 32;

/// A window without a confirmation for so long has stalled.
constexpr milliseconds kStallTime{250};

/// [PR-55] 8 KiB for each send, but from 8 MiB to 2 GiB.
std::size_t window_bytes(std::size_t window) {
  constexpr std::size_t kBytesPerSend = 8192;
  constexpr std::size_t kMinSends = 1024;
  constexpr std::size_t kMaxSends = 262144;
  return std::clamp(window, kMinSends, kMaxSends) * kBytesPerSend;
}

/// [PR-113] Whether the rule soon takes the job away from a hung broker.
bool can_hedge(const Job& job) {
  return job.retries_until_timeout && !has_timed_delivery(job.call.message);
}

}  // namespace

Lane::Lane(const Settings& settings, const LaneId& id)
    : topic(id.topic),
      kind(id.kind),
      queue{std::string(id.broker), id.queue_id},
      settings_(settings) {}

// ---- The waiting jobs ----

Job& Lane::first() const {
  SIDESTEP_ASSERT(has_waiting());
  return *waiting_.begin()->second;
}

void Lane::insert(JobPtr job) {
  SIDESTEP_ASSERT(job->state == Job::State::pending && !job->lane && !job->request);
  job->lane = this;
  if (!has_waiting() || job->lingers_until < lingers_until_) lingers_until_ = job->lingers_until;
  waiting_bytes_ += size_in_batch(*job);
  const std::uint64_t number = job->number;
  waiting_.emplace_hint(waiting_.end(), number, std::move(job));
}

JobPtr Lane::take(Job& job) {
  SIDESTEP_ASSERT(job.lane == this);
  job.lane = nullptr;
  waiting_bytes_ -= size_in_batch(job);
  // Most jobs leave from the front, which needs no search.
  const auto entry = &job == &first() ? waiting_.begin() : waiting_.find(job.number);
  JobPtr taken = std::move(entry->second);
  waiting_.erase(entry);
  SIDESTEP_ASSERT(has_waiting() || waiting_bytes_ == 0);
  return taken;
}

bool Lane::has_full_batch() const {
  return (kind == LaneKind::batches && waiting_.size() >= kMaxBatchMessages) ||
         waiting_bytes_ >= settings_.batch_size;
}

// ---- The window ----

bool Lane::has_room() const {
  if (kind == LaneKind::direct) return true;
  if (kind == LaneKind::ordered) return requests_.empty();
  return sends_ < settings_.window && request_bytes_ < window_bytes(settings_.window);
}

std::unique_ptr<InFlightRequest> Lane::start_request(Time now) {
  SIDESTEP_ASSERT(has_room());
  auto request = std::make_unique<InFlightRequest>();
  request->lane = this;
  request->started_at = now;
  const std::size_t count = next_batch_count(waiting_, settings_.batch_size);
  request->jobs.reserve(count);
  while (request->jobs.size() < count) {
    JobPtr job = take(first());
    job->request = request.get();
    request->bytes += job->bytes;
    request->jobs.push_back(std::move(job));
  }
  request->timing = &choose_timing(*request);
  request->sends = std::min(count, kSendsPerBatch);

  requests_.push_back(*request);
  sends_ += request->sends;
  request_bytes_ += request->bytes;
  return request;
}

void Lane::end_request(InFlightRequest& request, bool is_confirmed, Time now) {
  SIDESTEP_ASSERT(request.lane == this && request.is_linked());
  request.unlink();
  sends_ -= request.sends;
  request_bytes_ -= request.bytes;
  SIDESTEP_ASSERT(!requests_.empty() || (sends_ == 0 && request_bytes_ == 0));
  if (is_confirmed) {
    last_confirmed_ = std::max(last_confirmed_, request.jobs.front()->number);
    stalls_at_ = now + kStallTime;
  }
}

Time Lane::discount_overtaken(Time now) {
  if (now < stalls_at_) return stalls_at_;
  for (InFlightRequest& request : requests_) {
    const Job& job = *request.jobs.front();
    if (job.number < last_confirmed_ && !can_hedge(job)) sends_ -= std::exchange(request.sends, 0);
  }
  stalls_at_ = Time::max();  // only another confirmation overtakes more
  return stalls_at_;
}

}  // namespace sidestep::client
