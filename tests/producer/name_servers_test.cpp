// Which name servers a query asks, and how long it waits for each.
#include <gtest/gtest.h>

#include "scripted_servers.h"

namespace sidestep::producer::test {
namespace {

const ProducerSettings kThreeNameServers{.namesrv_addr = "ns1:9876;ns2:9876;ns3:9876"};

// [TP-6]
TEST(NameServers, AHungNameServerGetsOneSecondAndTheNextOneStays) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  servers->faults["ns1"] = kHangs;
  const Time start = servers->time;
  producer.send(kMessage);
  EXPECT_EQ(servers->time - start, 1s);
  EXPECT_EQ(servers->sends[0].deadline, start + 3s);
  producer.refresh_routes();
  EXPECT_EQ(hosts_of(servers->queries), (std::vector<std::string>{"ns1", "ns2", "ns2"}));
}

// [TP-6]
TEST(NameServers, TheLimitFollowsTheLatencyOfTheLatestAnswer) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  servers->faults = {{"ns1", kSlow}, {"ns2", kRefused}};
  EXPECT_NO_THROW(producer.send(kMessage));

  servers->routes["U"] = servers->routes["T"];
  servers->faults = {{"ns1", kHangs}};
  const Time start = servers->time;
  EXPECT_NO_THROW(producer.send({"U", "x"}));
  EXPECT_EQ(servers->time - start, 1800ms);
}

// [TP-6]
TEST(NameServers, OneThatIsSlowNowAndThenFailsNoSendWhileTheOtherIsDown) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  for (int i = 0; i < 6; ++i) {
    const std::string topic = "T" + std::to_string(i);
    servers->routes[topic] = servers->routes["T"];
    servers->faults = {{"ns1", kRefused}, {"ns2", i % 2 == 0 ? Reply{} : kSlow}};
    EXPECT_NO_THROW(producer.send({topic, "x"}));
  }
}

// [TP-6]
TEST(NameServers, SlowOnesLeaveANewTopicTheTimeForItsTemplate) {
  for (core::Millis latency = 100; latency < 1000; latency += 100) {
    auto [servers, producer] = Scripted<Modern>(kThreeNameServers);
    servers->routes["TBW102"] = route_of({{"a", 8}});
    for (const char* host : {"ns1", "ns2", "ns3"}) servers->faults[host] = {.latency = latency};
    EXPECT_NO_THROW(producer.send({"New", "x"})) << latency;
  }
}

// [TP-6] The program has started before its name servers.
TEST(NameServers, RefusedConnectsDoNotRaiseTheLimit) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  servers->faults = {{"ns1", kRefused}, {"ns2", kRefused}};
  EXPECT_EQ(error_of(producer).cause, SendFailure::no_name_server);
  servers->faults = {{"ns1", kHangs}};
  EXPECT_NO_THROW(producer.send(kMessage));
}

// [TP-6]
TEST(NameServers, AfterAQueryHasTimedOutAHungOneGetsThreeSecondsUnlessItIsTheLast) {
  ProducerSettings settings = kTwoNameServers;
  settings.send_msg_timeout = 10s;
  auto [servers, producer] = Scripted<Modern>(settings);
  servers->faults = {{"ns1", kHangs}, {"ns2", kRefused}};
  EXPECT_EQ(error_of(producer).cause, SendFailure::no_name_server);

  servers->faults = {{"ns1", kHangs}};
  const Time start = servers->time;
  EXPECT_NO_THROW(producer.send(kMessage));
  EXPECT_EQ(servers->time - start, 3s);
  EXPECT_EQ(servers->queries.back().deadline, start + 10s);
}

// [TP-6] Together, the two need more than the timeout.
TEST(NameServers, ANameServerThatFailsSlowlyDoesNotStarveTheNextOne) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  servers->faults = {{"ns1", {.what = AttemptOutcome::send_failed, .latency = 800}},
                     {"ns2", {.latency = 2400}}};
  EXPECT_EQ(error_of(producer).cause, SendFailure::no_name_server);
  EXPECT_EQ(error_of(producer).cause, SendFailure::no_name_server);
  EXPECT_NO_THROW(producer.send(kMessage));
  EXPECT_EQ(hosts_of(servers->queries),
            (std::vector<std::string>{"ns1", "ns2", "ns1", "ns2", "ns2"}));
}

