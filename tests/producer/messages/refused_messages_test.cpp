// Messages that brokers would store but never deliver, or that harm a broker, are refused. Delays
// and keys have members of their own.
#include <gtest/gtest.h>

#include "test_cluster/request_reader.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

using producer::Message;
using producer::SendError;

struct StartedProducer {
  SimCluster sim;

  StartedProducer() { sim.start(); }
  SendError error(Message message, producer::SendOptions options = {}) {
    return sim.send(std::move(message), std::move(options)).error.value_or(SendError{});
  }
  SendError batch_error(std::vector<Message> messages) {
    SendError error;
    sim.producer->async_send_batch(
        std::move(messages), {},
        [&error](error_code, const SendResult& r) { error = r.error.value_or(SendError{}); });
    sim.environment.run_for(1000);
    return error;
  }
  /// The properties of the only stored message.
  protocol::Properties stored() {
    for (const auto& broker : sim.brokers) {
      if (!broker->stored().empty())
        return *test_cluster::read_properties(broker->stored().back().properties);
    }
    return {};
  }
};

// [PR-44]
TEST(Refused, PropertiesThatRocketMqItselfUses) {
  StartedProducer fixture;
  for (const std::string name :
       {"TRAN_MSG", "REAL_TOPIC", "PGROUP", "INNER_NUM", "1ST_POP_TIME", "__RMQ.TRANSIENT.X"}) {
    const SendError error = fixture.error({.topic = "T", .body = "x", .properties = {{name, "1"}}});
    EXPECT_EQ(error.part, "properties." + name);
    EXPECT_EQ(error.text,
              error.part +
                  ": reserved for RocketMQ itself; if you copy a message, leave this property out");
  }
  EXPECT_EQ(fixture.error({.topic = "T", .body = "x", .properties = {{"DELAY", "1"}}}).text,
            "properties.DELAY: reserved: set Message::delay_level instead");
  EXPECT_EQ(fixture.error({.topic = "T", .body = "x", .properties = {{"UNIQ_KEY", "1"}}}).text,
            "properties.UNIQ_KEY: reserved: set Message::id instead");
  EXPECT_EQ(fixture.sim.name_server.requests(), 0U);
  EXPECT_TRUE(fixture.sim.send({.topic = "T", .body = "x", .properties = {{"TRAN", "1"}}}).ok());
}

// [PR-68]
TEST(Refused, AMalformedMessageId) {
  for (const std::string& id : {std::string(31, 'A'), std::string(32, '\2')})
    EXPECT_EQ(StartedProducer().error({.topic = "T", .body = "x", .id = id}).part, "id");
}

// [PR-44]
TEST(Refused, OnlyOneDelayCanBeSet) {
  EXPECT_EQ(
      StartedProducer().error({.topic = "T", .body = "x", .delay_level = 1, .delay = 1ms}).part,
      "delay");
  EXPECT_EQ(StartedProducer()
                .error({.topic = "T",
                        .body = "x",
                        .delay = 1ms,
                        .deliver_at = std::chrono::system_clock::time_point(1ms)})
                .part,
            "delay");
  EXPECT_EQ(StartedProducer()
                .error({.topic = "T",
                        .body = "x",
                        .deliver_at = std::chrono::system_clock::time_point(-1ms)})
                .part,
            "deliver_at");
  StartedProducer in_a_while, at_a_time;
  const SendResult result = in_a_while.sim.send({.topic = "T", .body = "x", .delay = 5s});
  EXPECT_EQ(in_a_while.stored().at("TIMER_DELAY_MS"), "5000");
  EXPECT_EQ(result.recall_handle, "recall " + result.message_id);
  EXPECT_TRUE(at_a_time.sim
                  .send({.topic = "T",
                         .body = "x",
                         .deliver_at = std::chrono::system_clock::time_point(1700000000000ms)})
                  .ok());
  EXPECT_EQ(at_a_time.stored().at("TIMER_DELIVER_MS"), "1700000000000");
}

