#include "simulator/producer.h"

#include <algorithm>

#include "simulator/random_stream.h"

namespace sidestep::simulator {

namespace {

constexpr Micros kThreadsStartWithin = 10 * kMillisecond;

std::int64_t peak_load(const Scenario& scenario) {
  std::int64_t peak = scenario.load;
  for (const Fault& fault : scenario.faults) peak = std::max(peak, fault.load.value_or(0));
  return peak;
}

/// The average time in µs from one message of a producer to its next, if all producers together
/// send `load` % of what the brokers can store.
double mean_pause(const Scenario& scenario, std::int64_t load) {
  return 1e6 * 100 * static_cast<double>(scenario.producers) /
         static_cast<double>(load * scenario.rate * scenario.brokers);
}

}  // namespace

SimulatedProducer::SimulatedProducer(SimulationContext& context, std::uint32_t number)
    : context_(&context),
      number_(number),
      random_(context.seed, stream_of(RandomStream::messages, number)),
      peak_load_(peak_load(context.scenario)),
      pause_(mean_pause(context.scenario, peak_load_)),
      rule_(make_rule(context, number)),
      routes_(context, *rule_, number),
      sends_(context, routes_, *rule_, number) {
  const Scenario& scenario = context.scenario;
  support::SeededRandom start_times(context.seed, stream_of(RandomStream::start_times, number));
  routes_.start(start_times.between(0, kPollInterval));
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    const Fault& fault = scenario.faults[i];
    if (fault.every)
      add_refused_message((fault.from + start_times.between(0, *fault.every)) * kMillisecond,
                          static_cast<std::int32_t>(i));
  }
  for (std::int64_t thread = 0; thread < scenario.threads; ++thread)
    context.tasks.add(start_times.between(0, kThreadsStartWithin),
                      {.kind = TaskKind::message, .producer = number});
  if (scenario.threads == 0) add_message(0);
}

void SimulatedProducer::run_task(Micros now, const Task& task) {
  if (const Micros resumes = context_->faults.next_inactive(FaultKind::client_pause, now);
      resumes > now)
    return context_->tasks.add(resumes, task);
  switch (task.kind) {
    case TaskKind::message: return send_message(now);
    case TaskKind::refused_message: {
      const Fault& fault = context_->scenario.faults[static_cast<std::size_t>(task.subject)];
      sends_.begin(now, {.topic = context_->cluster.draw_topic(random_),
                         .refusal = static_cast<std::int32_t>(*fault.code)});
      return add_refused_message(now + *fault.every * kMillisecond, task.subject);
    }
    case TaskKind::response: return sends_.on_response(now, task);
    case TaskKind::timer: return sends_.timer(now, task);
    case TaskKind::query_route:
    default: return routes_.poll(now, task.subject, task.generation);
  }
}

void SimulatedProducer::send_message(Micros now) {
  const Scenario& scenario = context_->scenario;
  Message message{.topic = context_->cluster.draw_topic(random_), .awaited = scenario.threads > 0};
  for (const Fault& fault : scenario.faults) {
    if (fault.kind != FaultKind::refused_messages || !fault.one_in) continue;
    const bool holds =
        now >= fault.from * kMillisecond && now < fault.to.value_or(scenario.end) * kMillisecond;
    if (holds && one_in(random_, *fault.one_in))
      message.refusal = static_cast<std::int32_t>(*fault.code);
  }
  sends_.begin(now, message);
  if (!message.awaited) add_message(now);
}

/// Adds the next message. The time until then is exponentially distributed, because users send
/// independently of each other. Moments are drawn for the peak load, and some are skipped. So a
/// surge also reaches a producer whose previous message is long ago.
void SimulatedProducer::add_message(Micros now) {
  for (Micros at = now;;) {
    at += static_cast<Micros>(exponential(random_, pause_));
    if (at >= context_->scenario.end * kMillisecond) return;
    const Fault* surge = context_->faults.active(FaultKind::surge, at);
    const std::int64_t load = surge != nullptr ? *surge->load : context_->scenario.load;
    if (load == peak_load_ || random_.between(1, peak_load_) <= load)
      return context_->tasks.add(at, {.kind = TaskKind::message, .producer = number_});
  }
}

void SimulatedProducer::add_refused_message(Micros at, std::int32_t fault) {
  const Scenario& scenario = context_->scenario;
  const std::int64_t end =
      scenario.faults[static_cast<std::size_t>(fault)].to.value_or(scenario.end);
  if (at < end * kMillisecond)
    context_->tasks.add(at,
                        {.kind = TaskKind::refused_message, .producer = number_, .subject = fault});
}

}  // namespace sidestep::simulator
