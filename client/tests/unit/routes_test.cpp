// Name servers and the route cache. situations_test.cpp has name servers that fail or disagree.
#include <set>

#include "client/tests/unit/helpers.h"
#include "client/tests/unit/workload.h"

namespace sidestep::test {
namespace {

/// The brokers that store the next few messages, such as "ab".
std::string brokers_used(SimCluster& sim, const std::string& topic = "T") {
  std::set<std::string> names;
  for (int i = 0; i < 8; ++i) {
    const SendResult result = sim.send({topic, "x"});
    names.insert(result.ok() ? result.queue.broker_name : result.error->text);
  }
  std::string all;
  for (const std::string& name : names) all += name;
  return all;
}

client::QueuesResult queues_of(SimCluster& sim, const std::string& topic) {
  std::optional<client::QueuesResult> result;
  sim.producer->async_queues(topic, [&result](error_code code, client::QueuesResult queues) {
    EXPECT_EQ(code.failed(), queues.error.has_value());
    result = std::move(queues);
  });
  sim.environment.run_for(3000);
  return result.value();
}

// [PR-12]
TEST(NameServers, Report_ClientGo173_OneThatHangsCostsAtMost100Ms) {
  SimCluster sim;
  test_cluster::NameServer frozen(sim.environment, {"frozen", 9876});
  frozen.freeze(true);
  sim.start({.name_servers = "frozen:9876;down:9876;names:9876"});
  const SendResult result = sim.send_sync();
  EXPECT_TRUE(result.ok());
  EXPECT_LE(result.duration, 100ms);
}

// [PR-12] A poll that went on waiting would give the send a route from before its refusal.
TEST(NameServers, OneThatHangsDoesNotHideAChangeSoonAfterAPoll) {
  SimCluster sim(2, 1);
  test_cluster::NameServer frozen(sim.environment, {"frozen", 9876});
  frozen.freeze(true);
  sim.name_server.set_route("T", sim.route_on({0}));
  sim.start({.name_servers = "frozen:9876;names:9876"});
  EXPECT_EQ(brokers_used(sim), "a");
  sim.environment.run_for(30250);  // the poll started 250 ms ago
  sim.name_server.set_route("T", sim.route_on({1}));
  sim.broker(0).react(on_sends(refusal(kNoPermission)));
  const SendResult result = sim.send_sync();
  EXPECT_TRUE(result.ok());
  EXPECT_EQ(brokers_tried(result), "a b");
  EXPECT_LE(result.duration, 100ms);
}

// [PR-8] [PR-12]
TEST(NameServers, AQueryIsRepeatedOnANewConnection) {
  for (const Reaction& reaction : {refusal(kGoAway), Reaction{.kind = Reaction::Kind::close}}) {
    SimCluster sim;
    sim.publish("U", 1);
    sim.start();
    sim.warm_up();
    sim.name_server.react([reaction, count = 0](const protocol::Command&) mutable {
      return count++ == 0 ? reaction : Reaction{};
    });
    EXPECT_TRUE(sim.send_sync({"U", "x"}).ok());
  }
}

// [PR-50]
TEST(NameServers, Report_235_AHostMayMoveToOtherAddresses) {
  SimCluster sim;
  test_cluster::NameServer moved(sim.environment, {"moved", 9876});
  moved.set_route("T", sim.route_on({1}));
  sim.environment.set_host("all", {"names"});
  sim.start({.name_servers = "all:9876"});
  EXPECT_EQ(brokers_used(sim), "ab");
  sim.name_server.stop();
  sim.environment.set_host("all", {"down", "moved"});
  sim.environment.run_for(31000);
  EXPECT_EQ(brokers_used(sim), "b");
}

// [PR-59]
TEST(NameServers, Report_278_ErrorsNameTheCauseAndTheServers) {
  SimCluster sim;
  sim.environment.inject(fault_in(IoStep::resolve, {IoFault::Kind::failed}, "typo"));
  sim.name_server.react(always(refusal(kSystemError, "not ready")));
  sim.start({.name_servers = "down:1;typo:2;names:9876"});
  const client::SendError error = error_of(sim.send_sync());
  EXPECT_EQ(error.kind, SendErrorKind::no_name_server);
  for (const char* part : {"down:1: Connection refused", "typo:2: host not found", "not ready"})
    EXPECT_CONTAINS(error.text, part);
}

// [PR-1]
TEST(NameServers, Report_7509_OneThatHangsEndsTheSendAtItsTimeout) {
  SimCluster sim;
  sim.name_server.freeze(true);
  sim.start();
  for (const client::SendOptions& options : {client::SendOptions{.timeout = 500ms},
                                             {.timeout = 500ms, .queue = {{"a", 0}}},
                                             {.timeout = 500ms, .selector = by_key("k")}}) {
    const SendResult result = sim.send(kMessage, options);
    EXPECT_EQ(error_of(result).part, "name_servers");
    EXPECT_NEAR(static_cast<double>(result.duration.count()), 495, 5);
  }
}

// [RT-2] [PR-14]
TEST(Routes, SimultaneousSendsShareOneQuery) {
  SimCluster sim;
  sim.name_server.react(always({.delay = 50}));
  sim.start();
  sim.stream(20, 1, kMessage, {.selector = by_key("k")});
  EXPECT_EQ(sim.burst(100), 100);
  EXPECT_TRUE(sim.send().ok());
  EXPECT_EQ(sim.name_server.requests(), 1U);
}

// [RT-1] [PR-15]
TEST(Routes, Report_286_APollFindsANewBroker) {
  SimCluster sim;
  sim.name_server.set_route("T", sim.route_on({0}));
  sim.start();
  EXPECT_EQ(brokers_used(sim), "a");
  sim.publish("T", 1);
  sim.environment.run_for(29999);
  EXPECT_EQ(brokers_used(sim), "a");
  sim.environment.run_for(1);
  EXPECT_EQ(brokers_used(sim), "ab");
}

// [RT-6]
TEST(Routes, APollThatChangesNothingKeepsTheTurnOfTheQueues) {
  SimCluster sim(1, 100);
  sim.start();
  const std::int32_t first = sim.send().queue.queue_id;
  sim.environment.run_for(31000);
  EXPECT_EQ(sim.send().queue.queue_id, (first + 1) % 100);
}

// [PR-15]
TEST(Routes, Report_1377_LeavesABrokerThatLosesWritePermission) {
  SimCluster sim(2, 1);
  sim.start();
  sim.warm_up();
  RouteData route = sim.route_on({0, 1});
  route.queue_datas->front().perm &= ~kWritable;
  sim.name_server.set_route("T", route);
  sim.broker(0).react(on_sends(refusal(kNoPermission)));
  EXPECT_EQ(brokers_used(sim), "b");
  sim.environment.run_for(1000);
  const std::size_t requests = sim.broker(0).requests();
  EXPECT_EQ(brokers_used(sim), "b");
  EXPECT_EQ(sim.broker(0).requests(), requests);
}

// [PR-15]
TEST(Routes, ManyFailingSendsCauseAtMostTenQueriesASecond) {
  SimCluster sim;
  for (const auto& broker : sim.brokers) broker->react(on_sends(refusal(kSystemError)));
  sim.start();
  sim.stream(1000, 2);
  EXPECT_GT(sim.name_server.requests(), 2U);
  EXPECT_LE(sim.name_server.requests(), 21U);
  sim.producer->async_shutdown(0ms, [] {});
}

// [PR-141]
TEST(Routes, Report_3870_AnUnusedTopicIsNotPolledUntilTheNextSend) {
  for (const bool responds : {true, false}) {
    SimCluster sim;
    sim.start();
    sim.warm_up();
    sim.environment.run_for(301000);
    const std::size_t requests = sim.name_server.requests();
    sim.environment.run_for(3600000);
    EXPECT_EQ(sim.name_server.requests(), requests);
    EXPECT_EQ(sim.name_server.connections() + sim.broker(0).connections(), 0U);
    sim.name_server.set_route("T", sim.route_on({1}));
    sim.name_server.freeze(!responds);
    EXPECT_EQ(sim.send_sync(kMessage, {.selector = [](auto) { return 0U; }}).queue.broker_name,
              responds ? "b" : "a");
  }
}

// [RT-9] [PR-16]
TEST(Routes, Report_ClientCpp222_KeepsAGoodRouteAfterAnyInvalidResponse) {
  using enum Reaction::Kind;
  SimCluster sim;
  sim.name_server.set_route("TBW102", sim.route_on({0}));
  sim.start();
  sim.warm_up();
  for (const Reaction& bad : {refusal(kTopicNotExist),
                              refusal(kSystemError),
                              refusal(kSuccess),
                              Reaction{silence},
                              {close},
                              {garbage},
                              {half}}) {
    sim.name_server.react(always(bad));
    const std::size_t before = sim.name_server.requests();
    sim.environment.run_for(70000);
    EXPECT_GE(sim.name_server.requests(), before + 2) << "the name server is asked again";
    EXPECT_EQ(brokers_used(sim), "ab");
  }
}

// [PR-16]
TEST(Routes, AQueryThatHangsDelaysNoOtherTopic) {
  SimCluster sim;
  sim.name_server.react([](const protocol::Command& request) {
    return request.ext.at("topic") == "Hung" ? kSilence : Reaction{};
  });
  sim.start();
  sim.stream(1, 1, {"Hung", "x"}, {.timeout = 1s});
  EXPECT_EQ(sim.send().duration, 0ms);
}

// [PR-51]
TEST(Routes, AnInvalidRouteFailsOnlyTheSendsToItsTopic) {
  SimCluster sim;
  sim.start();
  int number = 0;
  const auto error_with = [&](const std::string& broker, std::int32_t queues) {
    const std::string topic = "Bad" + std::to_string(++number);
    sim.name_server.set_route(
        topic, test_cluster::make_route({{broker, sim.broker(0).address()}}, queues));
    return error_of(sim.send_sync({topic, "x"})).text;
  };
  EXPECT_CONTAINS(error_with(std::string(256, 'a'), 1), "255");
  EXPECT_CONTAINS(error_with(std::string(3 << 20, 'a'), 1), "4194304");
  EXPECT_CONTAINS(error_with("a", 65537), "too_many_queues: queueDatas[0].writeQueueNums");
  EXPECT_CONTAINS(error_with("", 1), "Bad4");
  EXPECT_TRUE(sim.send().ok());
}

// [PR-66]
TEST(Routes, AMistypedTopicFailsAtOnceAndCausesFewQueries) {
  SimCluster sim;
  sim.start({.name_space = "shop"});
  const auto results = sim.stream(1000, 1, {"Typo", "x"});
  finish(sim);
  for (const SendResult& result : *results) {
    ASSERT_EQ(error_of(result).kind, SendErrorKind::no_route);
    ASSERT_EQ(result.duration, 0ms);
  }
  EXPECT_CONTAINS(error_of(results->at(0)).text, "shop%Typo");
  EXPECT_LE(sim.name_server.requests(), 2 * 4U) << "for the topic, and for the template";
  sim.publish("shop%Typo", 1);
  sim.environment.run_for(250);
  EXPECT_TRUE(sim.send({"Typo", "x"}).ok());
}

// [PR-72]
TEST(Routes, AnUnknownTopicWaitsOnlyForAMinuteAfterAnOutage) {
  SimCluster sim;
  sim.name_server.stop();
  sim.start();
  EXPECT_FALSE(sim.send_sync().ok());
  sim.name_server.start();
  const SendResult waited = sim.send({"Typo", "x"});
  EXPECT_EQ(error_of(waited).kind, SendErrorKind::no_route);
  EXPECT_GT(waited.duration, 29s);
  sim.environment.run_for(31000);
  EXPECT_EQ(sim.send({"Typo", "x"}).duration, 0ms);
}

// [RT-3] [PR-17]
TEST(Routes, Report_2744_ANewTopicUsesTheTemplateUntilItHasARoute) {
  SimCluster sim;
  sim.publish("TBW102", 8);
  sim.start({.default_queue_nums = 3});
  EXPECT_EQ(brokers_used(sim, "New"), "ab");
  EXPECT_EQ(queues_of(sim, "New").queues.size(), 6U);
  EXPECT_EQ(sim.broker(0).stored().at(0).default_queue_nums, 3);
  sim.name_server.set_route("New", sim.route_on({1}));
  sim.environment.run_for(30000);
  EXPECT_EQ(brokers_used(sim, "New"), "b");
  sim.name_server.remove_route("New");  // as after a restart
  sim.environment.run_for(30000);
  EXPECT_EQ(brokers_used(sim, "New"), "b");
}

// [PR-16] [PR-17] Broker b would create the topic, and keep it.
TEST(Routes, ARestartOfItsOnlyBrokerDoesNotChangeATopic) {
  for (const Millis downtime : {7000, 60000}) {
    Workload w;
    w.route({0});
    w.route({0, 1}, core::kTemplateTopic);
    w.sim.start({.linger = 5ms});
    w.after(1000, [&w] {
      w.sim.broker(0).stop();
      w.sim.name_server.remove_route("T");
      w.route({1}, core::kTemplateTopic);
    });
    w.after(1000 + downtime, [&w] {
      w.sim.broker(0).start();
      w.route({0});
    });
    w.stream(downtime + 5000, 100, /*keys=*/2);
    const std::string failures = w.failures();
    if (downtime == 7000) {
      EXPECT_EQ(failures, "");
    }
    EXPECT_TRUE(w.sends.back().result->ok());
    EXPECT_EQ(w.sim.broker(1).count(), 0U) << downtime;
  }
}

/// The topic T is only on a, and is then lost. Broker b creates topics on demand.
struct LostTopic : testing::Test {
  LostTopic() {
    sim.name_server.set_route("T", sim.route_on({0}));
    sim.name_server.set_route(core::kTemplateTopic, sim.route_on({1}));
    sim.start();
    EXPECT_EQ(brokers_used(sim), "a");
    sim.name_server.remove_route("T");
    sim.environment.run_for(2000);
  }

