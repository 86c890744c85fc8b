// Gives each send a timer, using one timer of the environment for all.
#pragma once

#include <boost/intrusive/set.hpp>

#include "producer/sends/pending_send.h"

namespace sidestep::producer {

/// Invariant: the environment's timer fires no later than the earliest deadline.
class DeadlineQueue {
 public:
  /// `on_expiry` gets each send whose timer has expired. By then the send has left this queue.
  DeadlineQueue(Environment& environment, std::function<void(PendingSend&)> on_expiry)
      : environment_(environment), on_expiry_(std::move(on_expiry)) {}

  /// Sets the send's timer, replacing an earlier setting.
  void arm(PendingSend& send, Millis due);
  void disarm(PendingSend& send);
  /// Releases the environment's timer, after the last send has ended.
  void stop() { timer_.reset(); }

  /// The sends whose timers are set, earliest first.
  auto begin() { return sends_.begin(); }
  auto end() { return sends_.end(); }

 private:
  struct IsDueEarlier {
    bool operator()(const PendingSend& a, const PendingSend& b) const {
      return a.timer_due() < b.timer_due();
    }
  };

  void set_timer();
  void on_timer();
  static bool may_have_unread_response(PendingSend& send, Millis now);

  Environment& environment_;
  std::function<void(PendingSend&)> on_expiry_;
  boost::intrusive::multiset<PendingSend, boost::intrusive::compare<IsDueEarlier>> sends_;
  std::unique_ptr<Timer> timer_;
  Millis timer_due_ = 0;
};

}  // namespace sidestep::producer
