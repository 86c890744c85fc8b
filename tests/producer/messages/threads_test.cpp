// Many threads use the producer on real sockets. Each send must have exactly one outcome. Run this
// under ThreadSanitizer, too.
#include <gtest/gtest.h>

#include <atomic>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/use_future.hpp>
#include <future>
#include <mutex>
#include <set>
#include <thread>
#include <vector>

#include "producer/producer.h"
#include "test_cluster/cluster.h"

#if BOOST_VERSION >= 107700
#include <boost/asio/experimental/awaitable_operators.hpp>
#endif

namespace sidestep::test {
namespace {

using namespace std::chrono_literals;
using boost::system::error_code;
using producer::SendErrorKind;
using producer::SendResult;

/// Brokers a and b with the topic T.
struct TwoBrokers : test_cluster::Cluster {
  TwoBrokers() : Cluster(2) {
    with([](Cluster& servers) { servers.publish("T", 2); });
  }
};

producer::Settings settings_for(const TwoBrokers& servers) {
  producer::Settings settings;
  settings.name_servers = servers.name_servers();
  settings.poll = 50ms;
  settings.heartbeat = 50ms;
  return settings;
}

struct SendCounts {
  /// a oneway message is never reported as stored
  std::atomic<int> started{0}, ended{0}, stored{0}, failed{0};
  void end(const SendResult& result) {
    ++ended;
    ++(result.ok() ? stored : failed);
    const std::lock_guard lock(mutex);
    if (result.ok()) ids.insert(result.offset_message_id);
  }
  std::mutex mutex;
  /// the ids that brokers gave to stored messages: broker name and number
  std::set<std::string> ids;
};

/// How many of the ids are from this broker.
std::size_t count_ids_from(const test_cluster::Broker& broker, const std::set<std::string>& ids) {
  std::size_t found = 0;
  for (std::size_t i = 0; i < broker.count(); ++i)
    found += ids.count(broker.name() + "-" + std::to_string(i));
  return found;
}

void send_many(producer::Producer& producer, SendCounts& counts, const std::atomic<bool>& stop,
               int seed) {
  for (int i = seed; !stop; ++i) {
    ++counts.started;
    if (i % 3 == 0) {
      counts.end(producer.send({.topic = "T", .body = "sync"}));
    } else if (i % 3 == 1) {
      producer.async_send({.topic = "T", .body = "async"}, {},
                          [&counts](error_code, const SendResult& result) { counts.end(result); });
    } else {
      producer.async_send_oneway({.topic = "T", .body = "oneway"}, {}, boost::asio::use_future)
          .wait();
      ++counts.ended;
    }
    if (i % 16 == 0) std::this_thread::sleep_for(1ms);
  }
}

TEST(Threads, Report_4154_6290_ClientGo815_SendWhileRoutesChange) {
  TwoBrokers servers;
  SendCounts counts;
  std::atomic<bool> stop{false};
  {
    producer::Producer producer(settings_for(servers));
    producer.start();
    std::vector<std::thread> threads;
    for (int t = 0; t < 8; ++t)
      threads.emplace_back([&, t] { send_many(producer, counts, stop, t); });
    for (int round = 0; round < 6; ++round) {
      servers.with([&](test_cluster::Cluster& cluster) { cluster.publish("T", 2 + round % 3); });
      servers.with(
          [&](test_cluster::Cluster& cluster) { cluster.broker(round % 2 == 0 ? 0 : 1).stop(); });
      producer.set_name_servers(servers.name_servers() + ";127.0.0.1:1");
      std::this_thread::sleep_for(60ms);
      servers.with(
          [&](test_cluster::Cluster& cluster) { cluster.broker(round % 2 == 0 ? 0 : 1).start(); });
      std::this_thread::sleep_for(40ms);
    }
    producer.shutdown();  // while all eight threads are still sending
    std::this_thread::sleep_for(20ms);
    stop = true;
    for (std::thread& thread : threads) thread.join();
    // A last async send is pending until the producer's thread has refused it.
    EXPECT_TRUE(producer.flush(10s));
    EXPECT_EQ(producer.pending(), 0U);
  }
  EXPECT_EQ(counts.ended, counts.started);
  EXPECT_GT(counts.stored, 100);
  std::size_t found = 0;
  servers.with([&](test_cluster::Cluster& cluster) {
    found = count_ids_from(cluster.broker(0), counts.ids) +
            count_ids_from(cluster.broker(1), counts.ids);
  });
  EXPECT_EQ(found, static_cast<std::size_t>(counts.stored))
      << "each message that was reported as stored is stored exactly once";
}

TEST(Threads, CompletionTokensWorkOnTheUsersContext) {
  TwoBrokers servers;
  boost::asio::io_context context;
  producer::Producer producer(context, settings_for(servers));
  producer.start();
  int done = 0;
  boost::asio::co_spawn(
      context,
      [&]() -> boost::asio::awaitable<void> {
        for (int i = 0; i < 3; ++i) {
          const SendResult result = co_await producer.async_send({.topic = "T", .body = "awaited"},
                                                                 {}, boost::asio::use_awaitable);
          EXPECT_TRUE(result.ok());
          ++done;
        }
        const SendResult keyed = co_await producer.async_send(
            {.topic = "T", .body = "awaited", .tags = "a-tag-that-needs-the-heap"},
            {.selector = producer::by_key("a key that needs the heap")},
            boost::asio::use_awaitable);
        EXPECT_TRUE(keyed.ok());
        co_await producer.async_shutdown(boost::asio::use_awaitable);
      },
      boost::asio::detached);
  context.run();
  EXPECT_EQ(done, 3);
}

#if BOOST_VERSION >= 107700
TEST(Threads, ATimerCancelsAnAwaitedSend) {
  using boost::asio::use_awaitable;
  using boost::asio::experimental::awaitable_operators::operator||;
  test_cluster::Cluster servers(1);
  servers.with([](test_cluster::Cluster& cluster) {
    cluster.publish("T", 1);
    cluster.broker(0).freeze(true);
  });
  boost::asio::io_context context;
  producer::Producer producer(context, {.name_servers = servers.name_servers(), .timeout = 60s});
  producer.start();
  const auto give_up = [&]() -> boost::asio::awaitable<void> {
    boost::asio::steady_timer timer(context, 50ms);
    const auto first = co_await (
        producer.async_send({.topic = "T", .body = "x"}, boost::asio::as_tuple(use_awaitable)) ||
        timer.async_wait(use_awaitable));
    EXPECT_EQ(first.index(), 1U);
    co_await producer.async_shutdown(use_awaitable);
  };
  boost::asio::co_spawn(context, give_up, boost::asio::detached);
  context.run();
  EXPECT_EQ(producer.counters().failed[SendErrorKind::cancelled], 1U);
}
#endif

TEST(Threads, SeveralThreadsMayRunOneContext) {
  TwoBrokers servers;
  boost::asio::io_context context;
  SendCounts counts;
  auto producer = std::make_unique<producer::Producer>(context, settings_for(servers));
  producer->start();
  for (int i = 0; i < 500; ++i) {
    ++counts.started;
    producer->async_send({.topic = "T", .body = "x"}, {},
                         [&](error_code, const SendResult& result) {
                           counts.end(result);
                           if (counts.ended == 500) producer->async_shutdown([] {});
                         });
  }
  std::vector<std::thread> threads;
  for (int t = 0; t < 4; ++t) threads.emplace_back([&context] { context.run(); });
  for (std::thread& thread : threads) thread.join();
  EXPECT_EQ(counts.stored, 500);
}

TEST(Threads, SendThrowsOnTheProducersOwnThread) {
  TwoBrokers servers;
  producer::Producer producer(settings_for(servers));
  producer.start();
  std::promise<bool> refused;
  producer.async_send({.topic = "T", .body = "x"}, {}, [&](error_code, const SendResult&) {
    try {
      std::ignore = producer.send({.topic = "T", .body = "y"});
      refused.set_value(false);
    } catch (const std::logic_error&) {
      refused.set_value(true);
    }
  });
  EXPECT_TRUE(refused.get_future().get());
}

TEST(Threads, AProducerDestroyedByItsCallbackLeaksNothing) {
  TwoBrokers servers;
  producer::Settings settings = settings_for(servers);
  auto token = std::make_shared<int>();
  const std::weak_ptr<int> alive = token;
  settings.log = [token = std::exchange(token, nullptr)](const producer::LogRecord&) {};
  auto producer = std::make_unique<producer::Producer>(std::exchange(settings, {}));
  producer->start();
  std::promise<void> destroyed;
  producer->async_send({.topic = "T", .body = "x"}, {},
                       [&producer, &destroyed](error_code, const SendResult&) {
                         producer.reset();
                         destroyed.set_value();
                       });
  destroyed.get_future().wait();
  for (int i = 0; i < 5000 && !alive.expired(); ++i) std::this_thread::sleep_for(1ms);
  EXPECT_TRUE(alive.expired());
}

TEST(Threads, TheDestructorWaitsForAPendingShutdown) {
  TwoBrokers servers;
  std::atomic<int> ends = 0;
  {
    producer::Producer producer(settings_for(servers));
    producer.start();
    EXPECT_TRUE(producer.send({.topic = "T", .body = "x"}).ok());
    producer.async_shutdown([&ends] { ++ends; });
  }
  EXPECT_EQ(ends, 1);
}

TEST(Threads, AProducerThatWasNeverStartedRefusesSends) {
  producer::Settings settings;
  settings.name_servers = "127.0.0.1:1";
  producer::Producer producer(settings);
  EXPECT_EQ(producer.send({.topic = "T", .body = "x"}).error->kind, SendErrorKind::not_started);
}

// [PR-57] With a shared counter, the retries of a send would alternate between the dead brokers.
TEST(Threads, ModernLosesNoSendOf16ThreadsWhileTwoOfThreeBrokersAreDown) {
  test_cluster::Cluster servers(3);
  servers.with([](test_cluster::Cluster& cluster) {
    cluster.publish("T", 4);
    cluster.broker(0).stop();
    cluster.broker(1).stop();
  });
  producer::Producer producer(
      {.name_servers = servers.name_servers(), .timeout = 60s, .rule = producer::ModernRule{}});
  producer.start();
  std::vector<std::thread> threads;
  for (int i = 0; i < 16; ++i) {
    threads.emplace_back([&producer] {
      for (int n = 0; n < 100; ++n) std::ignore = producer.send({.topic = "T", .body = "x"});
    });
  }
  for (std::thread& thread : threads) thread.join();
  EXPECT_EQ(producer.counters().sent, 1600U);
}

}  // namespace
}  // namespace sidestep::test
