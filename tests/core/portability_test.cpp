// The public headers in a program without exceptions.
#include <gtest/gtest.h>

#include "fault_strategy.h"
#include "publish_info.h"
#include "strict.h"
#include "validation.h"

namespace sidestep {
namespace {

TEST(WithoutExceptionsDeathTest, ABadArgumentPrintsItsMessageAndAborts) {
  MQFaultStrategy<Modern> strategy;
  EXPECT_DEATH(TopicPublishInfo(strategy, {{"a", -1}}), "sidestep: route..a..: is out of range");
  EXPECT_DEATH(strict::Strategy().cursor("T"), "sidestep: topic: is unknown");
}

}  // namespace
}  // namespace sidestep
