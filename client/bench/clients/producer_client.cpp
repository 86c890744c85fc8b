// Sends messages with the producer and prints what they cost, as one line of JSON.
#include "measure.h"
#include "sidestep/producer/producer.h"

namespace sidestep::bench {
namespace {

class BlockingSender {
 public:
  explicit BlockingSender(const Section& section)
      : section_(section),
        body_(section.body, 'x'),
        producer_({.namesrv_addr = section.name_servers,
                   .producer_group = "bench",
                   .send_msg_max_timeout_per_request = std::chrono::seconds(1),
                   .fault_strategy = {.send_latency_fault_enable = true}}) {}

  void send_async(std::size_t) { throw std::invalid_argument("KIND: the producer has only sync"); }
  void send_sync() {
    try {
      producer_.send({.topic = section_.topic, .body = body_});
    } catch (const producer::SendError& error) {
      if (failed_++ == 0) std::cerr << error.cause << ": " << error.what() << "\n";
    }
  }
  std::size_t take_failed() { return std::exchange(failed_, 0); }

 private:
  const Section& section_;
  std::string body_;
  std::size_t failed_ = 0;
  producer::DefaultMQProducer<Modern> producer_;
};

}  // namespace
}  // namespace sidestep::bench

int main(int argc, char** argv) {
  return sidestep::bench::run_client<sidestep::bench::BlockingSender>(argc, argv);
}
