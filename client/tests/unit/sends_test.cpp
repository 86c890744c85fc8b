// Timeouts, retries and results. situations_test.cpp has whole outages.
#include <boost/asio/use_future.hpp>

#include "client/tests/unit/helpers.h"

namespace sidestep::test {
namespace {

// [PR-56]
TEST(Sends, ADeadBrokerIsIsolated) {
  SimCluster sim(2, 1);
  sim.broker(0).stop();
  sim.start();
  for (int i = 0; i < 10; ++i) EXPECT_EQ(sim.send_sync().queue.broker_name, "b");
  EXPECT_LE(sim.attempts(), 11U);
}

// [PR-1]
TEST(Sends, TheTimeoutCoversTheRouteQueryAndAllAttempts) {
  SimCluster sim;
  sim.name_server.react(always({.delay = 300}));
  for (const auto& broker : sim.brokers) broker->freeze(true);
  sim.start();
  const SendResult result = sim.send(kMessage, {.timeout = 700ms});
  EXPECT_EQ(error_of(result).kind, SendErrorKind::no_response);
  EXPECT_EQ(result.attempts.at(0).started, 300ms);
  EXPECT_EQ(result.duration, 700ms);
}

// [PR-1]
TEST(Sends, Report_4839_TimeOnABusyThreadCounts) {
  SimCluster sim;
  sim.start();
  sim.warm_up();
  Results results;
  sim.producer->async_send(kMessage, {.timeout = 500ms}, append_to(results));
  sim.environment.pause(600);
  finish(sim);
  EXPECT_EQ(error_of(results.at(0)).kind, SendErrorKind::expired_unsent);
  EXPECT_TRUE(results.at(0).attempts.empty());
}

// [PR-70]
TEST(Sends, OnlyAsyncSendsHaveALongTimeout) {
  SimCluster sim(1);
  sim.broker(0).freeze(true);
  sim.start();
  EXPECT_EQ(sim.send().duration, 30s);
  EXPECT_EQ(sim.send_sync().duration, 3s);
}

/// Sends two messages to brokers of which one pauses for 5 s. Returns the longer duration.
Millis slowest_during_a_pause(const Message& message, const client::Settings& settings = {}) {
  SimCluster sim(2, 1);
  sim.start(settings);
  sim.warm_up();
  sim.broker(0).react(on_sends({.delay = 5000}));
  const auto results = sim.stream(2, 0, message);
  finish(sim);
  EXPECT_EQ(count_stored(*results), 2);
  return results->back().duration.count();
}

// [PR-70] [PR-113]
TEST(Sends, Report_8974_APauseCausesAHedgeUnlessTheMessageIsTimed) {
  EXPECT_EQ(slowest_during_a_pause(kMessage), 1000);
  EXPECT_EQ(slowest_during_a_pause({.topic = "T", .body = "x", .delay = 1min}), 5000);
}

// [PR-113]
TEST(Sends, AShortAttemptTimeoutDoesNotApplyToATimedMessage) {
  const client::Settings settings{.attempt_timeout = 2s};
  EXPECT_EQ(slowest_during_a_pause(kMessage, settings), 2000);
  EXPECT_EQ(slowest_during_a_pause({.topic = "T", .body = "x", .delay = 1min}, settings), 5000);
}

// [PR-71]
TEST(Sends, OnlyAnAsyncSendWithRetriesWaitsForABusyBroker) {
  for (const std::int32_t retries : {0, 2}) {
    SimCluster sim(1);
    sim.broker(0).react(on_sends(test_cluster::busy(), 20));
    sim.start({.async_retries = retries});
    EXPECT_EQ(error_of(sim.send_sync()).code, kSystemBusy);
    EXPECT_EQ(sim.send().ok(), retries > 0);
  }
}

// [PR-31] [PR-71]
TEST(Sends, AWaitingSendMakesAtMostThreeCopies) {
  SimCluster sim(1);
  sim.broker(0).react([count = 0](const protocol::Command& request) mutable {
    if (!test_cluster::is_send(request)) return Reaction{};
    return ++count % 2 == 0 ? test_cluster::busy() : Reaction{.kind = Reaction::Kind::half};
  });
  sim.start();
  const SendResult result = sim.send();
  EXPECT_EQ(error_of(result).kind, SendErrorKind::connection_lost);
  EXPECT_TRUE(result.may_be_stored);
  EXPECT_EQ(sim.broker(0).count(), 3U);
}

// [PR-31] [PR-59]
TEST(Sends, Report_2240_AnErrorNamesTheBrokerAndWhatItMayHave) {
  struct Case {
    std::optional<Reaction> reaction;  ///< none: the broker is down
    SendErrorKind kind;
    bool may_be_stored;
  };
  for (const Case& given : {Case{{}, SendErrorKind::connect_failed, false},
                            {refusal(kNoPermission), SendErrorKind::broker_error, false},
                            {refusal(kSystemError), SendErrorKind::broker_error, true},
                            {refusal(kSuccess), SendErrorKind::connection_lost, true},
                            {{{Reaction::Kind::close}}, SendErrorKind::connection_lost, true},
                            {{{Reaction::Kind::garbage}}, SendErrorKind::connection_lost, true},
                            {kSilence, SendErrorKind::no_response, true}}) {
    SimCluster sim(1);
    if (given.reaction)
      sim.broker(0).react(on_sends(*given.reaction));
    else
      sim.broker(0).stop();
    sim.start();
    const SendResult result = sim.send_sync();
    SCOPED_TRACE(error_of(result).text);
    EXPECT_EQ(error_of(result).kind, given.kind);
    EXPECT_CONTAINS(error_of(result).text, "broker a at host-a:10911: ");
    EXPECT_EQ(result.may_be_stored, given.may_be_stored);
  }
}

// [PR-59]
TEST(Sends, Report_4337_ALaterErrorDoesNotHideAStoredMessage) {
  SimCluster sim(1);
  sim.broker(0).react([&sim](const protocol::Command&) {
    return sim.broker(0).count() > 0
               ? refusal(kMessageIllegal)
               : Reaction{.status = protocol::ResponseCode{kFlushDiskTimeout}};
  });
  sim.start({.retry_not_ok = true});
  const SendResult result = sim.send_sync();
  EXPECT_TRUE(result.ok());
  EXPECT_EQ(result.status, client::SendStatus::flush_disk_timeout);
  EXPECT_EQ(result.attempts.size(), 2U);
}

// [PR-59]
TEST(Sends, AOnewaySendSucceedsOnlyIfItsRequestIsWritten) {
  SimCluster sim(1);
  sim.broker(0).freeze(true);
  sim.start();
  EXPECT_TRUE(sim.send_oneway().ok());
  sim.environment.inject(fault_in(IoStep::write, {IoFault::Kind::failed}, "host-a"));
  EXPECT_FALSE(sim.send_oneway().ok());
}

// [PR-74]
TEST(Sends, TheRemarkAndTheLatencyDecideWhatARefusalMeans) {
  const auto meaning = [](const std::string& remark, Millis delay = 0) {
    SimCluster sim(1);
    sim.broker(0).react(on_sends(delayed(delay, refusal(kSystemError, remark))));
    sim.start({.retries = 0});
    const SendResult result = sim.send_sync();
    EXPECT_EQ(result.may_be_stored, error_of(result).code == kSystemError) << remark;
    return error_of(result).code;
  };
  EXPECT_EQ(meaning("[PC_SYNCHRONIZED]broker busy, start flow control"), kSystemBusy);
  EXPECT_EQ(meaning("[PC_SYNCHRONIZED]broker busy, start flow control", 2500), kSystemError);
  EXPECT_EQ(meaning("in-sync replicas not enough"), kServiceNotAvailable);
  EXPECT_EQ(meaning("in-sync replicas not enough", 2500), kSystemError);
  for (const char* remark : {"create mapped file failed", "broker unable to service",
                             "connect to 10.0.0.1:10911 failed"})
    EXPECT_EQ(meaning(remark, 2500), kServiceNotAvailable);
  EXPECT_EQ(meaning("timer message is under flow control"), kFlowControl);
  EXPECT_EQ(meaning("message size exceeded"), kMessageIllegal);
  for (const char* remark : {"request queueId[4] is illegal", "[LMQ_CONSUME_QUEUE_NUM_EXCEEDED]",
                             "accurate timer message is not enabled"})
    EXPECT_EQ(meaning(remark), kInvalidParameter);
  EXPECT_EQ(meaning("org.apache.rocketmq.acl.common.AclException: No default permission for T"),
            kNoPermission);
  EXPECT_EQ(meaning("UNKNOWN_ERROR"), kSystemError);
}

// [PR-59] The deadline cuts off the last connect.
TEST(Sends, AConnectThatIsCutOffDoesNotHideTheEarlierRefusals) {
  SimCluster sim(1);
  sim.broker(0).stop();
  sim.environment.after(2000, [&sim] {
    sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::silence}, "host-a"));
  });
  sim.start();
  const SendResult result = sim.send_sync();
  EXPECT_EQ(result.attempts.back().outcome, core::AttemptOutcome::connect_timed_out);
  EXPECT_CONTAINS(error_of(result).text, "refused");
}

