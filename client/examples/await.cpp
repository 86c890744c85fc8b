// Sends messages from a coroutine. `as_tuple` needs Boost 1.80.
#include <sidestep/client/producer.h>

#include <boost/asio.hpp>
#include <boost/asio/experimental/awaitable_operators.hpp>
#include <iostream>

namespace asio = boost::asio;
using namespace asio::experimental::awaitable_operators;
using namespace std::chrono_literals;
using asio::as_tuple;
using asio::awaitable;
using asio::use_awaitable;
using sidestep::client::Message;
using sidestep::client::Producer;
using sidestep::client::SendResult;

awaitable<void> send_or_throw(Producer& producer, const Message& message) {
  const SendResult result = co_await producer.async_send(message, use_awaitable);
  std::cout << "stored on " << result.queue.broker_name << "\n";
}

/// Adds the message to `unsent` if it can be sent again without creating a duplicate.
awaitable<void> send_or_keep(Producer& producer, const Message& message,
                             std::vector<Message>& unsent) {
  auto [error, result] = co_await producer.async_send(message, as_tuple(use_awaitable));
  if (error) {
    std::cerr << result.error->text << "\n";
    if (!result.may_be_stored) unsent.push_back(std::move(result.messages.front()));
  }
}

/// Returns whether the message was confirmed before the timer expired.
awaitable<bool> send_before(Producer& producer, const Message& message, asio::steady_timer& timer) {
  const auto first = co_await (producer.async_send(message, as_tuple(use_awaitable)) ||
                               timer.async_wait(use_awaitable));
  co_return first.index() == 0 && std::get<SendResult>(std::get<0>(first)).ok();
}

/// Returns whether the last message was confirmed, and none is left to send again.
awaitable<bool> greet(Producer& producer, std::string topic) {
  const Message message{.topic = topic, .body = "hello"};
  co_await send_or_throw(producer, message);
  std::vector<Message> unsent;
  co_await send_or_keep(producer, message, unsent);
  asio::steady_timer timer(co_await asio::this_coro::executor, 10s);
  const bool is_confirmed = co_await send_before(producer, message, timer);
  co_return is_confirmed&& unsent.empty();
}

int main(int argc, char** argv) {
  try {
    if (argc != 3) {
      std::cerr << "usage: await NAME_SERVER TOPIC\n";
      return 2;
    }
    asio::io_context context;
    Producer producer(context, {.name_servers = argv[1]});
    producer.start();
    int status = 1;
    asio::co_spawn(context, greet(producer, argv[2]), [&](std::exception_ptr thrown, bool ok) {
      if (thrown) std::rethrow_exception(thrown);  // asio::detached would discard it
      status = ok ? 0 : 1;
      producer.async_shutdown(asio::detached);  // lets run() return
    });
    context.run();
    return status;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}
