// A broker as a queue: it stores one message after the other, and refuses those that waited too long. The scenario
// has all its troubles, so the answer to a request is known when the request arrives.
#pragma once

#include <string>
#include <vector>

#include "check/random/random.h"
#include "core/event.h"
#include "simulate/scenario.h"
#include "simulate/task_queue.h"

namespace sidestep::simulate {

/// What a producer sees of a request, and when. `at` is kNever if no answer comes.
struct BrokerReply {
  Time at = kNever;
  core::What what = core::What::answer;
  std::int32_t code = 0;
};

class SimulatedBroker {
 public:
  /// `scenario` must outlive this object.
  SimulatedBroker(const Scenario& scenario, std::string name, std::uint64_t seed);

  const std::string& name() const { return name_; }

  /// A message for queue `queue`, sent at `now` to the broker's address number `address`. `refusal`: the code with which every broker
  /// refuses this message; 0: none.
  BrokerReply send(Time now, std::int32_t address, std::int32_t queue, std::int32_t refusal);
  /// A heartbeat, or any other request that a grey broker answers too.
  BrokerReply heartbeat(Time now, std::int32_t address) const;

  /// Whether the name server lists the broker.
  bool registered(Time now) const { return active(TroubleKind::down, now) == nullptr && active(TroubleKind::new_master, now) == nullptr; }
  /// The number of the broker's current address: each new master has another address.
  std::int32_t address(Time now) const;
  /// How many queues the topic has on this broker.
  std::int32_t queues(Time now) const;
  bool writable(Time now) const { return active(TroubleKind::read_only, now) == nullptr; }

 private:
  const Trouble* active(TroubleKind kind, Time now) const;
  /// The first moment from `now` on at which the process runs.
  Time resumes_at(Time now) const;
  /// The next moment after `now` at which the process ends.
  Time next_crash(Time now) const;
  BrokerReply process(Time arrived, std::int32_t queue, std::int32_t refusal);
  /// Adds the time of the way back. If the process ends before it has answered, the connection is closed instead.
  BrokerReply deliver(Time arrived, BrokerReply reply) const;

  const Scenario* scenario_;
  std::string name_;
  std::vector<const Trouble*> troubles_;
  check::SeededRandom random_;
  Time idle_at_ = 0;  ///< when the broker has stored all messages that have arrived
};

}  // namespace sidestep::simulate
