#include "simulator/sends.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "core/releases/send.h"

namespace sidestep::simulator {

namespace {

constexpr std::int32_t kThreads = 10;  ///< in the pool of a Java application, at least
/// How late a timer wakes its send. Java's releases blame the next broker, too, if they see the
/// timeout within its last millisecond [SL-24]: published clients did so after 18 of 100 timeouts
/// (4.9.7) and after 44 (5.5.0).
constexpr Time kTimerDelay = 700;
/// A thread backs off after a failed send. Otherwise it would spin if sends fail at once.
constexpr Time kRestAfterFailure = 10 * kMillisecond;

/// [SL-27] When Java notices the timeout of an async request. A timer scans the requests once a
/// second.
Time noticed_by_scan(Time timeout) {
  return ((timeout + core::kTimeoutScanDelay * kMillisecond) / kSecond + 1) * kSecond;
}

}  // namespace

SimulatedSends::SimulatedSends(SimulationContext& context, SimulatedRoutes& routes,
                               SimulatedRule& rule, std::uint32_t producer)
    : context_(&context),
      routes_(&routes),
      rule_(&rule),
      producer_(producer),
      java_(context.client.java()),
      closes_on_timeout_(context.client.closes_on_timeout()) {
  const Scenario& scenario = context.scenario;
  for (const Topic& topic : scenario.topics) {
    core::Begin begin;
    begin.message.topic = topic_name(static_cast<std::int32_t>(begin_.size()));
    begin.message.body_size = 1;
    begin.mode = topic.mode.value_or(scenario.mode);
    begin.timeout = scenario.timeout;
    begin.retries = scenario.retries;
    begin.cap = context.client.cap;
    begin_.emplace_back(begin);
  }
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

void SimulatedSends::begin(Time now, const Message& message) {
  const std::int32_t slot = take_slot();
  core::Event& event = begin_[static_cast<std::size_t>(message.topic)];
  auto& request = std::get<core::Begin>(event);
  request.slot = slot;
  at(slot) = {.message = message,
              .mode = request.mode,
              .began = now,
              .answers = at(slot).answers,
              .timers = at(slot).timers};
  if (message.refusal == 0) context_->statistics.begun(now);
  advance(now, slot, rule_->step(now, event));
}

void SimulatedSends::answered(Time now, const Task& task) {
  Send& send = at(task.subject);
  if (send.answers != task.generation) return;
  send.connection.reset();
  advance(now, task.subject, observe(now, task.subject, task.attempt, task.what, task.code));
}

void SimulatedSends::timer(Time now, const Task& task) {
  Send& send = at(task.subject);
  if (send.timers != task.generation) return;
  const std::optional<std::int32_t> silent = std::exchange(send.connection, std::nullopt);
  if (silent && closes_on_timeout_ && send.mode == core::Mode::sync) close_connection(now, *silent);
  advance(now, task.subject, rule_->step(now, core::Timer{task.subject}));
}

/// Java: NettyRemotingAbstract.failFast. All releases report these requests as not sent, also those
/// that miss a close by the broker.
void SimulatedSends::close_connection(Time now, std::int32_t broker) {
  for (std::int32_t slot = 0; slot < std::ssize(sends_); ++slot) {
    if (at(slot).connection != broker) continue;
    at(slot).connection.reset();
    ++at(slot).answers;
    ++at(slot).timers;
    add_answer(slot, 0, {now, core::ObservationKind::send_failed});
  }
}

void SimulatedSends::advance(Time now, std::int32_t slot, core::Outcome outcome) {
  ++at(slot).timers;
  for (;;) {
    if (const auto* next = std::get_if<core::Attempt>(&outcome)) {
      auto ended = attempt(now, slot, *next);
      if (!ended) return;
      outcome = std::move(*ended);
    } else if (const auto* route_query = std::get_if<core::RouteQuery>(&outcome)) {
      outcome = query_route(now, slot, *route_query);
    } else if (const auto* end = std::get_if<core::Finished>(&outcome)) {
      return finish(now, slot, *end);
    } else if (const auto* waiting = std::get_if<core::Waiting>(&outcome)) {
      if (waiting->refresh) routes_->refresh(now, at(slot).message.topic);
      // [ST-26]
      return set_timer(
          java_ ? std::max(at(slot).deadline, now) : now + waiting->limit * kMillisecond, slot);
    } else {
      throw std::logic_error("the rule has no next step for a send");
    }
  }
}

std::optional<core::Outcome> SimulatedSends::attempt(Time now, std::int32_t slot,
                                                     const core::Attempt& attempt) {
  const std::int32_t broker = broker_number(attempt.queue.broker);
  Send& send = at(slot);
  if (send.message.refusal == 0) context_->statistics.attempt(now, broker);
  if (attempt.refresh) routes_->refresh(now, send.message.topic);
  const std::optional<std::int32_t> address = routes_->address(broker);
  if (!address) return observe(now, slot, attempt.attempt, core::ObservationKind::no_address);
  const BrokerReply reply = transmit(now, send, broker, *address, attempt.queue.id);
  const bool oneway = send.mode == core::Mode::oneway;
  // [ST-22] otherwise a hand-over at the start changes nothing
  if (reply.what != core::ObservationKind::connect_refused && (java_ || oneway)) {
    core::Outcome handed_off =
        observe(now, slot, attempt.attempt, core::ObservationKind::handed_off);
    if (oneway) return handed_off;
    send.connection = broker;
  }
  send.deadline = now + attempt.limit * kMillisecond;
  if (java_ && send.mode == core::Mode::async) send.deadline = noticed_by_scan(send.deadline);
  // Java has no timer for a oneway send
  const bool in_time = reply.at < send.deadline || (java_ && oneway);
  // [ST-34] only Java ignores a late answer
  if (in_time || (!java_ && reply.at != kNever)) add_answer(slot, attempt.attempt, reply);
  if (!in_time) set_timer(send.deadline, slot);
  return std::nullopt;
}

BrokerReply SimulatedSends::transmit(Time now, Send& send, std::int32_t broker,
                                     std::int32_t address, std::int32_t queue) {
  const BrokerReply reply = context_->cluster.broker(broker).send(
      now, address, {send.message.topic, queue, send.message.refusal});
  if (reply.stored_at == kNever) return reply;
  send.stored_at = std::min(send.stored_at, reply.stored_at);
  context_->statistics.copy_stored(send.began, {send.message.topic, broker, queue}, ++send.copies);
  return reply;
}

/// The name server answers at once. It has no route that could stand in for the topic's.
core::Outcome SimulatedSends::query_route(Time now, std::int32_t slot,
                                          const core::RouteQuery& route_query) {
  const std::int32_t topic = at(slot).message.topic;
  core::SetRoute event;
  event.topic = topic_name(topic);
  event.slot = slot;
  event.for_send = true;
  if (!route_query.from_template) event.route = routes_->query_route(now, topic);
  if (!event.route) event.failure = core::RouteQueryFailure::unknown_topic;
  return rule_->step(now, std::move(event));
}

/// The caller of a oneway send learns nothing, so the results count what the broker does with the
/// message.
void SimulatedSends::finish(Time now, std::int32_t slot, const core::Finished& end) {
  Send& send = at(slot);
  ++send.answers;
  if (end.refresh) routes_->refresh(now, send.message.topic);
  const bool oneway_stored = send.mode == core::Mode::oneway && send.copies > 0;
  const bool stored = oneway_stored || end.ending == core::Ending::answered;
  if (send.message.refusal == 0)
    context_->statistics.ended(send.began, oneway_stored ? send.stored_at : now, stored);
  idle_.push_back(slot);
  const Time next = stored ? now : now + kRestAfterFailure;
  if (send.message.awaited && next < context_->scenario.end * kMillisecond)
    context_->tasks.add(next, {.kind = TaskKind::message, .producer = producer_});
}

core::Outcome SimulatedSends::observe(Time now, std::int32_t slot, std::int32_t attempt,
                                      core::ObservationKind what, std::int32_t code) {
  auto& event = std::get<core::Observe>(observe_);
  event.slot = slot;
  event.attempt = attempt;
  event.what = what;
  event.code = code;
  return rule_->step(now, observe_);
}

void SimulatedSends::add_answer(std::int32_t slot, std::int32_t attempt, const BrokerReply& reply) {
  context_->tasks.add(reply.at, {TaskKind::answer, reply.what, reply.code, attempt, producer_, slot,
                                 at(slot).answers});
}

void SimulatedSends::set_timer(Time due, std::int32_t slot) {
  context_->tasks.add(due + kTimerDelay, {.kind = TaskKind::timer,
                                          .producer = producer_,
                                          .subject = slot,
                                          .generation = at(slot).timers});
}

}  // namespace sidestep::simulator
