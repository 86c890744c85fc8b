// Callers that wait for room, on real threads. [PR-62]
#include <gtest/gtest.h>

#include <atomic>
#include <boost/asio/use_future.hpp>
#include <future>
#include <thread>

#include "embedded/cluster.h"
#include "net/producer.h"

namespace sidestep::test {
namespace {

using net::SendErrorKind;
using net::SendResult;

/// A producer whose only place is taken by a send to a frozen broker.
struct FullProducer {
  embedded::Cluster servers{1};
  net::Producer producer{{.name_servers = servers.name_servers(), .timeout = 600000, .max_in_flight = 1, .wait_for_room = true}};

  FullProducer() {
    servers.with([](embedded::Cluster& cluster) { cluster.publish("T", 1), cluster.broker(0).freeze(true); });
    producer.start();
    producer.async_send({.topic = "T", .body = "first"}, {}, [](const SendResult&) {});
  }
  ~FullProducer() { producer.shutdown(0); }
  SendResult send(net::Millis timeout = 600000) {
    return producer.async_send({.topic = "T", .body = "second"}, {.timeout = timeout}, boost::asio::use_future).get();
  }
};

TEST(WaitingForRoom, EachSendOfSeveralThreadsIsStoredWithinTheLimit) {
  for (const net::Millis linger : {0, 2}) {
    std::atomic<std::size_t> stored = 0, too_many = 0;
    embedded::Cluster servers(2);
    servers.with([](embedded::Cluster& cluster) { cluster.publish("T", 2); });
    net::Producer producer(
        {.name_servers = servers.name_servers(), .timeout = 600000, .max_in_flight = 50, .wait_for_room = true, .linger = linger});
    producer.start();
    const auto send_many = [&] {
      for (int i = 0; i < 2000; ++i) {
        producer.async_send({.topic = "T", .body = "x"}, {}, [&stored](const SendResult& result) { stored += result.ok() ? 1U : 0U; });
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
    servers.with([](embedded::Cluster& cluster) { EXPECT_EQ(cluster.broker(0).count() + cluster.broker(1).count(), 8000U); });
  }
}

TEST(WaitingForRoom, EndsWithinTheTimeout) {
  FullProducer full;
  const SendResult result = full.send(60);
  EXPECT_EQ(result.error.value().kind, SendErrorKind::too_much_in_flight);
  EXPECT_FALSE(result.may_be_stored);
  EXPECT_GE(result.time.total, 39) << "the result counts the wait";
}

TEST(WaitingForRoom, EndsAtAShutdown) {
  FullProducer full;
  auto waiting = std::async(std::launch::async, [&full] { return full.send(); });
  EXPECT_EQ(waiting.wait_for(std::chrono::milliseconds(50)), std::future_status::timeout);
  full.producer.async_shutdown([] {});
  EXPECT_EQ(waiting.get().error.value().kind, SendErrorKind::shut_down);
}

TEST(WaitingForRoom, NeverBlocksTheProducersThread) {
  std::promise<SendResult> second;
  FullProducer full;
  full.producer.async_flush([&] {
    full.servers.with([](embedded::Cluster& cluster) { cluster.broker(0).freeze(true); });
    full.producer.async_send({.topic = "T", .body = "takes the place"}, {}, [](const SendResult&) {});
    full.producer.async_send({.topic = "T", .body = "x"}, {}, [&second](SendResult result) { second.set_value(std::move(result)); });
  });
  full.servers.with([](embedded::Cluster& cluster) { cluster.broker(0).freeze(false); });
  EXPECT_EQ(second.get_future().get().error.value().kind, SendErrorKind::too_much_in_flight);
}

}  // namespace
}  // namespace sidestep::test
