// The step that the invariants check. Only the files of the invariants include this header.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "model/invariants.h"
#include "model/names.h"

namespace sidestep::model {

struct Invariants::CheckedStep {
  const core::Event& event;
  const core::Outcome& outcome;
  const core::Snapshot& before;
  const core::Snapshot& after;
  const core::Snapshot& booked;  ///< `strict`: the state after the event, but before the trial that it may have started [FT-28]
  std::vector<std::string> violations;

  /// Records the sentence as a violation unless `holds`.
  void expect(bool holds, std::string_view sentence) {
    if (!holds) violations.emplace_back(sentence);
  }
};

/// The state of a topic in a snapshot. A topic that is not in the snapshot has an empty state.
inline core::TopicState topic_in(const core::Snapshot& snapshot, const std::string& topic) {
  const auto found = snapshot.topics.find(topic);
  return found == snapshot.topics.end() ? core::TopicState{} : found->second;
}

/// `strict`: the state before the trial that an attempt has started; nullopt: there was none [FT-28]. A trial is the only change that
/// isolates a broker without a blame.
std::optional<core::Snapshot> before_trial(const core::Outcome& outcome, const core::Snapshot& before, const core::Snapshot& after);

/// The caller slot of the send that the event is about; nullopt: the event is about no send.
std::optional<std::int32_t> slot_of(const core::Event& event);

/// Whether this is a mock broker, which the queues of a static topic name. Outcomes do not show the brokers that own the queues [QL-16].
inline bool is_mock(const std::string& broker) { return broker.starts_with("__syslo__"); }

}  // namespace sidestep::model
