// Our producer as a program for `sidestep check`. With the argument --async, it does not wait for
// one send before it begins the next.
#include <cstdlib>
#include <iostream>
#include <sstream>

#include <sidestep/client/producer.h>

int main(int argc, char**) {
  using namespace sidestep::client;
  Producer producer({.name_servers = std::getenv("NAMESRV_ADDR")});
  producer.start();
  for (std::string line; std::getline(std::cin, line);) {
    std::string topic, body, key;
    std::istringstream(line) >> topic >> body >> key;
    const SendOptions options{.selector = key.empty() ? Selector() : by_key(key)};
    const auto print = [body](boost::system::error_code, const SendResult& result) {
      std::cout << (result.error ? "error " + body + " " + result.error->text + "\n"
                                 : "ok " + body + "\n")
                << std::flush;
    };
    if (argc > 1)
      producer.async_send({.topic = topic, .body = body}, options, print);
    else
      print({}, producer.send({.topic = topic, .body = body}, options));
  }
}
