// Sends: what all rules share (spec/releases/send-loop.md). Each caller slot has one send at a
// time.
#include "model/send_loop.h"

#include <utility>

#include "model/producer_state.h"

namespace sidestep::model {

using namespace core;

namespace {

Fault no_send() { return bad_event("slot"); }

bool is_valid_duration(std::int64_t ms) { return -kEndOfTime < ms && ms < kEndOfTime; }

Send* send_of(ProducerState& producer, std::int32_t slot) {
  const auto found = producer.sends.find(slot);
  return found == producer.sends.end() ? nullptr : &found->second;
}

}  // namespace

Outcome begin_send(ProducerState& producer, const Begin& begin) {
  if (send_of(producer, begin.slot) != nullptr) return no_send();
  if (!is_valid_duration(begin.timeout)) return bad_event("timeout");
  if (!is_valid_duration(begin.cap)) return bad_event("cap");
  if (begin.retries > 1000) return bad_event("retries");
  Send& send = producer.sends[begin.slot];
  send.begin = begin;
  send.started = producer.now;
  if (send.async() && !producer.rule->strict() && !producer.rule->send->choices.async_on_executor)
    send.callbacks =
        -1;  // until the hand-over, errors are thrown and no callback is called (SL-40)
  if (java_throws_after_shutdown(producer, send)) {
    send.callbacks = -1;
    return finish(producer, send, Ending::client_error, -1);
  }
  if (java_times_out_at_once(producer, send))
    return finish(producer, send, Ending::call_timeout, 0);
  if (begin.service != ServiceState::running) return finish(producer, send, Ending::not_running, 0);
  if (const std::optional<Fault> fault = validate(producer, begin.message))
    return finish(producer, send, Ending::invalid, *fault->code, fault);
  return producer.rule->strict() ? strict_begin(producer, send) : java_begin(producer, send);
}

Outcome observe_attempt(ProducerState& producer, const Observe& observation) {
  Send* send = send_of(producer, observation.slot);
  if (send == nullptr) return no_send();
  if (producer.rule->strict()) return strict_observed(producer, *send, observation);
  if (send->phase != SendPhase::answer) return no_send();
  return java_observed(producer, *send, observation.what, observation.code);
}

Outcome send_timer(ProducerState& producer, const Timer& timer) {
  Send* send = send_of(producer, timer.slot);
  if (send == nullptr) return no_send();
  return producer.rule->strict() ? strict_timer(producer, *send) : java_timer(producer, *send);
}

Outcome route_for_send(ProducerState& producer, const SetRoute& answer) {
  Send* send = send_of(producer, answer.slot);
  if (send == nullptr || send->phase == SendPhase::answer || send->phase == SendPhase::back_off)
    return no_send();
  if (answer.topic != *send->begin.message.topic) return bad_event("topic");
  if (answer.route.has_value() == answer.failure.has_value()) return bad_event("route");
  return producer.rule->strict() ? strict_looked_up(producer, *send, answer)
                                 : java_looked_up(producer, *send, answer);
}

std::string template_topic(const ProducerState& producer) {
  const bool is_key = !producer.rule->strict() && producer.rule->send->choices.auto_create_key;
  return is_key ? "AUTO_CREATE_TOPIC_KEY" : "TBW102";
}

Outcome start_attempt(ProducerState& producer, Send& send, const QueueName& queue,
                      std::int64_t limit) {
  send.phase = SendPhase::answer;
  send.last_attempt = AttemptState{queue, producer.now, std::nullopt, limit, false};
  if (send.async() && send.attempts == 0) send.unrecorded = send.last_attempt;
  ++send.attempts;
  send.brokers.push_back(owner_of(producer, *send.begin.message.topic, queue));
  return Attempt{queue, limit, send.attempts};
}

Outcome finish(ProducerState& producer, Send& send, Ending ending, std::int32_t code,
               std::optional<Fault> fault) {
  const bool refresh = send.refresh || send.strict.refresh_at_end;
  Finished finished{ending,
                    code,
                    send.attempts,
                    send.callbacks + 1,
                    send.brokers,
                    std::move(fault),
                    send.route_query_failure,
                    refresh};
  producer.sends.erase(send.begin.slot);
  return finished;
}

Outcome finish_unless_stored(ProducerState& producer, Send& send, Ending ending,
                             std::int32_t code) {
  if (send.stored_status) return finish(producer, send, Ending::answered, *send.stored_status);
  return finish(producer, send, ending, code);
}

}  // namespace sidestep::model
