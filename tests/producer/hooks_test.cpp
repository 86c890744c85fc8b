// The user's own code may block: it delays only its own message.
#include <gtest/gtest.h>

#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <future>
#include <thread>

#include "producer/io/asio_environment.h"
#include "producer/producer.h"
#include "test_cluster/cluster.h"

namespace sidestep::test {
namespace {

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

constexpr producer::Millis kLongTimeout = 60000;

// [PR-43]
TEST(Hooks, ASlowSelectorDelaysOnlyItsOwnMessage) {
  SlowHookFixture fixture;
  const producer::Selector selector = [&fixture](std::span<const core::QueueName>) {
    fixture.slow.block();
    return std::size_t{0};
  };
  fixture.expect_no_delay(fixture.producer->async_send(
      {.topic = "T", .body = "first"}, {.timeout = kLongTimeout, .selector = selector},
      boost::asio::use_future));
}

// [PR-43]
TEST(Hooks, ASlowCheckDelaysOnlyItsOwnMessage) {
  SlowHookFixture fixture;
  const producer::Message first{.topic = "T", .body = "first", .tags = "checked slowly"};
  fixture.expect_no_delay(std::async(std::launch::async, [&] {
    return fixture.producer->send(first, {.timeout = kLongTimeout});
  }));
}

// [PR-43]
TEST(Hooks, ASlowCheckOfAMessageSentByACallbackDelaysOnlyThatMessage) {
  SlowHookFixture fixture;
  const producer::Message first{.topic = "T", .body = "first", .tags = "checked slowly"};
  std::promise<SendResult> outcome;
  std::promise<void> begun;
  fixture.producer->async_send({.topic = "T", .body = "x"}, {}, [&](const SendResult&) {
    fixture.producer->async_send(first, {.timeout = kLongTimeout}, [&outcome](SendResult result) {
      outcome.set_value(std::move(result));
    });
    begun.set_value();
  });
  begun.get_future().wait();
  fixture.expect_no_delay(outcome.get_future());
}

/// User code that hangs until the end of the test.
struct HangingHookFixture {
  std::promise<void> end;
  std::shared_future<void> over = end.get_future().share();
  test_cluster::Cluster servers{1};
  std::unique_ptr<producer::Producer> producer;

  HangingHookFixture() {
    servers.with([](test_cluster::Cluster& cluster) { cluster.publish("T", 1); });
    producer::Settings settings{.name_servers = servers.name_servers()};
    settings.validate = [over = over](const producer::Message& message) {
      if (message.tags == "hangs") over.wait();
      return std::nullopt;
    };
    producer = std::make_unique<producer::Producer>(settings);
    producer->start();
  }
  /// Sends from a callback, so that the check hangs on a helper thread.
  std::future<SendResult> send(producer::Millis timeout, boost::asio::cancellation_slot slot = {}) {
    const auto begin = [&] {
      return producer->async_send(
          {.topic = "T", .body = "x", .tags = "hangs"}, {.timeout = timeout},
          boost::asio::bind_cancellation_slot(slot, boost::asio::use_future));
    };
    return producer->async_flush(boost::asio::use_future(begin)).get();
  }
  ~HangingHookFixture() {
    end.set_value();
    producer.reset();
  }
};

// [PR-43]
TEST(Hooks, ASendEndsAtItsTimeoutEvenIfItsCheckHangs) {
  HangingHookFixture fixture;
  const SendResult result = fixture.send(50).get();
  ASSERT_FALSE(result.ok());
  EXPECT_EQ(result.error->kind, producer::SendErrorKind::timed_out);
  EXPECT_GE(result.time.total, 50);
  EXPECT_FALSE(result.may_be_stored);
  EXPECT_TRUE(fixture.producer->send({.topic = "T", .body = "x"}).ok());
  fixture.servers.with(
      [](test_cluster::Cluster& cluster) { EXPECT_EQ(cluster.broker(0).count(), 1U); });
}

// [PR-43]
TEST(Hooks, AnAsyncSendEndsAtItsTimeoutEvenIfItsCheckHangs) {
  HangingHookFixture fixture;
  std::promise<SendResult> outcome;
  std::thread caller([&] {
    fixture.producer->async_send(
        {.topic = "T", .body = "x", .tags = "hangs"}, {.timeout = 50},
        [&outcome](SendResult result) { outcome.set_value(std::move(result)); });
  });
  EXPECT_EQ(outcome.get_future().get().error->kind, producer::SendErrorKind::timed_out);
  fixture.end.set_value();
  caller.join();
  fixture.end = {};
}

// [PR-23] [PR-43]
TEST(Hooks, AShutdownDoesNotWaitForAHangingCheck) {
  HangingHookFixture fixture;
  auto first = fixture.send(kLongTimeout);
  fixture.producer->shutdown(50);
  const auto kind = first.get().error->kind;
  EXPECT_TRUE(kind == producer::SendErrorKind::cancelled ||
              kind == producer::SendErrorKind::shut_down);
}

TEST(Hooks, TheEnvironmentLeavesAHangingFunctionBehind) {
  std::promise<void> begun, end, ended;
  boost::asio::io_context context;
  auto environment = std::make_unique<producer::AsioEnvironment>(context, 1);
  bool was_called = false;
  environment->run_blocking([&]() -> std::function<void()> {
    begun.set_value();
    end.get_future().wait();
    return [&was_called, on_destroy = std::shared_ptr<void>(nullptr, [&ended](void*) {
                           ended.set_value();
                         })] { was_called = true; };
  });
  begun.get_future().wait();
  environment.reset();
  end.set_value();
  ended.get_future().wait();
  context.run();
  EXPECT_FALSE(was_called);
}

// [PR-23]
TEST(Hooks, AShutdownWaitsForASendThatIsBeingChecked) {
  SlowHookFixture fixture;
  const producer::Message checked{.topic = "T", .body = "first", .tags = "checked slowly"};
  auto first = std::async(std::launch::async, [&] {
    return fixture.producer->send(checked, {.timeout = kLongTimeout});
  });
  while (!fixture.slow.has_begun) std::this_thread::yield();
  fixture.producer->async_shutdown([] {});
  EXPECT_EQ(fixture.producer->send({.topic = "T", .body = "late"}).error.value().kind,
            producer::SendErrorKind::shut_down);
  fixture.slow.second_was_sent.set_value();
  EXPECT_TRUE(first.get().ok());
}

// [PR-48]
TEST(Hooks, ASendCanBeCancelledWhileItsCheckHangs) {
  boost::asio::cancellation_signal signal;
  HangingHookFixture fixture;
  auto outcome = fixture.send(10000, signal.slot());
  fixture.producer->async_send({.topic = "T", .body = "x"}, {}, [&signal](const SendResult&) {
    signal.emit(boost::asio::cancellation_type::terminal);
  });
  EXPECT_EQ(outcome.get().error.value().kind, producer::SendErrorKind::cancelled);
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
  const producer::Selector selector = [&](std::span<const core::QueueName>) {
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
  const producer::Selector too_slow = [&](std::span<const core::QueueName>) {
    runs = true;
    fixture.producer->flush(kLongTimeout);
    std::this_thread::sleep_for(50ms);
    runs = false;
    return std::size_t{0};
  };
  const SendResult result =
      fixture.producer->send({.topic = "T", .body = "x"}, {.timeout = 200, .selector = too_slow});
  EXPECT_FALSE(runs);
  EXPECT_EQ(result.error.value().kind, producer::SendErrorKind::timed_out);
  EXPECT_FALSE(result.may_be_stored);
}

}  // namespace
}  // namespace sidestep::test
