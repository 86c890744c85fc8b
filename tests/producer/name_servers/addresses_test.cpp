// Reads lists of name servers as users write them.
#include <gtest/gtest.h>

#include "producer/settings.h"

namespace sidestep::test {
namespace {

using producer::Address;

std::string list_error(const std::string& list) {
  try {
    producer::check_name_servers(list);
  } catch (const producer::SettingsError& error) {
    EXPECT_EQ(error.part, "name_servers");
    return error.what();
  }
  return "";
}

TEST(NameServerList, AcceptsSemicolonsCommasSpacesAndEmptyEntries) {
  const std::vector<Address> expected = {{"a", 1}, {"10.0.0.1", 9876}, {"ns.example", 65535}};
  EXPECT_EQ(producer::parse_addresses("a:1;10.0.0.1:9876,ns.example:65535"), expected);
  EXPECT_EQ(producer::parse_addresses(" a:1 ;; 10.0.0.1:9876 ,,ns.example:65535;a:1;"), expected);
}

TEST(NameServerList, AcceptsIpv6WithAndWithoutBrackets) {
  EXPECT_EQ(producer::parse_addresses("[::1]:9876;2001:db8::7:1234"),
            (std::vector<Address>{{"::1", 9876}, {"2001:db8::7", 1234}}));
  EXPECT_EQ(producer::text(Address{"::1", 9876}), "[::1]:9876");
}

TEST(NameServerList, ErrorsNameTheInvalidAddress) {
  for (const std::string bad :
       {"a", "a:", "a:0", "a:65536", "a:-1", "a:1x", ":9876", "[::1]", "a b:1", "[]:1",
        "10.0.0.1:9876:9876", "ns:1:2", "fe80::1", "[ns:1]:2"}) {
    EXPECT_NE(list_error("good:1;" + bad + ",other:2").find("'" + bad + "'"), std::string::npos)
        << bad << ": " << list_error("good:1;" + bad);
  }
}

TEST(NameServerList, Report_ClientGo436_RejectsAnEmptyList) {
  for (const std::string empty : {"", ";", " , ;"}) EXPECT_NE(list_error(empty), "");
}

TEST(NameServerList, Report_235_RejectsAUrl) {
  for (const std::string url : {"http://ns.example:9876", "http://ns.example:8080/rocketmq/nsaddr"})
    EXPECT_NE(list_error(url).find("'" + url + "': expected host:port, not a URL"),
              std::string::npos)
        << list_error(url);
}

}  // namespace
}  // namespace sidestep::test
