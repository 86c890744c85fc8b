#include "proptests/model/calls.h"

namespace sidestep::proptests {
namespace {

MessageQueue public_queue(const model::Queue& queue) { return {queue.broker, queue.id}; }

model::Millis deadline_of(const model::Send& send) {
  return send.attempt.start + send.attempt.timeout;
}

Step waiting_step(const model::Send& send) {
  return {.deadline = detail::time_of(deadline_of(send))};
}

}  // namespace

ModelProducer::ModelProducer(model::Behaviour behaviour, std::int32_t first_number)
    : strategy{behaviour, true, {}, tie_breaker_of},
      versions{model::Topic(Route{}), model::Topic(Route{})},
      current{0, 1} {
  for (model::Thread thread = 0; thread < model::Thread{kThreads}; ++thread)
    strategy.which_item_worst[thread] = first_number;
}

bool ModelProducer::allows(const Call& call) const {
  switch (call.kind) {
    case Call::wait: return strategy.now + call.time >= 0;
    case Call::select:
    case Call::select_in_turn: return !versions[current[call.topic]].queues.empty();
    case Call::start_send: return !sends.contains(call.thread);
    case Call::report:
    case Call::timer: return sends.contains(call.thread);
    default: return true;
  }
}

std::string ModelProducer::apply(const Call& call) {
  strategy.thread = static_cast<model::Thread>(call.thread);
  strategy.random = [number = call.number] { return number; };
  model::Topic& topic = versions[current[call.topic]];
  switch (call.kind) {
    case Call::wait: strategy.now += call.time; break;
    case Call::set_route:
      if (call.route == topic.route) break;
      current[call.topic] = versions.size();
      versions.emplace_back(call.route);
      break;
    case Call::set_counter: topic.send_which_queue[strategy.thread] = call.number; break;
    case Call::set_switch: strategy.send_latency_fault_enable = call.on; break;
    case Call::set_tables: strategy.table = call.table; break;
    case Call::update: strategy.update(call.broker, call.time, call.failed, call.reachable); break;
    case Call::remove: strategy.items.erase(call.broker); break;
    case Call::pick: return strategy.pick_one_at_least().value_or("none");
    case Call::select: return text(public_queue(strategy.select(topic, call.last, call.reset)));
    case Call::select_in_turn: {
      model::Strategy switched_off = strategy;
      switched_off.send_latency_fault_enable = false;
      return text(public_queue(switched_off.select(topic, call.last, false)));
    }
    case Call::start_send: {
      const model::Send send(strategy, topic, call.options);
      sends.emplace(call.thread, OpenSend{send, current[call.topic], call.options.oneway});
      return next_step(call.thread);
    }
    case Call::report: return report(call.thread, call.what, call.code);
    case Call::timer: {
      const model::Send& send = sends.at(call.thread).send;
      if (strategy.now < deadline_of(send)) return describe(waiting_step(send));
      return report(call.thread, AttemptOutcome::timed_out, 0);  // [SL-25]
    }
    case Call::bad_argument: break;
  }
  return "";
}

std::string ModelProducer::report(std::size_t thread, AttemptOutcome what, std::int32_t code) {
  auto& [send, version, oneway] = sends.at(thread);
  if (what == AttemptOutcome::written && !oneway) return describe(waiting_step(send));
  send.report(strategy, versions[version], what, code);
  return next_step(thread);
}

std::string ModelProducer::next_step(std::size_t thread) {
  const model::Send& send = sends.at(thread).send;
  Step step = waiting_step(send);
  if (send.end) {
    step.end = {send.end->outcome, send.end->code, send.attempt.number};
    sends.erase(thread);
  } else {
    step.queue = public_queue(send.attempt.queue);
    step.attempt = send.attempt.number;
  }
  return describe(step);
}

}  // namespace sidestep::proptests
