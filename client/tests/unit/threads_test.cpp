// Many threads use one producer on real sockets. Run this under ThreadSanitizer, too.
#include <atomic>
#include <boost/asio/strand.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <future>
#include <mutex>
#include <set>

#include "client/tests/unit/helpers.h"

namespace sidestep::test {
namespace {

namespace asio = boost::asio;

/// Runs `work` on so many threads, and `meanwhile` on this one.
void on_threads(
    int count, const std::function<void()>& work, const std::function<void()>& meanwhile = [] {}) {
  std::vector<std::thread> threads;
  for (int i = 0; i < count; ++i) threads.emplace_back(work);
  meanwhile();
  for (std::thread& thread : threads) thread.join();
}

// [PR-23] [PR-59]
TEST(Threads, Report_4154_6290_ClientGo815_SendWhileRoutesChange) {
  for (const auto linger : {0ms, 1ms}) {
    RealCluster servers(2);
    std::atomic<int> started = 0, ended = 0, stored = 0;
    std::atomic<bool> stop = false;
    std::mutex mutex;
    std::set<std::string> ids;  // a test broker's id has its name and the number of the message
    const auto count = [&](error_code, const SendResult& result) {
      const std::lock_guard lock(mutex);
      ++ended;
      if (result.offset_message_id.empty()) return;
      ++stored;
      ids.insert(result.offset_message_id);
    };
    Producer producer({.name_servers = servers.name_servers(),
                       .linger = linger,
                       .poll = 50ms,
                       .heartbeat = 50ms,
                       .log = [](const auto&) {}});
    producer.start();
    const auto send = [&] {
      for (; !stop; std::this_thread::sleep_for(1ms)) {
        started += 4;
        producer.async_send(kMessage, count);
        producer.async_send(kMessage, {.selector = by_key("k")}, count);
        producer.async_send_oneway(kMessage, count);
        count({}, producer.send(kMessage));
        std::ignore = producer.counters();
      }
    };
    on_threads(8, send, [&] {
      for (std::size_t round = 0; round < 6 || stored < 100; ++round) {
        servers.with([round](test_cluster::Cluster& cluster) {
          cluster.publish("T", static_cast<std::int32_t>(2 + round % 3));
          cluster.broker(round % 2).stop();
          cluster.broker(1 - round % 2).start();
        });
        std::this_thread::sleep_for(100ms);
      }
      producer.shutdown(100ms);  // while all threads are still sending
      stop = true;
    });
    EXPECT_EQ(ended, started);
    EXPECT_EQ(std::ssize(ids), stored) << "two sends have the same confirmation";
    servers.with([&ids](test_cluster::Cluster& cluster) {
      for (std::size_t b = 0; b < 2; ++b)
        for (std::size_t i = 0; i < cluster.broker(b).count(); ++i)
          ids.erase(cluster.broker(b).name() + "-" + std::to_string(i));
    });
    EXPECT_TRUE(ids.empty()) << "a confirmed message is not stored";
  }
}

// [PR-116]
TEST(Threads, SeveralMayRunTheUsersExecutor) {
  RealCluster servers(2);
  asio::io_context context;
  asio::thread_pool pool(2);
  const asio::any_io_executor plain = context.get_executor();
  for (const asio::any_io_executor& executor : std::vector<asio::any_io_executor>{
           plain, asio::make_strand(context), asio::make_strand(plain), pool.get_executor()}) {
    Producer producer(executor, servers.settings());
    producer.start();
    int stored = 0;  // the callbacks run one at a time
    for (int i = 0; i < 500; ++i)
      producer.async_send(kMessage, [&stored](error_code code, auto) { stored += !code; });
    context.restart();
    on_threads(4, [&context] { context.run(); }, [&producer] { producer.shutdown(); });
    EXPECT_EQ(stored, 500);
  }
}

// [PR-43] [PR-116] [PR-143]
TEST(Threads, SelectorsRunOnTheProducersThreadWhereBlockingCallsThrow) {
  RealCluster servers;
  Producer producer(servers.settings());
  producer.start();
  const auto select = [&producer](auto) {
    EXPECT_THROW(std::ignore = producer.send(kMessage), std::logic_error);
    EXPECT_THROW(std::ignore = producer.queues("T"), std::logic_error);
    EXPECT_THROW(std::ignore = producer.flush(1s), std::logic_error);
    EXPECT_THROW(producer.shutdown(), std::logic_error);
    return 1U;
  };
  EXPECT_EQ(producer.send(kMessage, {.selector = select}).queue, producer.queues("T").queues.at(1));
}

// [PR-61] [PR-62]
TEST(BlockWhenFull, EachSendOfSeveralThreadsIsStoredWithinTheLimit) {
  RealCluster servers;
  Producer producer(
      {.name_servers = servers.name_servers(), .max_pending = 100, .block_when_full = true});
  producer.start();
  on_threads(4, [&producer] {
    for (int i = 0; i < 500; ++i) {
      producer.async_send(kMessage, kIgnoreResult);
      ASSERT_LE(producer.pending(), 100U);
    }
  });
  producer.shutdown();
  EXPECT_EQ(producer.counters().sent, 2000U);
}

// [PR-62]
TEST(BlockWhenFull, TheWaitEndsInTimeOrAtAShutdown) {
  RealCluster servers;
  servers.freeze(true);
  Producer producer(
      {.name_servers = servers.name_servers(), .max_pending = 1, .block_when_full = true});
  producer.start();
  const auto send = [&producer](Duration timeout) {
    return producer.async_send(kMessage, {.timeout = timeout},
                               asio::use_future([](error_code, SendResult r) { return r; }));
  };
  send(1h);
  const SendResult refused = send(300ms).get();
  EXPECT_EQ(error_of(refused).kind, SendErrorKind::queue_full);
  EXPECT_GE(refused.duration, 200ms);

  auto on_own_thread =
      asio::post(producer.get_executor(), asio::use_future([&] { return send(1h); }));
  EXPECT_EQ(error_of(on_own_thread.get().get()).kind, SendErrorKind::queue_full);

  on_threads(
      1, [&send] { EXPECT_EQ(error_of(send(1h).get()).kind, SendErrorKind::shut_down); },
      [&producer] {
        std::this_thread::sleep_for(50ms);
        producer.shutdown(0ms);
      });
}

// The program shares its context with the producer, and sends ten messages in each turn.
TEST(RealTime, SendsByKeyCatchUpOnceTheRouteIsKnown) {
  RealCluster cluster;
  asio::io_context context;
  Producer producer(context, cluster.settings());
  producer.start();
  int called = 0, selected = 0;
  const client::SendOptions options{.selector = [&](auto) {
    ++selected;
    return 0U;
  }};
  std::function<void()> turn = [&] {
    for (int i = 0; i < 10 && (selected > 0 || called < 10); ++i, ++called)
      producer.async_send(kMessage, options, kIgnoreResult);
    if (called < 5000) return asio::post(context, turn);
    EXPECT_GE(selected, 4900);
    producer.async_shutdown([] {});
  };
  asio::post(context, turn);
  context.run();
}

// [PR-62] [PR-116] With send() instead of flush(), the program would hang forever.
TEST(RealTime, TheOnlyThreadOfTheUsersExecutorIsNeverBlocked) {
  RealCluster cluster;
  client::Settings settings = cluster.settings();
  settings.async_timeout = 3s;
  settings.max_pending = 1;
  settings.block_when_full = true;
  const auto program = [&settings](const asio::any_io_executor& executor) {
    asio::post(executor, [&settings, executor] {
      Producer producer(executor, settings);
      producer.start();
      const auto began = std::chrono::steady_clock::now();
      for (int i = 0; i < 2; ++i) producer.async_send(kMessage, kIgnoreResult);
      EXPECT_LT((std::chrono::steady_clock::now() - began) / 1ms, 1500);
      EXPECT_THROW(std::ignore = producer.flush(10ms), std::logic_error);
    });
  };
  asio::io_context context;
  // The type of make_strand(socket.get_executor()) and make_strand(co_await this_coro::executor).
  program(asio::make_strand(asio::any_io_executor(context.get_executor())));
  context.run();
  asio::thread_pool pool(1);
  program(pool.get_executor());
  pool.join();
}

// [PR-62]
TEST(RealTime, ABlockedCallerWakesWhenThereIsRoom) {
  RealCluster cluster(2);
  cluster.freeze(true);
  cluster.with([](auto& servers) { servers.broker(1).slow_down(100); });
  client::Settings settings = cluster.settings();
  settings.compress_above = INT64_MAX;
  settings.max_pending_bytes = 4 << 20;
  settings.block_when_full = true;
  Producer producer(settings);
  producer.start();
  const client::SendOptions hung{.queue = {{"a", 0}}}, healthy{.timeout = 6s, .queue = {{"b", 0}}};
  for (int i = 0; i < 500; ++i) producer.async_send(kMessage, hung, kIgnoreResult);
  const Message large{"T", std::string(1 << 20, 'x')};
  const auto began = std::chrono::steady_clock::now();
  for (int i = 0; i < 4; ++i) producer.async_send(large, healthy, kIgnoreResult);
  EXPECT_LT((std::chrono::steady_clock::now() - began) / 1ms, 3000);
  producer.shutdown(0s);
}

// [PR-41] After `true`, a program may destroy what its callbacks use.
TEST(RealTime, AFlushDoesNotSucceedWhileACallbackRuns) {
  RealCluster cluster;
  std::promise<void> entered, may_leave;
  Producer producer(cluster.settings());
  producer.start();
  producer.async_send(kMessage, [&](error_code, const SendResult&) {
    entered.set_value();
    may_leave.get_future().wait();
  });
  entered.get_future().wait();
  EXPECT_FALSE(producer.flush(10ms));
  may_leave.set_value();
}

}  // namespace
}  // namespace sidestep::test
