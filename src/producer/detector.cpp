#include "producer/detector.h"

#include <utility>

#include "producer/io/late_timer_grace.h"
#include "protocol/codes.h"

namespace sidestep::producer {

struct Detector::Probe {
  Millis queued_at = 0;  ///< when the request was handed to the connection
  std::unique_ptr<Timer> timer;
  LateTimerGrace grace;
  std::shared_ptr<Connection> connection;
  std::int32_t opaque = 0;
};

Detector::Detector(Environment& environment, RuleRunner& rule, const Brokers& brokers,
                   Connections& connections, Millis interval, Millis timeout,
                   protocol::Heartbeat heartbeat)
    : environment_(&environment),
      rule_(&rule),
      brokers_(&brokers),
      connections_(&connections),
      interval_(interval),
      timeout_(timeout),
      heartbeat_(std::move(heartbeat)) {}

void Detector::start() {
  round_timer_ = environment_->after(interval_, [this] {
    if (probes_.empty()) begin_round();  // otherwise the previous round goes on
    start();
  });
}

void Detector::stop() {
  round_timer_.reset();
  const auto probes = std::exchange(probes_, {});
  for (const auto& [broker, probe] : probes) {
    if (probe->connection) probe->connection->cancel(probe->opaque);
  }
}

void Detector::begin_round() {
  for (const std::string& broker : rule_->due_for_probe()) {
    if (brokers_->master(broker)) probe(broker);
  }
  end_round();
}

void Detector::end_round() {
  if (probes_.empty()) rule_->step(core::Detect{brokers_->reachable(), std::exchange(alive_, {})});
}

void Detector::probe(const std::string& broker) {
  const auto probe = probes_[broker] = std::make_shared<Probe>();
  probe->grace = LateTimerGrace(environment_->now() + timeout_);
  set_timer(broker, *probe, timeout_);
  connections_->get(*brokers_->master(broker),
                    [this, broker, weak = std::weak_ptr(probe)](const ConnectionOrError& result) {
                      const auto pending = weak.lock();
                      if (!pending) return;
                      if (std::holds_alternative<IoError>(result)) return finish(broker, false);
                      send_probe(broker, pending, std::get<OpenConnection>(result));
                    });
}

void Detector::set_timer(const std::string& broker, Probe& probe, Millis delay) {
  probe.timer = environment_->after(delay, [this, broker, &probe] {
    if (probe.grace.should_keep_reading(probe.connection.get(), environment_->now()))
      return set_timer(broker, probe, 0);
    if (probe.connection) probe.connection->report_timeout(probe.queued_at);
    finish(broker, false);
  });
}

void Detector::send_probe(const std::string& broker, const std::shared_ptr<Probe>& probe,
                          const OpenConnection& opened) {
  probe->connection = opened.connection;
  probe->queued_at = environment_->now();
  probe->opaque = connections_->next_opaque();
  protocol::Command command = protocol::to_command(heartbeat_);
  command.opaque = probe->opaque;
  const auto body = std::make_shared<const std::string>(std::exchange(command.body, {}));
  RequestCallbacks request;
  request.done = [this, broker, weak = std::weak_ptr(probe)](const ResponseOrError& reply) {
    const auto pending = weak.lock();
    if (!pending) return;
    const auto* answer = std::get_if<protocol::Command>(&reply);
    if (answer && answer->code == protocol::to_int(protocol::ResponseCode::go_away))
      pending->connection->retire();
    finish(broker, answer && answer->code == protocol::to_int(protocol::ResponseCode::success));
  };
  opened.connection->send(command, body, std::move(request));
}

void Detector::finish(const std::string& broker, bool is_alive) {
  const auto probe = probes_.extract(broker).mapped();
  if (probe->connection) probe->connection->cancel(probe->opaque);
  if (is_alive) alive_.push_back(broker);
  end_round();
}

}  // namespace sidestep::producer
