// A case made for a known defect: its events, and how its outcomes tell the defect from correct
// behaviour.
//
// The generator refuses a case unless the defect shows in exactly the rules that
// formal/counterexamples/defects.tsv lists.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "scripts/vectors/build.h"

namespace sidestep::vectors {

using Outcomes = std::vector<core::Outcome>;
using Shows = std::function<bool(const Outcomes&)>;

struct Counterexample {
  Draft draft;  ///< its `why` comes from formal/counterexamples/defects.tsv
  Shows shows;
};

std::vector<Counterexample> selection_counterexamples();
std::vector<Counterexample> wrap_counterexamples();
std::vector<Counterexample> health_counterexamples();
std::vector<Counterexample> send_counterexamples();
std::vector<Counterexample> async_counterexamples();

/// Appends events.
std::vector<Event> then(std::vector<Event> events, const std::vector<Event>& more);

// ---- Questions about outcomes ----

/// The queue of the selection or attempt at event `i`; for other events a queue of broker "".
core::QueueName queue_at(const Outcomes& outcomes, std::size_t i);
/// The queues of all selections and attempts, in order.
std::vector<core::QueueName> queues_of(const Outcomes& outcomes);
/// How many of them belong to this broker.
std::size_t count_of(const std::string& broker, const Outcomes& outcomes);
/// The last state shown, or an empty one.
core::Snapshot last_state(const Outcomes& outcomes);
/// Whether this broker is isolated in the last state.
bool isolated(const std::string& broker, const Outcomes& outcomes);
/// How the last send ended; nullptr if none did.
const core::Finished* last_finish(const Outcomes& outcomes);

/// The defect shows if the queue at event `i` belongs, or does not belong, to `broker`.
Shows goes_to(const std::string& broker, std::size_t i);
Shows goes_past(const std::string& broker, std::size_t i);

}  // namespace sidestep::vectors
