// Callers that wait for room, on real threads. [PR-62]
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <boost/asio/use_future.hpp>
#include <future>
#include <thread>

#include "producer/producer.h"
#include "test_cluster/cluster.h"

namespace sidestep::test {
namespace {

using namespace std::chrono_literals;

using boost::system::error_code;
using producer::SendErrorKind;
using producer::SendResult;
using std::chrono::milliseconds;

/// A producer whose only place is taken by a send to a frozen broker.
struct FullProducer {
  test_cluster::Cluster servers{1};
  producer::Producer producer{{.name_servers = servers.name_servers(),
                               .async_timeout = 600s,
                               .max_pending = 1,
                               .block_when_full = true}};

  FullProducer() {
    servers.with([](test_cluster::Cluster& cluster) {
      cluster.publish("T", 1), cluster.broker(0).freeze(true);
    });
    producer.start();
    producer.async_send({.topic = "T", .body = "first"}, {}, [](error_code, const SendResult&) {});
  }
  ~FullProducer() { producer.shutdown(0ms); }
  SendResult send(producer::Millis timeout = 600000) {
    const auto token =
        boost::asio::use_future([](error_code, SendResult result) { return result; });
    return producer
        .async_send({.topic = "T", .body = "second"}, {.timeout = milliseconds(timeout)}, token)
        .get();
  }
};

TEST(BlockWhenFull, EachSendOfSeveralThreadsIsStoredWithinTheLimit) {
  for (const producer::Millis linger : {0, 2}) {
    std::atomic<std::size_t> stored = 0, too_many = 0;
    test_cluster::Cluster servers(2);
    servers.with([](test_cluster::Cluster& cluster) { cluster.publish("T", 2); });
    producer::Producer producer({.name_servers = servers.name_servers(),
                                 .async_timeout = 600s,
                                 .max_pending = 50,
                                 .block_when_full = true,
                                 .linger = milliseconds(linger)});
    producer.start();
    const auto send_many = [&] {
      for (int i = 0; i < 2000; ++i) {
        producer.async_send(
            {.topic = "T", .body = "x"}, {},
            [&stored](error_code, const SendResult& result) { stored += result.ok() ? 1U : 0U; });
        too_many += producer.pending() > 50 ? 1U : 0U;
      }
    };
    {
      std::vector<std::jthread> callers;
      for (int i = 0; i < 4; ++i) callers.emplace_back(send_many);
    }
    producer.shutdown();
    EXPECT_EQ(stored, 8000U);
    EXPECT_EQ(too_many, 0U);
    servers.with([](test_cluster::Cluster& cluster) {
      EXPECT_EQ(cluster.broker(0).count() + cluster.broker(1).count(), 8000U);
    });
  }
}

/// Two brokers with one queue each, and a producer that waits for room.
struct WaitingProducer {
  test_cluster::Cluster servers{2};
  std::optional<producer::Producer> producer;
  std::vector<std::string> topics{"T"};

