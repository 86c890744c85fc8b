// The send loop of Java: route queries, rounds and updates (spec/releases/send-loop.md, SL-10 to
// SL-36, SL-50).
#include "model/codes.h"
#include "model/send_loop.h"
#include "model/world.h"

namespace sidestep::model {

using namespace core;

namespace {

// ---- Kinds of failure ----

bool is_retry_code(const World& world, std::int32_t code) {
  if (code == kSystemBusy) return choices_of(world).retry_busy;
  if (code == kGoAway) return choices_of(world).retry_go_away;
  return code == kSystemError || code == kServiceNotAvailable || code == kNoPermission ||
         code == kTopicNotExist || code == kNoBuyerId || code == kNotInCurrentUnit;
}

// ---- Before the first attempt ----

/// Whether the producer has a publish info of the topic.
bool has_publish_info(World& world, const std::string& topic) {
  return world.topics.contains(topic) && world.topics[topic].published;
}

Outcome next_round(World& world, Send& send);

/// The route is known: starts the first round.
Outcome start_rounds(World& world, Send& send) {
  if (send.begin.mode == Mode::sync) send.rounds = 1 + std::int64_t{send.begin.retries};
  if (send.rounds < 0) return finish(world, send, Ending::unchecked, 0);
  return next_round(world, send);
}

Outcome ask_for_route(const World& world, Send& send, SendPhase phase) {
  send.phase = phase;
  if (phase == SendPhase::template_route) return RouteQuery{template_topic(world), true};
  return RouteQuery{*send.begin.message.topic, false};
}

/// A route query failed in a way that counts as an unknown topic. `failure` is the real reason.
Outcome no_route(World& world, Send& send, RouteQueryFailure failure) {
  if (send.phase == SendPhase::route && !send.had_publish_info)
    return ask_for_route(world, send, SendPhase::template_route);
  const bool no_name_server = failure == RouteQueryFailure::no_name_server &&
                              choices_of(world).route_query_error == RouteQueryError::swallowed;
  return finish(world, send, Ending::client_error,
                no_name_server ? kClientNoNameServer : kClientNoRoute);
}

// ---- One round ----

/// The limit in ms of an attempt that starts now.
std::int64_t limit_for(const World& world, const Send& send) {
  if (choices_of(world).budget == Budget::per_attempt) return send.begin.timeout;
  const std::int64_t left = send.begin.timeout - (world.now - send.started);
  const bool is_last = send.round >= send.rounds;
  const bool capped =
      choices_of(world).per_request_cap && send.begin.cap >= 0 && !is_last && left > send.begin.cap;
  return capped ? send.begin.cap : left;
}

Outcome next_round(World& world, Send& send) {
  while (send.round < send.rounds) {
    const bool retry = send.round > 0;
    ++send.round;
    QueueName queue;
    if (send.named()) {
      queue = *send.begin.queue;
    } else {
      std::optional<std::string> last;
      if (send.last_attempt) last = send.last_attempt->queue.broker;
      queue = select(world, publish_info_of(world, send),
                     SelectionRequest{send.counter_slot(), last, retry})
                  .queue;
    }
    if (!send.named() && choices_of(world).budget == Budget::total &&
        world.now - send.started > send.begin.timeout) {
      return finish_unless_stored(world, send, Ending::call_timeout, 0);
    }
    const std::int64_t limit = limit_for(world, send);
    const bool fails_unsent =
        choices_of(world).zero_limit_fails && send.begin.mode == Mode::sync && limit <= 0;
    if (!fails_unsent) return start_attempt(world, send, queue, limit);
    send.last_attempt = AttemptState{queue, world.now, std::nullopt, limit, false};
    record_in_loop(world, send, ObservationKind::silent);
    store_error(send, ObservationKind::silent, 0);
  }
  return end_loop(world, send);
}

// ---- Observations of a sync or oneway attempt ----

Outcome go_away(World& world, Send& send) {
  const AttemptState before = *send.last_attempt;
  const Outcome attempt =
      start_attempt(world, send, before.queue, before.started + before.limit - world.now);
  send.last_attempt->started = before.started;
  send.last_attempt->limit = before.limit;
  send.last_attempt->handed_off = before.handed_off;  // the resend is transparent (SL-34)
  send.last_attempt->resent = true;
  return attempt;
}

Outcome sync_answer(World& world, Send& send, std::int32_t status) {
  record_in_loop(world, send, ObservationKind::answer);
  const bool try_another = status != kSuccess && send.begin.retry_not_ok &&
                           send.begin.mode == Mode::sync && !send.named();
  if (!try_another) return finish(world, send, Ending::answered, status);
  send.stored_status = status;
  return next_round(world, send);
}

Outcome sync_observed(World& world, Send& send, ObservationKind what, std::int32_t code) {
  const bool oneway = send.begin.mode == Mode::oneway;
  if (what == ObservationKind::handed_off && !oneway) {
    send.last_attempt->handed_off = world.now;
    return Waiting{};
  }
  const bool handed_over_already =
      oneway && choices_of(world).dispatch == Dispatch::deferred &&
      (is_connect_failure(what) || what == ObservationKind::flow_control);
  if (what == ObservationKind::handed_off || handed_over_already) {
    record_in_loop(world, send, ObservationKind::handed_off);
    return finish(world, send, Ending::handed_over, 0);
  }
  if (what == ObservationKind::answer) return sync_answer(world, send, code);
  if (what == ObservationKind::cancelled) return finish(world, send, Ending::cancelled, 0);
  if (what == ObservationKind::undecodable)
    return finish(world, send, Ending::unchecked, 0, Fault{FaultKind::null, "", std::nullopt});
  record_in_loop(world, send, what);
  store_error(send, what, code);
  if (what == ObservationKind::interrupted) return finish(world, send, Ending::interrupted, 0);
  if (what == ObservationKind::broker_error && !is_retry_code(world, code))
    return finish_unless_stored(world, send, Ending::broker_error, code);
  return next_round(world, send);
}

}  // namespace

// ---- Updates ----

namespace {

struct UpdateFlags {
  bool isolation;
  bool reachable;
};

UpdateFlags flags_for(const World& world, ObservationKind what) {
  const bool unreachable = choices_of(world).detector_flag && world.settings.detector;
  if (what == ObservationKind::answer || what == ObservationKind::handed_off ||
      what == ObservationKind::interrupted)
    return {false, true};
  if (is_client_error(what)) return {choices_of(world).client_error_isolates, true};
  if (what == ObservationKind::broker_error) return {true, false};
  return {true, !unreachable};
}

}  // namespace

void record(World& world, const Observe& observation) {
  const bool closed = observation.what == ObservationKind::closed_fresh ||
                      observation.what == ObservationKind::closed_reused;
  const bool unseen = observation.what == ObservationKind::cancelled ||
                      observation.what == ObservationKind::handed_off ||
                      observation.what == ObservationKind::undecodable ||
                      (closed && !choices_of(world).closed_fails);
  const bool unrecorded = unseen || observation.explicit_queue;
  if (unrecorded && !observation.isolation) return;
  const bool go_away_fails_send = observation.what == ObservationKind::broker_error &&
                                  observation.code == kGoAway &&
                                  choices_of(world).go_away == GoAway::send_error;
  const UpdateFlags flags =
      unrecorded
          ? UpdateFlags{false, true}
          : flags_for(world, go_away_fails_send ? ObservationKind::send_failed : observation.what);
  update_item(world, *observation.broker, world.now - observation.sent,
              observation.isolation.value_or(flags.isolation),
              observation.reachable.value_or(flags.reachable));
}

void record_in_loop(World& world, Send& send, ObservationKind what) {
  if (send.named()) return;
  const UpdateFlags flags = flags_for(world, what);
  update_item(world, send.last_attempt->queue.broker, world.now - send.last_attempt->started,
              flags.isolation, flags.reachable);
}

// ---- How a loop ends ----

void store_error(Send& send, ObservationKind what, std::int32_t code) {
  send.error = send.named() ? Ending::remoting_error : Ending::client_error;
  send.error_code = -1;
  if (what == ObservationKind::broker_error) {
    send.error_code = code;
    if (send.named()) send.error = Ending::broker_error;
  } else if (is_connect_failure(what)) {
    send.error_code = kClientConnectFailed;
  } else if (what == ObservationKind::silent || what == ObservationKind::no_time) {
    send.error_code = kClientTimeout;
  } else if (is_client_error(what)) {
    send.error = Ending::client_error;
    send.error_code = send.named() ? -1 : kClientBrokerNotExist;
  } else if (what == ObservationKind::flow_control && send.named()) {
    send.error = Ending::call_timeout;
    send.error_code = 0;
  }
}

Outcome end_loop(World& world, Send& send) {
  return finish_unless_stored(world, send, send.error, send.error_code);
}

const SendChoices& choices_of(const World& world) { return world.rule->send->choices; }

bool is_connect_failure(ObservationKind what) {
  return what == ObservationKind::connect_refused || what == ObservationKind::connect_timed_out ||
         what == ObservationKind::name_not_resolved;
}

bool is_client_error(ObservationKind what) {
  return what == ObservationKind::no_address || what == ObservationKind::bad_argument;
}

PublishInfo& publish_info_of(World& world, Send& send) {
  if (!send.info) send.info = world.topics[*send.begin.message.topic].info;
  return *send.info;
}

// ---- Events ----

bool java_throws_after_shutdown(const World& world, const Send& send) {
  const bool on_executor = !world.rule->strict() && choices_of(world).async_on_executor;
  return on_executor && send.async() && send.begin.service == ServiceState::shut_down;
}

bool java_times_out_at_once(const World& world, const Send& send) {
  const bool on_executor = !world.rule->strict() && choices_of(world).async_on_executor;
  return on_executor && send.async() && !send.named() && send.begin.timeout <= 0;
}

Outcome java_begin(World& world, Send& send) {
  if (send.named() && choices_of(world).budget == Budget::total) {
    const std::int64_t least = send.async() ? 1 : 0;
    if (send.begin.timeout < least) return finish(world, send, Ending::call_timeout, 0);
  }
  const std::string& topic = *send.begin.message.topic;
  send.had_publish_info = has_publish_info(world, topic);
  if (send.named()) return next_round(world, send);
  if (send.had_publish_info && !world.topics[topic].info->queues.empty())
    return start_rounds(world, send);
  return ask_for_route(world, send, SendPhase::route);
}

Outcome java_looked_up(World& world, Send& send, const SetRoute& answer) {
  const bool swallowed = choices_of(world).route_query_error == RouteQueryError::swallowed;
  if (answer.failure) {
    if (*answer.failure == RouteQueryFailure::unknown_topic || swallowed)
      return no_route(world, send, *answer.failure);
    return finish(world, send, Ending::unchecked, 0);
  }
  const Outcome route_outcome =
      apply_route(world, answer.topic, *answer.route, answer.default_queue_nums);
  if (const auto* fault = std::get_if<Fault>(&route_outcome)) {
    if (swallowed) return no_route(world, send, RouteQueryFailure::bad_answer);
    return finish(world, send, Ending::unchecked, 0, *fault);
  }
  if (std::get<Published>(route_outcome).queues.empty())
    return finish(world, send, Ending::client_error, kClientNoRoute);
  return start_rounds(world, send);
}

Outcome java_observed(World& world, Send& send, ObservationKind what, std::int32_t code) {
  const bool closed =
      what == ObservationKind::closed_fresh || what == ObservationKind::closed_reused;
  if (closed && !choices_of(world).closed_fails) return Waiting{};
  if (what == ObservationKind::broker_error && code == kGoAway &&
      choices_of(world).go_away != GoAway::error) {
    if (!send.last_attempt->resent) return go_away(world, send);
    if (choices_of(world).go_away == GoAway::send_error) what = ObservationKind::send_failed;
  }
  return send.async() ? async_observed(world, send, what, code)
                      : sync_observed(world, send, what, code);
}

Outcome java_timer(World& world, Send& send) {
  if (send.phase != SendPhase::answer) return Waiting{};
  const AttemptState& last_attempt = *send.last_attempt;
  const bool from_hand_over = choices_of(world).budget == Budget::per_attempt;
  const std::int64_t since = from_hand_over ? last_attempt.handed_off.value_or(last_attempt.started)
                                            : last_attempt.started;
  if (send.begin.mode == Mode::oneway) return Waiting{};
  const std::int64_t scan_delay = send.async() ? 1000 : 0;
  if (world.now - since < last_attempt.limit + scan_delay) return Waiting{};
  return java_observed(world, send, ObservationKind::silent, 0);
}

}  // namespace sidestep::model
