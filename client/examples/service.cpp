// A whole service: sends each line of its standard input, and waits for its sends before it stops.
// It exits with 1 unless each line that it has read was stored. Once a second it writes its metrics
// to a file, for the textfile collector of Prometheus's node exporter.
//
//   service NAME_SERVER TOPIC METRICS_FILE
//
// The first word of a line is its key: lines with equal keys stay in order. For servers with access
// control and TLS, set ACCESS_KEY, SECRET_KEY and CA_FILE, and if they want a certificate also
// CERTIFICATE_FILE and KEY_FILE.
#include <sidestep/client/producer.h>

#include <boost/asio.hpp>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <iostream>

#include "prometheus.h"

namespace asio = boost::asio;
using namespace std::chrono_literals;
using asio::awaitable;
using asio::use_awaitable;
using sidestep::client::Message;
using sidestep::client::Producer;
using sidestep::client::SendErrorKind;
using sidestep::client::SendResult;

std::string variable(const char* name) {
  const char* const value = std::getenv(name);
  return value ? value : "";
}

sidestep::client::Settings settings_for(const char* name_servers) {
  sidestep::client::Settings settings{
      .name_servers = name_servers, .group = "orders", .async_timeout = 10s};
  settings.log = [](const auto& record) { std::cerr << record << "\n"; };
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
  const sidestep::client::SendOptions in_order{.selector =
                                                   sidestep::client::by_key(message.keys.front())};
  asio::steady_timer pause(co_await asio::this_coro::executor);
  for (int left = 10;; --left) {
    boost::system::error_code error;  // instead of an exception, which would not have the result
    SendResult result =
        co_await producer.async_send(message, in_order, asio::redirect_error(use_awaitable, error));
    if (!may_try_again(result) || left == 0) co_return result;
    pause.expires_after(std::chrono::seconds(1));  // servers need time to restart
    co_await pause.async_wait(use_awaitable);
  }
}

/// Returns whether the line was stored.
awaitable<bool> send_line(Producer& producer, const std::string& topic, const std::string& line) {
  const Message message{.topic = topic, .body = line, .keys = {line.substr(0, line.find(' '))}};
  const SendResult result = co_await deliver(producer, message);
  const char* const failure = result.may_be_stored ? "perhaps stored: " : "not stored: ";
  std::cout << (result.ok() ? "stored: " : failure) << line << std::endl;
  if (!result.ok()) std::cerr << result.error->text << "\n";
  co_return result.ok();
}

/// Runs until the input ends or is closed. Returns whether all lines were stored.
awaitable<bool> send_lines(Producer& producer, std::string topic,
                           asio::posix::stream_descriptor& input) {
  bool all_stored = true;
  std::string buffer;
  for (boost::system::error_code error; !error || !buffer.empty();) {
    if (!error) {
      co_await asio::async_read_until(
          input, asio::dynamic_buffer(buffer, sidestep::kDefaultMaxMessageSize), '\n',
          asio::redirect_error(use_awaitable, error));
    }
    if (error == asio::error::not_found)
      throw std::length_error("a line is too long for a message");
    if (error && error != asio::error::eof && input.is_open())
      throw boost::system::system_error(error, "standard input");
    const std::string line = buffer.substr(0, buffer.find('\n'));  // the last one may lack its '\n'
    buffer.erase(0, line.size() + 1);
    if (line.empty()) continue;
    const bool is_stored = co_await send_line(producer, topic, line);
    all_stored = all_stored && is_stored;
  }
  co_return all_stored;
}

/// Replaces the file in one step, so that no reader sees half of it. A failure stops no send.
void write_metrics(const Producer& producer, const std::string& path) {
  const std::string temporary = path + ".tmp";
  const bool is_written =
      !(std::ofstream(temporary) << prometheus(producer.counters())).flush().fail();
  if (!is_written || std::rename(temporary.c_str(), path.c_str()) != 0)
    std::cerr << "cannot write the metrics to " << path << "\n";
}

awaitable<void> export_metrics(const Producer& producer, std::string path) {
  for (asio::steady_timer timer(co_await asio::this_coro::executor);;) {
    write_metrics(producer, path);
    timer.expires_after(1s);
    co_await timer.async_wait(use_awaitable);
  }
}

int main(int argc, char** argv) {
  try {
    if (argc != 4) {
      std::cerr << "usage: service NAME_SERVER TOPIC METRICS_FILE\n";
      return 2;
    }
    asio::io_context context;  // before the producer, whose sends complete on it
    Producer producer(settings_for(argv[1]));
    producer.start();
    asio::posix::stream_descriptor input(context, STDIN_FILENO);
    asio::signal_set signals(context, SIGINT, SIGTERM);
    signals.async_wait([&](boost::system::error_code, int) {
      producer.async_shutdown(20s, asio::detached);  // a pending send has this time to end
      input.close();
    });
    int exit_code = 1;
    asio::co_spawn(context, export_metrics(producer, argv[3]), asio::detached);
    asio::co_spawn(context, send_lines(producer, argv[2], input),
                   [&](const std::exception_ptr& error, bool all_stored) {
                     if (error) std::rethrow_exception(error);
                     exit_code = all_stored ? 0 : 1;
                     context.stop();
                   });
    context.run();
    write_metrics(producer, argv[3]);
    return exit_code;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}
