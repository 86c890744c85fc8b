#include "simulate/broker.h"

#include <algorithm>
#include <utility>

#include "core/rule/codes.h"

namespace sidestep::simulate {

namespace {

constexpr Time kNetworkDelay = 250;  ///< between a producer and a broker

bool ends_process(TroubleKind kind) { return kind == TroubleKind::down || kind == TroubleKind::new_master; }

Time end_of(const Trouble& trouble) { return trouble.to ? *trouble.to * kMillisecond : kNever; }

}  // namespace

SimulatedBroker::SimulatedBroker(const Scenario& scenario, std::string name, std::uint64_t seed)
    : scenario_(&scenario), name_(std::move(name)), random_(seed, stream_of(RandomStream::broker, 'a' + broker_number(name_))) {
  for (const Trouble& trouble : scenario.troubles)
    if (trouble.brokers.empty() || std::ranges::find(trouble.brokers, name_) != trouble.brokers.end()) troubles_.push_back(&trouble);
}

const Trouble* SimulatedBroker::active(TroubleKind kind, Time now) const {
  for (const Trouble* trouble : troubles_)
    if (trouble->kind == kind && now >= trouble->from * kMillisecond && now < end_of(*trouble)) return trouble;
  return nullptr;
}

Time SimulatedBroker::resumes_at(Time now) const {
  while (const Trouble* pause = active(TroubleKind::pause, now)) now = end_of(*pause);
  return now;
}

Time SimulatedBroker::next_crash(Time now) const {
  Time next = kNever;
  for (const Trouble* trouble : troubles_)
    if (ends_process(trouble->kind) && trouble->from * kMillisecond > now) next = std::min(next, trouble->from * kMillisecond);
  return next;
}

std::int32_t SimulatedBroker::address(Time now) const {
  return static_cast<std::int32_t>(std::ranges::count_if(
      troubles_, [now](const Trouble* trouble) { return trouble->kind == TroubleKind::new_master && now >= end_of(*trouble); }));
}

std::int32_t SimulatedBroker::queues(Time now) const {
  const Trouble* changed = active(TroubleKind::queues, now);
  return static_cast<std::int32_t>(changed != nullptr ? *changed->queues : scenario_->queues);
}

BrokerReply SimulatedBroker::send(Time now, std::int32_t address, std::int32_t queue, std::int32_t refusal) {
  const Time arrived = now + kNetworkDelay;
  if (!registered(arrived) || address != this->address(arrived)) return {arrived + kNetworkDelay, core::What::connect_refused};
  return deliver(arrived, process(arrived, queue, refusal));
}

BrokerReply SimulatedBroker::heartbeat(Time now, std::int32_t address) const {
  const Time arrived = now + kNetworkDelay;
  if (!registered(arrived) || address != this->address(arrived)) return {arrived + kNetworkDelay, core::What::connect_refused};
  return deliver(arrived, {resumes_at(arrived)});
}

BrokerReply SimulatedBroker::process(Time arrived, std::int32_t queue, std::int32_t refusal) {
  if (active(TroubleKind::grey, arrived) != nullptr) return {};
  const Time read = resumes_at(arrived);
  if (read == kNever) return {};
  const Time max_wait = scenario_->busy_after * kMillisecond;
  if (active(TroubleKind::busy, read) != nullptr) return {resumes_at(read + max_wait), core::What::broker_error, core::kSystemBusy};
  if (!writable(read)) return {read, core::What::broker_error, core::kNoPermission};
  if (queue >= queues(read)) return {read, core::What::broker_error, core::kSystemError};
  if (refusal != 0) return {read, core::What::broker_error, refusal};
  const Time start = resumes_at(std::max(idle_at_, read));
  if (start - read > max_wait) return {resumes_at(read + max_wait), core::What::broker_error, core::kSystemBusy};
  idle_at_ = resumes_at(start + kSecond / scenario_->rate);
  const Trouble* slow = active(TroubleKind::slow, start);
  const bool late = slow != nullptr && random_.between(1, slow->one_in.value_or(1)) == 1;
  return {idle_at_ + (late ? *slow->delay * kMillisecond : 0)};
}

BrokerReply SimulatedBroker::deliver(Time arrived, BrokerReply reply) const {
  const Time end = next_crash(arrived);
  if (end < reply.at) return {end + kNetworkDelay, core::What::closed_reused};
  if (reply.at != kNever) reply.at += kNetworkDelay;
  return reply;
}

}  // namespace sidestep::simulate
