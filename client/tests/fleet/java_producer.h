// Runs Java's synchronous send against the fleet's brokers, for the comparison of the rules.
#pragma once

#include <memory>

#include "client/tests/fleet/fleet.h"
#include "client/tests/unit/sim_environment.h"
#include "sidestep/protocol/decoder.h"
#include "sidestep/protocol/frame.h"
#include "sidestep/send.h"

namespace sidestep::fleet {

/// Gets the broker that has confirmed the message, or an empty name.
using Done = std::function<void(const std::string& broker)>;

/// A pool of threads, each of which runs one send at a time. The route never changes, and each
/// attempt has a connection of its own, which takes no time to open.
template <class Rule>
class JavaProducer {
 public:
  JavaProducer(test::SimEnvironment& environment, const Brokers& brokers,
               const JavaSettings& settings, std::uint32_t seed)
      : environment_(environment),
        options_{.timeout = settings.timeout, .attempt_timeout = settings.attempt_timeout},
        strategy_({.send_latency_fault_enable = settings.isolates, .seed = seed}) {
    Route route;
    for (const auto& broker : brokers) {
      route[broker->name()] = kQueues;
      addresses_[broker->name()] = broker->address();
    }
    topic_.set_route(route);
  }

  void send(std::string body, Done done) {
    if (idle_threads_.empty()) idle_threads_.emplace_back();
    const ThreadKey thread = idle_threads_.back();
    idle_threads_.pop_back();
    const auto call = std::make_shared<Call>(
        Call{{strategy_, topic_, options_, thread}, thread, std::move(body), std::move(done)});
    start_attempt(call, call->send.start(now()));
  }

 private:
  struct Call {
    Send<Rule> send;
    ThreadKey thread;
    std::string body;
    Done done;
    std::int32_t open_attempt = 0;
    std::unique_ptr<test_cluster::Socket> socket{};
  };

  void start_attempt(const std::shared_ptr<Call>& call, const Step& step) {
    using enum AttemptOutcome;
    call->open_attempt = step.attempt;
    call->socket = environment_.connect_locally(addresses_.at(step.broker));
    if (!call->socket) return report(call, step, connect_refused, 0);
    call->socket->start_reading([=, this](std::string_view frame) {
      if (frame.empty()) return report(call, step, closed_reused, 0);
      protocol::Decoder decoder;
      decoder.feed(frame);
      const std::int32_t code = (*decoder.next())->code;
      report(call, step, code == core::kSuccess ? response : broker_error, code);
    });
    call->socket->write(*protocol::encode(to_command(protocol::SendRequest{
        .group = "G", .topic = "T", .queue_id = step.queue->queue_id, .body = call->body})));
    environment_.at(detail::millis(step.deadline), [=, this] { report(call, step, timed_out, 0); });
  }

  void report(const std::shared_ptr<Call>& call, const Step& step, AttemptOutcome what,
              std::int32_t code) {
    if (call->open_attempt != step.attempt) return;
    const Step next = call->send.report(step.attempt, what, code, now());
    if (!next.end) return start_attempt(call, next);
    call->open_attempt = 0;
    call->socket.reset();
    idle_threads_.push_back(call->thread);
    call->done(next.stored() ? step.broker : "");
  }

  Time now() const { return detail::time_of(environment_.now()); }

  test::SimEnvironment& environment_;
  const SendParameters options_;
  MQFaultStrategy<Rule> strategy_;
  TopicPublishInfo<Rule> topic_{strategy_, {}};
  std::map<std::string, protocol::Address> addresses_;
  std::vector<ThreadKey> idle_threads_;
};

}  // namespace sidestep::fleet
