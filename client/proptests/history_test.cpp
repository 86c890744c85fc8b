// Random settings, calls and faults keep the promises in history/promises.cpp.
#include "client/proptests/history/history.h"
#include "client/proptests/history/promises.h"
#include "proptests/generators.h"

namespace sidestep::proptests::history {
namespace {

/// RapidCheck picks each number, and lowers it while it shrinks a failure.
class ShrinkingRandom final : public support::Random {
 public:
  std::uint64_t below(std::uint64_t n) override {
    return *proptests::between<std::uint64_t>(0, n - 1);
  }
};

template <class T>
rc::Gen<T> generated_by(T (*generate)(support::Random&)) {
  return rc::gen::exec([generate] {
    ShrinkingRandom random;
    return generate(random);
  });
}

rc::Gen<Scenario> any_scenario() {
  constexpr int kMaxSteps = 60;
  return rc::gen::build<Scenario>(
      rc::gen::set(&Scenario::steps, list_of(generated_by(random_step), kMaxSteps)),
      rc::gen::set(&Scenario::setup, generated_by(random_setup)));
}

RC_GTEST_PROP(Histories, keep_the_promises, ()) {
  const Scenario scenario = *any_scenario().as("scenario");
  if (const auto broken = find_broken_promise(scenario)) RC_FAIL(*broken);
}

// [PR-153] A response is lost, and the sends behind it expire. Only then does the broker stop, so
// the first send ends with another error, or succeeds after the restart.
TEST(Histories, a_later_fault_does_not_hide_a_lost_response) {
  for (const bool has_proxy : {false, true}) {
    for (const Millis downtime : {100, 5000}) {
      const Scenario scenario{
          .setup = {.linger = 5, .has_proxy = has_proxy, .background = {.target = Target::key_0}},
          .steps = {{.action = SetFault{.fault = Fault::flaky, .lasts = 3500}, .wait = 29000},
                    {.action = SetFault{.fault = Fault::stopped, .lasts = downtime}}}};
      EXPECT_EQ(find_broken_promise(scenario), std::nullopt) << scenario;
    }
  }
}

// [PR-151] The topic is idle, so its sends wait for a fresh route while the name servers hang.
TEST(Histories, a_short_timeout_does_not_wait_for_the_route_query_of_a_long_one) {
  const Scenario scenario{
      .setup = {.linger = 5, .window = 8, .background = {.topic = Topic::c}},
      .steps = {{.action = SetFault{.servers = Servers::name_servers, .fault = Fault::frozen}},
                {.action = SetFault{}, .wait = 340000},
                {.action = Send{.topic = Topic::c, .timeout = 3000}, .wait = 1000}}};
  EXPECT_EQ(find_broken_promise(scenario), std::nullopt);
}

// [PR-63] Each name server offers another broker, and both refuse, so the key moves at each query.
TEST(Histories, a_key_that_moves_back_and_forth_backs_off) {
  const Scenario scenario{
      .setup = {.linger = 5},
      .steps = {{.action = SetFault{.fault = Fault::busy}},
                {.action = SetRoute{.route = Route::without_b}},
                {.action = Send{.target = Target::key_0}},
                {.action = SetRoute{.route = Route::a_drained, .first_name_server_is_stale = true},
                 .wait = 1000},
                {.action = SetFault{.fault = Fault::no_permission}}}};
  EXPECT_EQ(find_broken_promise(scenario), std::nullopt);
}

// [PR-55] Random scenarios rarely have a small window, sends that cannot hedge, and a burst to hung
// brokers together.
TEST(Histories, a_burst_without_retries_gets_past_hung_brokers) {
  const Scenario scenario{.setup = {.window = 8, .retries = 0},
                          .steps = {{.action = SetFault{.fault = Fault::frozen}},
                                    {.action = Send{.topic = Topic::abc, .count = 140}}}};
  EXPECT_EQ(find_broken_promise(scenario), std::nullopt);
}

// [PR-25] [PR-74] Broker a stores the batch, calls itself busy, and leaves the route.
TEST(Histories, a_key_stays_with_a_batch_that_may_be_stored) {
  const Scenario scenario{
      .setup = {},
      .steps = {{.action = SetFault{.servers = Servers::a,
                                    .fault = Fault::responding,
                                    .lasts = 3500,
                                    .leaves_route = true,
                                    .response = Response::synchronized_as_busy}},
                {.action = Send{.mode = Mode::batch, .target = Target::key_0}}}};
  EXPECT_EQ(find_broken_promise(scenario), std::nullopt);
}

/// Sends that queue up, until each is cancelled 2 ms into a round trip of 10 ms.
Send cancelled_backlog(int count) {
  return {.target = Target::key_0,
          .content = Content::timed,
          .count = count,
          .gap = 2,
          .cancel_after = 500};
}

// [ST-4] The rule cannot tell this broker from a hung one.
TEST(Histories, cancelling_every_request_may_isolate_a_healthy_broker) {
  const Scenario scenario{
      .setup = {.linger = 5, .latency = 5},
      .steps = {{.action = Send{.count = 10, .gap = 2}}, {.action = cancelled_backlog(140)}}};
  EXPECT_TRUE(run(scenario).isolated.contains("a"));
  EXPECT_EQ(find_broken_promise(scenario), std::nullopt);
}

// [ST-4] The cancelled waits stay below the tolerance, but they add to the broker's latency, and
// the other brokers are untried.
TEST(Histories, cancelled_waits_add_to_the_latency_of_the_broker) {
  const Scenario scenario{
      .setup = {.linger = 5, .latency = 5, .is_cold = true},
      .steps = {{.action = Flush{}, .wait = 370}, {.action = cancelled_backlog(66)}}};
  EXPECT_TRUE(run(scenario).isolated.contains("a"));
  EXPECT_EQ(find_broken_promise(scenario), std::nullopt);
}

}  // namespace
}  // namespace sidestep::proptests::history