  WaitingProducer(producer::Settings settings,
                  const std::function<void(test_cluster::Broker&)>& set_up) {
    servers.with([&](test_cluster::Cluster& cluster) {
      cluster.publish("T", 1), set_up(cluster.broker(0)), set_up(cluster.broker(1));
    });
    settings.name_servers = servers.name_servers();
    settings.block_when_full = true;
    producer.emplace(std::move(settings)).start();
  }
  ~WaitingProducer() { producer->shutdown(0ms); }
  /// Sends in a plain loop, and returns how many messages were stored.
  std::size_t send(std::size_t count, const producer::SendOptions& options = {},
                   std::size_t size = 1) {
    std::vector<std::future<SendResult>> results;
    while (results.size() < count) {
      const std::string& topic = topics[results.size() % topics.size()];
      results.push_back(producer->async_send({.topic = topic, .body = std::string(size, 'x')},
                                             options, boost::asio::use_future));
    }
    return static_cast<std::size_t>(
        std::ranges::count_if(results, [](auto& result) { return result.get().ok(); }));
  }
};

// [PR-61]
TEST(BlockWhenFull, ASmallWindowToSlowBrokersLosesNoSend) {
  WaitingProducer waiting({.window = 16},
                          [](test_cluster::Broker& broker) { broker.limit(100, 1000000); });
  EXPECT_EQ(waiting.send(600), 600U);
}

TEST(BlockWhenFull, ManyTopicsOnSlowBrokersLoseNoSend) {
  WaitingProducer waiting({}, [](test_cluster::Broker& broker) { broker.limit(100, 1000000); });
  for (int i = 0; i < 30; ++i) {
    waiting.topics.push_back("T" + std::to_string(i));
    waiting.servers.with(
        [&](test_cluster::Cluster& cluster) { cluster.publish(waiting.topics.back(), 1); });
  }
  EXPECT_EQ(waiting.send(1000), 1000U);
}

TEST(BlockWhenFull, DistantBrokersGetAFullWindow) {
  std::size_t most = 0;
  WaitingProducer waiting({.async_timeout = 30s, .window = 512},
                          [](test_cluster::Broker& broker) { broker.slow_down(100); });
  for (int i = 0; i < 2000; ++i) {
    waiting.producer->async_send({.topic = "T", .body = "x"}, {},
                                 [](error_code, const SendResult&) {});
    most = std::max(most, waiting.producer->pending());
  }
  EXPECT_GE(most, 512U);
}

TEST(BlockWhenFull, AKeyWhoseMessagesGoAloneLosesNoSend) {
  WaitingProducer waiting({.linger = 5ms},
                          [](test_cluster::Broker& broker) { broker.slow_down(50); });
  EXPECT_EQ(waiting.send(60, {.selector = producer::by_key("k")}, 5000), 60U);
}

TEST(BlockWhenFull, CallbacksThatSendAgainLeaveRoomForTheCaller) {
  for (const std::size_t limit : {3000U, 1500U}) {
    std::function<void(error_code, const SendResult&)> again;
    std::promise<void> begun;
    WaitingProducer waiting({.async_timeout = 15s, .max_pending = limit},
                            [](test_cluster::Broker& broker) { broker.slow_down(100); });
    again = [&](error_code, const SendResult& result) {
      if (result.ok()) waiting.producer->async_send({.topic = "T", .body = "x"}, {}, again);
    };
    waiting.producer->async_flush([&] {
      for (int i = 0; i < 1500; ++i) again({}, {});
      begun.set_value();
    });
    begun.get_future().wait();
    EXPECT_EQ(waiting.send(2), 2U) << limit;
  }
}

TEST(BlockWhenFull, AnUnresponsiveBrokerOfANamedQueueDelaysNoOtherSend) {
  WaitingProducer waiting({.async_timeout = 600s}, [](test_cluster::Broker&) {});
  const MessageQueue silent = waiting.producer->send({.topic = "T", .body = "x"}).queue;
  const MessageQueue healthy = waiting.producer->send({.topic = "T", .body = "x"}).queue;
  waiting.servers.with([&](test_cluster::Cluster& cluster) {
    cluster.broker(cluster.broker(0).name() == silent.broker_name ? 0 : 1).freeze(true);
  });
  for (int i = 0; i < 5000; ++i)
    waiting.producer->async_send({.topic = "T", .body = "x"}, {.queue = silent},
                                 [](error_code, const SendResult&) {});
  EXPECT_EQ(waiting.send(2, {.timeout = 6s, .queue = healthy}), 2U);
  waiting.producer->shutdown(0ms);
}

TEST(BlockWhenFull, EndsWithinTheTimeout) {
  FullProducer full;
  const SendResult result = full.send(60);
  EXPECT_EQ(result.error.value().kind, SendErrorKind::queue_full);
  EXPECT_FALSE(result.may_be_stored);
  EXPECT_GE(result.time.total, 39ms) << "the result counts the wait";
}

TEST(BlockWhenFull, EndsAtAShutdown) {
  FullProducer full;
  auto waiting = std::async(std::launch::async, [&full] { return full.send(); });
  EXPECT_EQ(waiting.wait_for(std::chrono::milliseconds(50)), std::future_status::timeout);
  full.producer.async_shutdown([] {});
  EXPECT_EQ(waiting.get().error.value().kind, SendErrorKind::shut_down);
}

TEST(BlockWhenFull, NeverBlocksTheProducersThread) {
  std::promise<SendResult> second;
  FullProducer full;
  full.producer.async_flush([&] {
    full.servers.with([](test_cluster::Cluster& cluster) { cluster.broker(0).freeze(true); });
    full.producer.async_send({.topic = "T", .body = "takes the place"}, {},
                             [](error_code, const SendResult&) {});
    full.producer.async_send(
        {.topic = "T", .body = "x"}, {},
        [&second](error_code, SendResult result) { second.set_value(std::move(result)); });
  });
  full.servers.with([](test_cluster::Cluster& cluster) { cluster.broker(0).freeze(false); });
  EXPECT_EQ(second.get_future().get().error.value().kind, SendErrorKind::queue_full);
}

}  // namespace
}  // namespace sidestep::test
