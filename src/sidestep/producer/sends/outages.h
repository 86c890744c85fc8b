// [PR-72] Holds async sends while their topic has no writable queue: the stage `suspended`.
#pragma once

#include <boost/intrusive/list.hpp>

#include "producer/sends/pending_send.h"

namespace sidestep::producer {

/// Whether the send's topic has no writable queue, and the send can wait for one until `until`.
bool should_wait_for_writable_queue(const Dependencies& deps, const PendingSend& send,
                                    Millis until);

/// Invariant: a topic's route is polled with a back-off exactly while it has suspended sends.
class Outages {
 public:
  /// `on_resume` gets the sends of an outage that is over, in call order.
  Outages(Environment& environment, Routes& routes, std::function<void(PendingSend&)> on_resume)
      : environment_(environment), routes_(routes), on_resume_(std::move(on_resume)) {}

  void suspend(PendingSend& send);
  /// Removes a suspended send without resuming it.
  void remove(PendingSend& send);
  /// Resumes the topic's sends if it has a writable queue again.
  void resume_if_over(const std::string& topic);

 private:
  struct Outage {
    boost::intrusive::list<PendingSend, boost::intrusive::base_hook<OutageEntry>> sends;
    Millis back_off = 0;
    std::unique_ptr<Timer> next_poll;
  };

  void poll(const std::string& topic);

  Environment& environment_;
  Routes& routes_;
  std::function<void(PendingSend&)> on_resume_;
  std::map<std::string, std::shared_ptr<Outage>> by_topic_;
};

}  // namespace sidestep::producer
