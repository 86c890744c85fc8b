// The public headers in a program without exceptions, and with the macros of <windows.h>.
#include <gtest/gtest.h>

// Not every standard library tolerates these macros, so its headers come first.
#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <ostream>
#include <random>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#define min(a, b) (((a) < (b)) ? (a) : (b))
#define max(a, b) (((a) > (b)) ? (a) : (b))

#include "sidestep/publish_info.h"
#include "sidestep/send.h"
#include "sidestep/strict.h"
#include "sidestep/validation.h"

namespace sidestep {
namespace {

TEST(WithoutExceptionsDeathTest, ABadArgumentPrintsItsMessageAndAborts) {
  MQFaultStrategy<Modern> strategy;
  EXPECT_DEATH(TopicPublishInfo(strategy, {{"a", -1}}), "sidestep: route..a..: is out of range");
  EXPECT_DEATH(strict::Strategy().cursor("T"), "sidestep: topic: is unknown");
}

}  // namespace
}  // namespace sidestep
