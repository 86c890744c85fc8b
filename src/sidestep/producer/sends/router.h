// Step 2 of a send: finds the topic's publish info, and runs selectors. Every wait for a route or
// for a writable queue happens here, also that of a send whose retry loop has started.
#pragma once

#include <boost/intrusive/list.hpp>

#include "producer/sends/deadline_queue.h"

namespace sidestep::producer {

/// Invariants: a send with a selector leaves with `options.queue` set, or fails. A topic has a
/// WaitList exactly while sends wait for it to get queues.
class Router {
 public:
  Router(const Dependencies& deps, DeadlineQueue& deadlines, StageListener& listener)
      : deps_(deps), deadlines_(deadlines), listener_(listener) {}

  /// Passes a prepared send to StageListener::on_routed(), at once if it needs no route first.
  void route(PendingSend& send);
  /// Queries the route, and sets the send's timer to `due`. A send in the stage `sending` continues
  /// with StageListener::on_route_result().
  void await_route(PendingSend& send, Millis due);
  /// [PR-72] Suspends the send if its topic has an outage and the send can wait. It then continues
  /// as after await_route(). Returns false if the caller still has to move the send forward.
  bool suspend_during_outage(PendingSend& send);
  /// Resumes the topic's waiting sends in call order, with this result of their wait.
  void resume_all(const std::string& topic, const QueuesResult& found);
  /// Resumes the sends to named queues whose master another topic's route has supplied, before
  /// new sends can overtake them.
  void on_broker_moved();

  /// [PR-25] Whether by_key() has chosen a queue for the send, or for a member of this batch, that
  /// has since left the publish info, and the send should follow its key to another one.
  bool has_lost_queue(const PendingSend& send) const;
  /// Selects a new queue for such a send, which is back in the stage `routing`.
  void reroute(PendingSend& send);

  /// For the stages `routing` and `selecting`, and for any suspended send.
  void on_timer(PendingSend& send);
  /// Ends the send's wait, if it has one, without moving it forward.
  void remove(PendingSend& send);

 private:
  struct WaitList {
    boost::intrusive::list<PendingSend, boost::intrusive::base_hook<RouterHook>> sends;
    std::size_t suspended = 0;  ///< how many of the sends; the topic has an outage if any are
    QueuesResult cause;         ///< of the outage: the latest result of a route query
    bool is_querying = false;
    Millis back_off = 0;
    std::unique_ptr<Timer> next_poll;
  };

  WaitList& enlist(PendingSend& send);
  void query(const std::string& topic);
  void on_queues(PendingSend& send, const QueuesResult& found);
  void resume(PendingSend& send, const QueuesResult& found);
  void run_selector(PendingSend& send, const SharedQueues& queues);
  void on_selected(PendingSend& send, std::variant<MessageQueue, SendError> choice);
  bool names_known_master(const PendingSend& send) const;
  bool has_outage(const std::string& topic) const;
  bool try_suspend(PendingSend& send, const QueuesResult& cause);
  void stop_waiting(PendingSend& send, const QueuesResult& cause);

  const Dependencies& deps_;
  DeadlineQueue& deadlines_;
  StageListener& listener_;
  std::map<std::string, std::shared_ptr<WaitList>> waiting_;  ///< by topic
};

}  // namespace sidestep::producer
