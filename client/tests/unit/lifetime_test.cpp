// A producer may end at any time, and leaves nothing behind. AddressSanitizer finds the leaks.
#include <fcntl.h>
#include <netinet/in.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <future>
#include <set>

#include "client/tests/unit/helpers.h"
#include "sidestep/client/assertion.h"

namespace sidestep::test {
namespace {

// [PR-23]
TEST(Lifetime, TheDestructorWaitsForPendingSendsAndThoseOfTheirCallbacks) {
  RealCluster servers;
  Results results;
  std::function<void(error_code, SendResult)> again;
  {
    Producer producer(servers.settings());
    producer.start();
    again = [&](error_code, SendResult result) {
      results.push_back(std::move(result));
      if (results.size() < 100) producer.async_send(kMessage, again);
    };
    producer.async_send(kMessage, again);
  }
  ASSERT_EQ(results.size(), 100U);
  EXPECT_TRUE(results[0].ok());
}

// [PR-23]
TEST(Lifetime, AProducerThatItsCallbackDestroysLeaksNothing) {
  RealCluster servers;
  std::promise<void> freed;
  const auto is_freed = freed.get_future();
  client::Settings settings = servers.settings();
  settings.log = [held = std::make_shared<std::promise<void>>(std::move(freed))](const auto&) {};
  auto producer = std::make_unique<Producer>(std::exchange(settings, {}));
  producer->start();
  std::promise<void> has_returned;
  producer->async_send(kMessage, [&](auto...) {
    has_returned.get_future().wait();
    producer.reset();
  });
  has_returned.set_value();
  EXPECT_EQ(is_freed.wait_for(60s), std::future_status::ready);
}

// [PR-23] [PR-41]
TEST(Lifetime, AFlushWaitsUntilItsLimit) {
  RealCluster servers;
  Producer producer(servers.settings());
  producer.start();
  EXPECT_TRUE(producer.flush(0ms)) << "there is nothing to wait for";
  servers.freeze(true);
  producer.async_send(kMessage, kIgnoreResult);
  EXPECT_FALSE(producer.flush(50ms));
  servers.freeze(false);
  EXPECT_TRUE(producer.flush(Duration::max()));
  producer.async_send(kMessage, kIgnoreResult);
  producer.shutdown(Duration::max());
  EXPECT_EQ(producer.counters().sent, 2U);
}

// [PR-116]
TEST(Lifetime, ALimitEndsTheWaitForAContextThatNobodyRuns) {
  RealCluster servers;
  boost::asio::io_context context;
  {
    Producer producer(context, servers.settings());
    producer.start();
    producer.async_send(kMessage, kIgnoreResult);
    EXPECT_FALSE(producer.flush(10ms));
    producer.shutdown(10ms);
    EXPECT_EQ(producer.pending(), 1U);
    context.run();
    EXPECT_EQ(producer.pending(), 0U);
    // After the shutdown, no call needs the context.
    producer.shutdown();
    EXPECT_EQ(error_of(producer.send(kMessage)).kind, SendErrorKind::shut_down);
    EXPECT_EQ(producer.queues("T").error.value().kind, SendErrorKind::shut_down);
  }
  context.restart();
  EXPECT_EQ(context.poll(), 0U);
}

// [PR-116]
TEST(Lifetime, TheContextMayBeDestroyedAfterAnyHandler) {
  RealCluster servers;
  servers.freeze(true);
  for (int handlers = 0; handlers < 80; ++handlers) {
    const auto state = std::make_shared<int>();
    {
      boost::asio::io_context context;
      Producer producer(context, {.name_servers = servers.name_servers(),
                                  .window = 1,
                                  .linger = milliseconds(handlers % 2),
                                  .log = [state](const auto&) {}});
      producer.start();
      const auto never = [state](auto...) { ADD_FAILURE() << "the broker is frozen"; };
      for (int i = 0; i < 2; ++i) {
        producer.async_send(kMessage, never);
        producer.async_send(kMessage, {.selector = by_key("k")}, never);
      }
      producer.async_flush(never);
      for (int i = 0; i < handlers; ++i) context.run_one_for(1ms);
    }
    EXPECT_EQ(state.use_count(), 1) << "a leak after " << handlers << " handlers";
  }
}

// [PR-23]
TEST(Lifetime, ABlockedSendEndsIfItsContextIsDestroyed) {
  RealCluster servers;
  servers.freeze(true);
  auto context = std::make_unique<boost::asio::io_context>();
  auto producer = std::make_unique<Producer>(*context, servers.settings());
  producer->start();
  auto blocked =
      std::async(std::launch::async, [&sender = *producer] { return sender.send(kMessage); });
  while (producer->pending() == 0) std::this_thread::yield();
  context->run_for(100ms);
  producer.reset();
  context.reset();
  const SendResult result = blocked.get();
  EXPECT_EQ(error_of(result).kind, SendErrorKind::cancelled);
  EXPECT_TRUE(result.may_be_stored);
}

/// Runs `test` in a child process. Returns its result, or false if it takes longer than 10 s.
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
TEST(Process, InAChildSendsFailAndTheDestructorReturns) {
  RealCluster servers;
  auto producer = std::make_unique<Producer>(servers.settings());
  producer->start();
  EXPECT_TRUE(producer->send(kMessage).ok());
  EXPECT_TRUE(in_child([&producer] {
    Results results{producer->send(kMessage), {producer->queues("T").error}};
    producer->async_send(kMessage, append_to(results));
    producer->shutdown();
    producer.reset();
    return std::ranges::count(results, SendErrorKind::forked,
                              [](const SendResult& result) { return error_of(result).kind; }) == 3;
  }));
  EXPECT_EQ(brokers_tried(producer->send(kMessage)), "a") << "the parent's producer goes on";
}

TEST(ProcessDeathTest, ABrokenInvariantEndsTheProcessInEveryBuild) {
  EXPECT_DEATH(SIDESTEP_ASSERT(getpid() == 0), "lifetime_test.cpp:.*the invariant `getpid");
}

// [PR-69]
TEST(Process, AChildProgramInheritsNoSocketOfTheProducer) {
  RealCluster servers;
  std::set<std::uint16_t> ports{protocol::parse_address(servers.name_servers())->port};
  servers.with(
      [&](test_cluster::Cluster& cluster) { ports.insert(cluster.broker(0).address().port); });
  Producer producer(servers.settings());
  producer.start();
  ASSERT_TRUE(producer.send(kMessage).ok());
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
  Producer producer({.name_servers = "127.0.0.1:1"});
  EXPECT_FALSE(blocks(SIGTERM)) << "the caller keeps its mask";
  producer.async_flush([&blocks] {
    EXPECT_TRUE(blocks(SIGTERM));
    EXPECT_FALSE(blocks(SIGSEGV));
  });
  producer.shutdown();
}

}  // namespace
}  // namespace sidestep::test
