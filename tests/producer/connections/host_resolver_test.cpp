// Slow host names delay neither other names nor the caller.
#include "producer/io/host_resolver.h"

#include <gtest/gtest.h>

#include <atomic>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <future>
#include <thread>

namespace sidestep::test {
namespace {

using producer::HostResolver;
using producer::ResolveResult;

/// A simulated resolver that finds every name but "unknown". Names that begin with "slow" block
/// until unblock().
struct FakeDns {
  HostResolver::ResolveFunction function() {
    return [state = state](const std::string& host) -> ResolveResult {
      ++state->queries;
      if (host.starts_with("slow")) state->unblocked.wait();
      if (host == "unknown") return producer::IoError::not_resolved;
      if (host.starts_with("two"))
        return std::vector{boost::asio::ip::make_address("127.0.0.1"),
                           boost::asio::ip::make_address("127.0.0.2")};
      return std::vector{boost::asio::ip::make_address("127.0.0.1")};
    };
  }
  void unblock() { state->promise.set_value(); }
  int queries() const { return state->queries; }

  struct State {
    std::promise<void> promise;
    std::shared_future<void> unblocked = promise.get_future().share();
    std::atomic<int> queries{0};
  };
  std::shared_ptr<State> state = std::make_shared<State>();
};

std::string text(const ResolveResult& found) {
  if (const auto* error = std::get_if<producer::IoError>(&found)) return producer::text(*error);
  return std::get<std::vector<boost::asio::ip::address>>(found).at(0).to_string();
}

struct HostResolverTest : testing::Test {
  /// Runs callbacks until `n` results have arrived.
  void run_until_results(std::size_t n) {
    while (results.size() < n && context.run_one_for(std::chrono::seconds(10)) > 0) {
    }
  }
  void resolve(const std::string& host) {
    resolver->resolve(host, [this, host](const ResolveResult& found) {
      results.push_back(host + ": " + text(found));
    });
  }

  FakeDns dns;
  boost::asio::io_context context;
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work{
      context.get_executor()};
  std::unique_ptr<HostResolver> resolver =
      std::make_unique<HostResolver>(boost::asio::make_strand(context), dns.function());
  std::vector<std::string> results;
};

// [PR-4]
TEST_F(HostResolverTest, ASlowNameDelaysNoOtherName) {
  resolve("slow");
  resolve("fast");
  resolve("unknown");
  EXPECT_TRUE(results.empty()) << "no callback may run inside look_up()";
  run_until_results(2);
  std::ranges::sort(results);
  EXPECT_EQ(results, (std::vector<std::string>{"fast: 127.0.0.1", "unknown: host not found"}));
  dns.unblock();
  run_until_results(3);
  EXPECT_EQ(results.at(2), "slow: 127.0.0.1");
}

// [PR-4]
TEST_F(HostResolverTest, LooksUpAtMost64NamesAtATime) {
  for (int i = 0; i < 64; ++i) resolve("slow-" + std::to_string(i));
  for (int i = 0; i < 100; ++i) resolve("fast-" + std::to_string(i));
  while (dns.queries() < 64) std::this_thread::yield();
  std::this_thread::sleep_for(std::chrono::milliseconds(20));
  EXPECT_EQ(dns.queries(), 64);
  dns.unblock();
  run_until_results(164);
  EXPECT_EQ(results.size(), 164U);
  EXPECT_EQ(dns.queries(), 164);
}

TEST_F(HostResolverTest, CallersShareALookUpInProgress) {
  resolve("slow");
  resolve("slow");
  dns.unblock();
  run_until_results(2);
  EXPECT_EQ(results, (std::vector<std::string>{"slow: 127.0.0.1", "slow: 127.0.0.1"}));
  EXPECT_EQ(dns.queries(), 1);
  resolve("slow");
  run_until_results(3);
  EXPECT_EQ(dns.queries(), 2);
}

// [PR-50]
TEST_F(HostResolverTest, EachAddressOfAHostHasItsTurn) {
  int queries = 0;
  resolver = std::make_unique<HostResolver>(
      boost::asio::make_strand(context), [&queries](const std::string&) -> ResolveResult {
        std::vector<boost::asio::ip::address> all;
        for (int i = 0; i < 3; ++i)
          all.push_back(
              boost::asio::ip::make_address("127.0.0." + std::to_string(1 + (i + queries) % 3)));
        ++queries;  // the system's order changes each time
        return all;
      });
  for (std::size_t i = 1; i <= 4; ++i) {
    resolve("several");
    run_until_results(i);
    EXPECT_EQ(resolver->address_count("several"), 3U);
    resolver->rotate("several");
  }
  EXPECT_EQ(results, (std::vector<std::string>{"several: 127.0.0.1", "several: 127.0.0.2",
                                               "several: 127.0.0.3", "several: 127.0.0.1"}));
}

TEST_F(HostResolverTest, DestructorWaitsForNoLookUp) {
  resolve("slow");
  resolve("fast");
  while (dns.queries() < 2) std::this_thread::yield();
  resolver.reset();
  dns.unblock();
  while (dns.state.use_count() > 1) std::this_thread::yield();  // the threads have ended
  context.poll();
  EXPECT_TRUE(results.empty());
}

// [PR-52]
TEST_F(HostResolverTest, ForgetsTheAddressesOfOldNames) {
  resolve("two");
  run_until_results(1);
  EXPECT_EQ(resolver->address_count("two"), 2U);
  for (int i = 0; i < 1000; ++i) {
    resolve("two" + std::to_string(i));
    run_until_results(results.size() + 1);
  }
  EXPECT_EQ(resolver->address_count("two"), 1U) << "unknown again";
  EXPECT_EQ(resolver->address_count("two999"), 2U);
}

}  // namespace
}  // namespace sidestep::test
