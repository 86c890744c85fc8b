// Gets the topic's route for the sends that need it before their retry loop, and runs selectors:
// the stages `routing`, `suspended` and `selecting`.
#pragma once

#include "producer/sends/deadline_queue.h"
#include "producer/sends/outages.h"

namespace sidestep::producer {

/// Invariant: a send with a selector leaves with `options.queue` set, or fails.
class Router {
 public:
  Router(const Dependencies& deps, DeadlineQueue& deadlines, StageListener& listener);

  /// Passes a prepared send to StageListener::on_routed(), at once if it needs no route first.
  void route(PendingSend& send);
  void on_timer(PendingSend& send);
  /// Forgets a send that ends, in any stage.
  void remove(PendingSend& send);

 private:
  bool should_suspend(const PendingSend& send) const;
  void suspend(PendingSend& send);
  void query_queues(PendingSend& send);
  /// `found` is null if the send has timed out.
  void on_queues(PendingSend& send, const QueuesResult* found);
  void run_selector(PendingSend& send, const SharedQueues& queues);
  void on_selected(PendingSend& send, std::variant<MessageQueue, SendError> choice);

  const Dependencies& deps_;
  DeadlineQueue& deadlines_;
  StageListener& listener_;
  Outages outages_;
};

}  // namespace sidestep::producer
