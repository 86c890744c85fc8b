// Random cases for the property tests and the fuzzer.
#pragma once

#include <cstddef>

#include "check/json/json_form.h"
#include "check/random/generate_events.h"
#include "check/random/random.h"
#include "core/revision.h"

namespace sidestep::proptests {

/// Settings as `sidestep diff` generates them, or unusual ones.
core::Settings edge_case_settings(check::Random& random, const core::Revision& revision);

/// Events as `sidestep diff` generates them, except that some carry values that no client sends. Some of them are ill-formed.
class EdgeCaseEvents {
 public:
  EdgeCaseEvents(check::Random& random, const core::Revision& revision, const core::Settings& settings);
  core::Event draw();
  /// Executes an event, so that the next ones suit its outcome.
  core::Outcome step(const core::Event& event) { return source_.step(event); }

 private:
  check::Random& random_;
  check::EventSource source_;
};

/// A case with `length` such events.
check::Case edge_case(check::Random& random, const core::Revision& revision, std::size_t length);

}  // namespace sidestep::proptests
