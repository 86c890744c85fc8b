// The error codes of async sends, and the names of the producer's enums. [PR-117]
#include <gtest/gtest.h>

#include <boost/asio/error.hpp>
#include <boost/asio/use_future.hpp>
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

TEST(ErrorCodes, AFutureThrowsOnlyIfItsSendHasFailed) {
  SimCluster sim;
  sim.start();
  auto stored = sim.producer->async_send({.topic = "T", .body = "x"}, boost::asio::use_future);
  auto failed = sim.producer->async_send({.topic = "Typo", .body = "x"}, boost::asio::use_future);
  sim.environment.run_for(100);
  EXPECT_TRUE(stored.get().ok());
  try {
    failed.get();
    ADD_FAILURE() << "no exception";
  } catch (const boost::system::system_error& error) {
    EXPECT_EQ(error.code(), SendErrorKind::no_route);
    EXPECT_TRUE(error.code().message().starts_with("the topic is unknown"));
  }
}

TEST(ErrorCodes, AKindConvertsToBothTypesOfCode) {
  const error_code first = SendErrorKind::not_started;
  EXPECT_TRUE(first.failed());
  EXPECT_STREQ(first.category().name(), "sidestep.send");
  EXPECT_EQ(std::error_code(first), SendErrorKind::not_started);
  EXPECT_EQ(error_code(SendErrorKind::cancelled), boost::asio::error::operation_aborted);
}

TEST(ErrorCodes, EnumsPrintTheirNames) {
  std::ostringstream out;
  out << SendErrorKind::expired_unsent << " " << producer::SendStatus::flush_disk_timeout << " "
      << producer::AttemptStatus::busy << " " << producer::BrokerHealth::slow << " "
      << producer::LogLevel::info;
  EXPECT_EQ(out.str(), "expired_unsent flush_disk_timeout busy slow info");
}

}  // namespace
}  // namespace sidestep::test
