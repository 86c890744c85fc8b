#include "sidestep/protocol/address.h"

#include <gtest/gtest.h>

namespace sidestep::protocol {
namespace {

TEST(Addresses, MayHaveSeveralSeparatorsAndIpv6) {
  EXPECT_EQ(*parse_addresses(" a:1 ;; [::1]:9876 ,,2001:db8::7:1234;a:1;"),
            (std::vector<Address>{{"a", 1}, {"::1", 9876}, {"2001:db8::7", 1234}}));
  EXPECT_EQ(text(Address{"::1", 9876}), "[::1]:9876");
}

TEST(Addresses, AnErrorQuotesTheInvalidOne) {
  for (const std::string bad : {"a", "a:", "a:0", "a:65536", "a:1x", ":9876", "[::1]", "a b:1"}) {
    const auto addresses = parse_addresses("good:1;" + bad);
    ASSERT_FALSE(addresses) << bad;
    EXPECT_EQ(addresses.error().text, "'" + bad + "' is not of the form host:port");
  }
  EXPECT_FALSE(parse_addresses(" , ;"));
}

// [QL-11] [QL-12]
TEST(Addresses, OnlyTheBrokerIdZeroIsAMaster) {
  const RouteData route{.order_topic_conf = {},
                        .queue_datas = {},
                        .broker_datas = {{{"a", {{{0, "a:1"}, {1, "a:2"}}}},
                                          {"b", {{{1, "b:2"}}}},
                                          {"c", std::nullopt},
                                          {"a", {{{0, "a:3"}}}}}},
                        .topic_queue_mapping = {}};
  EXPECT_EQ(masters_of(route), (std::map<std::string, std::string>{{"a", "a:1"}}));
  EXPECT_TRUE(masters_of({}).empty());
}

}  // namespace
}  // namespace sidestep::protocol
