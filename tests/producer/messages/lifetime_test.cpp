// A producer may be destroyed at any time: its sends end, and it leaks no memory. AddressSanitizer
// finds the leaks.
#include <gtest/gtest.h>

#include <boost/asio/bind_executor.hpp>
#include <boost/asio/io_context.hpp>
#include <functional>
#include <future>

#include "test_cluster/cluster.h"
#include "tests/producer/direct_client.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

TEST(Lifetime, DestroyedDuringAShutdown) {
  SimCluster sim;
  sim.environment.set_latency(5);
  sim.start();
  ASSERT_TRUE(sim.send().ok());
  bool ended = false;
  sim.producer->async_shutdown([&ended] { ended = true; });
  // the brokers have received the unregister request, but their responses have not arrived yet
  sim.environment.run_for(7);
  sim.producer.reset();
  EXPECT_FALSE(ended);
  sim.environment.run_for(1000);
  EXPECT_TRUE(ended);
  EXPECT_EQ(sim.broker(0).unregistrations() + sim.broker(1).unregistrations(), 1U);
}

/// Tests the client instance, because the producer's own interface does not show pending requests.
TEST(Lifetime, Report_7111_AnAttemptThatTimedOutLeavesNothingPending) {
  SimCluster sim;
  int ended = 0;
  DirectClient client(sim.environment, {}, {sim.name_server.address()});
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).freeze(true);
  for (const core::Mode mode : {core::Mode::sync, core::Mode::async, core::Mode::oneway})
    client.send({.message = {.topic = "T", .body = "x"}, .mode = mode},
                [&ended](const SendResult&) { ++ended; });
  sim.environment.run_for(500);
  EXPECT_EQ(ended, 1);
  EXPECT_EQ(client.pending(), 4U) << "two sends, each with one request";
  sim.environment.run_for(2500);
  EXPECT_EQ(ended, 3);
  EXPECT_EQ(client.pending(), 0U);
  client.shut_down();
  sim.environment.run_for(1000);
}

TEST(Lifetime, DestroyedWithPendingSends) {
  SimCluster sim;
  sim.start();
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).freeze(true);
  int unanswered = 0;
  for (int i = 0; i < 3; ++i) {
    sim.producer->async_send(
        {.topic = "T", .body = "x"}, {}, [&unanswered](error_code, const SendResult& result) {
          unanswered += result.error && result.error->kind == SendErrorKind::no_response ? 1 : 0;
        });
  }
  sim.environment.run_for(10);
  sim.producer.reset();
  sim.environment.run_for(31000);
  EXPECT_EQ(unanswered, 3);
}

TEST(Lifetime, DestroyedByItsOwnCallback) {
  SimCluster sim;
  sim.start();
  bool ended = false;
  sim.producer->async_send({.topic = "T", .body = "x"}, {},
                           [&](error_code, const SendResult& result) {
                             EXPECT_TRUE(result.ok());
                             sim.producer.reset();
                             ended = true;
                           });
  sim.environment.run_for(1000);
  EXPECT_TRUE(ended);
  EXPECT_EQ(sim.broker(0).unregistrations() + sim.broker(1).unregistrations(), 1U);
}

TEST(Lifetime, DestroyedByItsOwnCallbackOnItsOwnThread) {
  test_cluster::Cluster servers(1);
  servers.with([](test_cluster::Cluster& cluster) { cluster.publish("T", 1); });
  producer::Settings settings;
  settings.name_servers = servers.name_servers();
  auto producer = std::make_unique<producer::Producer>(settings);
  producer->start();
  std::promise<void> ended;
  producer->async_send({.topic = "T", .body = "x"}, {}, [&](error_code, const SendResult& result) {
    EXPECT_TRUE(result.ok());
    producer.reset();
    ended.set_value();
  });
  ended.get_future().wait();
  std::size_t unregistrations = 0;
  for (int i = 0; i < 500 && unregistrations == 0; ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
    servers.with([&unregistrations](test_cluster::Cluster& cluster) {
      unregistrations = cluster.broker(0).unregistrations();
    });
  }
  EXPECT_EQ(unregistrations, 1U);
}

TEST(Lifetime, SendsStartedByCallbacksDuringTheDestructorHaveAnOutcome) {
  constexpr int kSends = 1000;
  producer::Settings settings;
  settings.name_servers = "127.0.0.1:1";
  int outcomes = 0;
  producer::Producer* sender = nullptr;
  const std::function<void(error_code, const SendResult&)> again = [&](error_code,
                                                                       const SendResult&) {
    if (++outcomes < kSends) sender->async_send({.topic = "T", .body = "again"}, {}, again);
  };
  {
    producer::Producer producer(settings);
    sender = &producer;
    producer.start();
    again({}, {});
  }
  EXPECT_EQ(outcomes, kSends);
}

TEST(Lifetime, TheExecutorOfACallbackRunsUntilTheCall) {
  test_cluster::Cluster servers(1);
  servers.with([](test_cluster::Cluster& cluster) { cluster.publish("T", 1); });
  producer::Settings settings;
  settings.name_servers = servers.name_servers();
  producer::Producer producer(settings);
  producer.start();
  boost::asio::io_context user_context;
  bool called = false;
  producer.async_send(
      {.topic = "T", .body = "x"}, {},
      boost::asio::bind_executor(user_context, [&called](error_code, const SendResult& result) {
        EXPECT_TRUE(result.ok());
        called = true;
      }));
  user_context.run();
  EXPECT_TRUE(called);
}

/// A producer on a context that only the test runs, step by step.
struct ManualContext {
  std::unique_ptr<boost::asio::io_context> context = std::make_unique<boost::asio::io_context>();
  std::unique_ptr<producer::Producer> producer;

  ManualContext() {
    producer::Settings settings;
    settings.name_servers = "127.0.0.1:1";
    producer = std::make_unique<producer::Producer>(*context, settings);
    producer->start();
  }
};

TEST(Lifetime, DestroyedTogetherWithItsContext) {
  ManualContext fixture;
  bool called = false;
  fixture.producer->async_send({.topic = "T", .body = "x"}, {},
                               [&called](error_code, const SendResult&) { called = true; });
  fixture.context->poll_one();
  fixture.producer.reset();
  fixture.context->poll_one();
  fixture.context.reset();
  EXPECT_FALSE(called);
}

TEST(Lifetime, ABlockedSendEndsIfItsContextIsDestroyed) {
  ManualContext fixture;
  auto waiting = std::async(std::launch::async, [&fixture] {
    return fixture.producer->send({.topic = "T", .body = "x"});
  });
  for (std::size_t run = 0; run < 2;) run += fixture.context->poll_one();  // start() and send()
  std::this_thread::sleep_for(std::chrono::milliseconds(50));  // by now, send() is blocked
  fixture.producer.reset();
  fixture.context.reset();
  EXPECT_EQ(waiting.get().error->kind, SendErrorKind::cancelled);
}

}  // namespace
}  // namespace sidestep::test
