// The producer as a program for `sidestep check`. Without an argument it has the rule and the
// defaults of the Java client 5.5.1, with --tuned that client's best settings, and with --classic
// the rule and the defaults of 4.2.0.
#include <sidestep/producer/producer.h>

#include <cstdlib>

#include "tests/check/concurrent_sends.h"

using namespace sidestep::producer;
using namespace std::chrono_literals;
namespace program = sidestep::check_program;

template <class Rule>
void send_lines(DefaultMQProducer<Rule> producer) {
  program::send_concurrently([&](const program::Line& line) -> program::Error {
    const Message message{.topic = line.topic,
                          .body = line.body,
                          .tags = "TagA",
                          .keys = {"order-1"},
                          .properties = {{"colour", "blue"}}};
    try {
      line.key.empty() ? producer.send(message) : producer.send_by_key(message, line.key);
      return std::nullopt;
    } catch (const SendError& error) {
      return error.what();
    }
  });
}

int main(int argc, char** argv) {
  const std::string option = argc > 1 ? argv[1] : "";
  ProducerSettings settings{.namesrv_addr = std::getenv("NAMESRV_ADDR")};
  if (option == "--classic") {
    send_lines(DefaultMQProducer<sidestep::Classic>(settings));
  } else if (option == "--tuned") {
    settings.fault_strategy.send_latency_fault_enable = true;
    settings.send_msg_max_timeout_per_request = 2s;
    const auto transport = make_tcp_transport({.connect_timeout = 500ms});
    send_lines(DefaultMQProducer<sidestep::Modern>(settings, transport));
  } else {
    send_lines(DefaultMQProducer<sidestep::Modern>(settings));
  }
}
