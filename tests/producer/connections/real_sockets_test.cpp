// Tests the Boost.Asio environment on real sockets: how hosts are found, and that a destroyed
// stream or connect calls no callback. Run this under AddressSanitizer, too, which finds a use
// after the destruction.
#include <gtest/gtest.h>
#include <sys/resource.h>

#include <array>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <future>
#include <new>
#include <thread>

#include "producer/io/host_resolver.h"
#include "test_cluster/asio_environment.h"
#include "test_cluster/cluster.h"

namespace sidestep::test {
namespace {

constexpr const char* kNoResources =
    "this process has run out of file descriptors, ports, threads or memory; check its limits";

using boost::asio::ip::tcp;
using producer::Address;
using namespace std::chrono_literals;

/// Connects, and returns the result as text.
std::string connect_result(const Address& to) {
  boost::asio::io_context context;
  test_cluster::AsioEnvironment environment(context);
  std::string ended;
  const auto pending = environment.connect(to, nullptr, 5000, [&](auto result) {
    const auto* error = std::get_if<producer::IoError>(&result);
    ended = error ? producer::text(*error) : "connected";
  });
  context.run();
  return ended;
}

TEST(RealSockets, ResolvesNamesAndConnectsOverIpv6) {
  boost::asio::io_context context;
  test_cluster::AsioEnvironment environment(context);
  const auto accept = [](std::unique_ptr<producer::Stream>) {};
  const auto v4 = environment.listen({"127.0.0.1", 0}, accept);
  EXPECT_EQ(connect_result({"localhost", v4->address().port}), "connected");
  EXPECT_EQ(connect_result({"no-such-host.invalid", 1}), "host not found");
  EXPECT_EQ(connect_result({"127.0.0.1", 1}), "connection refused");
  std::unique_ptr<test_cluster::Listener> v6;
  try {
    v6 = environment.listen({"::1", 0}, accept);
  } catch (const std::system_error&) {
    GTEST_SKIP() << "this machine has no IPv6";
  }
  EXPECT_EQ(connect_result({"::1", v6->address().port}), "connected");
}

/// The other side of a connection, without callbacks.
struct Peer {
  Peer() { acceptor.non_blocking(true); }

  Address address() const { return {"127.0.0.1", acceptor.local_endpoint().port()}; }
  bool accepted() {
    boost::system::error_code error;
    if (!socket.is_open()) acceptor.accept(socket, error);
    return socket.is_open();
  }
  void read_available() {
    std::string bytes(socket.available(), '\0');
    if (!bytes.empty()) socket.read_some(boost::asio::buffer(bytes));
  }

