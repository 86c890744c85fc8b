// Sends: what all rules share (spec/releases/send-loop.md). Each caller slot has one send at a
// time.
#include "model/send_loop.h"

#include <utility>

#include "model/world.h"

namespace sidestep::model {

using namespace core;

namespace {

Fault no_send() { return bad_event("slot"); }

bool is_valid_duration(std::int64_t ms) { return -kEndOfTime < ms && ms < kEndOfTime; }

Send* send_of(World& world, std::int32_t slot) {
  const auto found = world.sends.find(slot);
  return found == world.sends.end() ? nullptr : &found->second;
}

}  // namespace

Outcome begin_send(World& world, const Begin& begin) {
  if (send_of(world, begin.slot) != nullptr) return no_send();
  if (!is_valid_duration(begin.timeout)) return bad_event("timeout");
  if (!is_valid_duration(begin.cap)) return bad_event("cap");
  if (begin.retries > 1000) return bad_event("retries");
  Send& send = world.sends[begin.slot];
  send.begin = begin;
  send.started = world.now;
  if (send.async() && !world.rule->strict() && !world.rule->send->choices.async_on_executor)
    send.callbacks =
        -1;  // until the hand-over, errors are thrown and no callback is called (SL-40)
  if (java_throws_after_shutdown(world, send)) {
    send.callbacks = -1;
    return finish(world, send, Ending::client_error, -1);
  }
  if (java_times_out_at_once(world, send)) return finish(world, send, Ending::call_timeout, 0);
  if (begin.service != ServiceState::running) return finish(world, send, Ending::not_running, 0);
  if (const std::optional<Fault> fault = validate(world, begin.message))
    return finish(world, send, Ending::invalid, *fault->code, fault);
  return world.rule->strict() ? strict_begin(world, send) : java_begin(world, send);
}

Outcome observe_attempt(World& world, const Observe& observation) {
  Send* send = send_of(world, observation.slot);
  if (send == nullptr) return no_send();
  if (world.rule->strict()) return strict_observed(world, *send, observation);
  if (send->phase != SendPhase::answer) return no_send();
  return java_observed(world, *send, observation.what, observation.code);
}

Outcome send_timer(World& world, const Timer& timer) {
  Send* send = send_of(world, timer.slot);
  if (send == nullptr) return no_send();
  return world.rule->strict() ? strict_timer(world, *send) : java_timer(world, *send);
}

Outcome route_for_send(World& world, const SetRoute& answer) {
  Send* send = send_of(world, answer.slot);
  if (send == nullptr || send->phase == SendPhase::answer || send->phase == SendPhase::pause)
    return no_send();
  if (answer.topic != *send->begin.message.topic) return bad_event("topic");
  if (answer.route.has_value() == answer.failure.has_value()) return bad_event("route");
  return world.rule->strict() ? strict_looked_up(world, *send, answer)
                              : java_looked_up(world, *send, answer);
}

std::string template_topic(const World& world) {
  const bool is_key = !world.rule->strict() && world.rule->send->choices.auto_create_key;
  return is_key ? "AUTO_CREATE_TOPIC_KEY" : "TBW102";
}

Outcome start_attempt(World& world, Send& send, const QueueName& queue, std::int64_t limit) {
  send.phase = SendPhase::answer;
  send.last_attempt = AttemptState{queue, world.now, std::nullopt, limit, false};
  if (send.async() && send.attempts == 0) send.unrecorded = send.last_attempt;
  ++send.attempts;
  send.brokers.push_back(owner_of(world, *send.begin.message.topic, queue));
  return Attempt{queue, limit, send.attempts};
}

Outcome finish(World& world, Send& send, Ending ending, std::int32_t code,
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
  world.sends.erase(send.begin.slot);
  return finished;
}

Outcome finish_unless_stored(World& world, Send& send, Ending ending, std::int32_t code) {
  if (send.stored_status) return finish(world, send, Ending::answered, *send.stored_status);
  return finish(world, send, ending, code);
}

}  // namespace sidestep::model
