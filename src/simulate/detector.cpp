#include "simulate/detector.h"

namespace sidestep::simulate {

namespace {

constexpr Time kStrictRound = kSecond, kJavaRound = 3 * kSecond;
constexpr Time kJavaCap = 200 * kMillisecond;

/// `strict` waits as long as for an attempt.
Time probe_cap(const ClientConfig& client, const Scenario& scenario) {
  if (!client.strict()) return kJavaCap;
  return (client.cap > 0 ? client.cap : scenario.timeout / (scenario.retries + 1)) * kMillisecond;
}

}  // namespace

SimulatedDetector::SimulatedDetector(SimulationContext& context, const SimulatedRoutes& routes, SimulatedRule& rule, std::uint32_t producer)
    : strict_(context.client.strict()),
      cap_(probe_cap(context.client, context.scenario)),
      tasks_(&context.tasks),
      cluster_(&context.cluster),
      routes_(&routes),
      rule_(&rule),
      producer_(producer),
      probed_at_(static_cast<std::size_t>(context.cluster.size())) {}

void SimulatedDetector::run_round(Time now) {
  tasks_->add(now + (strict_ ? kStrictRound : kJavaRound), {.kind = TaskKind::detect, .producer = producer_});
  const core::Outcome outcome = rule_->step(now, core::Detect{routes_->resolved(), strict_ ? std::vector<std::string>() : alive(now)});
  if (!strict_) return;
  if (const auto* detected = std::get_if<core::Detected>(&outcome))
    for (const std::string& name : detected->probed) probe(now, name);
}

void SimulatedDetector::probe(Time now, const std::string& name) {
  const std::int32_t broker = broker_number(name);
  probed_at_[static_cast<std::size_t>(broker)] = now;
  const BrokerReply reply = cluster_->broker(broker).heartbeat(now, *routes_->address(broker));
  const bool silent = reply.at - now > cap_;
  tasks_->add(silent ? now + cap_ : reply.at,
              {.kind = TaskKind::probe_ended, .what = silent ? core::What::silent : reply.what, .producer = producer_, .subject = broker});
}

void SimulatedDetector::end_probe(Time now, std::int32_t broker, core::What what) {
  core::Observe event;
  event.broker = cluster_->broker(broker).name();
  event.sent = probed_at_[static_cast<std::size_t>(broker)] / kMillisecond;
  event.what = what;
  event.cap = cap_ / kMillisecond;
  event.probe = true;
  rule_->step(now, event);
}

std::vector<std::string> SimulatedDetector::alive(Time now) const {
  std::vector<std::string> names;
  for (std::int32_t b = 0; b < cluster_->size(); ++b) {
    if (!routes_->address(b)) continue;
    const BrokerReply reply = cluster_->broker(b).heartbeat(now, *routes_->address(b));
    if (reply.what == core::What::answer && reply.at - now <= cap_) names.push_back(cluster_->broker(b).name());
  }
  return names;
}

}  // namespace sidestep::simulate
