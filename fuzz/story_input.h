// The inputs of the harness `properties`: the stories of the property tests, chosen by a fuzzer's
// bytes.
#pragma once

#include "fuzz/harness.h"
#include "proptests/story.h"

namespace sidestep::fuzz {

/// A fuzzer finds more with many short runs than with a few long ones.
inline constexpr proptests::StoryLimits kShortStory{.events = 32, .brokers = 4, .queues = 16};
/// Enough for property 3, which needs 30 messages after a trouble.
inline constexpr proptests::StoryLimits kLongStory{.events = 400, .brokers = 4, .queues = 16};

/// The first four bytes decide the start, and each further four are one step.
inline proptests::Story story_of(InputReader bytes) {
  const InputRecord start = bytes.next();
  proptests::Story story{start.target, start.x, start.y, start.kind, {}};
  while (!bytes.ended()) {
    const InputRecord step = bytes.next();
    story.steps.push_back(
        {static_cast<proptests::StoryStep::Kind>(step.kind % proptests::StoryStep::kinds),
         step.target, step.x, step.y});
  }
  return story;
}

}  // namespace sidestep::fuzz
