#include "simulate/sends.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace sidestep::simulate {

namespace {

constexpr std::int32_t kThreads = 10;  ///< of a Java application, at least
/// How late a timer wakes its send. Java's releases blame the next broker, too, if they see the timeout within its last millisecond
/// [SL-24]: published clients did so after 18 of 100 timeouts (4.9.7) and after 44 (5.5.0).
constexpr Time kTimerDelay = 700;

}  // namespace

SimulatedSends::SimulatedSends(const ClientConfig& client, TaskQueue& tasks, SimulatedCluster& cluster, Statistics& statistics,
                               SimulatedRoutes& routes, SimulatedRule& rule, std::uint32_t producer)
    : client_(&client), tasks_(&tasks), cluster_(&cluster), statistics_(&statistics), routes_(&routes), rule_(&rule), producer_(producer) {
  core::Begin begin;
  begin.message.topic = kTopic;
  begin.message.body_size = 1;
  begin.timeout = client.timeout;
  begin.retries = client.retries;
  begin.cap = client.cap;
  begin_ = begin;
  observe_ = core::Observe{};
  if (client.rules().strict()) return;
  sends_.resize(kThreads);
  for (std::int32_t slot = 0; slot < kThreads; ++slot) idle_.push_back(slot);
}

/// The networked producer takes the slot that was used last. A Java application has a thread pool: the thread that was idle
/// longest sends next.
std::int32_t SimulatedSends::take_slot() {
  if (idle_.empty()) {
    idle_.push_back(static_cast<std::int32_t>(sends_.size()));
    sends_.emplace_back();
  }
  const std::int32_t slot = client_->rules().strict() ? idle_.back() : idle_.front();
  if (client_->rules().strict())
    idle_.pop_back();
  else
    idle_.pop_front();
  return slot;
}

void SimulatedSends::begin(Time now, std::int32_t refusal) {
  const std::int32_t slot = take_slot();
  at(slot).began = now;
  at(slot).refusal = refusal;
  if (refusal == 0) statistics_->begun(now);
  std::get<core::Begin>(begin_).slot = slot;
  advance(now, slot, rule_->step(now, begin_));
}

void SimulatedSends::answered(Time now, const Task& task) {
  if (at(task.subject).generation == task.generation) advance(now, task.subject, observe(now, task.subject, task.what, task.code));
}

void SimulatedSends::timer(Time now, const Task& task) {
  if (at(task.subject).generation == task.generation) advance(now, task.subject, rule_->step(now, core::Timer{task.subject}));
}

void SimulatedSends::advance(Time now, std::int32_t slot, core::Outcome outcome) {
  for (;;) {
    if (const auto* next = std::get_if<core::Attempt>(&outcome)) {
      auto ended = attempt(now, slot, *next);
      if (!ended) return;
      outcome = std::move(*ended);
    } else if (const auto* lookup = std::get_if<core::Lookup>(&outcome)) {
      outcome = look_up(now, slot, *lookup);
    } else if (const auto* end = std::get_if<core::Finished>(&outcome)) {
      return finish(now, slot, *end);
    } else if (const auto* waiting = std::get_if<core::Waiting>(&outcome)) {
      const Time later = waiting->pause.value > 0 ? now + waiting->pause.value * kMillisecond : at(slot).deadline;
      return wait(std::max(later, now + kMillisecond), TaskKind::timer, slot);
    } else {
      throw std::logic_error("the rule has no next step for a send");
    }
  }
}

std::optional<core::Outcome> SimulatedSends::attempt(Time now, std::int32_t slot, const core::Attempt& attempt) {
  const std::int32_t broker = broker_number(attempt.queue.broker);
  Send& send = at(slot);
  if (send.refusal == 0) statistics_->attempt(now, broker);
  if (attempt.refresh) routes_->refresh(now);
  const std::optional<std::int32_t> address = routes_->address(broker);
  if (!address) return observe(now, slot, core::What::no_address, 0);
  const BrokerReply reply = cluster_->broker(broker).send(now, *address, attempt.queue.id, send.refusal);
  if (reply.what != core::What::connect_refused) observe(now, slot, core::What::handed_off, 0);
  send.deadline = now + attempt.limit * kMillisecond;
  if (reply.at < send.deadline)
    wait(reply.at, TaskKind::answer, slot, reply);
  else
    wait(send.deadline + kTimerDelay, TaskKind::timer, slot);
  return std::nullopt;
}

/// The name server answers at once. It has no route that could stand in for the topic's.
core::Outcome SimulatedSends::look_up(Time now, std::int32_t slot, const core::Lookup& lookup) {
  core::SetRoute event;
  event.topic = kTopic;
  event.slot = slot;
  event.for_send = true;
  if (!lookup.from_template) event.route = routes_->look_up(now);
  if (!event.route) event.failure = core::LookupFailure::unknown_topic;
  return rule_->step(now, event);
}

void SimulatedSends::finish(Time now, std::int32_t slot, const core::Finished& end) {
  if (end.refresh) routes_->refresh(now);
  const Send& send = at(slot);
  if (send.refusal == 0) statistics_->ended(send.began, now, end.ending == core::Ending::answered);
  idle_.push_back(slot);
}

core::Outcome SimulatedSends::observe(Time now, std::int32_t slot, core::What what, std::int32_t code) {
  auto& event = std::get<core::Observe>(observe_);
  event.slot = slot;
  event.what = what;
  event.code = code;
  return rule_->step(now, observe_);
}

void SimulatedSends::wait(Time until, TaskKind kind, std::int32_t slot, const BrokerReply& reply) {
  tasks_->add(
      until,
      {.kind = kind, .what = reply.what, .code = reply.code, .producer = producer_, .subject = slot, .generation = ++at(slot).generation});
}

}  // namespace sidestep::simulate
