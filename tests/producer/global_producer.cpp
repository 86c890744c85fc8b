// Returns from main() while a global producer still has to sign, encrypt and send a message. Arguments: name server, CA file.
#include <thread>

#include "net/producer.h"

namespace net = sidestep::net;

std::optional<net::Producer> producer;

int main(int, char** argv) {
  producer.emplace(net::Settings{.name_servers = argv[1], .timeout = 20000, .credentials = {{"me", "key"}}, .tls = {{.ca_file = argv[2]}}});
  producer->start();
  producer->async_flush([] { std::this_thread::sleep_for(std::chrono::milliseconds(100)); });  // the send begins after main()
  producer->async_send({.topic = "T", .body = "x"}, {}, [](const net::SendResult&) {});
}
