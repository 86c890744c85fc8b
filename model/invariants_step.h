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

/// Whether this is a mock broker, which the queues of a static topic name. Outcomes do not show the brokers that own the queues [QL-16].
inline bool is_mock(const std::string& broker) { return broker.starts_with("__syslo__"); }

}  // namespace sidestep::model
