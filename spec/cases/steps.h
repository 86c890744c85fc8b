// Helpers for cases whose outcomes in strict are derived by hand. The generator writes no vector if
// the core shows another outcome.
#pragma once

#include "build.h"

namespace sidestep::vectors {

/// An event. If it has an outcome, strict must show this outcome.
struct Step {
  Step(Event happens, std::optional<core::Outcome> expected = std::nullopt)
      : event(std::move(happens)), outcome(std::move(expected)) {}
  Event event;
  std::optional<core::Outcome> outcome;
};
using Steps = std::vector<Step>;

Steps in_order(std::initializer_list<Steps> parts);
Steps repeated(std::int64_t times, const Steps& steps);
Draft with_steps(Draft d, const Steps& steps);
/// A case for strict alone.
Draft strict_case(const std::string& id, const std::string& group, const std::string& why,
                  std::vector<std::string> requirements, const Steps& steps);
/// The same for sends. The clock is at 10000, the topic has one queue on each of `n` brokers, and
/// the cursor is 0. The state comes last.
Draft strict_send(const std::string& id, const std::string& why,
                  std::vector<std::string> requirements, std::size_t n, const Steps& steps);

// ---- Outcomes ----

inline const core::Outcome kNone = core::None{};

core::Outcome q(const std::string& broker, std::int32_t id);
/// A published list: for each broker, in order, its number of queues.
core::Outcome published(const std::vector<std::pair<std::string, std::int32_t>>& blocks,
                        bool order = false, bool changed = true);
core::Outcome refused_event(const std::string& part);

core::Outcome attempt(const std::string& broker, std::int32_t id, Millis limit,
                      std::int32_t number);
core::Outcome waiting(Millis limit);
/// A route query of the topic T.
core::Outcome asking(Millis limit);
core::Outcome asking_for_template(Millis limit);
/// The end of a send that made one attempt at each of these brokers.
core::Outcome ended(core::Ending ending, std::int32_t code,
                    const std::vector<std::string>& brokers);
core::Outcome stored(const std::vector<std::string>& brokers);
/// The end of a send without a route, and why the route query failed.
core::Outcome unrouted(std::int32_t code, core::RouteQueryFailure why);
/// The same attempt, wait or end, but with a request for an early refresh of the route.
core::Outcome refreshing(core::Outcome outcome);

}  // namespace sidestep::vectors
