// The real network, on Boost.Asio.
#pragma once

#include <boost/asio/ip/tcp.hpp>

#include "producer/centre/network.h"

namespace sidestep::producer {

class TcpStream : public Stream {
 public:
  explicit TcpStream(const asio::any_io_executor& executor) : socket_(executor) {}

  awaitable<void> connect(const Address& server, const std::string& ip) override;
  awaitable<std::size_t> read(std::span<char> into) override;
  awaitable<void> write(std::string_view bytes) override;
  void close() override;
  bool is_retransmitting() override;

 protected:
  asio::ip::tcp::socket socket_;
};

using MakeStream = std::function<std::unique_ptr<Stream>(const asio::any_io_executor&)>;

class TcpNetwork final : public Network {
 public:
  /// `executor` must run one handler at a time.
  TcpNetwork(asio::any_io_executor executor, std::function<bool()> running_in_this_thread);

  /// Later connections use these streams instead of TcpStream.
  void set_streams(MakeStream make_stream) { make_stream_ = std::move(make_stream); }

  const asio::any_io_executor& executor() const override { return executor_; }
  bool running_in_this_thread() const override { return running_in_this_thread_(); }
  Time now() const override { return std::chrono::steady_clock::now(); }
  Millis wall_clock() const override;
  std::int32_t random_number() override { return random_(); }
  std::unique_ptr<Timer> make_timer() override;
  std::unique_ptr<Stream> make_stream() override;
  awaitable<std::vector<std::string>> resolve(std::string host) override;

 private:
  const asio::any_io_executor executor_;
  const std::function<bool()> running_in_this_thread_;
  detail::RandomSource random_ = detail::random_source(std::nullopt);
  MakeStream make_stream_;
};

}  // namespace sidestep::producer
