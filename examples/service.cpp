// A whole service: sends each line of its standard input, shows its metrics on 127.0.0.1, and waits
// for its sends before it stops.
//
//   service NAME_SERVER TOPIC PORT
//
// The first word of a line is its key: lines with equal keys stay in order. For servers with access
// control and TLS, set ACCESS_KEY, SECRET_KEY and CA_FILE, and if they want a certificate also
// CERTIFICATE_FILE and KEY_FILE.
#include <sidestep/producer/producer.h>

#include <boost/asio.hpp>
#include <csignal>
#include <cstdlib>
#include <iostream>

#include "prometheus.h"

namespace asio = boost::asio;
using namespace std::chrono_literals;
using asio::awaitable;
using asio::use_awaitable;
using asio::ip::tcp;
using sidestep::producer::Message;
using sidestep::producer::Producer;
using sidestep::producer::SendErrorKind;
using sidestep::producer::SendResult;

std::string variable(const char* name) {
  const char* const value = std::getenv(name);
  return value ? value : "";
}

sidestep::producer::Settings settings_for(const char* name_servers) {
  sidestep::producer::Settings settings{
      .name_servers = name_servers, .group = "orders", .async_timeout = 10s};
  settings.log = [](const std::string& line) { std::cerr << line << "\n"; };
  if (!variable("SECRET_KEY").empty())
    settings.credentials = {.access_key = variable("ACCESS_KEY"),
                            .secret_key = variable("SECRET_KEY")};
  if (!variable("CA_FILE").empty())
    settings.tls = {.ca_file = variable("CA_FILE"),
                    .certificate_file = variable("CERTIFICATE_FILE"),
                    .key_file = variable("KEY_FILE")};
  return settings;
}

/// Whether a further send may help, and cannot store the message twice.
bool may_try_again(const SendResult& result) {
  if (result.ok() || result.may_be_stored) return false;
  return result.error->kind != SendErrorKind::invalid_message &&
         result.error->kind != SendErrorKind::shut_down;
}

awaitable<SendResult> deliver(Producer& producer, const Message& message) {
  const sidestep::producer::SendOptions in_order{
      .selector = sidestep::producer::by_key(message.keys.front())};
  asio::steady_timer pause(co_await asio::this_coro::executor);
  for (int left = 10;; --left) {
    SendResult result = co_await producer.async_send(message, in_order, use_awaitable);
    if (!may_try_again(result) || left == 0) co_return result;
    pause.expires_after(std::chrono::seconds(1));  // servers need time to restart
    co_await pause.async_wait(use_awaitable);
  }
}

/// Ends with an exception when the input ends or is closed.
awaitable<void> send_lines(Producer& producer, std::string topic,
                           asio::posix::stream_descriptor& input) {
  for (std::string read;;) {
    const std::size_t size =
        co_await asio::async_read_until(input, asio::dynamic_buffer(read), '\n', use_awaitable);
    const std::string line = read.substr(0, size - 1);
    read.erase(0, size);
    const Message message{.topic = topic, .body = line, .keys = {line.substr(0, line.find(' '))}};
    const SendResult result = co_await deliver(producer, message);
    std::cout << (result.ok()            ? "stored: "
                  : result.may_be_stored ? "perhaps stored: "
                                         : "not stored: ")
              << line << std::endl;
    if (!result.ok()) std::cerr << result.error->text << "\n";
  }
}

awaitable<void> show_metrics(const Producer& producer, tcp::acceptor& acceptor) {
  for (;;) {
    tcp::socket client = co_await acceptor.async_accept(use_awaitable);
    const std::string page = "HTTP/1.0 200 OK\r\nContent-Type: text/plain; version=0.0.4\r\n\r\n" +
                             prometheus(producer.counters());
    boost::system::error_code gone;
    std::string request;
    co_await asio::async_read_until(client, asio::dynamic_buffer(request), "\r\n\r\n",
                                    asio::redirect_error(use_awaitable, gone));
    co_await asio::async_write(client, asio::buffer(page),
                               asio::redirect_error(use_awaitable, gone));
  }
}

int main(int argc, char** argv) {
  if (argc != 4) {
    std::cerr << "usage: service NAME_SERVER TOPIC PORT\n";
    return 2;
  }
  Producer producer(settings_for(argv[1]));
  producer.start();
  asio::io_context context;
  tcp::acceptor acceptor(
      context, {asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(std::atoi(argv[3]))});
  std::cout << "metrics: http://127.0.0.1:" << acceptor.local_endpoint().port() << std::endl;
  asio::posix::stream_descriptor input(context, STDIN_FILENO);
  asio::signal_set signals(context, SIGINT, SIGTERM);
  signals.async_wait([&](boost::system::error_code, int) {
    input.close();
    producer.async_shutdown(20s, asio::detached);  // a pending send has this time to end
  });
  asio::co_spawn(context, show_metrics(producer, acceptor), asio::detached);
  asio::co_spawn(context, send_lines(producer, argv[2], input),
                 [&context](const std::exception_ptr&) { context.stop(); });
  context.run();
}
