// The transport over real sockets on the loopback interface.
#include <gtest/gtest.h>
#ifdef __GLIBC__
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/resource.h>
#include <unistd.h>
#endif

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <csignal>
#include <filesystem>
#include <future>
#include <thread>

#include "scripted_dns.h"
#include "scripted_servers.h"
#include "sidestep/producer/producer.h"
#include "sidestep/protocol/frame.h"
#include "tcp_fixture.h"
#include "without_threads.h"

#ifdef __GLIBC__
/// The connects that this thread has begun on a socket with the flag close-on-exec.
static thread_local int connects_with_close_on_exec = 0;

/// Replaces the system's function in this program, to look at a socket before its connect.
extern "C" int connect(int descriptor, const sockaddr* address, socklen_t size) {
  if (fcntl(descriptor, F_GETFD) == FD_CLOEXEC) ++connects_with_close_on_exec;
  const auto original = reinterpret_cast<decltype(&connect)>(dlsym(RTLD_NEXT, "connect"));
  return original(descriptor, address, size);
}
#endif

namespace sidestep::producer {
namespace {

using namespace std::chrono_literals;
using boost::asio::ip::tcp;
using Kind = Reaction::Kind;

/// A server that never accepts a connection, so that only the kernel takes a few bytes.
struct DeafServer {
  boost::asio::io_context io;
  tcp::acceptor acceptor{io, {boost::asio::ip::address_v4::loopback(), 0}};
  protocol::Address address{"127.0.0.1", acceptor.local_endpoint().port()};
};

// [TP-10]
TEST_F(Tcp, CallsInARowShareAConnectionUnlessTheCallerForbidsIt) {
  EXPECT_TRUE(has_connections(0));
  for (int i = 0; i < 3; ++i) EXPECT_EQ(call(), AttemptOutcome::response);
  EXPECT_TRUE(has_connections(1));
  EXPECT_EQ(call(kAmple, Transport::Reuse::no), AttemptOutcome::response);
  EXPECT_TRUE(has_connections(2));
  transport_ = make_tcp_transport();
  EXPECT_TRUE(has_connections(0));
}

// [TP-10] In a usual cluster, all brokers have the same port.
TEST_F(Tcp, AConnectionDoesNotServeAnotherHostWithTheSamePort) {
  EXPECT_EQ(call(), AttemptOutcome::response);
  server_.host = "127.0.0.2";  // no server listens there
  const AttemptOutcome outcome = call(kShort);
  EXPECT_TRUE(connect_failed(outcome)) << outcome;
}

// [TP-10]
TEST_F(Tcp, AConnectionThatTheServerHasClosedFailsNoCall) {
  call();
  call(kAmple, Transport::Reuse::no);
  cluster_.with([](Cluster& servers) { servers.broker(0).close_idle(0); });
  cluster_.with([](Cluster&) {});  // by now the sockets are closed
  EXPECT_EQ(call(), AttemptOutcome::response);
}

// [TP-10]
TEST_F(Tcp, ALaterCallClosesTheConnectionsThatWereIdleForTooLong) {
  transport_ = make_tcp_transport({.max_idle_time = 1ms});
  call();
  call(kAmple, Transport::Reuse::no);
  std::this_thread::sleep_for(2ms);
  EXPECT_EQ(call(), AttemptOutcome::response);
  EXPECT_TRUE(has_connections(1));
}

// [TP-10]
TEST_F(Tcp, TheServerWithTheMostIdleConnectionsLosesThoseBeyond256) {
  Cluster other(1);
  protocol::Address other_server;
  other.with([&](Cluster& servers) { other_server = servers.broker(0).address(); });
  for (int i = 0; i < 2; ++i)
    transport_->call(other_server, request_, transport_->now() + kAmple, Transport::Reuse::no);
  for (int i = 0; i < 300; ++i) call(kAmple, Transport::Reuse::no);
  EXPECT_TRUE(has_connections(254));
  other.with([](Cluster& servers) { EXPECT_EQ(servers.broker(0).connections(), 2U); });
}

// [TP-10] The broker is so slow that all calls overlap.
TEST_F(Tcp, AWaveOfCallsLeavesItsConnectionsToTheNextOne) {
  react({.delay = 5000});
  std::vector<std::future<protocol::Command>> calls(400);
  for (auto& each : calls) {
    each = std::async(std::launch::async, [this] {
      return transport_->call(server_, request_, transport_->now() + kAmple, Transport::Reuse::yes);
    });
  }
  for (auto& each : calls) each.get();
  react({});
  EXPECT_EQ(call(), AttemptOutcome::response);
  EXPECT_TRUE(has_connections(calls.size()));
}

// [TP-10] [TP-12]
TEST_F(Tcp, ATimeoutAndGoAwayCloseTheConnection) {
  call();
  react({Kind::silence});
  EXPECT_EQ(call(kShort), AttemptOutcome::timed_out);
  EXPECT_TRUE(has_connections(0));
  react({.kind = Kind::refuse, .code = core::kGoAway});
  EXPECT_EQ(call(), AttemptOutcome::response);
  EXPECT_TRUE(has_connections(0));
}

// [TP-10]
TEST_F(Tcp, AFailedConnectionTakesTheIdleOnesOfItsServerWithIt) {
  Cluster other(1);
  protocol::Address other_server;
  other.with([&](Cluster& servers) { other_server = servers.broker(0).address(); });
  transport_->call(other_server, request_, transport_->now() + kAmple, Transport::Reuse::yes);
  for (int i = 0; i < 4; ++i) call(kAmple, Transport::Reuse::no);

  cluster_.with([](Cluster& servers) { servers.broker(0).drop_traffic_of_open_connections(); });
  EXPECT_EQ(call(kShort), AttemptOutcome::timed_out);
  ASSERT_TRUE(has_connections(0));
  EXPECT_EQ(call(), AttemptOutcome::response);
  other.with([](Cluster& servers) { EXPECT_EQ(servers.broker(0).connections(), 1U); });
}

// [SL-60]
TEST_F(Tcp, EachEventHasItsOutcome) {
  for (const Kind kind : {Kind::close, Kind::garbage, Kind::half}) {
    react({kind});
    EXPECT_EQ(call(), AttemptOutcome::send_failed) << static_cast<int>(kind);
  }
  request_.remark = "\xff";
  EXPECT_EQ(call(), AttemptOutcome::bad_argument);
  cluster_.with([](Cluster& servers) { servers.broker(0).stop(); });
  EXPECT_EQ(call(), AttemptOutcome::connect_refused);
  EXPECT_EQ(call(0s), AttemptOutcome::connect_timed_out);
}

TEST_F(Tcp, OtherFramesAreSkipped) {
  const std::string others = *protocol::encode({.opaque = 1}) +  // a request with the same id
                             *protocol::encode({.opaque = 77, .response = true});
  react({.damage = [others](std::string& frame) { frame = others + frame; }});
  EXPECT_EQ(call(), AttemptOutcome::response);
}

// [TP-17]
TEST_F(Tcp, AFrameThatIsLargerThanAnyRouteIsRefusedByItsLength) {
  react({.damage = [](std::string& frame) { frame.replace(0, 4, "\x00\x50\x00\x00", 4); }});
  EXPECT_EQ(call(), AttemptOutcome::send_failed);
}

// [TP-11]
TEST_F(Tcp, AServerThatDoesNotReadCannotBlockAWrite) {
  const DeafServer deaf;
  server_ = deaf.address;
  request_.body.assign(15 << 20, 'x');
  EXPECT_EQ(call(10 * kShort), AttemptOutcome::timed_out);
}

// [TP-11]
TEST_F(Tcp, AServerThatFloodsTheConnectionCannotExtendTheDeadline) {
  DeafServer flooding;
  server_ = flooding.address;
  const Time end_of_flood = transport_->now() + 20s;
  std::thread flood([&] {
    std::string frames = *protocol::encode({.opaque = 77, .response = true});
    while (frames.size() < 1 << 20) frames += frames;
    tcp::socket socket = flooding.acceptor.accept();
    boost::system::error_code error;
    while (!error && transport_->now() < end_of_flood)
      boost::asio::write(socket, boost::asio::buffer(frames), error);
  });
  EXPECT_EQ(call(10 * kShort), AttemptOutcome::timed_out);
  EXPECT_LT(transport_->now(), end_of_flood - 10s);
  flood.join();
}

TEST_F(Tcp, ALargeRequestArrivesWhole) {
  for (int i = 0; request_.body.size() < 12 << 20; ++i) request_.body += std::to_string(i);
  bool is_whole = false;
  cluster_.with([&](Cluster& servers) {
    servers.broker(0).react([&](const protocol::Command& request) {
      is_whole = request.body == request_.body;
      return Reaction{};
    });
  });
  EXPECT_EQ(call(), AttemptOutcome::response);
  cluster_.with([&](Cluster&) { EXPECT_TRUE(is_whole); });
}

// The sanitizers need file descriptors of their own.
#if defined(__GLIBC__) && !defined(SIDESTEP_SANITIZED)
// [TP-10]
TEST_F(Tcp, AConnectionTakesOneFileDescriptor) {
  const auto count = [] {
    return std::ranges::distance(std::filesystem::directory_iterator("/proc/self/fd"));
  };
  call();
  const auto before = count();
  call(kAmple, Transport::Reuse::no);
  EXPECT_EQ(count() - before, 1 + 1) << "with the server's end";
}

// [TP-10] The server's ends take descriptors, too, so a few spare ones keep low numbers free.
TEST_F(Tcp, AConnectReplacesAnIdleConnectionIfAllTransportsHaveHalfOfTheDescriptors) {
  const DeafServer deaf;
  std::vector<int> spare(4);
  for (int& descriptor : spare) descriptor = dup(STDERR_FILENO);
  const std::array transports{make_tcp_transport(), make_tcp_transport()};
  for (const auto& transport : transports) {
    transport_ = transport;
    for (int i = 0; i < 50; ++i) call(kAmple, Transport::Reuse::no);
  }
  for (const int descriptor : spare) close(descriptor);

  server_ = deaf.address;
  rlimit usual{};
  getrlimit(RLIMIT_NOFILE, &usual);
  for (const auto& [limit, connections] : {std::pair{202U, 100U}, {200U, 99U}}) {
    const rlimit low{limit, usual.rlim_max};
    setrlimit(RLIMIT_NOFILE, &low);
    call(kShort);
    setrlimit(RLIMIT_NOFILE, &usual);
    EXPECT_TRUE(has_connections(connections)) << limit;
  }
}

// [TP-10] The deaf server needs no descriptor for a connection.
TEST_F(Tcp, AnIdleConnectionGivesUpItsFileDescriptorIfNoOtherIsFree) {
  const DeafServer deaf;
  call();
  server_ = deaf.address;
  const int first_free = dup(STDERR_FILENO);
  close(first_free);
  rlimit usual{};
  getrlimit(RLIMIT_NOFILE, &usual);
  const rlimit low{static_cast<rlim_t>(first_free), usual.rlim_max};
  setrlimit(RLIMIT_NOFILE, &low);
  const AttemptOutcome outcome = call(20 * kShort);
  setrlimit(RLIMIT_NOFILE, &usual);
  EXPECT_EQ(outcome, AttemptOutcome::timed_out) << reason_;
}

// [TP-10]
TEST_F(Tcp, ALackOfFileDescriptorsIsALocalError) {
  const int first_free = dup(STDERR_FILENO);
  close(first_free);
  rlimit usual{};
  getrlimit(RLIMIT_NOFILE, &usual);
  // None is free for the transport itself, for the socket, and for the lookup.
  for (const auto& [free, host] : {std::pair{0, "127.0.0.1"}, {3, "127.0.0.1"}, {3, "localhost"}}) {
    server_.host = host;
    const rlimit low{static_cast<rlim_t>(first_free + free), usual.rlim_max};
    setrlimit(RLIMIT_NOFILE, &low);
    const AttemptOutcome outcome = call();
    setrlimit(RLIMIT_NOFILE, &usual);
    EXPECT_EQ(outcome, AttemptOutcome::bad_argument) << free << " " << host;
    EXPECT_EQ(reason_, "Too many open files");
  }
}

// [TP-10]
TEST_F(Tcp, ALackOfThreadsIsALocalError) {
  const test::WithoutThreads without_threads;
  server_.host = "localhost";
  EXPECT_EQ(call(), AttemptOutcome::bad_argument);
  EXPECT_TRUE(reason_.starts_with("no thread for the lookup: ")) << reason_;
}
#endif

#ifdef __GLIBC__
// [TP-11] The signal's handler stands for a pause of the process.
TEST_F(Tcp, AResponseThatArrivesDuringAPauseCounts) {
  const auto usual = std::signal(SIGUSR1, [](int) { sleep(2); });
  cluster_.with([caller = pthread_self()](Cluster& servers) {
    servers.broker(0).react([caller](const protocol::Command&) {
      std::this_thread::sleep_for(kShort);  // until the caller waits
      pthread_kill(caller, SIGUSR1);
      return Reaction{.delay = 50};
    });
  });
  EXPECT_EQ(call(1500ms), AttemptOutcome::response);
  std::signal(SIGUSR1, usual);
}

// [TP-19]
TEST_F(Tcp, EachSocketIsCloseOnExecBeforeItsConnect) {
  const test::ScriptedDns dns({"127.0.0.2", "127.0.0.1"});  // no server listens at the first
  server_.host = "broker.test";
  connects_with_close_on_exec = 0;
  EXPECT_EQ(call(), AttemptOutcome::response);
  EXPECT_EQ(connects_with_close_on_exec, 2);
}
#endif

// [TP-15]
TEST_F(Tcp, AnErrorNamesAnUnknownHostOnce) {
  cluster_.with([](Cluster& servers) {  // the resolver refuses this name without a query
    servers.name_server().set_route("T", test_cluster::make_route({{"a", {"a..b", 10911}}}, 1));
  });
  DefaultMQProducer<Modern> producer(
      {.namesrv_addr = cluster_.name_servers(), .send_msg_timeout = kAmple}, transport_);
  EXPECT_STREQ(test::error_of(producer, test::kMessage, MessageQueue{"a", 0}).what(),
               "a/0: a..b:10911: the host was not found");
}

}  // namespace
}  // namespace sidestep::producer
