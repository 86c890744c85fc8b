#include "producer/detector.h"

#include "core/common/codes.h"

namespace sidestep::producer {

Detector::Detector(Environment& environment, RuleRunner& rule, const Brokers& brokers,
                   Connections& connections, Millis interval, Millis timeout,
                   protocol::Heartbeat heartbeat)
    : environment_(environment),
      rule_(rule),
      brokers_(brokers),
      connections_(connections),
      interval_(interval),
      timeout_(timeout),
      heartbeat_(std::move(heartbeat)) {}

void Detector::start() {
  round_timer_ = environment_.after(interval_, [this] {
    if (probes_.empty()) begin_round();  // otherwise the previous round goes on
    start();
  });
}

void Detector::stop() {
  round_timer_.reset();
  probes_.clear();
}

void Detector::begin_round() {
  for (const std::string& broker : rule_.due_for_probe()) {
    if (const auto master = brokers_.master(broker)) probe(broker, *master);
  }
  end_round();
}

void Detector::end_round() {
  if (probes_.empty()) rule_.step(core::Detect{brokers_.reachable(), std::exchange(alive_, {})});
}

void Detector::probe(const std::string& broker, const Address& master) {
  const auto done = [this, broker](const Request::Result& result) {
    const auto* answer = std::get_if<protocol::Command>(&result);
    if (answer && answer->code == core::kSuccess) alive_.push_back(broker);
    probes_.erase(broker);
    end_round();
  };
  Request& request = probes_.try_emplace(broker, environment_, done).first->second;
  request.set_limit(timeout_);
  request.send(connections_, master, protocol::to_command(heartbeat_));
}

}  // namespace sidestep::producer