  /// Returns the text of the error.
  std::string expect_failure_until_it_is_created_again() {
    const std::string text = error_of(sim.send_sync()).text;
    EXPECT_CONTAINS(text, "no name server knows topic T");
    EXPECT_CONTAINS(text, "start its brokers or create it again");
    EXPECT_EQ(sim.broker(1).count(), 0U);
    sim.name_server.set_route("T", sim.route_on({1}));
    EXPECT_EQ(brokers_used(sim), "b");
    return text;
  }

  SimCluster sim;
};

// [PR-16] [PR-59]
TEST_F(LostTopic, TheErrorNamesTheRemedyIfItsOnlyMasterIsGone) {
  sim.broker(0).stop();
  const std::string text = expect_failure_until_it_is_created_again();
  EXPECT_CONTAINS(text, "broker a at host-a:10911: Connection refused");
  EXPECT_FALSE(contains(text, "broker_addresses")) << text;
}

// [PR-16] [PR-59]
TEST_F(LostTopic, TheErrorNamesTheRemedyIfItsOnlyMasterHasBecomeASlave) {
  sim.broker(0).react(on_sends(refusal(kServiceNotAvailable)));
  EXPECT_CONTAINS(expect_failure_until_it_is_created_again(), "response code 14");
}

// [PR-16] [PR-59]
TEST_F(LostTopic, TheErrorNamesTheRemedyIfItsMasterWasDrainedBefore) {
  RouteData drained = sim.route_on({0});
  drained.queue_datas->front().perm &= ~kWritable;
  sim.name_server.set_route("T", drained);
  sim.environment.run_for(31000);
  sim.name_server.remove_route("T");
  expect_failure_until_it_is_created_again();
}

// [QL-16] [PR-19]
TEST(Routes, Report_3607_TheQueuesOfAStaticTopicFollowTheirOwner) {
  const MessageQueue logical{"__syslo__global__", 1};
  for (const client::SendOptions& options :
       {client::SendOptions{}, {.queue = logical}, {.selector = by_key("k")}}) {
    SimCluster sim;
    const auto move_to = [&sim](const std::string& owner) {
      RouteData route = sim.route_on({0, 1});
      route.topic_queue_mapping.emplace()[owner] = {owner, "__global__", 1, 2, {{{0, 0}, {1, 1}}}};
      sim.name_server.set_route("T", route);
    };
    move_to("a");
    sim.start();
    EXPECT_EQ(sim.send(kMessage, options).queue.broker_name, logical.broker_name);
    move_to("b");
    sim.broker(0).react(on_sends(refusal(501)));
    EXPECT_TRUE(sim.send_sync(kMessage, options).ok());
    EXPECT_EQ(sim.broker(0).count(), 1U);
    EXPECT_EQ(sim.broker(1).count(), 1U);
  }
}

// [PR-19] [PR-140]
TEST(Routes, SendsOutlastAPauseWhileAStaleNameServerNamesADeadMaster) {
  SimCluster sim(1);
  test_cluster::NameServer stale(sim.environment, {"stale", 9876});
  sim.start({.name_servers = "names:9876;stale:9876"});
  sim.warm_up();
  stale.set_route("T", test_cluster::make_route({{"a", {"dead", 1}}}, 2));
  sim.broker(0).freeze(true);
  const auto results = sim.stream(200, 50);
  sim.broker(0).freeze(false);
  finish(sim);
  EXPECT_EQ(count_stored(*results), 200);
}

// [PR-141]
TEST(Routes, Only64IdleTopicsKeepTheirRoutesAfterAnHour) {
  SimCluster sim;
  sim.publish(core::kTemplateTopic, 1);
  sim.start();
  const auto send_to_each = [&sim] {
    int stored = 0;
    for (int i = 0; i < 70; ++i) stored += sim.send_sync({"T" + std::to_string(i), "x"}).ok();
    return stored;
  };
  EXPECT_EQ(send_to_each(), 70);
  sim.environment.run_for(3602000);
  sim.name_server.stop();
  EXPECT_EQ(send_to_each(), 64);
  sim.name_server.start();
  sim.environment.run_for(2000);
  EXPECT_EQ(send_to_each(), 70);
}

// [PR-143]
TEST(Routes, QueuesReturnsTheQueuesOrTheReason) {
  SimCluster sim(2, 1);
  sim.publish("Closed", 0);
  sim.create();
  EXPECT_EQ(queues_of(sim, "T").error.value().kind, SendErrorKind::not_started);
  sim.producer->start();
  EXPECT_EQ(queues_of(sim, "T").queues, (std::vector<MessageQueue>{{"a", 0}, {"b", 0}}));
  EXPECT_EQ(queues_of(sim, "Typo").error.value().kind, SendErrorKind::no_route);
  EXPECT_EQ(queues_of(sim, "Closed").error.value().kind, SendErrorKind::no_route);
  EXPECT_EQ(queues_of(sim, "a topic").error.value().kind, SendErrorKind::invalid_message);
  sim.name_server.stop();
  EXPECT_EQ(queues_of(sim, "U").error.value().kind, SendErrorKind::no_name_server);
  EXPECT_EQ(queues_of(sim, "T").queues.size(), 2U);
}

// [PR-14]
TEST(Routes, SendsByKeyShareAQueryThatFails) {
  Workload w;
  w.sim.start({.async_retries = 0});
  w.sim.publish("T", 0);
  w.burst(50, with_key(0));
  finish(w.sim);
  EXPECT_LE(w.result(49).duration.count(), 1000);
}

// [PR-141]
TEST(Routes, ASendByKeyUsesTheOldRouteAlthoughAnotherOneWaits) {
  Workload w;
  w.start_warm();
  w.run(340000);
  w.sim.name_server.freeze(true);
  w.send(with_key(0));
  EXPECT_TRUE(w.sim.send_sync(kMessage, {.selector = by_key("1")}).ok());
}

// [PR-141] [PR-151] The first send would wait longer for a fresh route than the second one can.
TEST(Routes, ASendThatWaitsForAFreshRouteHoldsUpNoOther) {
  for (const SendOptions& first : {SendOptions{}, {.queue = {{"a", 0}}}}) {
    for (const Millis gap : {0, 10}) {
      Workload w;
      w.start_warm({.window = 1, .linger = 5ms});
      w.run(340000);
      w.sim.name_server.freeze(true);
      w.send(first);
      w.run(gap);
      w.send({.timeout = 3s, .queue = first.queue});
      EXPECT_EQ(w.failures(), "");
    }
  }
}

// [PR-72]
TEST(Routes, ASendToANamedQueueOutlastsAReadOnlyTopic) {
  Workload w(1);
  w.sim.start();
  w.sim.broker(0).react(on_sends(refusal(kNoPermission)));
  RouteData route = w.sim.route_on({0});
  route.queue_datas->front().perm &= ~kWritable;
  w.sim.name_server.set_route("T", route);
  w.send({.queue = {{"a", 0}}});
  w.run(10000);
  w.sim.broker(0).react({});
  w.route({0});
  EXPECT_EQ(w.failures(), "");
}

// [PR-150] All of them wait for the first route.
TEST(Routes, ABurstByKeyAtAColdStartFailsNothing) {
  Workload w;
  w.sim.start();
  for (std::size_t i = 0; i < 30000; ++i) {
    w.send(with_key(i % 16));
    if (i % 10 == 0) w.run(1);
  }
  EXPECT_EQ(w.failures(), "");
}

// [PR-4]
TEST(NameServers, TheAddressOfANameThatIsGoneIsForgotten) {
  SimCluster sim;
  sim.start();
  EXPECT_TRUE(sim.send_sync().ok());
  sim.environment.inject(fault_in(IoStep::resolve, {IoFault::Kind::failed}, "names"));
  sim.environment.run_for(40000);  // a poll notices it after 30 s
  sim.publish("Other", 1);
  EXPECT_TRUE(sim.send_sync({.topic = "Other", .body = "x"}).ok()) << "it may come back";
  sim.environment.run_for(15000);
  const client::SendError error = error_of(sim.send_sync({.topic = "Third", .body = "x"}));
  EXPECT_CONTAINS(error.text, "names:9876: host not found");
}

// [PR-12] The lookup takes 10 s.
TEST(NameServers, AHungLookupOfTheFirstFailsNoBlockingSend) {
  SimCluster sim;
  sim.environment.inject(fault_in(IoStep::resolve, {IoFault::Kind::silence}, "lost"));
  sim.start({.name_servers = "lost:9876;names:9876"});
  const SendResult result = sim.send_sync();
  EXPECT_TRUE(result.ok());
  EXPECT_EQ(result.duration, 100ms);
}

// [PR-66] A proxy checks the credentials of route queries, too.
TEST(Routes, AnAsyncSendDoesNotWaitForADeniedOrInvalidRoute) {
  for (const SendOptions& options : {SendOptions{}, with_key(0), {.queue = {{"a", 0}}}}) {
    SimCluster sim;
    sim.start();
    sim.name_server.react(always(refusal(kSystemError, "check signature failed.")));
    const SendResult denied = sim.send(kMessage, options);
    EXPECT_CONTAINS(error_of(denied).text, "check the secret key");
    EXPECT_LE(denied.duration, 250ms);
    sim.name_server.react({});
    EXPECT_TRUE(sim.send(kMessage, options).ok()) << "the refusal is not cached";

    sim.publish("Huge", 65537);
    const SendResult invalid = sim.send({"Huge", "x"}, options);
    EXPECT_EQ(error_of(invalid).kind, SendErrorKind::bad_route);
    EXPECT_LE(invalid.duration, 250ms);
  }
}

// [PR-17] [PR-72]
TEST(Routes, AnAsyncSendToANewTopicOutlastsALostQueryForTheTemplate) {
  SimCluster sim;
  sim.publish(core::kTemplateTopic, 1);
  sim.name_server.react([](const protocol::Command& request) {
    return request.ext.at("topic") == core::kTemplateTopic ? kSilence : Reaction{};
  });
  sim.environment.after(5000, [&sim] { sim.name_server.react({}); });
  sim.start();
  EXPECT_TRUE(sim.send({"New", "x"}).ok());
}

}  // namespace
}  // namespace sidestep::test
