// What users of the pure functions of classic and modern see, but users of the public classes do
// not.
#include <gtest/gtest.h>

#include <concepts>

#include "sidestep/core/classic_send.h"
#include "sidestep/core/modern_send.h"

namespace sidestep::core {
namespace {

template <class... T>
constexpr bool kAreRegular = (std::regular<T> && ...);
static_assert(kAreRegular<classic::Config, classic::FaultTable, classic::TopicPublishInfo,
                          classic::Selection, classic::Send>);
static_assert(kAreRegular<modern::Config, modern::FaultTable, modern::TopicPublishInfo,
                          modern::Selection, modern::Send>);

// [SL-20]
TEST(JavaValues, ClassicChangesNothingAfterTheLastAttempt) {
  const classic::FaultTable table(1);
  const classic::TopicPublishInfo topic{{{.broker = 0}}, {1}};
  const classic::Send send{.progress = {.times = 3}};
  EXPECT_TRUE(next_attempt({}, send, table, topic, 0) == std::tuple(send, table, topic));
}

// [SL-20]
TEST(JavaValues, ModernBeginsNoAttemptAfterTheLastOne) {
  const modern::FaultTable table(1);
  const modern::TopicPublishInfo topic{{{.broker = 0}}};
  const modern::Send third = next_attempt({}, {.progress = {.times = 2}}, table, topic, {});
  EXPECT_TRUE(has_attempt(third));
  const modern::Send ended = next_attempt({}, third, table, topic, {});
  EXPECT_FALSE(has_attempt(ended));
  EXPECT_EQ(ended.send_which_queue.value, third.send_which_queue.value);
}

// [SL-23] Only a negative limit means that there is none.
TEST(JavaValues, ModernKeepsALimitOf0PerRequest) {
  const modern::FaultTable table(1);
  const modern::TopicPublishInfo topic{{{.broker = 0}}};
  const modern::Send send{.send_msg_max_timeout_per_request = 0};
  EXPECT_EQ(next_attempt({}, send, table, topic, {}).progress.attempt_timeout, 0);
}

}  // namespace
}  // namespace sidestep::core
