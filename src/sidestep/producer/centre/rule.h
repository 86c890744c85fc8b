// The rule that the user has chosen. No other part of the centre knows which one that is [PR-56].
#pragma once

#include "java_strategy.h"
#include "producer/centre/outcome.h"
#include "producer/centre/request.h"
#include "strict.h"

namespace sidestep::producer {

/// The rule's decisions about one send. strict::Send documents the calls.
class RuleSend {
 public:
  RuleSend(auto&& send) : send_(std::move(send)) {}

  Step start(Time now);
  Step report(std::int32_t attempt, AttemptOutcome what, std::int32_t code, Time now);
  Step on_route(Time now, std::optional<RouteQueryFailure> failure);
  Step timer(Time now);
  Step cancel(Time now);

  /// The response code that this rule gets. Java's rules get the one that the Java client gets.
  std::int32_t code_of(const Outcome& outcome) const;

 private:
  std::variant<strict::Send, JavaStrategy<Classic>::Send, JavaStrategy<Modern>::Send> send_;
};

class Rule {
 public:
  /// Throws SettingsError if the rule's settings are invalid. `settings` must outlive this object.
  Rule(const Settings& settings, const detail::RandomSource& random);

  void set_queues(const std::string& topic, const QueueList& list);
  std::set<std::string> isolated(Time now) const;
  /// A send that gets what is left of the submission's timeout.
  RuleSend make_send(const Submission& submission, Time now);

  /// [PR-70] The timeout of a send whose options have none.
  Duration default_timeout(bool blocks) const;
  /// [PR-71] [PR-72] Whether such a send waits for busy brokers and for its topic's queues.
  bool is_patient(core::Mode mode) const;

 private:
  using Strategy = std::variant<strict::Strategy, JavaStrategy<Classic>, JavaStrategy<Modern>>;
  bool is_strict() const { return std::holds_alternative<strict::Strategy>(strategy_); }
  Duration strict_attempt_timeout(const Submission& submission) const;

  const Settings& settings_;
  Strategy strategy_;
};

}  // namespace sidestep::producer
