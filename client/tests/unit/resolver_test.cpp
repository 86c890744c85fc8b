// Lookups of host names, with real threads.
#include "sidestep/client/sockets/resolver.h"

#include <gtest/gtest.h>

#include <atomic>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <future>

namespace sidestep::test {
namespace {

// [PR-12] The lookup of "hung" returns only after that of "good".
TEST(Resolver, AHungLookupBlocksNoOtherAndIsShared) {
  boost::asio::io_context context;
  std::promise<void> release;
  const std::shared_future<void> released = release.get_future();
  std::atomic<int> lookups = 0;
  client::Resolver resolver(context.get_executor(), [&](const std::string& host) {
    ++lookups;
    if (host == "good") return dns::Answer{.ips = {"10.0.0.1"}};
    std::ignore = released.wait_for(std::chrono::seconds(30));
    return dns::Answer{.error = boost::asio::error::host_not_found};
  });
  std::vector<std::string> results;
  for (const char* host : {"hung", "hung", "good"}) {
    co_spawn(context, resolver.resolve(host, std::nullopt),
             [&](const std::exception_ptr& error, const dns::Addresses& addresses) {
               results.push_back(error ? "failed" : addresses.ips.at(0));
               if (!error) release.set_value();
             });
  }
  context.run();
  EXPECT_EQ(results, (std::vector<std::string>{"10.0.0.1", "failed", "failed"}));
  EXPECT_EQ(lookups, 2);
}

// [PR-23] So a library can be unloaded after the end of its producer, unless DNS is slow.
TEST(Resolver, TheDestructorWaitsForAShortLookup) {
  std::atomic<bool> has_ended = false;
  {
    boost::asio::io_context context;
    client::Resolver resolver(context.get_executor(), [&has_ended](const std::string&) {
      std::this_thread::sleep_for(std::chrono::milliseconds(100));
      has_ended = true;
      return dns::Answer{.ips = {"10.0.0.1"}};
    });
    co_spawn(context, resolver.resolve("host", std::nullopt), boost::asio::detached);
    context.poll();
  }
  EXPECT_TRUE(has_ended);
}

/// A resolver that has found the host at 10.0.0.1. Its next lookup ends when the test answers.
class KnownHost : public testing::Test {
 protected:
  dns::Addresses resolve() {
    const Time deadline = Time::clock::now() + std::chrono::seconds(3);
    auto result = co_spawn(context_, resolver_.resolve("host", deadline), boost::asio::use_future);
    context_.restart();
    context_.run();
    return result.get();
  }

  dns::Answer look_up() {
    if (++lookups_ == 1) return {.ips = {"10.0.0.1"}};
    const bool has_answer = later_.wait_for(std::chrono::seconds(30)) == std::future_status::ready;
    return has_answer ? later_.get() : dns::Answer{.ips = {"too late"}};
  }

  boost::asio::io_context context_;
  std::atomic<int> lookups_ = 0;
  std::promise<dns::Answer> answer_;
  const dns::PendingAnswer later_ = answer_.get_future();
  client::Resolver resolver_{context_.get_executor(), [this](const auto&) { return look_up(); }};
  const dns::Addresses first_ = resolve();
};

// [PR-4]
TEST_F(KnownHost, StaysUsableWhileDnsIsMute) {
  const dns::Addresses addresses = resolve();
  EXPECT_EQ(addresses.ips.at(0), "10.0.0.1");
  EXPECT_EQ(resolve().ips.at(0), "10.0.0.1");
  EXPECT_EQ(lookups_, 2);
  answer_.set_value({.error = boost::asio::error::host_not_found_try_again});
  EXPECT_EQ(resolve().ips.at(0), "10.0.0.1");
  EXPECT_FALSE(addresses.are_outdated());
}

// [PR-4] Nothing connects or sends meanwhile.
TEST_F(KnownHost, LosesItsFormerAddressWithin30Seconds) {
  const Time end = Time::clock::now() + std::chrono::seconds(30);
  answer_.set_value({.ips = {"10.0.0.2"}});
  while (!first_.are_outdated() && Time::clock::now() < end)
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  EXPECT_TRUE(first_.are_outdated());
}

// [PR-4]
TEST_F(KnownHost, GetsItsNewAddressAtOnce) {
  answer_.set_value({.ips = {"10.0.0.2"}});
  EXPECT_EQ(resolve().ips.at(0), "10.0.0.2");
}

// [PR-4]
TEST_F(KnownHost, IsForgottenWhenItIsGone) {
  answer_.set_value({.error = boost::asio::error::host_not_found});
  EXPECT_THROW(resolve(), std::runtime_error);
}

}  // namespace
}  // namespace sidestep::test
