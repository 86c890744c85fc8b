// Random events for the property tests and the fuzzer, with values that no client sends.
#pragma once

#include <cstddef>

#include "core/rule.h"
#include "proptests/generators/generate_events.h"
#include "spec/format/json_form.h"
#include "support/random.h"

namespace sidestep::proptests {

/// The settings of random_settings(), or unusual ones.
core::Settings edge_case_settings(support::Random& random, const core::Rule& rule);

/// The events of EventSource, except that some carry values that no client sends.
/// Some of them are ill-formed.
class EdgeCaseEvents {
 public:
  EdgeCaseEvents(support::Random& random, const core::Rule& rule, const core::Settings& settings);
  core::Event draw();
  /// Executes an event, so that the next ones suit its outcome.
  core::Outcome step(const core::Event& event) { return source_.step(event); }

 private:
  support::Random& random_;
  EventSource source_;
};

/// A case with `length` such events.
spec::Case edge_case(support::Random& random, const core::Rule& rule, std::size_t length);

}  // namespace sidestep::proptests
