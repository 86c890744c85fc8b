// Sends a message from a coroutine.
#include <sidestep/producer/producer.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <iostream>

using boost::asio::use_awaitable;

boost::asio::awaitable<void> greet(sidestep::producer::Producer& producer, std::string topic) {
  const auto result =
      co_await producer.async_send({.topic = topic, .body = "hello"}, {}, use_awaitable);
  std::cout << (result.error ? result.error->text : "stored on " + result.queue.broker_name)
            << "\n";
  co_await producer.async_shutdown(use_awaitable);
}

int main(int argc, char** argv) {
  if (argc != 3) {
    std::cerr << "usage: await NAME_SERVER TOPIC\n";
    return 2;
  }
  boost::asio::io_context context;
  sidestep::producer::Producer producer(context, {.name_servers = argv[1]});
  producer.start();
  boost::asio::co_spawn(context, greet(producer, argv[2]), boost::asio::detached);
  context.run();
}
