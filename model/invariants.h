// Invariants: what must hold after every event. They are checked on events, outcomes and snapshots alone, so that they work for the core,
// the model and every adapter. The choices of a revision decide which invariants hold for it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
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
    std::vector<std::string> brokers;           ///< the broker of each attempt, as its queue names it
    std::map<std::int32_t, std::int64_t> open;  ///< by number of an open attempt: its start, or its latest hand-over
    std::set<std::int32_t> repetitions;         ///< the numbers of the attempts that repeat another one [ST-33]
    std::int64_t copies = 0;                    ///< how many attempts may have reached a broker
    bool may_give_up = false;                   ///< an error was final, or a broker has refused the message
    std::optional<std::int32_t> stored;         ///< the latest store status that a broker gave
  };
  struct CheckedStep;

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

  // `strict`
  /// `no_alternatives`: the brokers that the send has tried, or that have refused the message.
  static void check_choice(CheckedStep& step, const std::string& topic, const core::QueueName& chosen,
                           const std::vector<std::string>& no_alternatives);
  /// Keeps `send` up to date before its outcome is checked.
  void follow_observation(const CheckedStep& step, SendHistory& send) const;
  void check_strict_action(CheckedStep& step, const SendHistory& send) const;
  void check_strict_attempt(CheckedStep& step, SendHistory& send, const core::Attempt& attempt) const;
  void check_strict_finish(CheckedStep& step, const SendHistory& send, const core::Finished& finished) const;
  std::int64_t time_left(const SendHistory& send) const { return send.begin.timeout - std::max<std::int64_t>(0, now_ - send.began); }

  const core::Revision& revision_;
  core::SelectionChoices choices_;  ///< the choices of a Java revision
  core::Settings settings_;         ///< with the current latency switch
  std::int64_t now_ = 0;
  std::map<std::int32_t, SendHistory> sends_;
};

}  // namespace sidestep::model