  boost::asio::io_context context;
  tcp::acceptor acceptor{context, {boost::asio::ip::make_address("127.0.0.1"), 0}};
  tcp::socket socket{context};
};

TEST(RealSockets, AStreamMayBeDestroyedDuringAWrite) {
  Peer peer;
  boost::asio::io_context context;
  test_cluster::AsioEnvironment environment(context);
  std::unique_ptr<producer::Stream> stream;
  std::unique_ptr<producer::Timer> later;
  bool called = false;
  const auto destroy_during_write = [&] {
    EXPECT_TRUE(peer.accepted());
    // meanwhile the other thread finishes the next step of the write, whose handler waits for this
    // function
    for (int i = 0; i < 50; ++i) {
      peer.read_available();
      std::this_thread::sleep_for(1ms);
    }
    stream.reset();
  };
  const auto pending = environment.connect(peer.address(), nullptr, 5000, [&](auto result) {
    stream = std::get<std::unique_ptr<producer::Stream>>(std::move(result));
    const std::vector<producer::Bytes> more_than_sockets_hold(
        64, std::make_shared<std::string>(1 << 20, 'x'));
    stream->write(more_than_sockets_hold, [&](auto) { called = true; });
    later = environment.after(100, destroy_during_write);
  });
  std::thread another([&] { context.run(); });
  context.run();
  another.join();
  EXPECT_EQ(stream, nullptr);
  EXPECT_FALSE(called);
}

TEST(RealSockets, ConnectingMayBeCancelledBetweenTwoSteps) {
  Peer peer;
  boost::asio::io_context context;
  test_cluster::AsioEnvironment environment(context);
  bool called = false;
  auto pending = environment.connect(peer.address(), nullptr, 5000, [&](auto) { called = true; });
  const std::function<void()> poll = [&] {
    if (called || peer.accepted()) return pending.reset();
    environment.post(poll);
  };
  environment.post(poll);
  context.run();
  EXPECT_EQ(pending, nullptr);
  EXPECT_FALSE(called);
}

/// The same, but `system` resolves the names.
std::string connect_result(const Address& to, producer::Millis limit,
                           producer::HostResolver::ResolveFunction system) {
  boost::asio::io_context context;
  const auto strand = boost::asio::make_strand(context);
  producer::HostResolver resolver(strand, std::move(system));
  std::string ended;
  const auto pending =
      producer::asio_connect(strand, resolver, to, nullptr, limit, [&](auto result) {
        const auto* error = std::get_if<producer::IoError>(&result);
        ended = error ? producer::text(*error) : "connected";
        context.stop();
      });
  const auto work = boost::asio::make_work_guard(context);
  context.run_for(10s);
  return ended;
}

/// The same, for a host with these addresses and a limit of one second.
std::string connect_result(const std::vector<std::string>& addresses, std::uint16_t port) {
  return connect_result({"host", port}, 1000,
                        [addresses](const std::string&) -> producer::ResolveResult {
                          std::vector<boost::asio::ip::address> all;
                          for (const std::string& address : addresses)
                            all.push_back(boost::asio::ip::make_address(address));
                          return all;
                        });
}

// [PR-4]
TEST(RealSockets, TheAddressesOfAHostShareTheTimeLimit) {
  Peer open;
  boost::asio::io_context context;
  tcp::acceptor full(context);  // accepts one connection; the next connect gets no response
  full.open(tcp::v4());
  full.bind({boost::asio::ip::make_address("127.0.0.2"), open.address().port});
  full.listen(0);
  tcp::socket first(context);
  first.connect(full.local_endpoint());
  EXPECT_EQ(connect_result(std::vector<std::string>{"127.0.0.2"}, open.address().port),
            "connecting timed out");
  EXPECT_EQ(connect_result({"127.0.0.2", "127.0.0.1"}, open.address().port), "connected");
  EXPECT_EQ(connect_result({"127.0.0.3", "127.0.0.1"}, open.address().port), "connected")
      << "the first address refuses";
  EXPECT_EQ(connect_result({"127.0.0.3", "127.0.0.2"}, open.address().port), "connection refused")
      << "a refusal outweighs the silence of the second address";
}

// [PR-5]
TEST(RealSockets, ReportsARefusalEvenIfThisMachineHasNoIpv6) {
  // many machines have no IPv6
  EXPECT_EQ(connect_result({"127.0.0.1", "::1"}, 1), "connection refused");
  EXPECT_EQ(connect_result({"::1", "127.0.0.1"}, 1), "connection refused");
}

// [PR-5]
TEST(RealSockets, ReportsAnUnreachableHostAsRefused) {
  EXPECT_EQ(connect_result(std::vector<std::string>{"::1"}, 1), "connection refused")
      << "with and without IPv6 on this machine";
}

// [PR-4]
TEST(RealSockets, ASlowNameTimesOutLikeASlowConnect) {
  std::promise<void> test_is_over;
  const auto over = test_is_over.get_future().share();
  EXPECT_EQ(connect_result({"host", 1}, 100,
                           [over](const std::string&) -> producer::ResolveResult {
                             over.wait();
                             return producer::IoError::not_resolved;
                           }),
            "connecting timed out");
  test_is_over.set_value();
}

// [PR-5]
TEST(RealSockets, RunningOutOfMemoryIsNotTheHostsFault) {
  EXPECT_EQ(
      connect_result({"host", 1}, 5000,
                     [](const std::string&) -> producer::ResolveResult { throw std::bad_alloc(); }),
      kNoResources);
}

// [PR-5]
TEST(RealSockets, RunningOutOfFileDescriptorsIsNotTheHostsFault) {
#ifdef SIDESTEP_SANITIZED
  GTEST_SKIP() << "a sanitizer needs file descriptors itself";
#endif
  for (const char* host : {"localhost", "127.0.0.1"}) {
    boost::asio::io_context context;
    test_cluster::AsioEnvironment environment(context);
    const auto first = environment.after(0, [] {});
    context.run();  // now the context has opened its own descriptors
    context.restart();
    std::string ended;
    rlimit before{};
    ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &before), 0);
    rlimit none = before;
    none.rlim_cur = 0;
    ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &none), 0);
    const auto pending = environment.connect({host, 1}, nullptr, 5000, [&](auto result) {
      ended = producer::text(std::get<producer::IoError>(result));
    });
    context.run();
    ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &before), 0);
    EXPECT_EQ(ended, kNoResources) << host;
  }
}

TEST(RealSockets, TestServersCloseIdleConnections) {
  const test_cluster::Cluster servers(0, 0, 20);
  boost::asio::io_context context;
  test_cluster::AsioEnvironment environment(context);
  std::unique_ptr<producer::Stream> stream;
  std::array<char, 1> buffer{};
  std::optional<producer::IoError> ended;
  const auto pending = environment.connect(
      producer::parse_address(servers.name_servers()), nullptr, 5000, [&](auto result) {
        stream = std::get<std::unique_ptr<producer::Stream>>(std::move(result));
        stream->read(buffer, [&ended](std::optional<producer::IoError> error, std::size_t) {
          ended = error;
        });
      });
  context.run_for(60s);
  EXPECT_EQ(ended, producer::IoError::closed);
}

}  // namespace
}  // namespace sidestep::test
