#include <sidestep/client/producer.h>

#include <iostream>

int main() {
  sidestep::client::Producer producer({.name_servers = "127.0.0.1:9876"});
  producer.start();
  const auto result = producer.send({.topic = "Greetings", .body = "hello"});
  std::cout << (result.ok() ? "stored on " + result.queue.broker_name : result.error->text) << "\n";
  return result.ok() ? 0 : 1;
}
