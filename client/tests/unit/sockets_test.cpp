// What only real sockets can show.
#include <sys/resource.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/asio/write.hpp>

#include "client/tests/unit/helpers.h"

namespace sidestep::test {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;

/// A broker behind a relay, which can disturb the first connection. The test's thread runs it all.
struct Relayed : testing::Test {
  struct Link {
    tcp::socket client, server;
  };

  Relayed() {
    names.set_route("T", test_cluster::make_route({{"a", {"127.0.0.1", port_of(acceptor)}}}, 4));
    asio::co_spawn(context, accept(), asio::detached);
    producer.start();
  }
  ~Relayed() override {
    producer.async_shutdown(0ms, [this] { context.stop(); });
    context.run();
  }

  static std::uint16_t port_of(const tcp::acceptor& open) { return open.local_endpoint().port(); }

  asio::awaitable<void> accept() {
    for (;;) {
      const auto link = std::make_shared<Link>(Link{tcp::socket(context), tcp::socket(context)});
      co_await acceptor.async_accept(link->client, asio::use_awaitable);
      link->server.connect({asio::ip::address_v4::loopback(), broker.address().port});
      if (!first) first = link;
      asio::co_spawn(context, forward(link, link->client, link->server), asio::detached);
      asio::co_spawn(context, forward(link, link->server, link->client), asio::detached);
    }
  }

  /// Ends with an exception, which detached drops.
  asio::awaitable<void> forward(std::shared_ptr<Link>, tcp::socket& from, tcp::socket& to) {
    for (std::string bytes(65536, ' ');;) {
      const std::size_t size =
          co_await from.async_read_some(asio::buffer(bytes), asio::use_awaitable);
      if (&from == &first->client) {
        asio::steady_timer stall(context, stalled_until);
        co_await stall.async_wait(asio::use_awaitable);
      }
      co_await asio::async_write(to, asio::buffer(bytes, size), asio::use_awaitable);
    }
  }

  /// Sends messages 10 ms apart, and waits for their results.
  Results send(std::size_t count, std::size_t size) {
    Results results;
    const Message message{"T", std::string(size, 'x')};
    for (std::size_t i = 0; i < count; ++i) {
      producer.async_send(message, append_to(results));
      context.run_for(10ms);
    }
    while (results.size() < count) context.run_one();
    return results;
  }

