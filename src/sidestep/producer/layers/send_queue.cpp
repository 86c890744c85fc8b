#include "send_queue.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <exception>
#include <iterator>
#include <string_view>

#include "batching.h"
#include "sidestep/publish_info.h"
#include "sidestep/send_types.h"
#include "sidestep/support/json/printable.h"

namespace sidestep::producer {

namespace {

/// [PR-63] Keys wait at least so long for a request whose queue has left the route.
constexpr std::chrono::seconds kWaitForLastResponse{5};

/// [PR-15] A lane has a backlog once a job has waited so long. Its route is then polled so often.
constexpr std::chrono::seconds kBacklogWait{5};
constexpr std::chrono::seconds kBacklogPoll{1};

LaneId unrouted_id(std::string_view topic) { return {topic, LaneKind::unrouted}; }

/// Whether the job chooses its queue from the route. [PR-25] A key does so again after each change,
/// whereas any other selector runs only once.
bool needs_route(const Job& job) {
  return job.submission.key || (job.call.options.selector && !job.submission.queue);
}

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

/// Takes the first job out of its lane, in order to place it anew.
JobPtr take_first(Lane& lane, Time now) {
  JobPtr job = lane.take(lane.first());
  if (lane.kind == LaneKind::unrouted) job->waits_since = now;  // so far, not for a window
  return job;
}

bool has_pending_job(const Flight& flight) {
  return std::ranges::any_of(flight.jobs,
                             [](const JobPtr& job) { return job->state == Job::State::pending; });
}

/// Takes a job out of its flight, so that it can wait again.
void take_back(JobPtr job, std::vector<AttemptRecord> attempts, Jobs& into, Time now) {
  std::ranges::move(attempts, std::back_inserter(job->earlier_attempts));
  job->flight = nullptr;
  job->lingers_until = now;
  job->waits_since = now;
  const std::uint64_t number = job->number;
  into.emplace(number, std::move(job));
}

SendError given_up_at(const MessageQueue& queue) {
  return {SendErrorKind::no_response, 0, "",
          printable_line("broker " + queue.broker_name +
                         ": no confirmation, and the queue has left the route")};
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
  job->waits_since = now;
  if (has_linger()) {
    const Submission& own = job->submission;
    if (now >= own.deadline()) return end(*job, {no_time_error()});  // a batch would take it along
    job->max_batch = max_batch_of(*job);
    if (job->max_batch > 1 && !job->call.blocks)
      job->lingers_until =
          own.called_at + std::min(settings_.linger, max_optional_wait(own.timeout));
  }
  place(std::move(job));
}

void SendQueue::cancel(Job& job, Time now) {
  SIDESTEP_ASSERT((job.lane == nullptr) != (job.flight == nullptr));
  job.state = Job::State::cancelling;
  if (job.lane)
    fail_waiting(job, cancelled_error());
  else if (has_pending_job(*job.flight))
    fail_in_flight(job, cancelled_error());
  else
    driver_.cancel(*job.flight);
  advance(now);
}

void SendQueue::cancel_all(Time now) {
  for (const auto& [id, lane] : lanes_) {
    while (lane->has_waiting()) fail_waiting(lane->first(), cancelled_error());
    for (Flight& flight : lane->flights()) {
      for (const JobPtr& job : flight.jobs) {
        if (job->state == Job::State::pending) job->state = Job::State::cancelling;
      }
      driver_.cancel(flight);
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
    const bool rule_chooses = lane.kind == LaneKind::singles || lane.kind == LaneKind::batches;
    if (rule_chooses) continue;
    if (lane.kind == LaneKind::ordered && !lane.flights().empty())
      pin_moved_keys(lane.flights().front(), topic.route.list.queues, now);
    take_all(lane, jobs, now);
  }
  for (auto& [number, job] : jobs) place(std::move(job));
  advance(now);
}

void SendQueue::on_query_end(const Topic& topic, Time now) {
  Lane& lane = use_lane(unrouted_id(topic.name));
  SIDESTEP_ASSERT(lane.awaits_query);
  lane.awaits_query = false;
  if (!topic.has_queues()) {
    std::vector<Job*> failed;
    for (const auto& [number, job] : lane.waiting()) {
      const bool waits_on = job->is_patient && !topic.has_final_error();
      if (needs_route(*job) && !waits_on) failed.push_back(job.get());
    }
    for (Job* job : failed) fail_waiting(*job, topic.error());
  }
  advance(now);
}

void SendQueue::on_result(Flight& flight, SendResult&& result, Time now) {
  Lane& lane = *flight.lane;
  lane.end_flight(flight, result.ok(), now);
  serve_soon(lane);
  if (flight.has_moved_keys) unpin_keys(flight);

  Jobs jobs;  // to be placed anew
  if (result.ok())
    confirm(flight, std::move(result));
  else
    jobs = fail_or_take_back(flight, result, now);

  // If a key or a returning job goes to another lane, the jobs behind it must follow.
  const bool returns_to_unrouted = !jobs.empty() && is_behind_unrouted(*jobs.rbegin()->second);
  if (flight.has_moved_keys || returns_to_unrouted) take_all(lane, jobs, now);
  for (auto& [number, job] : jobs) place(std::move(job));
  advance(now);
}

void SendQueue::advance(Time now) {
  while (true) {
    // Lanes come first, so that a job which can start does not expire.
    if (agenda_.next_time() <= now)
      serve(agenda_.next(), now);
    else if (expiries_.next_time() <= now)
      expire(expiries_.next());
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
void SendQueue::place(JobPtr job) {
  const Submission& own = job->submission;
  LaneId id = unrouted_id(job->topic);
  if (must_wait_for_route(*job)) {
    // [PR-141] With an outdated route to fall back on, most of the time is left for the attempts.
    const bool has_fallback = driver_.topic(job->topic).has_queues();
    expiries_.set(*job,
                  own.called_at + (has_fallback ? max_optional_wait(own.timeout) : own.timeout));
  } else {
    if (auto error = choose_queue(*job)) return end(*job, {std::move(error)});
    id = lane_id_of(*job);
    expiries_.set(*job, job->waits_since + max_wait(own.deadline() - job->waits_since));
  }
  Lane& lane = use_lane(id);
  lane.insert(std::move(job));
}

/// A job that the rule may send to any broker does not wait here, but in its flight [ST-55].
bool SendQueue::must_wait_for_route(const Job& job) {
  return is_behind_unrouted(job) || (needs_route(job) && !driver_.topic(job.topic).is_usable());
}

/// [PR-43] [PR-63] Whether an earlier job waits for the route, and this one must not overtake it:
/// selectors run in call order, and with `linger` the earlier job might choose this one's queue.
bool SendQueue::is_behind_unrouted(const Job& job) const {
  const bool keeps_order = needs_route(job) || (job.submission.queue && has_linger());
  if (!keeps_order) return false;
  const auto found = lanes_.find(unrouted_id(job.topic));
  if (found == lanes_.end()) return false;
  const Lane& unrouted = *found->second;
  return unrouted.has_waiting() && unrouted.first().number < job.number;
}

/// Sets the queue of a job with a key or another selector, or returns why the selector has failed.
std::optional<SendError> SendQueue::choose_queue(Job& job) {
  if (!needs_route(job)) return std::nullopt;
  if (job.submission.key && !pinned_keys_.empty()) {
    const auto pinned = pinned_keys_.find({job.topic, *job.submission.key});
    if (pinned != pinned_keys_.end()) {
      job.submission.queue = pinned->second;
      return std::nullopt;
    }
  }
  return run_selector(job, driver_.topic(job.topic).route.list.queues);
}

LaneId SendQueue::lane_id_of(const Job& job) const {
  const std::optional<MessageQueue>& queue = job.submission.queue;
  if (queue && has_linger())
    return {job.topic, LaneKind::ordered, queue->broker_name, queue->queue_id};
  if (job.call.mode != core::Mode::async) return {job.topic, LaneKind::direct};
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
  if (lane.kind == LaneKind::unrouted)
    release_routed_jobs(lane, now);
  else
    next = start_flights(lane, now);
  SIDESTEP_ASSERT(next > now);

  if (lane.is_unused())
    lanes_.erase(lanes_.find(lane.id()));
  else if (next == Time::max())
    lane.unschedule();
  else
    agenda_.set(lane, next);
}

/// Moves jobs on to the lanes of their queues. [PR-14] Those that remain share one query.
void SendQueue::release_routed_jobs(Lane& unrouted, Time now) {
  while (unrouted.has_waiting() && !must_wait_for_route(unrouted.first()))
    place(take_first(unrouted, now));
  if (unrouted.has_waiting() && !unrouted.awaits_query) {
    unrouted.awaits_query = true;
    driver_.query(unrouted.topic);
  }
}

/// Returns when the next flight may start without another event, or Time::max().
Time SendQueue::start_flights(Lane& lane, Time now) {
  while (lane.has_waiting()) {
    if (!lane.has_room()) {
      const Time next_try = make_room(lane, now);
      if (!lane.has_room()) return std::min(next_try, poll_for_backlog(lane, now));
    }
    const bool is_flushed = lane.first().number <= last_flushed_;
    if (!is_flushed && now < lane.lingers_until()) return lane.lingers_until();

    std::unique_ptr<Flight> flight = lane.start_flight(now);
    for (const JobPtr& job : flight->jobs) {
      if (job->submission.deadline() < flight->timing->deadline())
        expiries_.set(*job, job->submission.deadline());
      else
        job->unschedule();  // the flight ends in time
    }
    driver_.start(std::move(flight));
  }
  return Time::max();
}

/// Deals with the flights that hold up the jobs of a full lane. Returns when to try again.
Time SendQueue::make_room(Lane& lane, Time now) {
  switch (lane.kind) {
    case LaneKind::singles:
    case LaneKind::batches: return lane.discount_overtaken(now);
    case LaneKind::ordered: {
      Flight& flight = lane.flights().front();
      if (now < flight.gives_up_at) return flight.gives_up_at;
      flight.is_given_up = true;
      driver_.cancel(flight);
      return Time::max();
    }
    default: return Time::max();  // the jobs need the same broker as the flights
  }
}

/// [PR-153] A backlog can expire before the next regular poll, at a slow broker that has left the
/// route. The rule asks for no route while each attempt succeeds. Returns when to call it again.
Time SendQueue::poll_for_backlog(const Lane& lane, Time now) {
  const Job& oldest = lane.first();
  if (!oldest.is_patient) return Time::max();
  const Time backlog_from = oldest.submission.called_at + kBacklogWait;
  if (now < backlog_from) return backlog_from;
  driver_.refresh(lane.topic);
  return now + kBacklogPoll;
}

void SendQueue::take_all(Lane& lane, Jobs& into, Time now) {
  serve_soon(lane);
  while (lane.has_waiting()) {
    const std::uint64_t number = lane.first().number;
    into.emplace(number, take_first(lane, now));
  }
}

// ---- 3. Meanwhile, the route may move its key ----

/// Keeps the flight's keys in its lane until it has ended, and tries to end it soon.
void SendQueue::pin_moved_keys(Flight& flight, const std::vector<MessageQueue>& queues, Time now) {
  const MessageQueue& queue = flight.lane->queue;
  for (const JobPtr& job : flight.jobs) {
    const std::optional<std::string>& key = job->submission.key;
    if (key && (queues.empty() || queues[position_of_key(*key, queues.size())] != queue)) {
      pinned_keys_[{job->topic, *key}] = queue;
      flight.has_moved_keys = true;
    }
  }
  if (!flight.has_moved_keys) return;
  driver_.withdraw(flight);

  // If the flight may be stored, only its broker can end it, and that may be gone. Half of the
  // timeout gives a restart its time, and ends before the jobs behind the flight expire.
  const Time half_time = flight.timing->called_at + flight.timing->timeout / 2;
  const Time limit = std::max<Time>(now + kWaitForLastResponse, half_time);
  const bool has_left_route = !queues.empty() && std::ranges::count(queues, queue) == 0;
  flight.gives_up_at = has_left_route ? std::min(flight.gives_up_at, limit) : Time::max();
}

void SendQueue::unpin_keys(const Flight& flight) {
  for (const JobPtr& job : flight.jobs) {
    if (job->submission.key) pinned_keys_.erase({job->topic, *job->submission.key});
  }
}

// ---- 4. It gets its result ----

/// The response to a batch has the first offset, and the ids of all messages.
void SendQueue::confirm(const Flight& flight, SendResult&& result) {
  if (flight.jobs.size() == 1) return end(*flight.jobs.front(), std::move(result));
  const std::string all_ids = std::exchange(result.offset_message_id, {});
  std::string_view ids = all_ids;
  for (const JobPtr& job : flight.jobs) {
    SendResult own = result_for(*job, flight, result);
    own.offset_message_id = detail::take_piece(ids, ',');
    if (job->state != Job::State::ended) end(*job, std::move(own));
    ++result.queue_offset;
  }
}

/// Ends the jobs of a failed request. But if nothing is stored, it returns those that another
/// flight may help: a key has moved [PR-25], one message may be to blame, or the job has more time
/// [PR-63].
Jobs SendQueue::fail_or_take_back(Flight& flight, const SendResult& result, Time now) {
  const bool is_split = flight.jobs.size() > 1 && may_succeed_in_halves(*result.error);
  Jobs taken;
  for (JobPtr& job : flight.jobs) {
    if (job->state == Job::State::ended) continue;
    SendResult own = result_for(*job, flight, result);
    const bool is_pending = job->state == Job::State::pending;
    const bool may_succeed = flight.has_moved_keys || is_split || outlasts(*job, flight, now);
    if (is_pending && may_succeed && !result.may_be_stored) {
      if (is_split) job->max_batch = (flight.jobs.size() + 1) / 2;
      take_back(std::move(job), std::move(own.attempts), taken, now);
    } else {
      if (is_pending && flight.is_given_up) own.error = given_up_at(flight.lane->queue);
      end(*job, std::move(own));
    }
  }
  return taken;
}

void SendQueue::expire(Job& job) {
  if (job.flight)
    return fail_in_flight(job, {SendErrorKind::no_response, 0, "",
                                "the send timed out while its batch was still in flight"});
  if (job.lane->kind != LaneKind::unrouted) return fail_waiting(job, expired_in(*job.lane));

  Topic& topic = driver_.topic(job.topic);
  if (!topic.has_queues()) return fail_waiting(job, topic.error());
  topic.is_outdated = false;  // [PR-141] an outdated route is better than none
  serve_soon(*job.lane);
}

void SendQueue::fail_waiting(Job& job, SendError error) {
  serve_soon(*job.lane);
  const JobPtr taken = job.lane->take(job);
  end(*taken, {std::move(error)});
}

/// The message stays in its batch, so it may yet be stored.
void SendQueue::fail_in_flight(Job& job, SendError error) {
  end(job, {.error = std::move(error), .may_be_stored = true});
  if (!has_pending_job(*job.flight)) driver_.cancel(*job.flight);
}

void SendQueue::end(Job& job, SendResult&& result) {
  SIDESTEP_ASSERT(job.state != Job::State::ended && !job.lane);
  job.state = Job::State::ended;
  job.unschedule();
  result.attempts.insert(result.attempts.begin(), job.earlier_attempts.begin(),
                         job.earlier_attempts.end());
  driver_.end(job, std::move(result));
}

}  // namespace sidestep::producer
