// What a producer says that was built without OpenSSL.
#include <gtest/gtest.h>

#include "sidestep/client/producer.h"

namespace sidestep::test {
namespace {

std::string start_result(client::Settings settings) {
  settings.name_servers = "127.0.0.1:1";
  try {
    client::Producer producer(std::move(settings));
    producer.start();
  } catch (const client::SettingsError& error) {
    return error.what();
  }
  return "started";
}

TEST(WithoutOpenssl, TlsAndCredentialsAreRejected) {
  const std::string missing =
      ": needs OpenSSL; build sidestep with "
      "-DSIDESTEP_TLS=ON";
  EXPECT_EQ(start_result({.tls = client::Tls{}}), "tls" + missing);
  EXPECT_EQ(start_result({.credentials = client::Credentials{"me", "secret"}}),
            "credentials" + missing);
  EXPECT_EQ(start_result({}), "started");
}

}  // namespace
}  // namespace sidestep::test
