// Sends messages to the embedded servers, in simulated time.
#include <gtest/gtest.h>

#include "tests/net/world.h"
#include "wire/batch.h"

namespace sidestep::test {
namespace {

using embedded::Reaction;
using net::SendErrorKind;
using net::SendResult;

Reaction refuse(std::int32_t code) { return {Reaction::Kind::refuse, 0, code, "refused on purpose"}; }

TEST(Producer, StoresAMessageAndReportsItsQueue) {
  World world;
  world.start();
  const SendResult result = world.send({.topic = "T", .body = "hello", .tags = "red", .keys = {"k1", "k2"}});
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.status, net::SendStatus::ok);
  EXPECT_EQ(result.attempts.size(), 1U);
  const auto& broker = world.broker(result.queue.broker == "a" ? 0 : 1);
  ASSERT_EQ(broker.stored().size(), 1U);
  const wire::SendRequest& stored = broker.stored()[0];
  EXPECT_EQ(stored.body, "hello");
  EXPECT_EQ(stored.queue_id, result.queue.id);
  const auto properties = wire::read_properties(stored.properties);
  ASSERT_TRUE(properties);
  EXPECT_EQ(properties->at("TAGS"), "red");
  EXPECT_EQ(properties->at("KEYS"), "k1 k2");
  EXPECT_EQ(properties->at("UNIQ_KEY"), result.message_id);
}

TEST(Producer, GivesEachMessageOfABatchItsOwnId) {
  World world;
  world.start();
  std::optional<SendResult> result;
  const std::vector<net::Message> batch{{.topic = "T", .body = "one"}, {.topic = "T", .body = "two"}};
  world.producer->async_send_batch(batch, {}, [&result](SendResult ended) { result = std::move(ended); });
  world.environment.run_for(1000);
  ASSERT_TRUE(result && result->ok());
  const wire::SendRequest& stored = world.broker(result->queue.broker == "a" ? 0 : 1).stored().at(0);
  const auto messages = wire::read_batch(stored.body);
  ASSERT_TRUE(messages && messages->size() == 2);
  std::string ids;
  for (const wire::BatchMessage& message : *messages)
    ids += (ids.empty() ? "" : ",") + wire::read_properties(message.properties)->at("UNIQ_KEY");
  EXPECT_EQ(ids, result->message_id);
  // Brokers copy the request's properties to each message, so the request must not have a message id.
  EXPECT_EQ(*wire::read_properties(stored.properties), (wire::Properties{{"WAIT", "true"}}));
}

TEST(Producer, UsesTheQueuesInTurn) {
  World world(2, 2);
  world.start();
  std::map<std::pair<std::string, std::int32_t>, int> shares;
  for (int i = 0; i < 40; ++i) {
    const SendResult result = world.send();
    ASSERT_TRUE(result.ok());
    ++shares[{result.queue.broker, result.queue.id}];
  }
  EXPECT_EQ(shares.size(), 4U);
  for (const auto& [queue, count] : shares) EXPECT_EQ(count, 10);
}

TEST(Producer, RetriesOnAnotherBrokerWhenBusy) {
  World world;
  world.start();
  for (std::size_t i = 0; i < 2; ++i) world.broker(i).react([](const wire::Command&) { return refuse(2); });
  const SendResult result = world.send();
  ASSERT_FALSE(result.ok());
  EXPECT_EQ(result.error->kind, SendErrorKind::broker_error);
  EXPECT_EQ(result.error->code, 2);
  EXPECT_EQ(result.error->text, "refused on purpose");
  const std::string taken = route_taken(result);
  EXPECT_TRUE(taken.starts_with("a b ") || taken.starts_with("b a ")) << taken;
  EXPECT_EQ(result.attempts.size(), 3U);
}

TEST(Producer, LosesOneAttemptToAFrozenBroker) {
  World world;
  world.start();
  ASSERT_TRUE(world.send().ok());
  world.broker(0).freeze(true);
  for (int i = 0; i < 4; ++i) {
    const SendResult result = world.send();
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(result.queue.broker, "b");
    EXPECT_LE(result.time.total, 1000);
  }
}

TEST(Producer, RefusesSendsBeforeStartAndAfterShutdown) {
  World world;
  world.create();
  EXPECT_EQ(world.send().error->kind, SendErrorKind::not_started);
  world.producer->start();
  EXPECT_TRUE(world.send().ok());
  bool ended = false;
  world.producer->async_shutdown([&ended] { ended = true; });
  world.environment.run_for(1000);
  EXPECT_TRUE(ended);
  EXPECT_EQ(world.send().error->kind, SendErrorKind::shut_down);
}

TEST(Producer, DestructorUnregistersFromTheBrokers) {
  World world;
  world.start();
  ASSERT_TRUE(world.send().ok());
  ASSERT_TRUE(world.send().ok());
  world.producer.reset();
  world.environment.run_for(1000);
  EXPECT_EQ(world.broker(0).goodbyes(), 1U);
  EXPECT_EQ(world.broker(1).goodbyes(), 1U);
}

TEST(Producer, ShutdownEndsEvenIfTheProducerIsDestroyed) {
  World world;
  world.start();
  ASSERT_TRUE(world.send().ok());
  for (std::size_t i = 0; i < 2; ++i) world.broker(i).freeze(true);  // the brokers do not answer the goodbye
  int ends = 0;
  world.producer->async_shutdown([&ends] { ++ends; });
  world.environment.run_for(10);
  world.producer->async_shutdown([&ends] { ++ends; });
  world.environment.run_for(10);
  EXPECT_EQ(ends, 0);  // the second shutdown waits for the first one
  world.producer.reset();
  world.environment.run_for(1000);
  EXPECT_EQ(ends, 2);
}

TEST(Producer, SmallMessagesShareAWrite) {
  int writes = 0;
  World world{1, 1};
  world.start();
  ASSERT_TRUE(world.send().ok());
  world.environment.inject([&writes](Step step, std::size_t, const Address&) {
    writes += step == Step::write ? 1 : 0;
    return Fault{};
  });
  for (int i = 0; i < 100; ++i) world.producer->async_send({.topic = "T", .body = "x"}, {}, [](const net::SendResult&) {});
  world.environment.run_for(10);
  EXPECT_EQ(world.broker(0).count(), 101U);
  EXPECT_LE(writes, 3);
  EXPECT_EQ(world.environment.most_pieces(), 1U) << "Asio needs a system call for every 16 pieces";
}

TEST(Producer, LargeAndSmallBodiesKeepTheirPlaceInAWrite) {
  World world{1, 1};
  world.start({.compress_above = 100000});
  ASSERT_TRUE(world.send().ok());
  std::vector<std::string> bodies;
  for (const std::size_t size : {1U, 8193U, 20000U, 8192U, 2U, 9000U}) bodies.emplace_back(size, static_cast<char>('a' + bodies.size()));
  for (const std::string& body : bodies) world.producer->async_send({.topic = "T", .body = body}, {}, [](const net::SendResult&) {});
  world.environment.run_for(10);
  ASSERT_EQ(world.broker(0).stored().size(), bodies.size() + 1);
  for (std::size_t i = 0; i < bodies.size(); ++i) EXPECT_EQ(world.broker(0).stored()[i + 1].body, bodies[i]) << i;
  EXPECT_GT(world.environment.most_pieces(), 1U) << "large bodies are not copied";
}

}  // namespace
}  // namespace sidestep::test
