// The send loop of Java: route queries, rounds and updates (spec/releases/send-loop.md, SL-10 to
// SL-36, SL-50).
#include "model/codes.h"
#include "model/producer_state.h"
#include "model/send_loop.h"

namespace sidestep::model {

using namespace core;

namespace {

// ---- Kinds of failure ----

bool is_retry_code(const ProducerState& producer, std::int32_t code) {
  if (code == kSystemBusy) return choices_of(producer).retry_busy;
  if (code == kGoAway) return choices_of(producer).retry_go_away;
  return code == kSystemError || code == kServiceNotAvailable || code == kNoPermission ||
         code == kTopicNotExist || code == kNoBuyerId || code == kNotInCurrentUnit;
}

// ---- Before the first attempt ----

/// Whether the producer has a publish info of the topic.
bool has_publish_info(ProducerState& producer, const std::string& topic) {
  return producer.topics.contains(topic) && producer.topics[topic].published;
}

Outcome next_round(ProducerState& producer, Send& send);

/// The route is known: starts the first round.
Outcome start_rounds(ProducerState& producer, Send& send) {
  if (send.begin.mode == Mode::sync) send.rounds = 1 + std::int64_t{send.begin.retries};
  if (send.rounds < 0) return finish(producer, send, Ending::unchecked, 0);
  return next_round(producer, send);
}

Outcome ask_for_route(const ProducerState& producer, Send& send, SendPhase phase) {
  send.phase = phase;
  if (phase == SendPhase::template_route) return RouteQuery{template_topic(producer), true};
  return RouteQuery{*send.begin.message.topic, false};
}

/// A route query failed in a way that counts as an unknown topic. `failure` is the real reason.
Outcome no_route(ProducerState& producer, Send& send, RouteQueryFailure failure) {
  if (send.phase == SendPhase::route && !send.had_publish_info)
    return ask_for_route(producer, send, SendPhase::template_route);
  const bool no_name_server = failure == RouteQueryFailure::no_name_server &&
                              choices_of(producer).route_query_error == RouteQueryError::swallowed;
  return finish(producer, send, Ending::client_error,
                no_name_server ? kClientNoNameServer : kClientNoRoute);
}

// ---- One round ----

/// The limit in ms of an attempt that starts now.
std::int64_t limit_for(const ProducerState& producer, const Send& send) {
  if (choices_of(producer).budget == Budget::per_attempt) return send.begin.timeout;
  const std::int64_t left = send.begin.timeout - (producer.now - send.started);
  const bool is_last = send.round >= send.rounds;
  const bool capped = choices_of(producer).per_request_cap && send.begin.cap >= 0 && !is_last &&
                      left > send.begin.cap;
  return capped ? send.begin.cap : left;
}

Outcome next_round(ProducerState& producer, Send& send) {
  while (send.round < send.rounds) {
    const bool retry = send.round > 0;
    ++send.round;
    QueueName queue;
    if (send.named()) {
      queue = *send.begin.queue;
    } else {
      std::optional<std::string> last;
      if (send.last_attempt) last = send.last_attempt->queue.broker;
      queue = select(producer, publish_info_of(producer, send),
                     SelectionRequest{send.counter_slot(), last, retry})
                  .queue;
    }
    if (!send.named() && choices_of(producer).budget == Budget::total &&
        producer.now - send.started > send.begin.timeout) {
      return finish_unless_stored(producer, send, Ending::call_timeout, 0);
    }
    const std::int64_t limit = limit_for(producer, send);
    const bool fails_unsent =
        choices_of(producer).zero_limit_fails && send.begin.mode == Mode::sync && limit <= 0;
    if (!fails_unsent) return start_attempt(producer, send, queue, limit);
    send.last_attempt = AttemptState{queue, producer.now, std::nullopt, limit, false};
    record_in_loop(producer, send, ObservationKind::silent);
    store_error(send, ObservationKind::silent, 0);
  }
  return end_loop(producer, send);
}

// ---- Observations of a sync or oneway attempt ----

Outcome go_away(ProducerState& producer, Send& send) {
  const AttemptState before = *send.last_attempt;
  const Outcome attempt =
      start_attempt(producer, send, before.queue, before.started + before.limit - producer.now);
  send.last_attempt->started = before.started;
  send.last_attempt->limit = before.limit;
  send.last_attempt->handed_off = before.handed_off;  // the resend is transparent (SL-34)
  send.last_attempt->resent = true;
  return attempt;
}

Outcome sync_answer(ProducerState& producer, Send& send, std::int32_t status) {
  record_in_loop(producer, send, ObservationKind::answer);
  const bool try_another = status != kSuccess && send.begin.retry_not_ok &&
                           send.begin.mode == Mode::sync && !send.named();
  if (!try_another) return finish(producer, send, Ending::answered, status);
  send.stored_status = status;
  return next_round(producer, send);
}

Outcome sync_observed(ProducerState& producer, Send& send, ObservationKind what,
                      std::int32_t code) {
  const bool oneway = send.begin.mode == Mode::oneway;
  if (what == ObservationKind::handed_off && !oneway) {
    send.last_attempt->handed_off = producer.now;
    return Waiting{};
  }
  const bool handed_over_already =
      oneway && choices_of(producer).dispatch == Dispatch::deferred &&
      (is_connect_failure(what) || what == ObservationKind::flow_control);
  if (what == ObservationKind::handed_off || handed_over_already) {
    record_in_loop(producer, send, ObservationKind::handed_off);
    return finish(producer, send, Ending::handed_over, 0);
  }
  if (what == ObservationKind::answer) return sync_answer(producer, send, code);
  if (what == ObservationKind::cancelled) return finish(producer, send, Ending::cancelled, 0);
  if (what == ObservationKind::undecodable)
    return finish(producer, send, Ending::unchecked, 0, Fault{FaultKind::null, "", std::nullopt});
  record_in_loop(producer, send, what);
  store_error(send, what, code);
  if (what == ObservationKind::interrupted) return finish(producer, send, Ending::interrupted, 0);
  if (what == ObservationKind::broker_error && !is_retry_code(producer, code))
    return finish_unless_stored(producer, send, Ending::broker_error, code);
  return next_round(producer, send);
}

}  // namespace

// ---- Updates ----

namespace {

struct UpdateFlags {
  bool isolation;
  bool reachable;
};

UpdateFlags flags_for(const ProducerState& producer, ObservationKind what) {
  const bool unreachable = choices_of(producer).detector_flag && producer.settings.detector;
  if (what == ObservationKind::answer || what == ObservationKind::handed_off ||
      what == ObservationKind::interrupted)
    return {false, true};
  if (is_client_error(what)) return {choices_of(producer).client_error_isolates, true};
  if (what == ObservationKind::broker_error) return {true, false};
  return {true, !unreachable};
}

}  // namespace

void record(ProducerState& producer, const Observe& observation) {
  const bool closed = observation.what == ObservationKind::closed_fresh ||
                      observation.what == ObservationKind::closed_reused;
  const bool unseen = observation.what == ObservationKind::cancelled ||
                      observation.what == ObservationKind::handed_off ||
                      observation.what == ObservationKind::undecodable ||
                      (closed && !choices_of(producer).closed_fails);
  const bool unrecorded = unseen || observation.explicit_queue;
  if (unrecorded && !observation.isolation) return;
  const bool go_away_fails_send = observation.what == ObservationKind::broker_error &&
                                  observation.code == kGoAway &&
                                  choices_of(producer).go_away == GoAway::send_error;
  const UpdateFlags flags =
      unrecorded ? UpdateFlags{false, true}
                 : flags_for(producer,
                             go_away_fails_send ? ObservationKind::send_failed : observation.what);
  update_item(producer, *observation.broker, producer.now - observation.sent,
              observation.isolation.value_or(flags.isolation),
              observation.reachable.value_or(flags.reachable));
}

void record_in_loop(ProducerState& producer, Send& send, ObservationKind what) {
  if (send.named()) return;
  const UpdateFlags flags = flags_for(producer, what);
  update_item(producer, send.last_attempt->queue.broker, producer.now - send.last_attempt->started,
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

Outcome end_loop(ProducerState& producer, Send& send) {
  return finish_unless_stored(producer, send, send.error, send.error_code);
}

const SendChoices& choices_of(const ProducerState& producer) {
  return producer.rule->send->choices;
}

bool is_connect_failure(ObservationKind what) {
  return what == ObservationKind::connect_refused || what == ObservationKind::connect_timed_out ||
         what == ObservationKind::name_not_resolved;
}

bool is_client_error(ObservationKind what) {
  return what == ObservationKind::no_address || what == ObservationKind::bad_argument;
}

PublishInfo& publish_info_of(ProducerState& producer, Send& send) {
  if (!send.info) send.info = producer.topics[*send.begin.message.topic].info;
  return *send.info;
}

// ---- Events ----

bool java_throws_after_shutdown(const ProducerState& producer, const Send& send) {
  const bool on_executor = !producer.rule->strict() && choices_of(producer).async_on_executor;
  return on_executor && send.async() && send.begin.service == ServiceState::shut_down;
}

bool java_times_out_at_once(const ProducerState& producer, const Send& send) {
  const bool on_executor = !producer.rule->strict() && choices_of(producer).async_on_executor;
  return on_executor && send.async() && !send.named() && send.begin.timeout <= 0;
}

Outcome java_begin(ProducerState& producer, Send& send) {
  if (send.named() && choices_of(producer).budget == Budget::total) {
    const std::int64_t least = send.async() ? 1 : 0;
    if (send.begin.timeout < least) return finish(producer, send, Ending::call_timeout, 0);
  }
  const std::string& topic = *send.begin.message.topic;
  send.had_publish_info = has_publish_info(producer, topic);
  if (send.named()) return next_round(producer, send);
  if (send.had_publish_info && !producer.topics[topic].info->queues.empty())
    return start_rounds(producer, send);
  return ask_for_route(producer, send, SendPhase::route);
}

Outcome java_looked_up(ProducerState& producer, Send& send, const SetRoute& answer) {
  const bool swallowed = choices_of(producer).route_query_error == RouteQueryError::swallowed;
  if (answer.failure) {
    if (*answer.failure == RouteQueryFailure::unknown_topic || swallowed)
      return no_route(producer, send, *answer.failure);
    return finish(producer, send, Ending::unchecked, 0);
  }
  const Outcome route_outcome =
      apply_route(producer, answer.topic, *answer.route, answer.default_queue_nums);
  if (const auto* fault = std::get_if<Fault>(&route_outcome)) {
    if (swallowed) return no_route(producer, send, RouteQueryFailure::bad_answer);
    return finish(producer, send, Ending::unchecked, 0, *fault);
  }
  if (std::get<Published>(route_outcome).queues.empty())
    return finish(producer, send, Ending::client_error, kClientNoRoute);
  return start_rounds(producer, send);
}

Outcome java_observed(ProducerState& producer, Send& send, ObservationKind what,
                      std::int32_t code) {
  const bool closed =
      what == ObservationKind::closed_fresh || what == ObservationKind::closed_reused;
  if (closed && !choices_of(producer).closed_fails) return Waiting{};
  if (what == ObservationKind::broker_error && code == kGoAway &&
      choices_of(producer).go_away != GoAway::error) {
    if (!send.last_attempt->resent) return go_away(producer, send);
    if (choices_of(producer).go_away == GoAway::send_error) what = ObservationKind::send_failed;
  }
  return send.async() ? async_observed(producer, send, what, code)
                      : sync_observed(producer, send, what, code);
}

Outcome java_timer(ProducerState& producer, Send& send) {
  if (send.phase != SendPhase::answer) return Waiting{};
  const AttemptState& last_attempt = *send.last_attempt;
  const bool from_hand_over = choices_of(producer).budget == Budget::per_attempt;
  const std::int64_t since = from_hand_over ? last_attempt.handed_off.value_or(last_attempt.started)
                                            : last_attempt.started;
  if (send.begin.mode == Mode::oneway) return Waiting{};
  const std::int64_t scan_delay = send.async() ? 1000 : 0;
  if (producer.now - since < last_attempt.limit + scan_delay) return Waiting{};
  return java_observed(producer, send, ObservationKind::silent, 0);
}

}  // namespace sidestep::model
