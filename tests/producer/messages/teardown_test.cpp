// What remains of a producer after its end: nothing, also in a child process.
#include <fcntl.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/wait.h>
#include <unistd.h>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <csignal>
#include <future>
#include <set>
#include <thread>

#include "producer/io/asio_environment.h"
#include "producer/producer.h"
#include "test_cluster/cluster.h"

namespace sidestep::test {
namespace {

using namespace std::chrono_literals;

using boost::system::error_code;
using producer::SendErrorKind;
using producer::SendResult;

/// A broker with the topic T.
struct OneBroker : test_cluster::Cluster {
  OneBroker() : Cluster(1) {
    with([](Cluster& servers) { servers.publish("T", 1); });
  }
  producer::Settings settings() const { return {.name_servers = name_servers()}; }
};

// [PR-116]
TEST(Teardown, ALimitEndsTheWaitForAContextThatNobodyRuns) {
  for (const bool is_stopped : {true, false}) {
    OneBroker servers;
    boost::asio::io_context context;
    producer::Producer producer(context.get_executor(), servers.settings());
    producer.start();
    producer.async_send({.topic = "T", .body = "x"}, [](error_code, const SendResult&) {});
    if (is_stopped) context.stop();
    EXPECT_FALSE(producer.flush(10ms));
    producer.shutdown(10ms);
    EXPECT_EQ(producer.pending(), 1U);
    context.restart();
    context.run();
    EXPECT_EQ(producer.pending(), 0U);
  }
}

// [PR-116]
TEST(Teardown, BlockingCallsThrowOnTheProducersExecutor) {
  boost::asio::io_context context;
  EXPECT_THROW(producer::Producer(boost::asio::make_strand(context), {}), producer::SettingsError);
  EXPECT_THROW(producer::Producer(boost::asio::any_io_executor(), {}), producer::SettingsError);
  producer::Producer producer(context.get_executor(), {});
  boost::asio::post(producer.get_executor(), [&] { producer.shutdown(1s); });
  EXPECT_THROW(context.run(), std::logic_error);
}

TEST(Teardown, AfterAShutdownNothingUsesTheEnvironment) {
  OneBroker servers;
  boost::asio::io_context context;
  auto work = boost::asio::make_work_guard(context);
  std::thread thread([&context] { context.run(); });
  auto environment = std::make_unique<producer::AsioEnvironment>(context);
  {
    producer::Producer producer(*environment, servers.settings());
    producer.start();
    EXPECT_TRUE(producer.send({.topic = "T", .body = "x"}).ok());
    producer.shutdown();
  }
  environment.reset();
  work.reset();
  thread.join();
}

// [PR-23]
TEST(Teardown, AfterAShutdownNoCallNeedsTheContext) {
  boost::asio::io_context context;
  {
    producer::Producer producer(context, {.name_servers = "127.0.0.1:1"});
    producer.start();
    producer.async_shutdown([] {});
    context.run();
    auto calls = std::async(std::launch::async, [&producer] {
      producer.shutdown();
      return producer.send({.topic = "T", .body = "x"});
    });
    while (calls.wait_for(std::chrono::seconds(1)) != std::future_status::ready) {
      context.restart();
      EXPECT_EQ(context.poll(), 0U) << "a call waits for the context";
    }
    EXPECT_EQ(calls.get().error.value().kind, SendErrorKind::shut_down);
  }
  context.restart();
  EXPECT_EQ(context.poll(), 0U) << "the destructor has left work behind";
}

// [PR-41]
TEST(Teardown, AFlushWaitsAtMostAsLongAsItsLimit) {
  std::atomic<bool> ended = false;  // outlives the producer, which completes the pending send
  OneBroker servers;
  producer::Producer producer(servers.settings());
  producer.start();
  EXPECT_TRUE(producer.flush(0ms)) << "there is nothing to wait for";
  const auto end = [&ended](error_code, const SendResult&) { ended = true; };
  producer.async_send({.topic = "T", .body = "x"}, {}, end);
  EXPECT_TRUE(producer.flush(60s));
  EXPECT_TRUE(ended);
  servers.with([](test_cluster::Cluster& cluster) { cluster.broker(0).freeze(true); });
  producer.async_send({.topic = "T", .body = "x"}, {}, end);
  EXPECT_FALSE(producer.flush(50ms));
  producer.shutdown(0ms);
}

/// Runs `test` in a child process. Returns its result, or false if the child takes longer than 10
/// s.
bool in_child(const std::function<bool()>& test) {
  const pid_t child = fork();
  if (child == 0) {
    alarm(10);
    _exit(test() ? 0 : 1);
  }
  int status = 0;
  waitpid(child, &status, 0);
  return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

// [PR-42]
TEST(Teardown, InAChildProcessSendsFailAndTheDestructorReturns) {
  OneBroker servers;
  const auto state = std::make_shared<int>();
  producer::Settings settings = servers.settings();
  settings.log = [state](const producer::LogRecord&) {};
  auto producer = std::make_unique<producer::Producer>(settings);
  producer->start();
  EXPECT_TRUE(producer->send({.topic = "T", .body = "x"}).ok());
  EXPECT_TRUE(in_child([&producer, &state] {
    const auto owners = state.use_count();
    int refused = producer->send({.topic = "T", .body = "x"}).ok() ? 0 : 1;
    producer->async_send(
        {.topic = "T", .body = "x"}, {},
        [&refused](error_code, const SendResult& result) { refused += result.ok() ? 0 : 1; });
    const bool has_no_counts = producer->counters().sent == 0;
    producer->shutdown();
    producer.reset();
    // the parent's thread may have been in the middle of a change
    const bool destroys_nothing = state.use_count() == owners;
    return refused == 2 && has_no_counts && destroys_nothing;
  }));
  EXPECT_TRUE(producer->send({.topic = "T", .body = "x"}).ok()) << "the parent's producer goes on";
}

// [PR-69]
TEST(Process, AChildProgramInheritsNoSocketOfTheProducer) {
  OneBroker servers;
  std::set<std::uint16_t> ports{producer::parse_address(servers.name_servers()).port};
  servers.with(
      [&](test_cluster::Cluster& cluster) { ports.insert(cluster.broker(0).address().port); });
  producer::Producer producer(servers.settings());
  producer.start();
  ASSERT_TRUE(producer.send({.topic = "T", .body = "x"}).ok());
  for (int descriptor = 0; descriptor < 1024; ++descriptor) {
    sockaddr_in peer{};
    socklen_t size = sizeof peer;
    if (getpeername(descriptor, reinterpret_cast<sockaddr*>(&peer), &size) != 0) continue;
    if (ports.erase(ntohs(peer.sin_port)) == 0) continue;
    EXPECT_NE(fcntl(descriptor, F_GETFD) & FD_CLOEXEC, 0);
  }
  EXPECT_TRUE(ports.empty()) << "a socket was not found";
}

// [PR-69]
TEST(Process, OnlyTheSignalOfACrashReachesTheProducersThread) {
  const auto blocks = [](int signal) {
    sigset_t mask;
    pthread_sigmask(SIG_BLOCK, nullptr, &mask);
    return sigismember(&mask, signal) == 1;
  };
  producer::Producer producer({.name_servers = "127.0.0.1:1"});
  EXPECT_FALSE(blocks(SIGTERM)) << "the caller keeps its mask";
  producer.async_flush([&blocks] {
    EXPECT_TRUE(blocks(SIGTERM));
    EXPECT_FALSE(blocks(SIGSEGV));
  });
  producer.shutdown();
}

// [PR-23] [PR-41]
TEST(Teardown, TheLargestLimitMeansToWait) {
  std::atomic<int> stored = 0;
  const auto count = [&stored](error_code, const SendResult& result) {
    stored += result.ok() ? 1 : 0;
  };
  const producer::Selector slowly = [](std::span<const MessageQueue>) {
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
    return std::size_t{0};
  };
  OneBroker servers;
  producer::Producer producer(servers.settings());
  producer.start();
  producer.async_send({.topic = "T", .body = "x"}, {.timeout = 60s, .selector = slowly}, count);
  EXPECT_TRUE(producer.flush(Duration::max()));
  producer.async_send({.topic = "T", .body = "x"}, {.timeout = 60s, .selector = slowly}, count);
  producer.shutdown(Duration::max());
  EXPECT_EQ(stored, 2);
}

}  // namespace
}  // namespace sidestep::test
