// The texts for what happened to an attempt.
#include "producer/result.h"

namespace sidestep::producer {

const char* text(core::What what) {
  switch (what) {
    case core::What::answer: return "the broker stored the message";
    case core::What::broker_error: return "the broker answered with an error";
    case core::What::connect_refused: return "connection refused";
    case core::What::connect_timed_out: return "connecting timed out";
    case core::What::name_not_resolved: return "host not found";
    case core::What::send_failed: return "the request could not be written";
    case core::What::undecodable: return "the answer is invalid";
    case core::What::closed_fresh:
    case core::What::closed_reused: return "connection closed";
    case core::What::silent: return "no answer in time";
    case core::What::no_address: return "the broker has no address";
    case core::What::no_time: return "no time was left to send";
    case core::What::flow_control: return "too many requests are in flight";
    case core::What::handed_off: return "the request was handed to the socket";
    case core::What::interrupted:
    case core::What::cancelled: return "cancelled";
    case core::What::bad_argument:
    default: return "the request could not be sent from this machine";
  }
}

}  // namespace sidestep::producer
