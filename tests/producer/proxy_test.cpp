// The remoting port of a proxy, which plays the name server and all brokers. [PR-67]
#include "tests/producer/helpers.h"

namespace sidestep::test {
namespace {

/// The proxy is known by another name than the address in its routes, as behind a load balancer.
struct Proxy : testing::Test {
  Proxy() {
    names.set_route("T", test_cluster::make_route({{"a", proxy.address()}}, 4));
    sim.start({.name_servers = "balancer:8080"});
  }

  SimCluster sim{1};
  test_cluster::NameServer names{sim.environment, {"balancer", 8080}};
  test_cluster::Broker proxy{sim.environment, "a", {"10.0.0.1", 8080}};
};

// [PR-142]
TEST_F(Proxy, Report_8159_ABurstLosesNoResponse) {
  // A real proxy drops responses while 64 KiB of them wait, which are about 250.
  std::map<Millis, int> arrivals;
  proxy.react([&](const protocol::Command&) {
    Reaction reaction{.delay = 20};
    if (++arrivals[sim.environment.now()] > 200) reaction.damage = &std::string::clear;
    return reaction;
  });
  const auto results = sim.stream(10000, 0);
  finish(sim);
  proxy.react({});
  EXPECT_EQ(count_stored(*results), 10000);
  EXPECT_EQ(proxy.count(), 10000U);
}

const Reaction kUnknownType = refusal(kMessageIllegal,
                                      "TopicMessageType validate failed, the expected type is "
                                      "UNSPECIFIED, but actual type is NORMAL");

// [PR-74]
TEST_F(Proxy, AsyncSendsWaitThroughALongRestartOfTheBroker) {
  ASSERT_TRUE(sim.send().ok());
  Results results;
  for (const Reaction& phase : {refusal(kSystemError, "connect to 10.0.0.2:10911 failed"),
                                refusal(kTopicNotExist), kUnknownType}) {
    proxy.react(on_sends(phase));
    sim.producer->async_send(kMessage, append_to(results));
    sim.producer->async_send(kMessage, {.selector = by_key("k")}, append_to(results));
    EXPECT_FALSE(sim.send_sync().may_be_stored);
    sim.environment.run_for(7000);
  }
  proxy.react({});
  finish(sim);
  EXPECT_EQ(count_stored(results), 6);
  EXPECT_EQ(proxy.count(), 7U);
}

// [PR-74]
TEST_F(Proxy, ATopicThatHasNeverWorkedFailsAtOnce) {
  proxy.react(on_sends(kUnknownType));
  const SendResult result = sim.send();
  EXPECT_CONTAINS(error_of(result).text, "the proxy cannot find the topic or its type");
  EXPECT_EQ(result.duration, 0ms);
}

TEST_F(Proxy, AWrongMessageTypeGetsARemedy) {
  const auto text_after = [this](const std::string& types) {
    proxy.react(on_sends(refusal(kMessageIllegal, "TopicMessageType validate failed, " + types)));
    return error_of(sim.send()).text;
  };
  EXPECT_CONTAINS(text_after("the expected type is NORMAL, but actual type is FIFO"),
                  "send without by_key()");
  EXPECT_CONTAINS(text_after("the expected type is FIFO, but actual type is NORMAL"),
                  "send with by_key()");
}

TEST_F(Proxy, ABatchNamesAKeyOnlyIfAllItsMessagesHaveIt) {
  sim.start({.name_servers = "balancer:8080", .linger = 5ms});
  for (const char* second : {"0", "4"}) {  // both keys have the same queue
    for (const char* key : {"0", second}) sim.stream(1, 0, kMessage, {.selector = by_key(key)});
    finish(sim);
  }
  ASSERT_EQ(proxy.stored().size(), 2U);
  EXPECT_EQ(properties_of(proxy.stored()[0]).at("__SHARDINGKEY"), "0");
  EXPECT_FALSE(properties_of(proxy.stored()[1]).contains("__SHARDINGKEY"));
}

}  // namespace
}  // namespace sidestep::test
