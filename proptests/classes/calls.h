// Random calls of the public classes of all three rules, with changing routes and bad arguments.
// The property tests and the fuzzer share them. Each function throws at the first wrong result.
#pragma once

#include <cstdint>
#include <functional>

#include "proptests/narrator.h"
#include "proptests/story.h"
#include "support/random.h"

namespace sidestep::proptests {

/// A fault that is planted between the comparison and the classes.
enum class ClassFault : std::uint8_t {
  none,
  keeps_old_route,        ///< a topic ignores each route after its first
  acts_before_it_throws,  ///< a call with a bad argument changes the state
};

/// Makes one call of <sidestep/fault_strategy.h> for each time that `has_next_call` says yes.
void compare_classic_with_model(support::Random& random, const std::function<bool()>& has_next_call,
                                Narrator& narrator, ClassFault fault = ClassFault::none);
void compare_modern_with_model(support::Random& random, const std::function<bool()>& has_next_call,
                               Narrator& narrator, ClassFault fault = ClassFault::none);

/// Plays the story on <sidestep/strict.h>. `random` chooses the bad calls between the events.
void compare_strict_with_executor(const Story& story, StoryLimits limits, support::Random& random,
                                  Narrator& narrator, ClassFault fault = ClassFault::none);

}  // namespace sidestep::proptests
