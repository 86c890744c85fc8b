// A broker as a queue: it stores one message after the other, and refuses those that waited too
// long. The scenario has all its faults, so the response to a request is known when the request
// arrives.
#pragma once

#include <string>
#include <vector>

#include "simulator/scenario.h"
#include "simulator/timeline.h"
#include "support/random.h"

namespace sidestep::simulator {

/// A message, and the queue that an attempt names.
struct BrokerRequest {
  std::int32_t topic = 0;  ///< the position in the scenario's topics
  std::int32_t queue = 0;
  std::int32_t refusal = 0;  ///< the code with which every broker refuses this message; 0: none
};

/// What a producer sees of a request, and when. `at` is kNever if no response comes.
struct BrokerReply {
  Micros at = kNever;
  core::AttemptOutcome what = core::AttemptOutcome::response;
  std::int32_t code = 0;
  Micros stored_at = kNever;  ///< when the broker stores the message, whatever the producer sees
};

class SimulatedBroker {
 public:
  /// `scenario` must outlive this object.
  SimulatedBroker(const Scenario& scenario, std::string name, std::uint64_t seed);

  const std::string& name() const { return name_; }

  /// A message that is sent at `now` to the broker's address number `address`.
  BrokerReply send(Micros now, std::int32_t address, const BrokerRequest& request);
  /// For the oracle: how long a message that is sent at `now` waits for its confirmation, on
  /// average. kNever: no confirmation comes.
  Micros forecast(Micros now) const;
  /// Whether the broker leaves sends without a response.
  bool unresponsive(Micros now) const {
    return has(FaultKind::grey, now) || has(FaultKind::loses_responses, now);
  }

  /// Whether the name server lists the broker.
  bool registered(Micros now) const {
    return !has(FaultKind::killed, now) && !has(FaultKind::new_master, now);
  }
  /// The number of the broker's current address: each new master has another address.
  std::int32_t address(Micros now) const { return faults_.ended(FaultKind::new_master, now); }
  /// How many queues a topic has on this broker; 0: the broker does not have the topic.
  std::int32_t queues(Micros now, std::int32_t topic) const;
  bool writable(Micros now) const { return !has(FaultKind::read_only, now); }

 private:
  bool has(FaultKind kind, Micros now) const { return faults_.active(kind, now) != nullptr; }
  /// The earliest time from `now` on at which the process runs.
  Micros resumes_at(Micros now) const { return faults_.next_inactive(FaultKind::frozen, now); }
  /// From a producer to the broker, or back.
  Micros network_delay() const { return scenario_->round_trip_us / 2; }
  Micros max_wait() const { return scenario_->busy_after * kMillisecond; }
  /// The average time for storing a message.
  Micros service_time(Micros now) const;

  BrokerReply process(Micros arrived, const BrokerRequest& request);
  /// The code with which the broker refuses a request at once; 0: none.
  std::int32_t error_code(Micros read, const BrokerRequest& request);
  BrokerReply store(Micros start);
  /// Adds the time of the way back. If the process ends before it has responded, the connection is
  /// closed instead.
  BrokerReply deliver(Micros arrived, BrokerReply reply) const;

  const Scenario* scenario_;
  std::string name_;
  Timeline faults_;
  std::vector<std::int32_t> queues_;  ///< by topic
  support::SeededRandom random_;
  Micros idle_at_ = 0;  ///< when the broker has stored all messages that have arrived
};

}  // namespace sidestep::simulator
