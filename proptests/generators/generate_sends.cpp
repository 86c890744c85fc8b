// Begins sends, and answers the actions that they wait for.
#include "proptests/generators/generate_events.h"

#include "core/common/codes.h"

namespace sidestep::proptests {

core::Observe EventSource::random_observation() {
  static const std::vector<core::ObservationKind> kRareResults = {
      core::ObservationKind::connect_timed_out, core::ObservationKind::name_not_resolved,
      core::ObservationKind::send_failed,       core::ObservationKind::undecodable,
      core::ObservationKind::closed_fresh,      core::ObservationKind::closed_reused,
      core::ObservationKind::no_address,        core::ObservationKind::no_time,
      core::ObservationKind::bad_argument,      core::ObservationKind::flow_control,
      core::ObservationKind::interrupted,       core::ObservationKind::cancelled};
  static const std::vector<std::int32_t> kCodes = {core::kSystemError,
                                                   core::kSystemBusy,
                                                   core::kServiceNotAvailable,
                                                   core::kFlowControl,
                                                   core::kGoAway,
                                                   core::kMessageIllegal,
                                                   core::kNoPermission,
                                                   core::kTopicNotExist,
                                                   core::kInvalidParameter,
                                                   core::kNoBuyerId,
                                                   core::kNotInCurrentUnit,
                                                   core::kRequestCodeNotSupported,
                                                   core::kFlowControl,
                                                   -1,
                                                   0};
  core::Observe event;
  const std::size_t percentile = random_.below(100);
  if (percentile < 40)
    event.what = core::ObservationKind::answer;
  else if (percentile < 60)
    event.what = core::ObservationKind::broker_error;
  else if (percentile < 70)
    event.what = core::ObservationKind::connect_refused;
  else if (percentile < 78)
    event.what = core::ObservationKind::silent;
  else if (percentile < 84)
    event.what = core::ObservationKind::handed_off;
  else
    event.what = random_.of(kRareResults);
  if (event.what == core::ObservationKind::answer && random_.percent(30))
    event.code = random_.of<std::int32_t>(
        {core::kFlushDiskTimeout, core::kSlaveNotAvailable, core::kFlushSlaveTimeout});
  if (event.what == core::ObservationKind::broker_error) event.code = random_.of(kCodes);
  return event;
}

core::Event EventSource::begin() {
  const std::int32_t caller = slot();
  if (sends_.contains(caller)) return send_event(caller);
  core::Begin event;
  event.slot = caller;
  event.message.topic = routes_.empty() ? "T1" : routes_.begin()->first;
  event.message.body_size = 10;
  if (random_.percent(10)) event.message = random_message(random_);
  event.mode = random_.of(
      std::vector{core::Mode::sync, core::Mode::sync, core::Mode::async, core::Mode::oneway});
  if (random_.percent(4))
    event.service =
        random_.of(std::vector{core::ServiceState::not_started, core::ServiceState::shut_down});
  event.timeout = random_.of<std::int64_t>({3000, 3000, 1000, 100, 30, 29, 9, 10, 0, 60000});
  event.retries = random_.of<std::int32_t>({2, 2, 2, 0, 1, 3, 5});
  event.retry_not_ok = random_.percent(25);
  if (random_.percent(30)) event.cap = random_.of<std::int64_t>({0, 5, 10, 50, 500, 5000});
  if (strict() && random_.percent(30)) {  // room for several open attempts
    event.timeout = 10000;
    event.retries = 3;
    event.cap = 200;
  }
  if (random_.percent(12)) event.queue = named_queue();
  return event;
}

/// Any queue of a broker. In `strict` mostly a queue of the first topic, because that of a static
/// topic names no real broker.
core::QueueName EventSource::named_queue() {
  if (strict() && !routes_.empty() && random_.percent(70)) {
    const std::vector<core::QueueName> list = state().topics.at(routes_.begin()->first).queues;
    if (!list.empty()) return random_.of(list);
  }
  const std::string name = broker();
  return {name, static_cast<std::int32_t>(random_.below(4))};
}

core::Event EventSource::cancel_send(std::int32_t caller) {
  core::Observe event;
  event.slot = caller;
  event.what =
      random_.of(std::vector{core::ObservationKind::cancelled, core::ObservationKind::interrupted});
  return event;
}

/// Moves the clock to the end of what the send waits for, or goes on after it.
core::Event EventSource::expire_wait(std::int32_t caller) {
  const std::int64_t end = ends_.at(caller);
  if (now_ < end && random_.percent(70)) return core::SetClock{end - (random_.percent(10) ? 1 : 0)};
  return core::Timer{caller};
}

core::Event EventSource::send_event(std::int32_t caller) {
  const bool in_route_query = std::holds_alternative<core::RouteQuery>(sends_.at(caller));
  const std::set<std::int32_t>& open = open_attempts_[caller];
  if (strict() && open.empty() && random_.percent(4)) return cancel_send(caller);
  // [ST-23] only a broker that is known to be quick gets a second attempt
  if (strict() && !open.empty() && random_.percent(15)) {
    core::Observe answer;
    answer.broker = broker();
    answer.sent = now_;
    return answer;
  }
  if (strict() && random_.percent(in_route_query ? 30 : open.empty() ? 100 : 50))
    return expire_wait(caller);
  if (in_route_query && (open.empty() || random_.percent(60))) return send_route(caller);
  if (random_.percent(10) && offered("timer")) return core::Timer{caller};
  if (random_.percent(25) && offered("clock")) return clock();
  // otherwise the same again: a broker in trouble repeats its answer
  if (!random_.percent(25)) last_observation_ = random_observation();
  last_observation_.slot = caller;
  last_observation_.attempt =
      !open.empty() && random_.percent(50) ? random_.of(std::vector(open.begin(), open.end())) : 0;
  return last_observation_;
}

core::Event EventSource::send_route(std::int32_t caller) {
  const auto& route_query = std::get<core::RouteQuery>(sends_.at(caller));
  core::SetRoute event;
  event.topic = send_topics_.at(caller);
  event.slot = caller;
  event.for_send = true;
  if (random_.percent(25))
    event.failure = random_.of(
        std::vector{core::RouteQueryFailure::unknown_topic, core::RouteQueryFailure::no_name_server,
                    core::RouteQueryFailure::connect_failed, core::RouteQueryFailure::timed_out,
                    core::RouteQueryFailure::bad_answer});
  else if (const auto old = routes_.find(event.topic);
           strict() && old != routes_.end() && random_.percent(50))
    event.route = next_route(random_, old->second);
  else
    event.route = random_route(random_, names_);
  if (route_query.from_template && event.route) event.default_queue_nums = 4;
  return event;
}

core::Event EventSource::timer() {
  const std::int32_t caller = slot();
  if (sends_.contains(caller)) return send_event(caller);
  return core::Timer{caller};
}

}  // namespace sidestep::proptests
