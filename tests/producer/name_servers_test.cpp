// Which name servers a query asks, and how long it waits for each.
#include <gtest/gtest.h>

#include "scripted_servers.h"

namespace sidestep::producer::test {
namespace {

const ProducerSettings kThreeNameServers{.namesrv_addr = "ns1:9876;ns2:9876;ns3:9876"};

// [TP-6]
TEST(NameServers, AHungNameServerGetsItsShareAndTheNextOneStays) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  servers->faults["ns1"] = kHangs;
  const Time start = servers->time;
  producer.send(kMessage);
  EXPECT_EQ(servers->time - start, 1500ms);
  EXPECT_EQ(servers->sends[0].deadline, start + 3s);
  producer.refresh_routes();
  EXPECT_EQ(hosts_of(servers->queries), (std::vector<std::string>{"ns1", "ns2", "ns2"}));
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

// [TP-6] The latency includes the lookup and the connect.
TEST(NameServers, MoreHealthyOnesAreNeverWorseThanTwoForAnExistingTopic) {
  for (core::Millis latency = 50; latency < 1500; latency += 50) {
    std::string list = "ns1:9876";
    for (int count = 2; count <= 8; ++count) {
      list += ";ns" + std::to_string(count) + ":9876";
      auto [servers, producer] = Scripted<Modern>({.namesrv_addr = list});
      for (int i = 1; i <= count; ++i)
        servers->faults["ns" + std::to_string(i)] = {.latency = latency};
      const Time start = servers->time;
      EXPECT_NO_THROW(producer.send(kMessage)) << count << " at " << latency << " ms";
      EXPECT_EQ(servers->time - start, latency * 1ms);
    }
  }
}

// [TP-6]
TEST(NameServers, TwoSlowOnesLeaveANewTopicTheTimeForItsTemplate) {
  for (core::Millis latency = 100; latency < 1200; latency += 100) {
    auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
    servers->routes["TBW102"] = route_of({{"a", 8}});
    servers->faults["ns1"] = servers->faults["ns2"] = {.latency = latency};
    EXPECT_NO_THROW(producer.send({"New", "x"})) << latency;
  }
}

// [TP-6] [TP-7]
TEST(NameServers, ThreeSlowOnesCostANewTopicNoSendAfterTheNextRefresh) {
  for (core::Millis latency = 100; latency <= 2800; latency += 100) {
    auto [servers, producer] = Scripted<Modern>(kThreeNameServers);
    servers->routes["TBW102"] = route_of({{"a", 8}});
    for (const char* host : {"ns1", "ns2", "ns3"}) servers->faults[host] = {.latency = latency};
    try {
      producer.send({"New", "x"});
    } catch (const SendError&) {
      EXPECT_GE(latency, 500);
      producer.refresh_routes();
    }
    EXPECT_NO_THROW(producer.send({"New", "x"})) << latency;
  }
}

// [TP-6] [TP-7]
TEST(NameServers, ARefreshOfManyTopicsLeavesASlowOneAndWaitsOnceForAHungOne) {
  for (const auto& [second, duration] : {std::pair(Reply{}, 2s), std::pair(kHangs, 10 * 2s + 3s)}) {
    auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
    for (int i = 0; i < 10; ++i) {
      servers->routes[std::to_string(i)] = servers->routes["T"];
      producer.send({std::to_string(i), "x"});
    }
    servers->faults = {{"ns1", {.latency = 2000}}, {"ns2", second}};
    const Time start = servers->time;
    producer.refresh_routes();
    EXPECT_EQ(servers->time - start, duration);
  }
}

// [TP-6]
TEST(NameServers, ALongerTimeoutGivesEachOneMoreTime) {
  ProducerSettings settings = kThreeNameServers;
  settings.send_msg_timeout = 15s;
  auto [servers, producer] = Scripted<Modern>(settings);
  servers->faults = {{"ns1", kHangs}, {"ns2", kHangs}, {"ns3", {.latency = 3700}}};
  EXPECT_NO_THROW(producer.send(kMessage));
}

// [TP-6]
TEST(NameServers, AfterAQueryWithoutAnAnswerTheNextOneBeginsOneFurther) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  servers->faults = {{"ns1", {.latency = 2400}}, {"ns2", kRefused}};
  EXPECT_EQ(error_of(producer).cause, SendFailure::no_name_server);
  EXPECT_NO_THROW(producer.send(kMessage));
  EXPECT_EQ(hosts_of(servers->queries), (std::vector<std::string>{"ns1", "ns2", "ns2", "ns1"}));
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
TEST(NameServers, AHungOneCostsANewTopicAtMostItsShareAndAnExistingOneNothing) {
  for (const std::string hung : {"ns1", "ns2", "ns3"}) {
    for (const Duration timeout : {3000ms, 1000ms, 10000ms}) {
      SCOPED_TRACE(hung + " and " + std::to_string(timeout / 1ms) + " ms");
      ProducerSettings settings = kThreeNameServers;
      settings.send_msg_timeout = timeout;
      auto [servers, producer] = Scripted<Modern>(settings);
      servers->routes["TBW102"] = route_of({{"a", 8}});
      servers->faults[hung] = kHangs;
      const Time first_start = servers->time;
      EXPECT_NO_THROW(producer.send({"New", "x"}));
      EXPECT_LE(servers->time - first_start, timeout / (hung == "ns1" ? 2 : 3));

      const Time start = servers->time;
      EXPECT_NO_THROW(producer.send(kMessage));
      EXPECT_EQ(servers->time, start);
    }
  }
}

// [TP-6] [TP-7] A send cannot tell the slow one from a hung one, beside which a new topic must
// work.
TEST(NameServers, ATopicThatOnlyAVerySlowOneKnowsIsOnTheTemplateUntilTheNextRefresh) {
  for (const auto& [slow, empty] : {std::pair("ns1", "ns2"), std::pair("ns2", "ns1")}) {
    auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
    servers->faults[slow] = {.latency = 2800};
    servers->other_routes[empty]["TBW102"] = route_of({{"template", 8}});
    EXPECT_EQ(producer.send(kMessage).message_queue.broker_name, "template");
    producer.refresh_routes();
    EXPECT_NE(producer.send(kMessage).message_queue.broker_name, "template");
  }
}

// [TP-6]
TEST(NameServers, AHungOneDelaysTheErrorForAnUnknownTopicOnlyOnce) {
  auto [servers, producer] = Scripted<Modern>(kTwoNameServers);
  servers->faults["ns2"] = kHangs;
  const Time start = servers->time;
  EXPECT_EQ(error_of(producer, {"Mistyped", "x"}).cause, SendFailure::no_route);
  EXPECT_EQ(servers->time - start, 1s);
}

}  // namespace
}  // namespace sidestep::producer::test