// [PR-59] No connect is ever answered, and the master moves during the send.
TEST(Sends, TheErrorOfConnectsThatTimeOutNamesTheLatestAddress) {
  SimCluster sim(1);
  sim.environment.inject([](IoStep step, std::size_t, const Address& peer) {
    const bool is_lost = step == IoStep::connect && peer.host.starts_with("host-");
    return is_lost ? IoFault{IoFault::Kind::silence} : IoFault{};
  });
  sim.environment.after(500, [&sim] {
    sim.name_server.set_route("T", test_cluster::make_route({{"a", {"host-new", 10911}}}, 1));
  });
  sim.start();
  EXPECT_CONTAINS(error_of(sim.send()).text, "host-new:10911");
}

// [PR-59] [PR-63] The first response may have stored the message, so it cannot wait again.
TEST(Sends, ARequestThatIsGivenUpNamesTheCauseOfItsAttempts) {
  SimCluster sim(1, 1);
  sim.broker(0).react(on_sends(refusal(kSystemError), 1));
  sim.start({.linger = 5ms});
  const auto first = sim.stream(1, 50, kMessage, {.selector = by_key("k")});
  sim.broker(0).react(on_sends(refusal(kServiceNotAvailable, "disk full")));
  sim.stream(1, 0, kMessage, {.selector = by_key("k")});
  finish(sim);
  EXPECT_CONTAINS(error_of(first->at(0)).text, "later messages were waiting");
  EXPECT_FALSE(contains(error_of(first->at(0)).text, "cancelled"));
  EXPECT_CONTAINS(error_of(first->at(0)).text, "response code 14: disk full");
}

