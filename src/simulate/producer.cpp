#include "simulate/producer.h"

#include <cmath>

namespace sidestep::simulate {

namespace {

std::vector<std::string> broker_names(std::int64_t brokers) {
  std::vector<std::string> names;
  for (std::int64_t number = 0; number < brokers; ++number) names.push_back(broker_name(number));
  return names;
}

/// The average time in µs from one message of a producer to its next. All producers together send `load` % of what the brokers can store.
double mean_pause(const Scenario& scenario) {
  return 1e6 * 100 * static_cast<double>(scenario.producers) / static_cast<double>(scenario.load * scenario.rate * scenario.brokers);
}

}  // namespace

SimulatedProducer::SimulatedProducer(const SimulationContext& context, std::uint32_t number)
    : scenario_(&context.scenario),
      tasks_(&context.tasks),
      number_(number),
      random_(context.seed, stream_of(RandomStream::messages, number)),
      pause_(mean_pause(context.scenario)),
      rule_(context.client, broker_names(context.scenario.brokers), context.seed, number),
      routes_(context.tasks, context.cluster, rule_, number),
      detector_(context.client, context.tasks, context.cluster, routes_, rule_, number),
      sends_(context.client, context.tasks, context.cluster, context.statistics, routes_, rule_, number) {
  check::SeededRandom start_times(context.seed, stream_of(RandomStream::start_times, number));
  routes_.start(start_times.between(0, kPollInterval));
  if (context.client.rules().strict() || context.client.settings.detector)
    tasks_->add(start_times.between(0, kSecond), {.kind = TaskKind::detect, .producer = number});
  for (std::size_t i = 0; i < scenario_->troubles.size(); ++i) {
    const Trouble& trouble = scenario_->troubles[i];
    if (trouble.kind == TroubleKind::refused_messages)
      add_refused_message((trouble.from + start_times.between(0, *trouble.every)) * kMillisecond, static_cast<std::int32_t>(i));
  }
  add_message(0);
}

void SimulatedProducer::run_task(Time now, const Task& task) {
  switch (task.kind) {
    case TaskKind::message: sends_.begin(now, 0); return add_message(now);
    case TaskKind::refused_message: {
      const Trouble& trouble = scenario_->troubles[static_cast<std::size_t>(task.subject)];
      sends_.begin(now, static_cast<std::int32_t>(*trouble.code));
      return add_refused_message(now + *trouble.every * kMillisecond, task.subject);
    }
    case TaskKind::answer: return sends_.answered(now, task);
    case TaskKind::timer: return sends_.timer(now, task);
    case TaskKind::look_up: return routes_.poll(now, task.generation);
    case TaskKind::detect: return detector_.run_round(now);
    case TaskKind::probe_ended:
    default: return detector_.end_probe(now, task.subject, task.what);
  }
}

/// Adds the next message. The time until then is exponentially distributed, because users send independently of each other.
void SimulatedProducer::add_message(Time now) {
  const double share = static_cast<double>(random_.below(std::size_t{1} << 53U)) * 0x1p-53;
  const Time at = now + static_cast<Time>(-std::log1p(-share) * pause_);
  if (at < scenario_->end * kMillisecond) tasks_->add(at, {.kind = TaskKind::message, .producer = number_});
}

void SimulatedProducer::add_refused_message(Time at, std::int32_t trouble) {
  const std::int64_t end = scenario_->troubles[static_cast<std::size_t>(trouble)].to.value_or(scenario_->end);
  if (at < end * kMillisecond) tasks_->add(at, {.kind = TaskKind::refused_message, .producer = number_, .subject = trouble});
}

}  // namespace sidestep::simulate
