// Returns from main() while a global producer still has to sign, encrypt and send a message.
// Arguments: name server, CA file.
#include <thread>

#include "sidestep/client/producer.h"

std::optional<sidestep::client::Producer> producer;

int main(int, char** argv) {
  producer.emplace(sidestep::client::Settings{.name_servers = argv[1],
                                              .timeout = std::chrono::seconds(20),
                                              .credentials = {{"me", "key"}},
                                              .tls = {{.ca_file = argv[2]}}});
  producer->start();
  // the send begins after main()
  producer->async_flush([] { std::this_thread::sleep_for(std::chrono::milliseconds(100)); });
  producer->async_send({.topic = "T", .body = "x"}, {},
                       [](boost::system::error_code, const sidestep::client::SendResult&) {});
}
