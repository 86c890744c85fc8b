// Runs the rule's retry loop for each send in the stage `sending`: performs the steps that the loop
// returns, and reports to it what happens. Only the loop decides whether to retry.
#pragma once

#include <deque>

#include "producer/sends/outcome.h"
#include "producer/sends/router.h"

namespace sidestep::producer {

/// What the Sender keeps for a send. It is not part of PendingSend, which may be destroyed on any
/// thread and after the rule.
struct ActiveSend {
  SharedSend send;  ///< null while the record is free; nothing else keeps a Batch alive
  std::unique_ptr<RetryLoop> loop;
  FailureDetails failures;
  Millis route_query_deadline = 0;
};

/// [PR-63] The retries that a send may still use. Copies that a batch may have stored before it was
/// split count as retries. Negative if not even one more attempt is allowed.
std::int32_t retries_left(const PendingSend& send, const Settings& settings);

/// Invariant: a send has a retry loop exactly while it is in the stage `sending`, and no attempt
/// outlives that loop.
class Sender final : public Attempt::Listener {
 public:
  Sender(const Dependencies& deps, DeadlineQueue& deadlines, Router& router,
         StageListener& listener)
      : deps_(deps), deadlines_(deadlines), router_(router), listener_(listener) {}
  /// Drops all sends without a result.
  ~Sender();

  /// Starts the loop of a valid send. When it ends, the send goes to StageListener::finish().
  void start(PendingSend& send);
  void on_timer(PendingSend& send);
  void on_route(PendingSend& send, const QueuesResult& found);
  /// Ends the loop and fills in the result, but leaves it to the caller to finish the send. The
  /// caller must keep the send alive.
  void cancel(PendingSend& send);
  /// [PR-19] A master has a new address. Attempts that are stuck at an old one end soon.
  void on_broker_moved();
  std::vector<SharedSend> sends() const;

 private:
  /// Reads the clock for an event of a retry loop.
  Time event_time() { return detail::time_of(event_at_ = deps_.environment.now()); }
  void perform(PendingSend& send, const Step& step);
  void on_attempt_event(Attempt& attempt, AttemptOutcome what, std::int32_t code) override;
  void close_attempt(Attempt& attempt, AttemptOutcome what, std::int32_t code = 0);
  /// Returns the reference that has kept the send alive.
  SharedSend end_loop(PendingSend& send, const Step& last);
  void wait(PendingSend& send, Millis due);

  const Dependencies& deps_;
  DeadlineQueue& deadlines_;
  Router& router_;
  StageListener& listener_;
  std::deque<ActiveSend> records_;
  std::vector<ActiveSend*> free_records_;
  Millis event_at_ = 0;  ///< the latest event_time()
};

}  // namespace sidestep::producer