// [TP-6]
TEST(NameServers, AnUnknownTopicDoesNotRaiseTheLimitOfOneSecond) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  EXPECT_EQ(error_of(producer, {"Mistyped", "x"}).cause, SendFailure::no_route);
  servers->faults["ns1"] = kHangs;
  EXPECT_NO_THROW(producer.send(kMessage));
}

/// Each way in which three name servers can be slow, dead or hung, if at least one is only slow.
std::vector<std::map<std::string, Reply>> slow_name_servers() {
  const std::vector<Reply> replies{kSlow, {.latency = 2999}, kRefused, kHangs};
  const auto is_slow = [](const Reply& reply) { return reply.latency > 0 && reply.latency < 3000; };
  std::vector<std::map<std::string, Reply>> all;
  for (const Reply& first : replies) {
    for (const Reply& second : replies) {
      for (const Reply& third : replies) {
        if (is_slow(first) || is_slow(second) || is_slow(third))
          all.push_back({{"ns1", first}, {"ns2", second}, {"ns3", third}});
      }
    }
  }
  return all;
}

// [TP-6] One query may be lost to the limit of 1 s, and one to each hung name server.
TEST(NameServers, SlowNameServersFailAtMostThreeSendsOfANewProducer) {
  for (const auto& faults : slow_name_servers()) {
    SCOPED_TRACE(testing::PrintToString(faults));
    auto [servers, producer] = Scripted<Modern>(kThreeNameServers);
    servers->faults = faults;
    for (int i = 0; i < 4 && servers->copies.empty(); ++i) {
      try {
        producer.send(kMessage);
      } catch (const SendError& error) {
        EXPECT_EQ(error.cause, SendFailure::no_name_server);
      }
    }
    EXPECT_EQ(servers->copies.size(), 1U);
  }
}

// [TP-6] [TP-7]
TEST(NameServers, SlowNameServersFailAtMostThreeRefreshes) {
  for (const auto& faults : slow_name_servers()) {
    SCOPED_TRACE(testing::PrintToString(faults));
    auto [servers, producer] = Scripted<Modern>(kThreeNameServers);
    producer.send(kMessage);
    servers->faults = faults;
    servers->routes["T"] = route_of({{"new", 1}});
    for (int i = 0; i < 4; ++i) producer.refresh_routes();
    EXPECT_EQ(producer.send(kMessage).message_queue.broker_name, "new");
  }
}

// [TP-6] [TP-15] [SL-18]
TEST(NameServers, WithoutANameServerASendEndsAtItsTimeout) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  servers->faults = {{"ns1", kRefused}, {"ns2", kHangs}};
  const Time start = servers->time;
  const SendError error = error_of(producer);
  EXPECT_EQ(servers->time - start, 3s);
  EXPECT_EQ(error.cause, SendFailure::no_name_server);
  EXPECT_EQ(error.end->outcome, SendOutcome::call_timeout);
  EXPECT_STREQ(error.what(), "name server ns2:9876: scripted");
  EXPECT_FALSE(error.may_be_stored);
  EXPECT_EQ(error_of(producer, kMessage, MessageQueue{"a", 0}).cause, SendFailure::no_name_server);
}

// [TP-6]
TEST(NameServers, AnInvalidResponseCountsAsNone) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  servers->faults["ns1"] = {AttemptOutcome::undecodable};
  producer.send(kMessage);
  servers->routes["Huge"] = route_of({{"a", kMaxQueues + 1}});
  servers->faults["ns2"] = error_code(core::kNoPermission);
  servers->faults.erase("ns1");
  const SendError error = error_of(producer, {"Huge", "x"});
  EXPECT_EQ(error.cause, SendFailure::no_name_server);
  EXPECT_STREQ(error.what(),
               "name server ns1:9876: too_many_queues route: queueDatas[0].writeQueueNums");
}

// [TP-6]
TEST(NameServers, AnEmptyOneNeitherBlocksATopicNorSendsItToTheTemplate) {
  for (const bool knows_template : {false, true}) {
    for (const Reply& reply : {Reply{}, Reply{.latency = 999}}) {
      auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
      auto& routes_of_first = servers->other_routes["ns1"];
      if (knows_template) routes_of_first["TBW102"] = route_of({{"wrong", 8}});
      servers->faults["ns2"] = reply;
      EXPECT_NE(producer.send(kMessage).message_queue.broker_name, "wrong");
      producer.refresh_routes();
      EXPECT_EQ(hosts_of(servers->queries), (std::vector<std::string>{"ns1", "ns2", "ns2"}));
    }
  }
}

