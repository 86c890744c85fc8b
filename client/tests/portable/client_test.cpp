// What the producer needs of the operating system, and real sends to the servers of sends.sh.
#include <gtest/gtest.h>
#include <sidestep/client/producer.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <cstdlib>

#include "sidestep/client/sockets/platform.h"

namespace sidestep::client {
namespace {

namespace asio = boost::asio;

struct Platform : testing::Test {
  void SetUp() override {
    open_uninherited(socket, asio::ip::tcp::v4());
    ASSERT_TRUE(socket.is_open());
  }

  asio::io_context context;
  Socket socket{context};
};

// [PR-69] Otherwise a child process would keep the producer's connections open.
TEST_F(Platform, ASocketIsNotInheritable) {
#ifdef _WIN32
  const SOCKET handle = socket.native_handle();
  DWORD flags = 0;
  ASSERT_TRUE(GetHandleInformation(reinterpret_cast<HANDLE>(handle), &flags));
  EXPECT_FALSE(flags & HANDLE_FLAG_INHERIT);
#else
  EXPECT_EQ(fcntl(socket.native_handle(), F_GETFD), FD_CLOEXEC);
#endif
}

TEST(Sends, AllAreStoredWhileBrokerBFails) {
  const char* name_server = std::getenv("NAMESRV_ADDR");
  ASSERT_NE(name_server, nullptr) << "run this test with sends.sh";
  Producer producer({.name_servers = name_server});
  producer.start();
  const Message message{.topic = "T", .body = std::string(8192, 'x')};  // gets compressed
  std::vector<SendResult> results(50);
  for (SendResult& result : results) result = producer.send(message);
  std::vector<std::future<SendResult>> futures(500);
  for (auto& future : futures) future = producer.async_send(message, asio::use_future);
  for (auto& future : futures) results.push_back(future.get());

  int began_at_b = 0;
  for (const SendResult& result : results) {
    ASSERT_TRUE(result.ok()) << result.error->text;
    EXPECT_NE(result.queue.broker_name, "b");
    began_at_b += result.attempts.at(0).queue.broker_name == "b";
  }
  EXPECT_GT(began_at_b, 0);
}

}  // namespace
}  // namespace sidestep::client
