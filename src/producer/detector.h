// The detector of a Java release: probes the unreachable brokers, and reports the results to the
// rule.
#pragma once

#include "producer/io/request.h"
#include "producer/routes/brokers.h"
#include "producer/rule_runner.h"
#include "protocol/requests.h"

namespace sidestep::producer {

class Detector {
 public:
  /// The referenced objects must outlive the detector. `interval`: ms between two rounds;
  /// `timeout`: how long a probe waits for its answer, in ms; `heartbeat`: the request that a probe
  /// sends.
  Detector(Environment& environment, RuleRunner& rule, const Brokers& brokers,
           Connections& connections, Millis interval, Millis timeout,
           protocol::Heartbeat heartbeat);

  void start();
  void stop();
  std::size_t in_flight() const { return probes_.size(); }

 private:
  /// [PR-60] A Java release takes the answers as a part of its round. So the probes come first, and
  /// the last one ends the round.
  void begin_round();
  void end_round();
  void probe(const std::string& broker, const Address& master);

  Environment& environment_;
  RuleRunner& rule_;
  const Brokers& brokers_;
  Connections& connections_;
  Millis interval_, timeout_;
  protocol::Heartbeat heartbeat_;
  std::unique_ptr<Timer> round_timer_;
  std::map<std::string, Request> probes_;
  std::vector<std::string> alive_;  ///< the brokers that have answered in this round
};

}  // namespace sidestep::producer