// [PR-44]
TEST(Refused, ASecondShardingKey) {
  StartedProducer fixture;
  const protocol::Properties own = {{"__SHARDINGKEY", "other"}};
  EXPECT_EQ(fixture
                .error({.topic = "T", .body = "x", .properties = own},
                       {.selector = producer::by_key("k")})
                .part,
            "properties.__SHARDINGKEY");
  EXPECT_TRUE(
      fixture.sim.send({.topic = "T", .body = "x"}, {.selector = producer::by_key("k")}).ok());
  EXPECT_EQ(fixture.stored().at("__SHARDINGKEY"), "k");
}

// [PR-45]
TEST(Refused, MessagesToTheTimerOfTheBroker) {
  StartedProducer fixture;
  for (const char* topic : {"rmq_sys_wheel_timer", "rmq_sys_TRACE_DATA"})
    fixture.sim.publish(topic, 1);
  EXPECT_EQ(fixture.error({.topic = "rmq_sys_wheel_timer", .body = "x"}).part, "topic");
  EXPECT_EQ(fixture.batch_error({{.topic = "rmq_sys_wheel_timer", .body = "x"}}).part,
            "messages[0].topic");
  EXPECT_TRUE(fixture.sim.send({.topic = "rmq_sys_TRACE_DATA", .body = "x"}).ok());
}

// [PR-46]
TEST(Refused, MoreThan32767BytesOfProperties) {
  StartedProducer fixture;
  ASSERT_TRUE(fixture.sim.send({.topic = "T", .body = "x", .properties = {{"p", "v"}}}).ok());
  const std::size_t rest = protocol::write_properties(fixture.stored())->size() - 1;
  EXPECT_TRUE(
      fixture.sim
          .send({.topic = "T", .body = "x", .properties = {{"p", std::string(32767 - rest, 'v')}}})
          .ok());
  const SendError error = fixture.error(
      {.topic = "T", .body = "x", .properties = {{"p", std::string(32768 - rest, 'v')}}});
  EXPECT_EQ(error.part, "properties");
  EXPECT_EQ(
      error.text,
      "properties: take 32768 bytes with names, keys and tags, but brokers accept at most 32767");
}

// [PR-46]
TEST(Refused, WhatNoSubscriptionMatchesAndNoBatchMayContain) {
  StartedProducer fixture;
  for (const char* tags : {"a||b", " a", "a ", " ", "*", "a|", "|a"})
    EXPECT_EQ(fixture.error({.topic = "T", .body = "x", .tags = tags}).part, "tags") << tags;
  EXPECT_TRUE(fixture.sim.send({.topic = "T", .body = "x", .tags = "a|b"}).ok());
  EXPECT_EQ(fixture.batch_error({{.topic = "%RETRY%g", .body = "x"}}).part, "messages[0].topic");
  EXPECT_EQ(fixture.batch_error({{.topic = "T", .body = "x", .delay = 1ms}}).part,
            "messages[0].delay");
  EXPECT_EQ(fixture
                .batch_error({{.topic = "T",
                               .body = "x",
                               .deliver_at = std::chrono::system_clock::time_point(1ms)}})
                .part,
            "messages[0].deliver_at");
}

// [PR-67]
TEST(Refused, ByAProxyWithTheRemedy) {
  StartedProducer fixture;
  const auto text_after = [&fixture](const std::string& remark) {
    for (const auto& broker : fixture.sim.brokers)
      broker->react(always(refusal(kMessageIllegal, remark)));
    return fixture.error({.topic = "T", .body = "x"}).text;
  };
  const std::string start = "TopicMessageType validate failed, the expected type is ";
  EXPECT_NE(text_after(start + "NORMAL, but actual type is FIFO").find("send without by_key()"),
            std::string::npos);
  EXPECT_NE(text_after(start + "FIFO, but actual type is NORMAL").find("send with by_key()"),
            std::string::npos);
}

}  // namespace
}  // namespace sidestep::test
