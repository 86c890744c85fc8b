// Each way in which an attempt or a send can end, with each of the three rules. [PR-59]
#include <gtest/gtest.h>

#include "tests/producer/watched_cluster.h"

namespace sidestep::test {
namespace {

/// One broker, and a producer without retries.
struct EachRule : testing::TestWithParam<producer::RuleChoice>, WatchedCluster {
  EachRule()
      : WatchedCluster({.async_timeout = 3s,
                        .retries = 0,
                        .async_retries = 0,
                        .rule = GetParam(),
                        .connect_timeout = 500ms,
                        .name_server_timeout = 20s},
                       1, 1) {}

  SendResult send_with(const Reaction& reaction) {
    broker(0).react([reaction](const protocol::Command&) { return reaction; });
    return send();
  }
  SendResult send_with(IoStep failing, IoFault::Kind kind) {
    sim.environment.run_for(100);  // [PR-114] an earlier connect may have been refused
    faults = [=](IoStep step, std::size_t, const Address& peer) {
      return step == failing && peer.host == "host-a" ? IoFault{kind} : IoFault{};
    };
    return send();
  }
  SendErrorKind error_for(const char* topic) {
    const SendResult result = sim.send({.topic = topic, .body = "x"});
    EXPECT_TRUE(result.attempts.empty());
    return result.error.value().kind;
  }
  SendResult send_during_shutdown() {
    const auto timer =
        sim.environment.after(50, [this] { sim.producer->async_shutdown(0s, [] {}); });
    return send();
  }
  static void expect_failure(const SendResult& result, AttemptOutcome what, SendErrorKind kind) {
    SCOPED_TRACE(producer::text(what));
    EXPECT_EQ(result.attempts.at(0).outcome, what);
    EXPECT_EQ(result.error.value().kind, kind);
    EXPECT_NE(result.error->text, "");
  }
};
INSTANTIATE_TEST_SUITE_P(Of, EachRule,
                         testing::Values(producer::StrictRule{}, producer::ClassicRule{true},
                                         producer::ModernRule{true}));

TEST_P(EachRule, TheBrokerResponds) {
  const SendResult stored = send_with({.status = protocol::ResponseCode::flush_disk_timeout});
  EXPECT_TRUE(stored.ok());
  EXPECT_EQ(stored.status, producer::SendStatus::flush_disk_timeout);
  EXPECT_EQ(stored.attempts.at(0).outcome, AttemptOutcome::response);
  for (const std::int32_t code : {kMessageIllegal, kServiceNotAvailable}) {
    const SendResult refused = send_with(refusal(code));
    expect_failure(refused, AttemptOutcome::broker_error, SendErrorKind::broker_error);
    EXPECT_EQ(refused.error->code, code);
  }
}

TEST_P(EachRule, ConnectingFails) {
  using Kind = IoFault::Kind;
  for (const auto& [step, fault, what] :
       {std::tuple(IoStep::resolve, Kind::not_resolved, AttemptOutcome::name_not_resolved),
        std::tuple(IoStep::connect, Kind::refused, AttemptOutcome::connect_refused),
        std::tuple(IoStep::connect, Kind::silence, AttemptOutcome::connect_timed_out),
        std::tuple(IoStep::connect, Kind::failed, AttemptOutcome::bad_argument)})
    expect_failure(send_with(step, fault), what, SendErrorKind::connect_failed);
}

TEST_P(EachRule, TheConnectionIsLost) {
  const auto lost = SendErrorKind::connection_lost;
  expect_failure(send_with({Reaction::Kind::close}), AttemptOutcome::closed_fresh, lost);
  ASSERT_TRUE(send_with({}).ok());
  expect_failure(send_with({Reaction::Kind::close}), AttemptOutcome::closed_reused, lost);
  const bool is_strict = std::holds_alternative<producer::StrictRule>(GetParam());
  expect_failure(send_with({Reaction::Kind::garbage}),  // [SL-60]
                 is_strict ? AttemptOutcome::undecodable : AttemptOutcome::closed_fresh, lost);
  expect_failure(send_with(IoStep::write, IoFault::Kind::failed), AttemptOutcome::send_failed,
                 lost);
}

TEST_P(EachRule, TheBrokerIsUnresponsive) {
  const SendResult result = send_with({Reaction::Kind::silence});
  expect_failure(result, AttemptOutcome::timed_out, SendErrorKind::no_response);
  EXPECT_EQ(result.time.total, 3s);
  expect_failure(send_during_shutdown(), AttemptOutcome::cancelled, SendErrorKind::cancelled);
}

TEST_P(EachRule, TheBrokerHasNoAddress) {
  expect_failure(sim.send({.topic = "T", .body = "x"}, {.queue = {{"nobody", 0}}}),
                 AttemptOutcome::no_address, SendErrorKind::no_address);
}

TEST_P(EachRule, AOnewayMessageIsWritten) {
  const SendResult result = sim.send_oneway();
  EXPECT_TRUE(result.ok());
  EXPECT_EQ(result.attempts.at(0).outcome, AttemptOutcome::written);
  broker(0).stop();
  sim.environment.run_for(10);
  expect_failure(sim.send_oneway(), AttemptOutcome::connect_refused, SendErrorKind::connect_failed);
}

// [RT-1] Each cause has its own error.
TEST_P(EachRule, Report_504_1415_3179_TheSendHasNoQueue) {
  EXPECT_EQ(error_for("a b"), SendErrorKind::invalid_message);
  EXPECT_EQ(error_for("unknown"), SendErrorKind::no_route);
  sim.publish("empty", 0);
  EXPECT_EQ(error_for("empty"), SendErrorKind::no_route);
  sim.publish("huge", 65537);
  EXPECT_EQ(error_for("huge"), SendErrorKind::bad_route);
  sim.name_server.stop();
  EXPECT_EQ(error_for("T"), SendErrorKind::no_name_server);
}

// [PR-58]
TEST_P(EachRule, Report_4839_7509_TheNameServerIsUnresponsive) {
  sim.name_server.freeze(true);
  const Millis start = sim.environment.now();
  EXPECT_EQ(error_for("T"), SendErrorKind::expired_unsent);
  EXPECT_LE(sim.environment.now() - start, 3000);
  EXPECT_EQ(send_during_shutdown().error.value().kind, SendErrorKind::cancelled);
}

// [RT-2] [RT-3]
TEST_P(EachRule, OnlyAnUnknownTopicUsesTheTemplate) {
  sim.publish("TBW102", 1);
  for (const auto& [topic, queries] : {std::pair("T", 1U), {"T", 1U}, {"new", 3U}, {"new", 3U}}) {
    EXPECT_TRUE(sim.send({.topic = topic, .body = "x"}).ok());
    EXPECT_EQ(sim.name_server.requests(), queries);
  }
}

}  // namespace
}  // namespace sidestep::test
