// Public reports about the send loop.
#include <tuple>

#include "report_cases.h"
#include "send_cases.h"

namespace sidestep::vectors {

namespace {

using core::Ending;
using core::Mode;
using core::ObservationKind;
using core::Outcome;

const std::vector<std::string> kBudget = {"SL-21", "ST-18"};

/// A send at 10000 with three brokers of three queues, cursor 0: the story goes on at event 3.
Draft loop(const std::string& id, const std::string& issue, const std::string& why,
           const std::vector<std::string>& requirements, const Steps& story) {
  const Steps start = {clock(10000), route(brokers(3, 3)), cursor(0)};
  return report(id, issue, "send_loop", why, requirements, in_order({start, story}));
}

void reported_times(std::vector<Draft>& all) {
  all.push_back(
      loop("C48", "apache/rocketmq#1921", "with no time left the send makes no further attempt",
           {"SL-24", "ST-18"},
           {{limited(3000, 2, 3000), attempt("a", 0, 3000, 1)},
            clock(13000),
            {timer(), refreshing(ended(Ending::client_error, core::kClientTimeout, {"a"}))}}));
  const Event handed = seen(ObservationKind::handed_off);
  all.push_back(with_java_events(
      loop("C49", "apache/rocketmq#4720",
           "a silent broker uses up one cap and not the whole timeout",
           {"SL-21", "SL-23", "ST-20", "ST-21", "ST-23"},
           {answered("b", 9995),
            answered("c", 9995),
            {limited(3000, 2, 500), attempt("a", 0, 500, 1)},
            clock(10500),
            {timer(), refreshing(attempt("b", 0, 500, 2))},
            clock(11000),
            answered("c", 10995),
            {timer(), attempt("c", 0, 500, 3)},
            clock(11010),
            {seen(ObservationKind::answer), stored({"a", "b", "c"})}}),
      {clock(10000), route(brokers(3, 3)), cursor(0), limited(3000, 2, 500), handed, clock(10500),
       timer(), handed, clock(11000), timer(), clock(11010), seen(ObservationKind::answer)}));
  all.push_back(loop("C50", "apache/rocketmq#760",
                     "if all brokers are silent, the send ends after its timeout, not after one "
                     "timeout for each attempt",
                     kBudget,
                     {{limited(1000, 2), attempt("a", 0, 333, 1)},
                      {handed, waiting(333)},
                      clock(10333),
                      {timer(), refreshing(waiting(33))},
                      {handed, waiting(333)},
                      clock(10666),
                      {timer(), waiting(33)},
                      {handed, waiting(333)},
                      clock(11001),
                      {timer(), ended(Ending::client_error, core::kClientTimeout, {"a"})}}));
  all.push_back(loop("C54", "apache/rocketmq#1781",
                     "the retry of an async send gets time for an answer", {"SL-38", "ST-21"},
                     {{limited(3000, 1, -1, Mode::async), attempt("a", 0, 1500, 1)},
                      {handed, waiting(1500)},
                      clock(10100),
                      {seen(ObservationKind::send_failed), attempt("b", 0, 1500, 2)}}));
  const Outcome too_early = ended(Ending::client_error, core::kClientTimeout, {"a"});
  all.push_back(loop("C64 async", "apache/rocketmq-client-go#701",
                     "an answer within the timeout of the call ends the send, however late it is",
                     kBudget,
                     {{limited(10000, 0, -1, Mode::async), attempt("a", 0, 10000, 1)},
                      {handed, waiting(10000)},
                      clock(15000),
                      {timer(), waiting(5000)},
                      {seen(ObservationKind::answer), ended(Ending::answered, 0, {"a"})}}));
  all.push_back(
      loop("C64 sync", "apache/rocketmq-client-go#1109",
           "a send does not wait longer than the timeout of the call", kBudget,
           {{limited(500, 0), attempt("a", 0, 500, 1)},
            clock(10500),
            {timer(), refreshing(ended(Ending::client_error, core::kClientTimeout, {"a"}))}}));
  all.push_back(
      loop("C117", "apache/rocketmq#3929",
           "a connection that the broker closes is a failure at once, and the send tries again",
           {"SL-26", "ST-35"},
           {{begun(), attempt("a", 0, 1000, 1)},
            clock(10100),
            {seen(ObservationKind::closed_fresh), attempt("b", 0, 1000, 2)},
            {seen(ObservationKind::answer), ended(Ending::answered, 0, {"a", "b"})}}));
}

void reported_codes(std::vector<Draft>& all) {
  all.push_back(
      loop("C52", "apache/rocketmq#5838",
           "the codes 2 and 205 lead to another broker, and the code 13 ends the send",
           {"SL-30", "SL-31", "ST-28"},
           {{limited(3000, 3), attempt("a", 0, 750, 1)},
            {seen(ObservationKind::broker_error, core::kSystemBusy), attempt("b", 0, 750, 2)},
            {seen(ObservationKind::broker_error, core::kNotInCurrentUnit), attempt("c", 0, 750, 3)},
            {seen(ObservationKind::broker_error, core::kMessageIllegal),
             refreshing(ended(Ending::broker_error, core::kMessageIllegal, {"a", "b", "c"}))}}));
  const std::tuple<const char*, ObservationKind, std::int32_t, Outcome> causes[] = {
      {"refused", ObservationKind::connect_refused, 0,
       refreshing(ended(Ending::client_error, core::kClientConnectFailed, {"a", "b"}))},
      {"silent", ObservationKind::silent, 0,
       ended(Ending::client_error, core::kClientTimeout, {"a", "b"})},
      {"no address", ObservationKind::no_address, 0,
       refreshing(ended(Ending::client_error, core::kClientBrokerNotExist, {"a", "b"}))},
      {"broker", ObservationKind::broker_error, core::kServiceNotAvailable,
       refreshing(ended(Ending::broker_error, core::kServiceNotAvailable, {"a", "b"}))},
  };
  const Outcome of_the_first = ended(Ending::client_error, -1, {"a", "b"});
  for (const auto& [id, what, code, end] : causes) {
    all.push_back(loop(std::string("C62 ") + id, "apache/rocketmq#1362",
                       "after its last attempt the send ends with the code of the last error",
                       {"SL-32", "ST-35", "ST-30"},
                       {{limited(3000, 1), attempt("a", 0, 1500, 1)},
                        {seen(ObservationKind::closed_fresh), attempt("b", 0, 1500, 2)},
                        clock(12995),
                        {seen(what, code), end}}));
  }
  all.push_back(
      report("C85 send", "apache/rocketmq#1377", "send_loop",
             "a broker that answers 16 gets no further attempt of this send",
             {"SL-30", "ST-28", "ST-29", "ST-30", "ST-14"},
             {clock(10000),
              {route({{"a", 3}, {"b", 3}}), published({{"a", 3}, {"b", 3}})},
              cursor(0),
              {begun(), attempt("a", 0, 1000, 1)},
              {seen(ObservationKind::broker_error, core::kNoPermission),
               refreshing(attempt("b", 0, 1000, 2))},
              {seen(ObservationKind::broker_error, core::kServiceNotAvailable), asking(1500)}}));
  const Outcome given_up = ended(Ending::client_error, core::kClientBrokerNotExist, {"a"});
  all.push_back(
      loop("C63", "apache/rocketmq-client-go: producer.go",
           "a broker without an address is a failed attempt, and the send tries another broker",
           {"SL-30", "ST-35", "ST-29", "ST-30"},
           {{begun(), attempt("a", 0, 1000, 1)},
            {seen(ObservationKind::no_address), refreshing(attempt("b", 0, 1000, 2))},
            {seen(ObservationKind::answer), ended(Ending::answered, 0, {"a", "b"})}}));
}

/// With the detector on, a failed send marks the broker as unreachable. The detector finds out when
/// the broker is back.
void detector_switch(std::vector<Draft>& all) {
  core::Observe by_the_row;
  by_the_row.broker = "a";
  by_the_row.sent = 9990;
  by_the_row.what = ObservationKind::send_failed;
  all.push_back(with_answers_for_strict(
      with_detector(report("C131", "apache/rocketmq#7813", "send_loop",
                           "after a failed send its broker counts as dead, also with the detector "
                           "on, so that a broker that can be reached is chosen",
                           {"SL-50", "ST-2", "ST-14"},
                           {clock(10000),
                            {route({{"a", 2}, {"b", 2}}), published({{"a", 2}, {"b", 2}})},
                            Event(by_the_row),
                            failed("b", 9990, true),
                            cursor(0),
                            {select(), q("b", 0)}}))));
}

void async_retries(std::vector<Draft>& all) {
  all.push_back(
      loop("C53", "apache/rocketmq#3556", "an async send retries after a refused connection",
           {"SL-38", "SL-40", "SL-41", "SL-43", "ST-35", "ST-30"},
           {{begun(Mode::async), attempt("a", 0, 1000, 1)},
            {seen(ObservationKind::connect_refused), refreshing(attempt("b", 0, 1000, 2))},
            {seen(ObservationKind::handed_off), waiting(1000)},
            {seen(ObservationKind::answer), ended(Ending::answered, 0, {"a", "b"})}}));
  // Place 6 of the turn is queue 5 of a, and index 7 is queue 7 of a: b has neither id.
  all.push_back(report("C56", "apache/rocketmq#1497", "send_loop",
                       "the retry of an async send goes to a queue that its broker has",
                       {"SL-37", "SL-38", "ST-21", "ST-14"},
                       {clock(10000),
                        {route({{"a", 8}, {"b", 2}}), published({{"a", 8}, {"b", 2}})},
                        cursor(6),
                        {begun(Mode::async), attempt("a", 5, 1000, 1)},
                        {seen(ObservationKind::handed_off), waiting(1000)},
                        {seen(ObservationKind::send_failed), attempt("b", 1, 1000, 2)}}));
  all.push_back(loop(
      "C58 async", "mxsm/rocketmq-rust#6455",
      "an async send makes at most 1 + retries attempts and calls its callback once",
      {"SL-38", "ST-16", "ST-19"},
      {{begun(Mode::async), attempt("a", 0, 1000, 1)},
       {seen(ObservationKind::send_failed), attempt("b", 0, 1000, 2)},
       {seen(ObservationKind::send_failed), attempt("c", 0, 1000, 3)},
       {seen(ObservationKind::send_failed), ended(Ending::client_error, -1, {"a", "b", "c"})}}));
  const Outcome again = attempt("b", 0, 2250, 2);
  all.push_back(
      loop("C58 oneway", "mxsm/rocketmq-rust#6455",
           "a oneway send makes one attempt, whatever retries says", {"SL-20", "ST-19", "ST-22"},
           {{begun(Mode::oneway), attempt("a", 0, 3000, 1)},
            {seen(ObservationKind::send_failed), ended(Ending::client_error, -1, {"a"})}}));
}

void statuses(std::vector<Draft>& all) {
  for (const Mode mode : {Mode::sync, Mode::async}) {
    core::Begin e = limited(3000, 1, -1, mode);
    e.retry_not_ok = true;
    const Outcome lost = ended(Ending::client_error, -1, {"a", "b"});
    const Outcome at_once = ended(Ending::answered, core::kFlushDiskTimeout, {"a"});
    all.push_back(loop(
        "C59 " + word(mode), mode == Mode::sync ? "apache/rocketmq#4337" : "apache/rocketmq#2198",
        "with retry_not_ok a status other than OK leads to another broker, and the last status is "
        "the result",
        {"SL-36", "ST-27"},
        {{e, attempt("a", 0, 1500, 1)},
         {seen(ObservationKind::answer, core::kFlushDiskTimeout), attempt("b", 0, 1500, 2)},
         {seen(ObservationKind::answer, core::kFlushDiskTimeout),
          ended(Ending::answered, core::kFlushDiskTimeout, {"a", "b"})}}));
  }
}

}  // namespace

void add_retry_reports(std::vector<Draft>& all) {
  reported_times(all);
  reported_codes(all);
  detector_switch(all);
  async_retries(all);
  statuses(all);
}

}  // namespace sidestep::vectors
