#include "core/executor/notes.h"

namespace sidestep::core {

const char* describe_reason(JavaReason reason) {
  switch (reason) {
    case JavaReason::taken: return "taken (SE-3)";
    case JavaReason::taken_other: return "taken: another broker than the last (SE-5)";
    case JavaReason::taken_walk: return "taken: available (SE-8)";
    case JavaReason::taken_pass: return "taken (SE-17)";
    case JavaReason::is_last: return "passed over: the last broker (SE-5)";
    case JavaReason::is_last_of_walk: return "passed over: the last broker (SE-8)";
    case JavaReason::is_last_of_pass: return "passed over: the last broker (SE-17)";
    case JavaReason::not_last: return "passed over: a retry stays on the last broker (SE-8)";
    case JavaReason::isolated: return "passed over: isolated (FT-9)";
    case JavaReason::cut_off:
      return "passed over: its isolation is over, but it was unreachable (FT-10)";
    case JavaReason::unreachable: return "passed over: unreachable (SE-18)";
    case JavaReason::out_of_range:
      return "index fault: the copy of the index wrapped below zero (SE-10)";
    case JavaReason::plain: return "plain round robin, whatever the health (SE-3)";
    case JavaReason::picked:
      return "nothing available: a broker is picked from the fault table of all topics (SE-11)";
    case JavaReason::picked_none: return "nothing to pick: the fault table is empty (SE-16)";
    case JavaReason::pick_fault: return "pick fails at a negative index (FT-24)";
    case JavaReason::evicted:
      return "the picked broker has no write queue in this topic: its fault item is removed "
             "(SE-15)";
    case JavaReason::overwritten:
      return "the shared list entry is overwritten with the picked broker (SE-12)";
    case JavaReason::copied: return "a new queue is made for the picked broker (SE-14)";
    case JavaReason::null_error:
      return "null error in the search for the write queue number (SE-21)";
    case JavaReason::empty_list: return "the list is empty (SE-4)";
    case JavaReason::reset: return "the counter is reset for a retry (SE-20)";
    case JavaReason::second_pass:
    default: return "none is available: a second pass takes what is reachable (SE-18)";
  }
}

}  // namespace sidestep::core
