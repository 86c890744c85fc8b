// A producer may be destroyed at any time: its sends end, and it leaks no memory. AddressSanitizer finds the leaks.
#include <gtest/gtest.h>

#include <boost/asio/bind_executor.hpp>
#include <boost/asio/io_context.hpp>
#include <functional>
#include <future>

#include "embedded/cluster.h"
#include "net/shell.h"
#include "tests/net/world.h"

namespace sidestep::test {
namespace {

using net::SendErrorKind;
using net::SendResult;

TEST(Lifetime, DestroyedDuringAShutdown) {
  World world;
  world.environment.set_latency(5);
  world.start();
  ASSERT_TRUE(world.send().ok());
  bool ended = false;
  world.producer->async_shutdown([&ended] { ended = true; });
  world.environment.run_for(7);  // the brokers have received the goodbye, but their answers have not arrived yet
  world.producer.reset();
  EXPECT_FALSE(ended);
  world.environment.run_for(1000);
  EXPECT_TRUE(ended);
  EXPECT_EQ(world.broker(0).goodbyes() + world.broker(1).goodbyes(), 1U);
}

/// Tests the shell, because the producer's own interface does not show pending requests.
TEST(Lifetime, Report_7111_AnAttemptThatTimedOutLeavesNothingPending) {
  World world;
  int ended = 0;
  net::Settings settings;
  settings.detect = 1000000;  // no probes, which would count as pending
  net::Shell shell(world.environment, settings, {{10, 0, 0, 1}, 7, 42});
  shell.start({world.name_server.address()}, nullptr);
  for (std::size_t i = 0; i < 2; ++i) world.broker(i).freeze(true);
  for (const core::Mode mode : {core::Mode::sync, core::Mode::async, core::Mode::oneway})
    shell.send({{{.topic = "T", .body = "x"}}, false, mode}, world.environment.now(), false, [&ended](const SendResult&) { ++ended; });
  world.environment.run_for(500);
  EXPECT_EQ(ended, 1);
  EXPECT_EQ(shell.pending(), 4U) << "two sends, each with one request";
  world.environment.run_for(2500);
  EXPECT_EQ(ended, 3);
  EXPECT_EQ(shell.pending(), 0U);
  shell.shut_down([] {});
  world.environment.run_for(1000);
}

TEST(Lifetime, DestroyedWithPendingSends) {
  World world;
  world.start();
  for (std::size_t i = 0; i < 2; ++i) world.broker(i).freeze(true);
  int unanswered = 0;
  for (int i = 0; i < 3; ++i) {
    world.producer->async_send({.topic = "T", .body = "x"}, {}, [&unanswered](const SendResult& result) {
      unanswered += result.error && result.error->kind == SendErrorKind::no_answer ? 1 : 0;
    });
  }
  world.environment.run_for(10);
  world.producer.reset();
  world.environment.run_for(4000);
  EXPECT_EQ(unanswered, 3);
}

TEST(Lifetime, DestroyedByItsOwnCallback) {
  World world;
  world.start();
  bool ended = false;
  world.producer->async_send({.topic = "T", .body = "x"}, {}, [&](const SendResult& result) {
    EXPECT_TRUE(result.ok());
    world.producer.reset();
    ended = true;
  });
  world.environment.run_for(1000);
  EXPECT_TRUE(ended);
  EXPECT_EQ(world.broker(0).goodbyes() + world.broker(1).goodbyes(), 1U);
}

TEST(Lifetime, DestroyedByItsOwnCallbackOnItsOwnThread) {
  embedded::Cluster servers(1);
  servers.with([](embedded::Cluster& s) { s.publish("T", 1); });
  net::Settings settings;
  settings.name_servers = servers.name_servers();
  auto producer = std::make_unique<net::Producer>(settings);
  producer->start();
  std::promise<void> ended;
  producer->async_send({.topic = "T", .body = "x"}, {}, [&](const SendResult& result) {
    EXPECT_TRUE(result.ok());
    producer.reset();
    ended.set_value();
  });
  ended.get_future().wait();
  std::size_t goodbyes = 0;
  for (int i = 0; i < 500 && goodbyes == 0; ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
    servers.with([&goodbyes](embedded::Cluster& s) { goodbyes = s.broker(0).goodbyes(); });
  }
  EXPECT_EQ(goodbyes, 1U);
}

TEST(Lifetime, SendsStartedByCallbacksDuringTheDestructorHaveAnOutcome) {
  constexpr int kMost = 1000;
  net::Settings settings;
  settings.name_servers = "127.0.0.1:1";
  int outcomes = 0;
  net::Producer* sender = nullptr;
  const std::function<void(const SendResult&)> again = [&](const SendResult&) {
    if (++outcomes < kMost) sender->async_send({.topic = "T", .body = "again"}, {}, again);
  };
  {
    net::Producer producer(settings);
    sender = &producer;
    producer.start();
    again({});
  }
  EXPECT_EQ(outcomes, kMost);
}

TEST(Lifetime, TheExecutorOfACallbackRunsUntilTheCall) {
  embedded::Cluster servers(1);
  servers.with([](embedded::Cluster& s) { s.publish("T", 1); });
  net::Settings settings;
  settings.name_servers = servers.name_servers();
  net::Producer producer(settings);
  producer.start();
  boost::asio::io_context users;
  bool called = false;
  producer.async_send({.topic = "T", .body = "x"}, {}, boost::asio::bind_executor(users, [&called](const SendResult& result) {
                        EXPECT_TRUE(result.ok());
                        called = true;
                      }));
  users.run();
  EXPECT_TRUE(called);
}

/// A producer on a context that only the test runs, step by step.
struct OnAContext {
  std::unique_ptr<boost::asio::io_context> context = std::make_unique<boost::asio::io_context>();
  std::unique_ptr<net::Producer> producer;

  OnAContext() {
    net::Settings settings;
    settings.name_servers = "127.0.0.1:1";
    producer = std::make_unique<net::Producer>(*context, settings);
    producer->start();
  }
};

TEST(Lifetime, DestroyedTogetherWithItsContext) {
  OnAContext on;
  bool called = false;
  on.producer->async_send({.topic = "T", .body = "x"}, {}, [&called](const SendResult&) { called = true; });
  on.context->poll_one();
  on.producer.reset();
  on.context->poll_one();
  on.context.reset();
  EXPECT_FALSE(called);
}

TEST(Lifetime, ABlockedSendEndsIfItsContextIsDestroyed) {
  OnAContext on;
  auto waiting = std::async(std::launch::async, [&on] { return on.producer->send({.topic = "T", .body = "x"}); });
  for (std::size_t run = 0; run < 2;) run += on.context->poll_one();  // start() and send()
  std::this_thread::sleep_for(std::chrono::milliseconds(50));         // by now, send() is blocked
  on.producer.reset();
  on.context.reset();
  EXPECT_EQ(waiting.get().error->kind, net::SendErrorKind::cancelled);
}

}  // namespace
}  // namespace sidestep::test
