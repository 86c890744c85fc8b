#include "send_queue.h"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <chrono>
#include <cstddef>
#include <exception>
#include <iterator>
#include <string_view>

#include "batching.h"
#include "sidestep/client/sender/attempt_records.h"
#include "sidestep/core/strict/send_state.h"
#include "sidestep/publish_info.h"
#include "sidestep/send_types.h"
#include "sidestep/support/json/printable.h"

namespace sidestep::client {

namespace {

/// [PR-63] Keys wait at least so long for a request whose queue has left the route.
constexpr std::chrono::seconds kWaitForLastResponse{5};

/// [PR-63] [ST-32] Name servers that disagree can move a key back and forth. The rule would not
/// limit the rate of these attempts, because it sees each new request as a new send.
constexpr std::chrono::milliseconds kBackOffAfterAnotherMove{core::strict::kMaxBackOff};

LaneId unrouted_id(std::string_view topic) { return {topic, LaneKind::unrouted}; }

/// [PR-43] Sets the queue that the user's selector chooses, or returns what is wrong.
std::optional<SendError> run_selector(Job& job, const std::vector<MessageQueue>& queues) {
  std::size_t index = 0;
  try {
    index = job.call.options.selector(queues);
  } catch (const std::exception& thrown) {
    return invalid("selector", std::string("threw: ") + thrown.what());
  } catch (...) {
    return invalid("selector", "threw an exception");
  }
  if (index >= queues.size()) return invalid("selector", "returned an index beyond the last queue");
  job.submission.queue = queues[index];
  return std::nullopt;
}

bool has_pending_job(const InFlightRequest& request) {
  return std::ranges::any_of(request.jobs,
                             [](const JobPtr& job) { return job->state == Job::State::pending; });
}

void add_attempts(Job& job, std::vector<AttemptRecord>&& attempts) {
  std::ranges::move(attempts, std::back_inserter(job.earlier_attempts));
  drop_middle_records(job.earlier_attempts);
}

/// Takes a job out of its failed request, so that it can wait again.
void take_back(JobPtr job, SendResult&& result, Jobs& into, Time now) {
  job->lingers_until = now;
  if (job->request->has_moved_keys && !job->earlier_attempts.empty()) {
    const Duration left = job->submission.deadline() - now;
    job->lingers_until += std::min<Duration>(kBackOffAfterAnotherMove, max_optional_wait(left));
  }
  if (std::string cause = cause_of(result); !cause.empty()) job->earlier_cause = std::move(cause);
  add_attempts(*job, std::move(result.attempts));
  job->request = nullptr;
  const std::uint64_t number = job->number;
  into.emplace(number, std::move(job));
}

/// [PR-63] Whether the job waits behind a single request that has had its third of the timeout.
/// That may never get a response, and would otherwise fail all jobs behind it.
bool is_held_up(const Job& job, Time now) {
  if (job.lane->kind != LaneKind::ordered || job.lane->requests().empty()) return false;
  const InFlightRequest& request = job.lane->requests().front();
  return !request.is_given_up && job.submission.deadline() >= request.timing->deadline() &&
         now - request.started_at >= max_optional_wait(request.timing->timeout);
}

/// [PR-59] `own` is the error with which the request has then ended. The user has cancelled
/// nothing, so only the earlier cause that follows the text of a cancellation is kept.
SendError given_up_at(const MessageQueue& queue, const SendError& own) {
  if (own.kind != SendErrorKind::cancelled) return own;
  const std::string text =
      printable_line("broker " + queue.broker_name +
                     ": no confirmation, and later messages were waiting for the queue");
  return {SendErrorKind::no_response, 0, "",
          boost::replace_first_copy(own.text, cancelled_error().text, text)};
}

SendError expired_in(const Lane& lane) {
  const std::string text = "the send timed out in the send queue, because ";
  if (lane.kind == LaneKind::batches || lane.kind == LaneKind::ordered)
    return {SendErrorKind::expired_unsent, 0, "linger",
            text + "earlier batches were still in flight"};
  return {SendErrorKind::expired_unsent, 0, "window",
          text + "too many sends were awaiting a response"};
}

}  // namespace

// ---- The events ----

void SendQueue::add(JobPtr job, Time now) {
  SIDESTEP_ASSERT(job->number > last_added_);
  last_added_ = job->number;
  if (has_linger()) {
    const Submission& own = job->submission;
    if (now >= own.deadline()) return end(*job, {no_time_error()});  // a batch would take it along
    job->max_batch = max_batch_of(*job);
    if (job->max_batch > 1 && !job->call.blocks)
      job->lingers_until =
          own.called_at + std::min(settings_.linger, max_optional_wait(own.timeout));
  }
  place(std::move(job), now);
}

void SendQueue::cancel(Job& job, Time now) {
  SIDESTEP_ASSERT((job.lane == nullptr) != (job.request == nullptr));
  job.state = Job::State::cancelling;
  if (job.lane)
    fail_waiting(job, cancelled_error());
  else if (has_pending_job(*job.request))
    fail_in_flight(job, cancelled_error());
  else
    driver_.cancel(*job.request);
  advance(now);
}

void SendQueue::cancel_all(Time now) {
  for (const auto& [id, lane] : lanes_) {
    while (lane->has_waiting()) fail_waiting(lane->first(), cancelled_error());
    for (InFlightRequest& request : lane->requests()) {
      for (const JobPtr& job : request.jobs) {
        if (job->state == Job::State::pending) job->state = Job::State::cancelling;
      }
      driver_.cancel(request);
    }
  }
  advance(now);
}

void SendQueue::flush(Time now) {
  last_flushed_ = last_added_;
  for (const auto& [id, lane] : lanes_) serve_soon(*lane);
  advance(now);
}

void SendQueue::on_route_change(const Topic& topic, Time now) {
  Jobs jobs;
  for (auto entry = lanes_.lower_bound(unrouted_id(topic.name));
       entry != lanes_.end() && entry->first.topic == topic.name; ++entry) {
    Lane& lane = *entry->second;
    if (lane.kind == LaneKind::ordered && !lane.requests().empty())
      pin_moved_keys(lane.requests().front(), topic.route.list.queues, now);
    take_all(lane, jobs);
  }
  place_all(jobs, now);
  advance(now);
}

void SendQueue::on_query_end(const Topic& topic, Time now) {
  Lane& lane = use_lane(unrouted_id(topic.name));
  SIDESTEP_ASSERT(lane.awaits_query);
  lane.awaits_query = false;
  if (!topic.has_queues()) {
    std::vector<Job*> failed;
    for (const auto& [number, job] : lane.waiting()) {
      if (!job->retries_until_timeout || topic.has_final_error) failed.push_back(job.get());
    }
    for (Job* job : failed) fail_waiting(*job, topic.error());
  }
  advance(now);
}

void SendQueue::on_result(InFlightRequest& request, SendResult&& result, Time now) {
  Lane& lane = *request.lane;
  lane.end_request(request, result.ok(), now);
  serve_soon(lane);
  if (request.has_moved_keys) unpin_keys(request);

  Jobs jobs;  // to be placed anew
  if (result.ok())
    confirm(request, std::move(result));
  else
    jobs = fail_or_take_back(request, result, now);

  if (request.has_moved_keys) take_all(lane, jobs);  // the jobs behind a key follow it
  place_all(jobs, now);
  advance(now);
}

void SendQueue::advance(Time now) {
  while (true) {
    // Lanes come first, so that a job which can start does not expire.
    if (agenda_.next_time() <= now)
      serve(agenda_.next(), now);
    else if (expiries_.next_time() <= now)
      expire(expiries_.next(), now);
    else
      break;
  }
  SIDESTEP_ASSERT(!lanes_.empty() ||
                  (pinned_keys_.empty() && expiries_.next_time() == Time::max()));
  driver_.wake_at(std::min(agenda_.next_time(), expiries_.next_time()));
}

void SendQueue::abandon() {
  for (const auto& [id, lane] : lanes_) {
    while (lane->has_waiting()) lane->take(lane->first());
  }
}

// ---- 1. A job enters a lane ----

/// Puts the job into its lane, and sets the end of its wait. If its selector fails, it ends.
void SendQueue::place(JobPtr job, Time now) {
  const Submission& own = job->submission;
  const Topic& topic = driver_.topic(job->topic);
  LaneId id = unrouted_id(job->topic);
  if (topic.is_usable()) {
    if (auto error = choose_queue(*job, topic)) return end(*job, {std::move(error)});
    id = lane_id_of(*job);
    expiries_.set(*job, now + max_wait(own.deadline() - now));
  } else {
    // [PR-141] With an outdated route to fall back on, most of the time is left for the attempts.
    expiries_.set(
        *job, own.called_at + (topic.has_queues() ? max_optional_wait(own.timeout) : own.timeout));
  }
  Lane& lane = use_lane(id);
  lane.insert(std::move(job));
}

void SendQueue::place_all(Jobs& jobs, Time now) {
  for (auto& [number, job] : jobs) place(std::move(job), now);
}

/// Sets the queue of a job with a key or another selector, or returns why the selector has failed.
/// [PR-25] A key chooses again after each change of the route, but any other selector only once.
std::optional<SendError> SendQueue::choose_queue(Job& job, const Topic& topic) {
  if (!job.call.options.selector || (job.submission.queue && !job.submission.key))
    return std::nullopt;
  if (job.submission.key && !pinned_keys_.empty()) {
    const auto pinned = pinned_keys_.find({job.topic, *job.submission.key});
    if (pinned != pinned_keys_.end()) {
      job.submission.queue = pinned->second;
      return std::nullopt;
    }
  }
  return run_selector(job, topic.route.list.queues);
}

LaneId SendQueue::lane_id_of(const Job& job) const {
  const std::optional<MessageQueue>& queue = job.submission.queue;
  if (queue && has_linger())
    return {job.topic, LaneKind::ordered, queue->broker_name, queue->queue_id};
  if (job.call.mode != core::strict::Mode::async) return {job.topic, LaneKind::direct};
  if (queue) return {job.topic, LaneKind::broker, queue->broker_name};
  return {job.topic, job.max_batch > 1 ? LaneKind::batches : LaneKind::singles};
}

/// Finds or creates the lane. The next advance() serves it.
Lane& SendQueue::use_lane(const LaneId& id) {
  auto found = lanes_.find(id);
  if (found == lanes_.end()) {
    auto lane = std::make_unique<Lane>(settings_, id);
    const LaneId own_id = lane->id();
    found = lanes_.emplace(own_id, std::move(lane)).first;
  }
  serve_soon(*found->second);
  return *found->second;
}

// ---- 2. It leaves the lane ----

/// Lets the jobs go that need not wait any longer. Destroys the lane if it is no longer in use.
void SendQueue::serve(Lane& lane, Time now) {
  Time next = Time::max();
  if (lane.kind != LaneKind::unrouted) {
    next = start_requests(lane, now);
  } else if (lane.has_waiting() && !lane.awaits_query) {
    lane.awaits_query = true;  // [PR-14] the jobs share one query
    driver_.query(lane.topic);
  }
  SIDESTEP_ASSERT(next > now);

  if (lane.is_unused())
    lanes_.erase(lanes_.find(lane.id()));
  else if (next == Time::max())
    lane.unschedule();
  else
    agenda_.set(lane, next);
}

/// Returns when the next request may start without another event, or Time::max().
Time SendQueue::start_requests(Lane& lane, Time now) {
  while (lane.has_waiting()) {
    if (!lane.has_room()) {
      const Time next_try = make_room(lane, now);
      if (!lane.has_room()) return next_try;
    }
    const Job& first = lane.first();
    const bool backs_off = !first.earlier_attempts.empty() && now < first.lingers_until;
    if (backs_off) return first.lingers_until;
    const bool is_flushed = first.number <= last_flushed_;
    if (!is_flushed && now < lane.lingers_until()) return lane.lingers_until();

    std::unique_ptr<InFlightRequest> request = lane.start_request(now);
    for (const JobPtr& job : request->jobs) {
      if (job->submission.deadline() < request->timing->deadline())
        expiries_.set(*job, job->submission.deadline());
      else
        job->unschedule();  // the request ends in time
    }
    driver_.start(std::move(request));
  }
  return Time::max();
}

/// Deals with the requests that hold up the jobs of a full lane. Returns when to try again.
Time SendQueue::make_room(Lane& lane, Time now) {
  switch (lane.kind) {
    case LaneKind::singles:
    case LaneKind::batches: return lane.discount_overtaken(now);
    case LaneKind::ordered: {
      InFlightRequest& request = lane.requests().front();
      if (now < request.gives_up_at) return request.gives_up_at;
      give_up(request);
      return Time::max();
    }
    default: return Time::max();  // the jobs need the same broker as the requests
  }
}

/// [PR-63] Ends a request for the sake of the jobs behind it.
void SendQueue::give_up(InFlightRequest& request) {
  request.is_given_up = true;
  driver_.cancel(request);
}

void SendQueue::take_all(Lane& lane, Jobs& into) {
  serve_soon(lane);
  while (lane.has_waiting()) {
    const std::uint64_t number = lane.first().number;
    into.emplace(number, lane.take(lane.first()));
  }
}

void SendQueue::place_anew(Lane& lane, Time now) {
  Jobs jobs;
  take_all(lane, jobs);
  place_all(jobs, now);
}

// ---- 3. Meanwhile, the route may move its key ----

/// Keeps the request's keys in its lane until it has ended, and tries to end it soon.
void SendQueue::pin_moved_keys(InFlightRequest& request, const std::vector<MessageQueue>& queues,
                               Time now) {
  const MessageQueue& queue = request.lane->queue;
  for (const JobPtr& job : request.jobs) {
    const std::optional<std::string>& key = job->submission.key;
    if (key && (queues.empty() || queues[position_of_key(*key, queues.size())] != queue)) {
      pinned_keys_[{job->topic, *key}] = queue;
      request.has_moved_keys = true;
    }
  }
  if (!request.has_moved_keys) return;
  driver_.withdraw(request);

  // If the request may be stored, only its broker can end it, and that may be gone. Half of the
  // timeout gives a restart its time, and limits the backlog behind the request.
  const Time half_time = request.timing->called_at + request.timing->timeout / 2;
  const Time limit = std::max<Time>(now + kWaitForLastResponse, half_time);
  const bool has_left_route = !queues.empty() && std::ranges::count(queues, queue) == 0;
  request.gives_up_at = has_left_route ? std::min(request.gives_up_at, limit) : Time::max();
}

void SendQueue::unpin_keys(const InFlightRequest& request) {
  for (const JobPtr& job : request.jobs) {
    if (job->submission.key) pinned_keys_.erase({job->topic, *job->submission.key});
  }
}

// ---- 4. It gets its result ----

/// The response to a batch has the first offset, and the ids of all messages.
void SendQueue::confirm(const InFlightRequest& request, SendResult&& result) {
  if (request.jobs.size() == 1) return end(*request.jobs.front(), std::move(result));
  const std::string all_ids = std::exchange(result.offset_message_id, {});
  std::string_view ids = all_ids;
  for (const JobPtr& job : request.jobs) {
    SendResult own = result_for(*job, request, result);
    own.offset_message_id = detail::take_piece(ids, ',');
    if (job->state != Job::State::ended) end(*job, std::move(own));
    ++result.queue_offset;
  }
}

/// Ends the jobs of a failed request. But if nothing is stored, it returns those that another
/// request may help: a key has moved [PR-25], one message may be to blame, or the request was given
/// up early [PR-63].
Jobs SendQueue::fail_or_take_back(InFlightRequest& request, const SendResult& result, Time now) {
  const bool is_split = request.jobs.size() > 1 && may_succeed_in_halves(*result.error);
  Jobs taken;
  for (JobPtr& job : request.jobs) {
    if (job->state == Job::State::ended) continue;
    SendResult own = result_for(*job, request, result);
    const bool is_pending = job->state == Job::State::pending;
    const bool may_succeed = request.has_moved_keys || is_split || request.is_given_up;
    if (is_pending && may_succeed && !result.may_be_stored) {
      if (is_split) job->max_batch = (request.jobs.size() + 1) / 2;
      take_back(std::move(job), std::move(own), taken, now);
    } else {
      if (is_pending && request.is_given_up)
        own.error = given_up_at(request.lane->queue, *result.error);
      end(*job, std::move(own));
    }
  }
  return taken;
}

void SendQueue::expire(Job& job, Time now) {
  if (job.request)
    return fail_in_flight(job, {SendErrorKind::no_response, 0, "",
                                "the send timed out while its batch was still in flight"});
  Lane& lane = *job.lane;
  if (lane.kind == LaneKind::unrouted) {
    Topic& topic = driver_.topic(job.topic);
    if (!topic.has_queues()) return fail_waiting(job, topic.error());
    topic.is_outdated = false;  // [PR-141] an outdated route is better than none
  } else {
    if (!is_held_up(job, now)) return fail_waiting(job, expired_in(lane));
    give_up(lane.requests().front());
  }
  place_anew(lane, now);
}

void SendQueue::fail_waiting(Job& job, SendError error) {
  serve_soon(*job.lane);
  const JobPtr taken = job.lane->take(job);
  end(*taken, {std::move(error)});
}

/// The message stays in its batch, so it may yet be stored.
void SendQueue::fail_in_flight(Job& job, SendError error) {
  end(job, {.error = std::move(error), .may_be_stored = true});
  if (!has_pending_job(*job.request)) driver_.cancel(*job.request);
}

void SendQueue::end(Job& job, SendResult&& result) {
  SIDESTEP_ASSERT(job.state != Job::State::ended && !job.lane);
  job.state = Job::State::ended;
  job.unschedule();
  if (!job.earlier_attempts.empty()) {
    if (result.error && cause_of(result).empty())
      result.error = with_earlier_cause(std::move(*result.error), job.earlier_cause);
    add_attempts(job, std::move(result.attempts));
    result.attempts = std::move(job.earlier_attempts);
  }
  driver_.end(job, std::move(result));
}

}  // namespace sidestep::client
