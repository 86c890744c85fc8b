#include "producer/sends/pending_send.h"

#include <cassert>
#include <utility>

namespace sidestep::producer {

void PendingSend::transition_to(Stage next) {
  assert(is_legal_transition(stage_, next));
  assert(open_attempts.empty());
  // No container may refer to a send that is about to be destroyed.
  assert(next != Stage::ended ||
         !(DeadlineEntry::is_linked() || RouterEntry::is_linked() || WindowEntry::is_linked()));
  stage_ = next;
}

void PendingSend::begin_route_wait(const Environment& clock) {
  end_route_wait(clock);
  ++route_wait_id_;
  waits_for_route_ = true;
  route_wait_began_ = clock.now();
}

void PendingSend::end_route_wait(const Environment& clock) {
  if (std::exchange(waits_for_route_, false))
    result.time.route_query += milliseconds(clock.now() - route_wait_began_);
}

}  // namespace sidestep::producer
