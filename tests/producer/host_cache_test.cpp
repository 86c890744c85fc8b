#include "sidestep/dns/host_cache.h"

#include <gtest/gtest.h>

namespace sidestep::dns {
namespace {

// [TP-17]
TEST(HostCache, ForgetsTheOldestHostUnlessItsLookupIsInProgress) {
  std::promise<Answer> mute;
  std::promise<Answer> prompt;
  prompt.set_value({.ips = {"10.0.0.1"}});
  const PendingAnswer pending = mute.get_future();
  const PendingAnswer arrived = prompt.get_future();
  std::map<std::string, int> lookups;
  HostCache cache([&](const std::string& host) {
    ++lookups[host];
    return host == "mute" ? pending : arrived;
  });
  Time now;
  const auto look_up = [&](const std::string& host) {
    now += std::chrono::milliseconds(1);
    return cache.join_or_start(host, now);
  };

  look_up("mute");
  for (std::size_t i = 0; i < HostCache::kMaxHosts; ++i) look_up("host" + std::to_string(i));
  look_up("mute");
  EXPECT_EQ(lookups["mute"], 1);
  EXPECT_FALSE(look_up("host1").known_ips.empty());
  EXPECT_TRUE(look_up("host0").known_ips.empty());
}

}  // namespace
}  // namespace sidestep::dns
