// Random sequences seldom reach the end of a resend. So core and model are compared on each way in
// which it can end.
#include <gtest/gtest.h>

#include "core/common/codes.h"
#include "proptests/differential.h"
#include "spec/format/words.h"

namespace sidestep::proptests {

// [SL-34]
TEST(Resend, AfterGoAwayKeepsTheHandOverOfAnAsyncSend) {
  core::Begin begin;
  begin.message = {.topic = "T", .body_size = 1};
  begin.mode = core::Mode::async;
  begin.retries = 0;
  begin.queue = core::QueueName{"a", 0};
  const auto observed = [](core::ObservationKind what, std::int32_t code) {
    core::Observe event;
    event.what = what;
    event.code = code;
    return event;
  };
  for (const core::Rule& rule : core::rules()) {
    for (const auto& [what, name] : kWords<core::ObservationKind>) {
      spec::Case c;
      c.events = {begin, observed(core::ObservationKind::handed_off, 0),
                  observed(core::ObservationKind::broker_error, core::kGoAway), observed(what, 0)};
      EXPECT_EQ(first_difference(rule, c), std::nullopt) << rule.name << ", " << name;
    }
  }
}

}  // namespace sidestep::proptests
