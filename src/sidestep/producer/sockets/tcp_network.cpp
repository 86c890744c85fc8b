#include "producer/sockets/tcp_network.h"

#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>

#include "producer/sockets/platform.h"

namespace sidestep::producer {

using asio::use_awaitable;
using asio::ip::tcp;
using boost::system::error_code;

namespace {

class SteadyTimer final : public Timer {
 public:
  explicit SteadyTimer(const asio::any_io_executor& executor) : timer_(executor) {}

  awaitable<void> wait(Time deadline) override {
    timer_.expires_at(deadline);
    return timer_.async_wait(asio::redirect_error(use_awaitable, ignored_));
  }
  void cancel() override { timer_.cancel(); }

 private:
  asio::steady_timer timer_;
  error_code ignored_;
};

}  // namespace

awaitable<void> TcpStream::connect(const Address& server, const std::string& ip) {
  const tcp::endpoint endpoint(asio::ip::make_address(ip), server.port);
  // If this fails, async_connect() tries again, and reports the error.
  open_uninherited(socket_, endpoint.protocol());
  co_await socket_.async_connect(endpoint, use_awaitable);
  socket_.set_option(tcp::no_delay(true));
}

awaitable<std::size_t> TcpStream::read(std::span<char> into) {
  return socket_.async_read_some(asio::buffer(into.data(), into.size()), use_awaitable);
}

awaitable<void> TcpStream::write(std::string_view bytes) {
  co_await asio::async_write(socket_, asio::buffer(bytes), use_awaitable);
}

void TcpStream::close() {
  error_code ignored;
  socket_.close(ignored);
}

bool TcpStream::is_retransmitting() { return retransmissions(socket_) >= 2; }

TcpNetwork::TcpNetwork(asio::any_io_executor executor, std::function<bool()> running_in_this_thread)
    : executor_(std::move(executor)), running_in_this_thread_(std::move(running_in_this_thread)) {}

Millis TcpNetwork::wall_clock() const {
  return std::chrono::system_clock::now().time_since_epoch() / milliseconds(1);
}

std::unique_ptr<Timer> TcpNetwork::make_timer() { return std::make_unique<SteadyTimer>(executor_); }

std::unique_ptr<Stream> TcpNetwork::make_stream() {
  return make_stream_ ? make_stream_(executor_) : std::make_unique<TcpStream>(executor_);
}

awaitable<std::vector<std::string>> TcpNetwork::resolve(std::string host) {
  // Asio looks up one name at a time. A numeric address must not wait for a slow lookup.
  error_code error;
  asio::ip::make_address(host, error);
  if (!error) co_return std::vector(1, host);
  tcp::resolver resolver(executor_);
  const auto found =
      co_await resolver.async_resolve(host, "", asio::redirect_error(use_awaitable, error));
  if (found.empty()) throw std::runtime_error("host not found: " + error.message());
  std::vector<std::string> ips;
  for (const auto& entry : found) ips.push_back(entry.endpoint().address().to_string());
  co_return ips;
}

}  // namespace sidestep::producer
