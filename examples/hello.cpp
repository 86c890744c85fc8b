#include <sidestep/producer/producer.h>

#include <iostream>

int main() {
  using namespace std::chrono_literals;
  sidestep::producer::DefaultMQProducer<sidestep::Modern> producer(
      {.namesrv_addr = "127.0.0.1:9876",
       .send_msg_max_timeout_per_request = 1s,                   // leaves time for a retry
       .fault_strategy = {.send_latency_fault_enable = true}});  // isolates faulty brokers
  try {
    const auto result = producer.send({.topic = "Greetings", .body = "hello"});
    std::cout << "stored on " << result.message_queue << "\n";
  } catch (const sidestep::producer::SendError& error) {
    std::cout << error.what() << "\n";
    return 1;
  }
}
