// Turns the bytes of a fuzzer into events: those of the harness `model`, and the stories of the
// harness `properties`. The harnesses and `sidestep conform` read a corpus in the same way.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/rule.h"
#include "proptests/generators/byte_random.h"
#include "proptests/generators/edge_cases.h"
#include "proptests/generators/input_reader.h"
#include "proptests/story.h"
#include "support/random.h"

namespace sidestep::proptests {

/// `strict` or, as often, a Java release.
inline const core::Rule& any_rule(support::Random& random) {
  const auto all = core::rules();
  return random.percent(50) ? all.back() : all[random.below(all.size())];
}

/// The first four bytes decide the rule and the settings.
struct ModelInput {
  InputReader bytes;
  const core::Rule* other_rule = nullptr;  ///< instead of the rule of the first four bytes
  ByteRandom random{bytes.next()};
  const core::Rule& own_rule = any_rule(random);
  const core::Rule& rule = other_rule != nullptr ? *other_rule : own_rule;
  core::Settings settings = edge_case_settings(random, rule);
  EdgeCaseEvents core{random, rule, settings};  ///< executes the events, too

  core::Event next() {
    random.read(bytes.next());
    return core.draw();
  }

  /// Executes all events, and returns them as a case that ends with a look at the state.
  spec::Case play() {
    spec::Case c;
    c.settings = settings;
    while (!bytes.ended()) core.step(c.events.emplace_back(next()));
    c.events.emplace_back(core::Inspect{});
    return c;
  }
};

/// The first four bytes decide the start, and each further four are one step.
inline Story story_of(InputReader bytes) {
  const InputRecord start = bytes.next();
  Story story{start.target, start.x, start.y, start.kind, {}};
  while (!bytes.ended()) {
    const InputRecord step = bytes.next();
    // Only sends show a bug, so the highest quarter of the values are sends, too.
    const auto kind = step.kind >= 192 ? StoryStep::send
                                       : static_cast<StoryStep::Kind>(step.kind % StoryStep::kinds);
    story.steps.push_back({kind, step.target, step.x, step.y});
  }
  return story;
}

/// A fuzzer finds more with many short runs than with a few long ones. So only one story in four
/// is long: property 3 needs 30 messages after a trouble, and a narrow counter needs hundreds.
inline StoryLimits fuzzed_limits(const Story& story) {
  return {.events = story.queues >= 192 ? 2000U : 64U, .queues = 68};
}

}  // namespace sidestep::proptests
