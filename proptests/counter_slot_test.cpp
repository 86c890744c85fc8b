// Only traces have Begin::counter_slot, so random sequences leave it out. Core and model are
// compared on it here.
#include <gtest/gtest.h>

#include "proptests/differential.h"

namespace sidestep::proptests {

TEST(CounterSlot, CoreAndModelAgreeOnSendsThatShareACounter) {
  core::SetRoute route;
  route.topic = "T";
  route.route = {"a:2;b:2", std::vector<core::QueueData>{}, std::vector<core::BrokerData>{},
                 std::nullopt};
  for (const core::Rule& rule : core::rules()) {
    spec::Case c;
    c.events = {route};
    for (const core::Mode mode : {core::Mode::sync, core::Mode::async}) {
      core::Begin begin;
      core::Observe failure;
      begin.slot = failure.slot = mode == core::Mode::sync ? 1 : 2;
      begin.message = {.topic = "T", .body_size = 1};
      begin.mode = mode;
      begin.counter_slot = 0;
      failure.what = core::ObservationKind::send_failed;
      c.events.insert(c.events.end(), {begin, failure});
    }
    EXPECT_EQ(first_difference(rule, c), std::nullopt) << rule.name;
  }
}

}  // namespace sidestep::proptests