  asio::io_context context;
  test_cluster::AsioEnvironment environment{context};
  test_cluster::NameServer names{environment, {"127.0.0.1", 0}};
  test_cluster::Broker broker{environment, "a", {"127.0.0.1", 0}};
  tcp::acceptor acceptor{context, {asio::ip::address_v4::loopback(), 0}};
  std::shared_ptr<Link> first;
  Time stalled_until{};  ///< the relay does not read the first connection before then
  // Without hedges, only a closed connection can cause a duplicate.
  Producer producer{context,
                    {.name_servers = protocol::text(names.address()),
                     .attempt_timeout = 30s,
                     .compress_above = INT64_MAX}};
};

// [PR-7] A restarting 4.9.7 broker behaves like this.
TEST_F(Relayed, APeerThatStopsReadingGetsNoDuplicates) {
  ASSERT_TRUE(send(1, 1).at(0).ok());
  stalled_until = std::chrono::steady_clock::now() + 2500ms;
  const Results results = send(150, 50000);  // more than the peer's socket takes
  EXPECT_EQ(count_stored(results), 150);
  for (const SendResult& result : results) ASSERT_EQ(result.attempts.size(), 1U);
  EXPECT_EQ(broker.count(), 151U);
}

#ifdef __linux__
// [PR-7]
TEST_F(Relayed, AConnectionWhosePacketsAreDroppedIsLeftSoon) {
  ASSERT_TRUE(send(1, 1).at(0).ok());
  const int min_ttl = 255;  // higher than that of any packet
  ASSERT_EQ(
      setsockopt(first->client.native_handle(), IPPROTO_IP, IP_MINTTL, &min_ttl, sizeof min_ttl),
      0);
  for (const SendResult& result : send(50, 100)) {
    EXPECT_TRUE(result.ok());
    // It takes about 1 s. Without the kernel's help, it would take 10 s.
    ASSERT_LT(result.duration, 6s);
  }
  EXPECT_EQ(broker.count(), 51U);
}
#endif

// [PR-4] [PR-59]
TEST(Sockets, HostNamesAreResolved) {
  RealCluster servers;
  const std::string port = servers.name_servers().substr(servers.name_servers().find(':'));
  const auto result_with = [&port](const std::string& host) {
    Producer producer({.name_servers = host + port,
                       .timeout = 60s,
                       .name_server_timeout = 60s,
                       .broker_addresses = {{"127.0.0.1", "localhost"}}});
    producer.start();
    return producer.send(kMessage);
  };
  EXPECT_TRUE(result_with("localhost").ok());
  EXPECT_CONTAINS(error_of(result_with("no-such-host.invalid")).text, "host not found");
}

// [PR-59]
TEST(Sockets, AResponseCountsAlthoughABlockedThreadReadsItLate) {
  RealCluster servers;
  Producer producer(servers.settings());
  producer.start();
  ASSERT_TRUE(producer.send(kMessage).ok());
  servers.with([&](test_cluster::Cluster& cluster) {
    cluster.broker(0).react([&](const protocol::Command& request) {
      if (!test_cluster::is_send(request)) return Reaction{};
      // Wait until the producer has seen the end of its write. A late write would end the send.
      for (int i = 0; i < 3; ++i) asio::post(producer.get_executor(), asio::use_future).wait();
      asio::post(producer.get_executor(), [] { std::this_thread::sleep_for(2s); });
      return Reaction{.delay = 50};
    });
  });
  EXPECT_TRUE(producer.send(kMessage, {.timeout = 1500ms}).ok());
}

// [PR-59]
TEST(Sockets, ABlockingBatchIsOneRequest) {
  RealCluster servers;
  Producer producer(servers.settings());
  producer.start();
  ASSERT_TRUE(producer.send_batch({{"T", "one"}, {"T", "two"}}).ok());
  servers.with([](test_cluster::Cluster& cluster) {
    EXPECT_EQ(cluster.broker(0).stored().size(), 1U);
    EXPECT_EQ(bodies_at(cluster.broker(0)), (std::vector<std::string>{"one", "two"}));
  });
}

// [PR-59]
TEST(Sockets, ABlockingOnewaySendNeedsNoResponse) {
  RealCluster servers;
  servers.with([](test_cluster::Cluster& cluster) { cluster.broker(0).react(on_sends(kSilence)); });
  Producer producer(servers.settings());
  producer.start();
  EXPECT_TRUE(producer.send_oneway(kMessage).ok());
}

// [PR-3]
TEST(Sockets, AServerMayCloseIdleConnections) {
  test_cluster::Cluster servers(1, 0, /*idle_timeout=*/200);
  servers.with([](auto& cluster) { cluster.publish("T", 1); });
  Producer producer({.name_servers = servers.name_servers(), .timeout = 60s});
  producer.start();
  ASSERT_TRUE(producer.send(kMessage).ok());
  for (std::size_t open = 1; open > 0; std::this_thread::sleep_for(10ms))
    servers.with([&open](auto& cluster) { open = cluster.broker(0).connections(); });
  EXPECT_TRUE(producer.send(kMessage).ok());
}

#ifndef SIDESTEP_SANITIZED  // a sanitizer needs file descriptors itself
// [PR-59]
TEST(Sockets, ALackOfFileDescriptorsIsNamedAndPasses) {
  RealCluster servers;
  Producer producer(servers.settings());
  producer.start();
  ASSERT_FALSE(producer.queues("T").error);
  rlimit before{};
  ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &before), 0);
  const rlimit none{0, before.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &none), 0);
  const SendResult result = producer.send(kMessage, {.timeout = 1s});
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &before), 0);
  EXPECT_CONTAINS(error_of(result).text, "Too many open files");
  EXPECT_TRUE(producer.send(kMessage).ok());
}
#endif

}  // namespace
}  // namespace sidestep::test