// [PR-59]
TEST(Sends, AMissingResponseIsNamedTogetherWithTheEarlierCause) {
  SimCluster sim(1);
  sim.broker(0).stop();
  sim.broker(0).freeze(true);
  sim.environment.after(2000, [&sim] { sim.broker(0).start(); });
  sim.start();
  const SendResult result = sim.send_sync();
  EXPECT_EQ(error_of(result).kind, SendErrorKind::no_response);
  EXPECT_CONTAINS(error_of(result).text,
                  "before that, broker a at host-a:10911: Connection refused");
}

// [PR-154]
TEST(Sends, AResultKeepsTheFirstAndTheLatestAttemptsAndEachPossibleCopy) {
  SimCluster sim(1);
  int requests = 0;
  sim.broker(0).react([&requests](const protocol::Command& request) {
    if (!test_cluster::is_send(request) || ++requests == 50) return Reaction{};
    return refusal(requests == 25 ? kSystemError : requests <= 10 ? kFlowControl : kSystemBusy);
  });
  sim.start();
  const SendResult result = sim.send();
  EXPECT_EQ(sim.attempts(), 50U);

  std::vector<std::int32_t> expected(10, kFlowControl);
  expected.push_back(kSystemError);
  expected.insert(expected.end(), 9, kSystemBusy);
  expected.push_back(kSuccess);
  std::vector<std::int32_t> codes;
  for (const client::AttemptRecord& attempt : result.attempts) codes.push_back(attempt.code);
  EXPECT_EQ(codes, expected);
  EXPECT_GT(result.attempts.at(11).started, result.duration - 4s);
}

// [PR-31] [PR-74]
TEST(Sends, ABusyStoreMayHavePartOfABatch) {
  SimCluster sim(1);
  sim.broker(0).react(on_sends(refusal(kSystemBusy, "[PC_SYNCHRONIZED]broker busy")));
  sim.start();
  EXPECT_FALSE(sim.send_sync().may_be_stored);
  EXPECT_TRUE(send_batch(sim, {kMessage, kMessage}).may_be_stored);
}

/// Stores each request, and then calls itself busy, as a DLedger leader may.
test_cluster::React store_and_refuse(std::int32_t code) {
  return on_sends({.kind = Reaction::Kind::serve_and_refuse,
                   .code = code,
                   .remark = "[PC_SYNCHRONIZED]broker busy"});
}

// [PR-71] [PR-74]
TEST(Sends, ABatchThatMayBeStoredMakesAtMostThreeCopies) {
  for (const std::int32_t code : {kSystemError, kSystemBusy}) {
    SimCluster sim(1);
    sim.broker(0).react(store_and_refuse(code));
    sim.start({.linger = 5ms});
    const auto results = sim.stream(2, 0);
    finish(sim);
    EXPECT_TRUE(results->at(0).may_be_stored);
    EXPECT_EQ(error_of(results->at(0)).code, kSystemError);
    EXPECT_EQ(sim.broker(0).stored().size(), 3U);
  }
}

