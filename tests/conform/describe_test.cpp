// Every event and outcome of the vectors has a description.
#include "spec/format/describe.h"

#include <gtest/gtest.h>

#include "spec/format/vectors.h"

namespace sidestep::conform {
namespace {

TEST(Describe, EveryEventAndOutcomeOfEveryVector) {
  const std::vector<spec::Case> cases = spec::load_vectors({SPEC_VECTORS});
  EXPECT_GT(cases.size(), 500U);
  for (const spec::Case& c : cases) {
    EXPECT_FALSE(spec::describe(c.settings).empty()) << c.id;
    for (const core::Event& event : c.events) EXPECT_FALSE(spec::describe(event).empty()) << c.id;
    for (const spec::Expectation& e : c.expect)
      for (const core::Outcome& outcome : e.outcomes)
        EXPECT_FALSE(spec::describe(outcome).empty()) << c.id;
  }
}

TEST(Describe, RouteWithoutDataOrFailure) {
  core::SetRoute neither;
  neither.topic = "T";
  EXPECT_EQ(spec::describe(core::Event(neither)),
            "route of topic T has neither data nor a failure");
  neither.for_send = true;
  EXPECT_EQ(spec::describe(core::Event(neither)),
            "the send's route query of topic T has neither data nor a failure");
}

}  // namespace
}  // namespace sidestep::conform
