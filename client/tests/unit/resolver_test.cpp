// Lookups of host names, with real threads.
#include "sidestep/client/sockets/resolver.h"

#include <gtest/gtest.h>

#include <atomic>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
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
    if (host == "good") return std::vector<std::string>{"10.0.0.1"};
    std::ignore = released.wait_for(std::chrono::seconds(30));
    throw std::runtime_error("host not found");
  });
  std::vector<std::string> results;
  for (const char* host : {"hung", "hung", "good"}) {
    co_spawn(context, resolver.resolve(host),
             [&](const std::exception_ptr& error, const std::vector<std::string>& ips) {
               results.push_back(error ? "failed" : ips.at(0));
               if (!error) release.set_value();
             });
  }
  context.run();
  EXPECT_EQ(results, (std::vector<std::string>{"10.0.0.1", "failed", "failed"}));
  EXPECT_EQ(lookups, 2);
}

}  // namespace
}  // namespace sidestep::test