// [PR-25] [PR-74]
TEST(Sends, ABatchThatMayBeStoredDoesNotFollowItsKey) {
  for (const std::int32_t code : {kSystemError, kSystemBusy}) {
    SimCluster sim(2, 1);
    sim.name_server.set_route("T", sim.route_on({0}));
    sim.broker(0).react(store_and_refuse(code));
    sim.broker(0).freeze(true);
    sim.start({.poll = 100ms});
    sim.producer->async_send_batch({kMessage, kMessage}, {.selector = by_key("k")}, kIgnoreResult);
    sim.environment.run_for(10);
    sim.name_server.set_route("T", sim.route_on({1}));
    sim.environment.run_for(300);
    sim.broker(0).freeze(false);
    finish(sim);
    EXPECT_GT(sim.broker(0).count(), 0U);
    EXPECT_EQ(sim.broker(1).count(), 0U) << code;
  }
}

// [PR-68]
TEST(Sends, AFailedSendReturnsItsMessageForAResendWithTheSameId) {
  for (const auto linger : {0ms, 5ms}) {
    SimCluster sim(1);
    sim.broker(0).react(on_sends(refusal(kMessageIllegal), 1));
    sim.start({.linger = linger});
    const SendResult failed = sim.send({.topic = "T", .body = "again", .tags = "red"});
    const Message& back = failed.messages.at(0);
    EXPECT_EQ(back.body + back.tags + back.id, "againred" + failed.message_id);
    const SendResult resent = sim.send(back);
    EXPECT_TRUE(resent.ok() && resent.messages.empty());
    EXPECT_EQ(properties_of(sim.broker(0).stored().at(0)).at("UNIQ_KEY"), failed.message_id);
  }
}

// [PR-117]
TEST(Sends, AFutureThrowsOnlyIfItsSendHasFailed) {
  SimCluster sim;
  sim.start();
  auto stored = sim.producer->async_send(kMessage, boost::asio::use_future);
  auto failed = sim.producer->async_send({.topic = "Typo", .body = "x"}, boost::asio::use_future);
  finish(sim);
  EXPECT_TRUE(stored.get().ok());
  try {
    failed.get();
    ADD_FAILURE() << "no exception";
  } catch (const boost::system::system_error& error) {
    EXPECT_EQ(error.code(), SendErrorKind::no_route);
    EXPECT_EQ(std::error_code(error.code()), SendErrorKind::no_route);
    EXPECT_CONTAINS(error.code().message(), "no_route");
  }
}

/// Makes all kinds of sends while the network step with this number has a fault. Returns the number
/// of steps.
std::size_t converse(std::size_t faulty_step, IoFault fault) {
  SimCluster sim(2, 1);
  sim.publish("TBW102", 1);
  sim.environment.set_latency(1);
  sim.environment.inject([=](IoStep, std::size_t number, const Address&) {
    return number == faulty_step ? fault : IoFault{};
  });
  sim.start();
  const Results results{sim.send({"T", "0"}),
                        sim.send({"T", "1"}, {.queue = {{"b", 0}}}),
                        sim.send({"T", "2"}, {.selector = by_key("k")}),
                        sim.send_sync({"New", "3"}),
                        sim.send_sync({"T", "4"}),
                        send_batch(sim, {{"T", "5"}})};
  const std::size_t steps = sim.environment.steps();
  sim.environment.run_for(20000);
  for (std::size_t i = 0; i < results.size(); ++i) {
    const auto copies = std::ranges::count(bodies_at(sim.broker(0)), std::to_string(i)) +
                        std::ranges::count(bodies_at(sim.broker(1)), std::to_string(i));
    EXPECT_TRUE(results[i].ok() || i >= 3) << "async send " << i << ": " << results[i].error->text;
    EXPECT_TRUE(results[i].may_be_stored || results[i].ok() == (copies > 0)) << "send " << i;
  }
  EXPECT_EQ(sim.burst(4), 4);
  return steps;
}

// [PR-23] [PR-31]
TEST(Sends, NoSingleFaultOfTheNetworkFailsAnAsyncSend) {
  using enum IoFault::Kind;
  const std::size_t steps = converse(0, {});
  ASSERT_GT(steps, 20U);
  for (std::size_t step = 0; step < steps; ++step) {
    for (const IoFault fault :
         {IoFault{failed}, {half}, {garbage}, {silence}, {late, 600}, {late, 4000}}) {
      SCOPED_TRACE(testing::Message() << "step " << step << ", fault "
                                      << static_cast<int>(fault.kind) << " " << fault.delay);
      converse(step, fault);
    }
  }
}

}  // namespace
}  // namespace sidestep::test
