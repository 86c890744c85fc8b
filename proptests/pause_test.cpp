// Random stories seldom change the route during a pause of a send, so this test does.
#include <gtest/gtest.h>

#include "proptests/findings.h"
#include "proptests/generators/generate.h"

namespace sidestep::proptests {

// [ST-31] [ST-32]
TEST(Pause, CountsAlsoIfARouteQueryFollowsIt) {
  const auto route = [](const std::vector<std::string>& brokers, bool for_send) {
    core::SetRoute event;
    event.topic = "T";
    event.route = route_of(brokers, 1);
    event.for_send = for_send;
    return event;
  };
  core::Begin begin;
  begin.message = {.topic = "T", .body_size = 1};
  begin.retries = 5;
  core::Observe not_available, refused;
  not_available.what = core::ObservationKind::broker_error;
  not_available.code = 14;
  refused.what = core::ObservationKind::connect_refused;
  spec::Case c;
  // The send pauses before it returns to a. Then only b is left, and the route may be stale.
  c.events = {
      route({"a", "b"}, false), begin,         not_available,     refused, route({"b"}, false),
      core::SetClock{100},      core::Timer{}, route({"b"}, true)};
  const Finding finding = finding_of("retry_pauses", *core::find_rule("strict"), c);
  EXPECT_EQ(finding.kind, Finding::holds) << finding.why;
}

}  // namespace sidestep::proptests
