// The texts for what happened to an attempt.
#include "producer/result.h"

namespace sidestep::producer {

const char* text(core::ObservationKind what) {
  switch (what) {
    case core::ObservationKind::answer: return "the broker stored the message";
    case core::ObservationKind::broker_error: return "the broker answered with an error";
    case core::ObservationKind::connect_refused: return "connection refused";
    case core::ObservationKind::connect_timed_out: return "connecting timed out";
    case core::ObservationKind::name_not_resolved: return "host not found";
    case core::ObservationKind::send_failed: return "the request could not be written";
    case core::ObservationKind::undecodable: return "the answer is invalid";
    case core::ObservationKind::closed_fresh:
    case core::ObservationKind::closed_reused: return "connection closed";
    case core::ObservationKind::silent: return "no answer in time";
    case core::ObservationKind::no_address: return "the broker has no address";
    case core::ObservationKind::no_time: return "no time was left to send";
    case core::ObservationKind::flow_control: return "too many requests are in flight";
    case core::ObservationKind::handed_off: return "the request was handed to the socket";
    case core::ObservationKind::interrupted:
    case core::ObservationKind::cancelled: return "cancelled";
    case core::ObservationKind::bad_argument:
    default: return "the request could not be sent from this machine";
  }
}

}  // namespace sidestep::producer
