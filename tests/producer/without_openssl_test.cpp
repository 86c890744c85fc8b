// What a producer says that was built without OpenSSL.
#include <gtest/gtest.h>

#include "sidestep/producer/producer.h"

namespace sidestep::test {
namespace {

std::string start_result(producer::Settings settings) {
  settings.name_servers = "127.0.0.1:1";
  try {
    producer::Producer producer(std::move(settings));
    producer.start();
  } catch (const producer::SettingsError& error) {
    return error.what();
  }
  return "started";
}

TEST(WithoutOpenssl, TlsAndCredentialsAreRejected) {
  const std::string missing =
      ": needs OpenSSL; build sidestep with "
      "-DSIDESTEP_TLS=ON";
  EXPECT_EQ(start_result({.tls = producer::Tls{}}), "tls" + missing);
  EXPECT_EQ(start_result({.credentials = producer::Credentials{"me", "secret"}}),
            "credentials" + missing);
  EXPECT_EQ(start_result({}), "started");
}

}  // namespace
}  // namespace sidestep::test
