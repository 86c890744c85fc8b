#include "proptests/model/model_producer.h"

namespace sidestep::proptests {

ModelProducer::ModelProducer(model::Behaviour behaviour, std::int32_t first_number)
    : strategy{.behaviour = behaviour,
               .send_latency_fault_enable = true,
               .tie_breaker = tie_breaker_of},
      versions{model::Topic(Route{}), model::Topic(Route{})},
      current{0, 1} {
  for (model::Thread thread = 0; thread < model::Thread{kThreads}; ++thread)
    strategy.which_item_worst[thread] = first_number;
}

void ModelProducer::set_caller(Caller next) {
  caller = next;
  strategy.thread = static_cast<model::Thread>(caller.thread);
  strategy.random = [number = caller.number] { return number; };
}

Step ModelProducer::start(model::SendParameters options) {
  options.retries_without_time = false;
  const model::Send send(strategy, topic(), options);
  sends.emplace(caller.thread, OpenSend{send, current[caller.topic], options.oneway});
  return next_step();
}

Step ModelProducer::report(AttemptOutcome what, std::int32_t code) {
  OpenSend& open = sends.at(caller.thread);
  if (what == AttemptOutcome::written && !open.oneway) return open.waiting();
  open.send.report(strategy, versions[open.version], what, code);
  return next_step();
}

Step ModelProducer::timer() {
  const OpenSend& open = sends.at(caller.thread);
  if (strategy.now < open.deadline()) return open.waiting();
  const std::int32_t number = open.send.attempt.number;
  // [SL-25] An attempt that reaches its deadline counts as timed out.
  Step step = report(AttemptOutcome::timed_out, 0);
  step.abandoned = number;
  return step;
}

Step ModelProducer::next_step() {
  const model::Send& send = sends.at(caller.thread).send;
  Step step = sends.at(caller.thread).waiting();
  if (send.end) {
    step.end = {send.end->outcome, send.end->code, send.attempt.number};
    sends.erase(caller.thread);
  } else {
    step.queue = public_queue(send.attempt.queue);
    step.attempt = send.attempt.number;
  }
  return step;
}

std::string describe(const Step& step) {
  const std::string before = step.abandoned > 0 ? text("abandon ", step.abandoned, ", ") : "";
  if (const auto& end = step.end)
    return text(before, name_of(end->outcome), " ", end->code, " after attempt ", end->attempts);
  return text(before, step.queue ? text("attempt ", step.attempt, " at ", *step.queue) : "a wait",
              " until ", detail::millis(step.deadline), " ms");
}

}  // namespace sidestep::proptests
