#include "simulator/sends.h"

#include <algorithm>
#include <utility>

namespace sidestep::simulator {

namespace {

constexpr std::int32_t kThreads = 10;  ///< in the pool of a Java application, at least
/// How late a timer wakes its send. Java's releases blame the next broker, too, if they see the
/// timeout within its last millisecond [SL-22]: published clients did so after 18 of 100 timeouts
/// (4.9.7) and after 44 (5.5.0).
constexpr Micros kTimerDelay = 700;
/// A thread backs off after a failed send. Otherwise it would spin if sends fail at once.
constexpr Micros kFailureBackoff = 10 * kMillisecond;

Micros deadline_of(const Step& step, Micros now) {
  return now + (step.deadline - rule_time(now)) / std::chrono::microseconds(1);
}

}  // namespace

SimulatedSends::SimulatedSends(SimulationContext& context, SimulatedRoutes& routes,
                               SimulatedRule& rule, std::uint32_t producer)
    : context_(&context),
      routes_(&routes),
      rule_(&rule),
      producer_(producer),
      java_(context.client.java()),
      modern_(context.client.rule == "modern"),
      closes_on_timeout_(context.client.closes_on_timeout()) {
  const Scenario& scenario = context.scenario;
  options_ = {.timeout = std::chrono::milliseconds(scenario.timeout),
              .retries = scenario.retries,
              .blocking = java_,
              .attempt_timeout = std::chrono::milliseconds(context.client.attempt_timeout),
              .queries_routes = true,
              .retry_until_timeout = !java_ && scenario.retry_until_timeout};
  if (!java_ && context.client.attempt_timeout == 0)
    options_.attempt_timeout = std::chrono::milliseconds(scenario.hedging_delay);
  if (!java_ || scenario.threads > 0) return;
  sends_.resize(kThreads);
  for (std::int32_t slot = 0; slot < kThreads; ++slot) idle_.push_back(slot);
}

/// The networked producer takes the slot that was used last. A Java application has a thread pool:
/// the thread that was idle longest sends next.
std::int32_t SimulatedSends::take_slot() {
  if (idle_.empty()) {
    idle_.push_back(static_cast<std::int32_t>(sends_.size()));
    sends_.emplace_back();
  }
  const std::int32_t slot = java_ ? idle_.front() : idle_.back();
  if (java_)
    idle_.pop_front();
  else
    idle_.pop_back();
  return slot;
}

void SimulatedSends::begin(Micros now, const Message& message) {
  const std::int32_t slot = take_slot();
  const Topic& topic = context_->scenario.topics[static_cast<std::size_t>(message.topic)];
  options_.oneway = topic.mode.value_or(context_->scenario.mode) == core::Mode::oneway;
  at(slot) = {.message = message,
              .oneway = options_.oneway,
              .began = now,
              .responses = at(slot).responses,
              .timers = at(slot).timers};
  if (message.refusal == 0) context_->statistics.begun(now);
  advance(now, slot, rule_->start(now, slot, message.topic, options_));
}

void SimulatedSends::on_response(Micros now, const Task& task) {
  Send& send = at(task.subject);
  if (send.responses != task.generation) return;
  send.connection.reset();
  advance(now, task.subject, rule_->report(now, task.subject, task.attempt, task.what, task.code));
}

void SimulatedSends::timer(Micros now, const Task& task) {
  Send& send = at(task.subject);
  if (send.timers != task.generation) return;
  const std::optional<std::int32_t> unresponsive = std::exchange(send.connection, std::nullopt);
  if (unresponsive && closes_on_timeout_) close_connection(now, *unresponsive);
  advance(now, task.subject, rule_->timer(now, task.subject));
}

/// Java: NettyRemotingAbstract.failFast. All releases report these requests as not sent, also those
/// that miss a close by the broker.
void SimulatedSends::close_connection(Micros now, std::int32_t broker) {
  for (std::int32_t slot = 0; slot < std::ssize(sends_); ++slot) {
    if (at(slot).connection != broker) continue;
    at(slot).connection.reset();
    ++at(slot).responses;
    ++at(slot).timers;
    add_response(slot, at(slot).attempt, {now, core::AttemptOutcome::send_failed});
  }
}

void SimulatedSends::advance(Micros now, std::int32_t slot, Step step) {
  ++at(slot).timers;
  for (;;) {
    if (step.refresh_route) routes_->refresh(now, at(slot).message.topic);
    if (step.end) return finish(now, slot, step.stored());
    if (step.queue) {
      std::optional<Step> next = attempt(now, slot, step);
      if (!next) return;
      step = std::move(*next);
    } else if (step.query != Query::none) {
      step = query_route(now, slot, step.query);
    } else {
      return set_timer(deadline_of(step, now), slot);  // [ST-26] the rule asks to wait
    }
  }
}

std::optional<Step> SimulatedSends::attempt(Micros now, std::int32_t slot, const Step& step) {
  const auto ends_with = [&](AttemptOutcome what) {
    return rule_->report(now, slot, step.attempt, what, 0);
  };
  const Micros deadline = deadline_of(step, now);
  // [SL-22] With no time left, the attempt fails before anything reaches the broker.
  if (deadline <= now) return ends_with(AttemptOutcome::timed_out);
  const std::int32_t broker = broker_number(step.broker);
  Send& send = at(slot);
  send.attempt = step.attempt;
  if (send.message.refusal == 0) context_->statistics.attempt(now, broker);
  const std::optional<std::int32_t> address = routes_->address(broker);
  if (!address) return ends_with(AttemptOutcome::no_address);
  const BrokerReply reply =
      as_seen_by_client(transmit(now, send, broker, *address, step.queue->queue_id), send.oneway);
  if (reply.what != AttemptOutcome::connect_refused) {
    if (send.oneway) return ends_with(AttemptOutcome::written);
    if (java_) send.connection = broker;
  }
  const bool in_time = reply.at < deadline;
  // [ST-34] only Java ignores a late response
  if (in_time || (!java_ && reply.at != kNever)) add_response(slot, step.attempt, reply);
  if (!in_time) set_timer(deadline, slot);
  return std::nullopt;
}

BrokerReply SimulatedSends::as_seen_by_client(BrokerReply reply, bool oneway) const {
  // Java 4.2.0 misses that a connection was closed, and waits for the timeout.
  if (java_ && !modern_ && reply.what == AttemptOutcome::closed_reused) reply.at = kNever;
  // Java 5.5.1 connects in the background, so a oneway send misses a refused connection.
  if (modern_ && oneway) reply.what = AttemptOutcome::written;
  return reply;
}

BrokerReply SimulatedSends::transmit(Micros now, Send& send, std::int32_t broker,
                                     std::int32_t address, std::int32_t queue) {
  const BrokerReply reply = context_->cluster.broker(broker).send(
      now, address, {send.message.topic, queue, send.message.refusal});
  if (reply.stored_at == kNever) return reply;
  send.stored_at = std::min(send.stored_at, reply.stored_at);
  context_->statistics.copy_stored(send.began, {send.message.topic, broker, queue}, ++send.copies);
  return reply;
}

/// The name server responds at once. It has no route that could stand in for the topic's.
Step SimulatedSends::query_route(Micros now, std::int32_t slot, Query query) {
  if (query == Query::topic && routes_->query_route(now, at(slot).message.topic))
    return rule_->on_route(now, slot, std::nullopt);
  return rule_->on_route(now, slot, RouteQueryFailure::unknown_topic);
}

/// The caller of a oneway send learns nothing, so the results count what the broker does with the
/// message.
void SimulatedSends::finish(Micros now, std::int32_t slot, bool is_confirmed) {
  Send& send = at(slot);
  ++send.responses;
  const bool oneway_stored = send.oneway && send.copies > 0;
  const bool stored = oneway_stored || is_confirmed;
  if (send.message.refusal == 0)
    context_->statistics.ended(send.began, oneway_stored ? send.stored_at : now, stored);
  idle_.push_back(slot);
  const Micros next = stored ? now : now + kFailureBackoff;
  if (send.message.awaited && next < context_->scenario.end * kMillisecond)
    context_->tasks.add(next, {.kind = TaskKind::message, .producer = producer_});
}

void SimulatedSends::add_response(std::int32_t slot, std::int32_t attempt,
                                  const BrokerReply& reply) {
  context_->tasks.add(reply.at, {TaskKind::response, reply.what, reply.code, attempt, producer_,
                                 slot, at(slot).responses});
}

void SimulatedSends::set_timer(Micros due, std::int32_t slot) {
  context_->tasks.add(due + kTimerDelay, {.kind = TaskKind::timer,
                                          .producer = producer_,
                                          .subject = slot,
                                          .generation = at(slot).timers});
}

}  // namespace sidestep::simulator
