// Async sends: hand-over, retries, timeouts that Java notices late, callbacks.
#include "send_cases.h"

namespace sidestep::vectors {

using core::Mode;
using core::ObservationKind;

namespace {

void async_failures(std::vector<Draft>& all) {
  const std::vector<std::string> ids = {"SL-37", "SL-38", "SL-40", "SL-41", "SL-42",
                                        "SL-43", "SL-44", "SL-45", "SL-51", "ST-35"};
  for (const ObservationKind what : whats()) {
    const std::int32_t code =
        what == ObservationKind::broker_error ? core::kServiceNotAvailable : 0;
    all.push_back(story("async, first " + word(what),
                        "after " + word(what) +
                            " before the hand-over an async send retries or ends, and charges the "
                            "broker, as its rule requires",
                        ids, {begun(Mode::async), clock(10020), seen(what, code)}));
    all.push_back(story("async, handed off, " + word(what),
                        "after " + word(what) +
                            " past the hand-over an async send retries or ends, and charges the "
                            "broker, as its rule requires",
                        ids,
                        {begun(Mode::async), clock(10010), seen(ObservationKind::handed_off),
                         clock(10030), seen(what, code)}));
    all.push_back(story(
        "async, three times " + word(what),
        "after each " + word(what) +
            " an async send retries or ends, charges the broker, and gives the retry its time",
        ids,
        {begun(Mode::async), clock(10020), seen(what, code), clock(10040), seen(what, code),
         clock(10060), seen(what, code)}));
    const Draft d =
        story("async, send failed, then " + word(what),
              "after " + word(what) +
                  " in a retry an async send retries again or ends, and charges the right broker",
              ids,
              {begun(Mode::async), seen(ObservationKind::handed_off), clock(10020),
               seen(ObservationKind::send_failed), clock(10030), seen(what, code), clock(10040),
               seen(ObservationKind::answer)});
    all.push_back(d);
    all.push_back(switched_off(d));
  }
  all.push_back(story("async, refused, then handed off",
                      "a refused connection is retried; from 4.9.3 to 5.2.0 Java records the first "
                      "hand-over only when the second one returns",
                      {"SL-40", "SL-41", "SL-43", "ST-35"},
                      {begun(Mode::async), clock(10010), seen(ObservationKind::connect_refused),
                       state(), clock(10020), seen(ObservationKind::handed_off), state(),
                       clock(10030), seen(ObservationKind::answer)}));
  core::Begin patient = message(Mode::async);
  patient.retry_not_ok = true;
  all.push_back(story("async, status 10",
                      "with retry_not_ok a status other than OK is retried; an async send of Java "
                      "ends with it all the same",
                      {"SL-37", "ST-27"},
                      {patient, seen(ObservationKind::answer, core::kFlushDiskTimeout),
                       seen(ObservationKind::answer, 0)}));
}

void time_outs(std::vector<Draft>& all) {
  const std::vector<std::string> ids = {"SL-27", "SL-38", "SL-39", "SL-42", "SL-44", "ST-23"};
  std::vector<Event> silent = {begun(Mode::async), seen(ObservationKind::handed_off)};
  for (const Millis t : {1000, 2000, 3000, 3999, 4000, 4999, 5000, 6000}) {
    silent.push_back(clock(10000 + t));
    silent.push_back(timer());
  }
  all.push_back(story("async, all silent",
                      "if no broker answers, strict ends the send with its timeout; Java notices "
                      "the silence 1000 ms later",
                      ids, silent));
  for (const std::int32_t retries : {0, 1, 2, 3, 4, 5}) {
    core::Begin e = message(Mode::async);
    e.retries = retries;
    all.push_back(story("async, silent, retries " + std::to_string(retries),
                        "an async send whose time is used up calls its callback once; 5.3.0 and "
                        "5.3.1 call it again for later retries",
                        ids, {e, seen(ObservationKind::handed_off), clock(14000), timer()}));
    all.push_back(story("async, no time, retries " + std::to_string(retries),
                        "an async send that used up its time with connecting ends, and calls its "
                        "callback once, except in 5.3.0 to 5.3.3",
                        ids, {e, clock(13001), seen(ObservationKind::no_time)}));
  }
  all.push_back(story("async, silent after 100 ms",
                      "a silent attempt of an async send is retried if time is left", ids,
                      {begun(Mode::async), seen(ObservationKind::handed_off), clock(10100),
                       seen(ObservationKind::silent), seen(ObservationKind::answer)}));
  all.push_back(story(
      "async, silent at the limit",
      "an async send with 0 ms left is not retried; up to 5.3.1 Java retries it with a limit of 0",
      {"SL-38", "SL-39", "ST-23", "ST-35"},
      {begun(Mode::async), seen(ObservationKind::handed_off), clock(13000),
       seen(ObservationKind::silent), seen(ObservationKind::answer)}));
  all.push_back(story("async, slow connect",
                      "the limit of an async attempt counts from its start; in strict and up to "
                      "4.2.0 it counts from the hand-over",
                      {"SL-21", "SL-27", "ST-23"},
                      {begun(Mode::async), clock(10500), seen(ObservationKind::handed_off),
                       clock(14000), timer(), clock(14500), timer()}));
}

void latencies(std::vector<Draft>& all) {
  for (const ObservationKind what : {ObservationKind::answer, ObservationKind::broker_error,
                                     ObservationKind::send_failed, ObservationKind::undecodable}) {
    all.push_back(story("async latency, " + word(what),
                        "the latency of an async attempt counts from the hand-over; in Java from "
                        "5.2.0 it counts from the start of the attempt",
                        {"SL-52", "ST-25"},
                        {begun(Mode::async), clock(10600), seen(ObservationKind::handed_off),
                         state(), clock(10700), seen(what, core::kServiceNotAvailable)}));
  }
}

}  // namespace

void add_async_cases(std::vector<Draft>& all) {
  async_failures(all);
  time_outs(all);
  latencies(all);
}

}  // namespace sidestep::vectors
