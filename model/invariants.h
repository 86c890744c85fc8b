// Invariants: what must hold after every event. They are checked on events, outcomes and snapshots alone, so that they work for the core,
// the model and every adapter. The choices of a revision decide which invariants hold for it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/event.h"
#include "core/revision.h"

namespace sidestep::model {

class Invariants {
 public:
  Invariants(const core::Revision& revision, core::Settings settings);

  /// Checks one step: the event, its outcome, and the state before and after. Returns a sentence for each broken invariant.
  std::vector<std::string> check(const core::Event& event, const core::Outcome& outcome, const core::Snapshot& before,
                                 const core::Snapshot& after);

 private:
  /// What the events and outcomes so far show of a send.
  struct SendHistory {
    core::Begin begin;
    std::int64_t began = 0;
    std::int32_t attempts = 0;
    bool kept = false;                  ///< an earlier answer had a status other than OK
    std::vector<core::QueueName> list;  ///< Java: the list that the send selects from
    // `strict`
    std::vector<std::string> brokers;    ///< the broker of each attempt, as its queue names it
    bool in_flight = false;              ///< the last attempt is not over
    std::int64_t started = 0;            ///< when the last attempt started
    std::int64_t limit = 0;              ///< the limit of the last attempt, in ms
    std::optional<std::int64_t> handed;  ///< when the request of the last attempt was handed to the socket
    std::int64_t arrived = 0;            ///< how many attempts may have reached a broker
    core::Observe last;                  ///< what was seen of the last attempt that is over
    std::vector<std::string> refused;    ///< the brokers that have refused the message
    bool resends = false;                ///< the attempt repeats the last one over a new connection [ST-33]
    bool had_fresh_route = false;        ///< a route came after an attempt, so the brokers in `refused` may take the message again
    std::optional<std::int32_t> stored;  ///< the latest store status that a broker gave
  };
  struct CheckedStep;
  /// `strict`: a choice of a queue, by a select event or for an attempt.
  struct Choice;

  /// Whether selections return a queue of the list and change neither the list nor the fault table.
  bool list_is_safe() const;
  void check_selection(CheckedStep& step, const core::Select& select) const;
  void check_health(CheckedStep& step) const;
  void check_observation(CheckedStep& step, const core::Observe& observation) const;
  void check_detector(CheckedStep& step) const;
  void check_refusal(CheckedStep& step) const;
  void check_send(CheckedStep& step);
  void check_attempt(CheckedStep& step, const SendHistory& send, const core::Attempt& attempt) const;
  void check_finish(CheckedStep& step, const SendHistory& send, const core::Finished& finished) const;

  // `strict`: the promises S1 to S10 of formal/properties/strict.md.
  void check_strict_selection(CheckedStep& step, const core::Select& select) const;
  void check_choice(CheckedStep& step, const Choice& choice) const;
  bool is_best(const Choice& choice, const core::QueueName& chosen) const;
  void check_blames(CheckedStep& step, const std::optional<core::Observe>& observation) const;
  void check_trial(CheckedStep& step) const;
  /// What the event says about a broker, if anything. `broker` and `sent` are set also for the attempt of a send.
  std::optional<core::Observe> observation_in(const core::Event& event) const;
  /// What the event says about the attempt in flight.
  std::optional<core::Observe> observation_of_attempt(const core::Event& event, const SendHistory& send) const;
  /// Keeps `send` up to date before its outcome is checked.
  void update_history(const CheckedStep& step, SendHistory& send) const;
  void check_strict_attempt(CheckedStep& step, SendHistory& send, const core::Attempt& attempt) const;
  void check_strict_finish(CheckedStep& step, const SendHistory& send, const core::Finished& finished) const;
  void check_attempt_choice(CheckedStep& step, const SendHistory& send, const core::Attempt& attempt) const;
  static std::int64_t attempts_allowed(const SendHistory& send);
  void record_busy(const std::string& broker, const core::Snapshot& after);

  const core::Revision& revision_;
  core::SelectionChoices choices_;  ///< the choices of a Java revision
  core::Settings settings_;         ///< with the current latency switch
  std::int64_t now_ = 0;
  std::map<std::int32_t, SendHistory> sends_;
  std::map<std::string, std::int64_t> busy_;  ///< `strict`, by broker: the latest moment at which it may have answered "system busy"
};

}  // namespace sidestep::model