// [TP-6] [TP-7]
TEST(NameServers, ARefreshGoesOnAfterAnEmptyOne) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  producer.send(kMessage);
  servers->other_routes["ns1"] = {};
  servers->routes["T"] = route_of({{"new", 1}});
  producer.refresh_routes();
  EXPECT_EQ(producer.send(kMessage).message_queue.broker_name, "new");
}

// [TP-6]
TEST(NameServers, AHungOneCostsNoNewTopicItsFirstSendAndIsWaitedForOnce) {
  for (const char* hung : {"ns1", "ns2", "ns3"}) {
    for (const Duration timeout : {3000ms, 1000ms, 10000ms}) {
      SCOPED_TRACE(std::string(hung) + " and " + std::to_string(timeout / 1ms) + " ms");
      ProducerSettings settings = kThreeNameServers;
      settings.send_msg_timeout = timeout;
      auto [servers, producer] = Scripted<Modern>(settings);
      servers->routes["TBW102"] = route_of({{"a", 8}});
      servers->faults[hung] = kHangs;
      const Time first_start = servers->time;
      EXPECT_NO_THROW(producer.send({"New", "x"}));
      EXPECT_LE(servers->time - first_start, 1s);

      const Time start = servers->time;
      EXPECT_NO_THROW(producer.send(kMessage));
      EXPECT_EQ(servers->time, start);
      EXPECT_NO_THROW(producer.send({"Newer", "x"}));
      EXPECT_EQ(servers->time - start, 100ms);
    }
  }
}

// [TP-6] It has recovered, and then the other one restarts.
TEST(NameServers, OneThatHasHungIsStillAsked) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  servers->faults["ns1"] = kHangs;
  producer.send(kMessage);
  servers->faults["ns1"] = {.latency = 99};
  servers->other_routes["ns2"] = {};
  servers->routes["U"] = servers->routes["T"];
  EXPECT_NO_THROW(producer.send({"U", "x"}));
}

// [TP-6]
TEST(NameServers, AShortTimeoutDoesNotKeepOneHung) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  servers->faults["ns1"] = kHangs;
  producer.send(kMessage);
  servers->faults["ns1"] = {.latency = 150};
  servers->other_routes["ns2"]["TBW102"] = route_of({{"wrong", 8}});
  const Time end = servers->time + 10s;
  for (int i = 0; servers->time < end; ++i) producer.send({"New" + std::to_string(i), "x"});
  servers->routes["U"] = servers->routes["T"];
  EXPECT_NE(producer.send({"U", "x"}).message_queue.broker_name, "wrong");
}

// [TP-6]
TEST(NameServers, ASlowOneAndAnEmptyOneFailNoSend) {
  for (const auto& [slow, empty] : {std::pair("ns1", "ns2"), std::pair("ns2", "ns1")}) {
    auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
    servers->routes["TBW102"] = route_of({{"wrong", 8}});
    servers->faults[slow] = kSlow;
    servers->other_routes[empty] = {};
    EXPECT_NE(producer.send(kMessage).message_queue.broker_name, "wrong");
  }
}

// [TP-6] [TP-7]
TEST(NameServers, ARefreshTakesATopicOffTheTemplateIfOnlyASlowOneKnowsIt) {
  for (const auto& [slow, empty] : {std::pair("ns1", "ns2"), std::pair("ns2", "ns1")}) {
    auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
    servers->faults[slow] = kSlow;
    servers->other_routes[empty]["TBW102"] = route_of({{"wrong", 8}});
    producer.send(kMessage);
    servers->time += 30s;
    producer.refresh_routes();
    EXPECT_NE(producer.send(kMessage).message_queue.broker_name, "wrong");
  }
}

// [TP-6]
TEST(NameServers, AHungOneDelaysTheErrorForAnUnknownTopicOnceIn10Seconds) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  servers->faults["ns1"] = kHangs;
  for (const Duration expected : {3000ms, 100ms, 100ms, 3000ms, 100ms}) {
    if (expected == 3s) servers->time += 10s;
    const Time start = servers->time;
    EXPECT_EQ(error_of(producer, {"Mistyped", "x"}).cause, SendFailure::no_route);
    EXPECT_EQ(servers->time - start, expected);
  }
}

}  // namespace
}  // namespace sidestep::producer::test
