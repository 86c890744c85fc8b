// The one place where sends wait for a route, a window or a fuller batch. It has no clock,
// socket or coroutine, and knows nothing about the health of brokers. Each public function takes an
// event, and tells the driver what to do. client/docs/internals.md follows a message through it.
//
// Between two events:
// 1. A job without a result either waits in one lane, or belongs to one request.
// 2. A waiting job is in the lane that the current route gives it, in call order. Without a usable
//    route, that is `unrouted` for every job, so no request starts only to wait for a name server.
// 3. With `linger`, a key has at most one request. Its later jobs wait in that request's lane, even
//    if the route has moved the key, so they never overtake it [PR-63].
// 4. A job goes back from a request to a lane only if no broker can have stored it [PR-71].
//
// So a job waits only behind those with the same destination [PR-150] [PR-151], follows its route
// [PR-152], and starts as soon as the requests ahead of it have ended [PR-153].
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "job.h"
#include "lane.h"
#include "schedule.h"
#include "sidestep/client/sender/topic.h"

namespace sidestep::client {

class SendQueue {
 public:
  /// All that the queue needs from outside. No function throws, or calls back into the queue.
  class Driver {
   public:
    virtual ~Driver() = default;
    /// Gives a job its result.
    virtual void end(Job& job, SendResult&& result) = 0;
    /// Asks for a call of advance() by this time.
    virtual void wake_at(Time time) = 0;

    /// Starts a request, and later calls on_result(), also after one of the next two calls.
    virtual void start(std::unique_ptr<InFlightRequest> request) = 0;
    /// Ends the request with `cancelled`, whatever it may have stored.
    virtual void cancel(InFlightRequest& request) = 0;
    /// Ends the request with `cancelled` as soon as no broker can have its messages, if ever.
    virtual void withdraw(InFlightRequest& request) = 0;

    /// What is known about a topic. The reference is valid during the current event.
    virtual Topic& topic(const std::string& name) = 0;
    /// Looks the topic up, and later calls on_query_end().
    virtual void query(const std::string& topic) = 0;
  };

  /// Both arguments must outlive the queue.
  SendQueue(const Settings& settings, Driver& driver) : settings_(settings), driver_(driver) {}

  // ---- Calls of the user ----

  /// Jobs must come in call order. One with a selector must have a valid topic and no queue.
  /// Call advance() after one or more of them.
  void add(JobPtr job, Time now);
  /// [PR-48] Ends a job that has no result yet. A request that it shares goes on with its message.
  void cancel(Job& job, Time now);
  void cancel_all(Time now);
  /// The jobs so far no longer wait for fuller batches.
  void flush(Time now);

  // ---- Events of the driver ----

  /// [PR-25] Moves the waiting jobs to the lanes that the new route gives them.
  void on_route_change(const Topic& topic, Time now);
  /// [PR-72] If the topic still has no queues, only jobs that retry until their timeout wait for
  /// another query.
  void on_query_end(const Topic& topic, Time now);
  /// Gives each job of a request its result, or lets it wait again.
  void on_result(InFlightRequest& request, SendResult&& result, Time now);
  /// Starts the requests and ends the jobs that are due. Each event but add() ends with this.
  void advance(Time now);
  /// Destroys the waiting jobs without a result.
  void abandon();

 private:
  // 1. A job enters a lane.
  void place(JobPtr job, Time now);
  void place_all(Jobs& jobs, Time now);
  std::optional<SendError> choose_queue(Job& job, const Topic& topic);
  LaneId lane_id_of(const Job& job) const;
  Lane& use_lane(const LaneId& id);

  // 2. It leaves the lane.
  void serve_soon(Lane& lane) { agenda_.set(lane, Time::min()); }
  void serve(Lane& lane, Time now);
  Time start_requests(Lane& lane, Time now);
  Time make_room(Lane& lane, Time now);
  void give_up(InFlightRequest& request);
  void take_all(Lane& lane, Jobs& into);
  void place_anew(Lane& lane, Time now);

  // 3. Meanwhile, the route may move its key.
  void pin_moved_keys(InFlightRequest& request, const std::vector<MessageQueue>& queues, Time now);
  void unpin_keys(const InFlightRequest& request);

  // 4. It gets its result.
  void confirm(const InFlightRequest& request, SendResult&& result);
  Jobs fail_or_take_back(InFlightRequest& request, const SendResult& result, Time now);
  void expire(Job& job, Time now);
  void fail_waiting(Job& job, SendError error);
  void fail_in_flight(Job& job, SendError error);
  void end(Job& job, SendResult&& result);

  bool has_linger() const { return settings_.linger > Duration::zero(); }

  const Settings& settings_;
  Driver& driver_;
  Schedule<Lane> agenda_;   ///< when to serve which lane
  Schedule<Job> expiries_;  ///< the waiting jobs, and those that time out before their request
  std::map<LaneId, std::unique_ptr<Lane>> lanes_;  ///< only those in use
  /// By topic and key: the queue of the key's request, if the route has moved the key since.
  std::map<std::pair<std::string, std::string>, MessageQueue> pinned_keys_;
  std::uint64_t last_added_ = 0;    ///< the number of a job
  std::uint64_t last_flushed_ = 0;  ///< the jobs up to this number do not linger
};

}  // namespace sidestep::client
