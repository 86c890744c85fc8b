// Where the user's checks and selectors run. On the caller's thread they may block.
#include <gtest/gtest.h>

#include <future>
#include <thread>

#include "producer/producer.h"
#include "test_cluster/cluster.h"

namespace sidestep::test {
namespace {

using boost::system::error_code;
using producer::SendResult;
using namespace std::chrono_literals;

/// User code that blocks until a second message was sent, at most 10 s.
struct BlockingHook {
  std::promise<void> second_was_sent;
  std::shared_future<void> second = second_was_sent.get_future().share();
  std::atomic<bool> has_begun = false, in_time = false;

  void block() {
    has_begun = true;
    in_time = second.wait_for(10s) == std::future_status::ready;
  }
};

struct SlowHookFixture {
  test_cluster::Cluster servers{1};
  BlockingHook slow;
  std::unique_ptr<producer::Producer> producer;

  SlowHookFixture() {
    servers.with([](test_cluster::Cluster& cluster) { cluster.publish("T", 1); });
    producer::Settings settings{.name_servers = servers.name_servers()};
    settings.validate = [this](const producer::Message& message) {
      if (message.tags == "checked slowly") slow.block();
      return std::nullopt;
    };
    producer = std::make_unique<producer::Producer>(settings);
    producer->start();
  }

  /// `first` is the result of the message that is held up.
  void expect_no_delay(std::future<SendResult> first) {
    EXPECT_TRUE(producer->send({.topic = "T", .body = "second"}).ok());
    slow.second_was_sent.set_value();
    EXPECT_TRUE(first.get().ok());
    EXPECT_TRUE(slow.in_time);
  }
};

constexpr Duration kLongTimeout = 60s;

// [PR-43]
TEST(Hooks, ASlowSelectorOfABlockingSendDelaysOnlyItsOwnMessage) {
  SlowHookFixture fixture;
  const producer::Selector selector = [&fixture](std::span<const MessageQueue>) {
    fixture.slow.block();
    return std::size_t{0};
  };
  fixture.expect_no_delay(std::async(std::launch::async, [&] {
    return fixture.producer->send({.topic = "T", .body = "first"},
                                  {.timeout = kLongTimeout, .selector = selector});
  }));
}

// [PR-43]
TEST(Hooks, ASlowCheckDelaysOnlyItsOwnMessage) {
  SlowHookFixture fixture;
  const producer::Message first{.topic = "T", .body = "first", .tags = "checked slowly"};
  fixture.expect_no_delay(std::async(std::launch::async, [&] {
    return fixture.producer->send(first, {.timeout = kLongTimeout});
  }));
}

// [PR-23] [PR-43]
TEST(Hooks, AShutdownDoesNotWaitForACheck) {
  SlowHookFixture fixture;
  const producer::Message checked{.topic = "T", .body = "first", .tags = "checked slowly"};
  auto first = std::async(std::launch::async, [&] { return fixture.producer->send(checked); });
  while (!fixture.slow.has_begun) std::this_thread::yield();
  fixture.producer->shutdown();
  fixture.slow.second_was_sent.set_value();
  EXPECT_EQ(first.get().error.value().kind, producer::SendErrorKind::shut_down);
  EXPECT_TRUE(fixture.slow.in_time);
}

// [PR-43]
TEST(Hooks, AnAsyncSendIsCheckedInsideTheCallAndSelectsOnTheProducersThread) {
  std::thread::id checks, selects, calls_back;
  SlowHookFixture fixture;
  producer::Producer producer(
      {.name_servers = fixture.servers.name_servers(), .validate = [&](const producer::Message&) {
         checks = std::this_thread::get_id();
         return std::nullopt;
       }});
  producer.start();
  const producer::Selector selector = [&](std::span<const MessageQueue>) {
    selects = std::this_thread::get_id();
    return std::size_t{0};
  };
  producer.async_send(
      {.topic = "T", .body = "x"}, {.selector = selector},
      [&](error_code, const SendResult&) { calls_back = std::this_thread::get_id(); });
  EXPECT_EQ(checks, std::this_thread::get_id());
  producer.shutdown();
  EXPECT_EQ(selects, calls_back);
}

// [PR-43]
TEST(Hooks, ABlockingSendRunsThemOnTheCallersThread) {
  std::vector<std::thread::id> threads;
  const auto record_thread = [&threads] { threads.push_back(std::this_thread::get_id()); };
  SlowHookFixture fixture;
  producer::Producer producer(
      {.name_servers = fixture.servers.name_servers(),
       .validate = [&](const producer::Message&) { return record_thread(), std::nullopt; }});
  producer.start();
  const producer::Selector selector = [&](std::span<const MessageQueue>) {
    return record_thread(), std::size_t{0};
  };
  EXPECT_TRUE(producer.send({.topic = "T", .body = "x"}, {.selector = selector}).ok());
  EXPECT_FALSE(producer.send({.topic = "unknown", .body = "x"}, {.selector = selector}).ok())
      << "ends without a call of the selector";
  EXPECT_EQ(threads, std::vector(3, std::this_thread::get_id()));
}

// [PR-43]
TEST(Hooks, ABlockingSendThatTimesOutReturnsAfterItsSelector) {
  SlowHookFixture fixture;
  ASSERT_TRUE(fixture.producer->send({.topic = "T", .body = "x"}).ok());
  std::atomic<bool> runs = false;
  const producer::Selector too_slow = [&](std::span<const MessageQueue>) {
    runs = true;
    EXPECT_TRUE(fixture.producer->flush(kLongTimeout));
    std::this_thread::sleep_for(50ms);
    runs = false;
    return std::size_t{0};
  };
  const SendResult result =
      fixture.producer->send({.topic = "T", .body = "x"}, {.timeout = 200ms, .selector = too_slow});
  EXPECT_FALSE(runs);
  EXPECT_EQ(result.error.value().kind, producer::SendErrorKind::expired_unsent);
  EXPECT_FALSE(result.may_be_stored);
}

}  // namespace
}  // namespace sidestep::test
