#include "simulator/broker.h"

#include <algorithm>
#include <utility>

#include "core/common/codes.h"
#include "simulator/random_stream.h"

namespace sidestep::simulator {

namespace {

/// What an error costs in a forecast. The penalty is high, because the send may have no retry left.
constexpr Micros kErrorPenalty = kSecond;

}  // namespace

SimulatedBroker::SimulatedBroker(const Scenario& scenario, std::string name, std::uint64_t seed)
    : scenario_(&scenario),
      name_(std::move(name)),
      faults_(scenario, name_),
      random_(seed, stream_of(RandomStream::broker, 'a' + broker_number(name_))) {
  for (const Topic& topic : scenario.topics)
    queues_.push_back(includes(topic.brokers, name_)
                          ? static_cast<std::int32_t>(topic.queues.value_or(scenario.queues))
                          : 0);
}

std::int32_t SimulatedBroker::queues(Micros now, std::int32_t topic) const {
  const std::int32_t usual = queues_[static_cast<std::size_t>(topic)];
  const Fault* changed = faults_.active(FaultKind::queues, now);
  return changed != nullptr && usual > 0 ? static_cast<std::int32_t>(*changed->queues) : usual;
}

Micros SimulatedBroker::service_time(Micros now) const {
  const Fault* weak = faults_.active(FaultKind::weak, now);
  return kSecond / (weak != nullptr ? *weak->rate : scenario_->rate);
}

BrokerReply SimulatedBroker::send(Micros now, std::int32_t address, const BrokerRequest& request) {
  const Micros arrived = now + network_delay();
  if (!registered(arrived) || address != this->address(arrived))
    return {arrived + network_delay(), core::AttemptOutcome::connect_refused};
  BrokerReply reply = process(arrived, request);
  if (has(FaultKind::loses_responses, arrived)) reply.at = kNever;
  return deliver(arrived, reply);
}

Micros SimulatedBroker::forecast(Micros now) const {
  const Micros arrived = now + network_delay();
  if (!registered(arrived) || unresponsive(arrived)) return kNever;
  const Micros read = resumes_at(arrived), start = resumes_at(std::max(idle_at_, read));
  if (start == kNever || start - read > max_wait() || has(FaultKind::busy, read) || !writable(read))
    return kNever;
  Micros time = start - now + service_time(start) + network_delay();
  if (const Fault* slow = faults_.active(FaultKind::slow, start))
    time += *slow->delay * kMillisecond / slow->one_in.value_or(1);
  const Fault* error = faults_.active(FaultKind::error, read);
  if (error == nullptr) return time;
  return error->one_in.value_or(1) == 1 ? kNever : time + kErrorPenalty / *error->one_in;
}

BrokerReply SimulatedBroker::process(Micros arrived, const BrokerRequest& request) {
  if (has(FaultKind::grey, arrived)) return {};
  const Micros read = resumes_at(arrived);
  if (read == kNever) return {};
  const auto busy = [&] {
    return BrokerReply{resumes_at(read + max_wait()), core::AttemptOutcome::broker_error,
                       core::kSystemBusy};
  };
  if (has(FaultKind::busy, read)) return busy();
  if (const std::int32_t code = error_code(read, request))
    return {read, core::AttemptOutcome::broker_error, code};
  const Micros start = resumes_at(std::max(idle_at_, read));
  if (start - read <= max_wait()) return store(start);
  if (start != kNever) idle_at_ += service_time(read) * scenario_->busy_cost / 100;
  return busy();
}

std::int32_t SimulatedBroker::error_code(Micros read, const BrokerRequest& request) {
  if (!writable(read)) return core::kNoPermission;
  const std::int32_t count = queues(read, request.topic);
  if (count == 0) return core::kTopicNotExist;
  if (request.queue >= count) return core::kSystemError;
  if (request.refusal != 0) return request.refusal;
  const Fault* error = faults_.active(FaultKind::error, read);
  return error != nullptr && one_in(random_, error->one_in.value_or(1))
             ? static_cast<std::int32_t>(*error->code)
             : 0;
}

BrokerReply SimulatedBroker::store(Micros start) {
  const Micros usual = service_time(start), varying = usual * scenario_->spread / 100;
  const Micros drawn =
      varying == 0 ? 0 : static_cast<Micros>(exponential(random_, static_cast<double>(varying)));
  idle_at_ = resumes_at(start + usual - varying + drawn);
  if (idle_at_ == kNever) return {};
  const Fault* slow = faults_.active(FaultKind::slow, start);
  const bool late = slow != nullptr && one_in(random_, slow->one_in.value_or(1));
  return {.at = idle_at_ + (late ? *slow->delay * kMillisecond : 0), .stored_at = idle_at_};
}

BrokerReply SimulatedBroker::deliver(Micros arrived, BrokerReply reply) const {
  const Micros crash = std::min(faults_.next_start(FaultKind::killed, arrived),
                                faults_.next_start(FaultKind::new_master, arrived));
  if (crash < reply.at)
    return {crash + network_delay(), core::AttemptOutcome::closed_reused, 0,
            reply.stored_at <= crash ? reply.stored_at : kNever};
  if (reply.at != kNever) reply.at += network_delay();
  return reply;
}

}  // namespace sidestep::simulator
