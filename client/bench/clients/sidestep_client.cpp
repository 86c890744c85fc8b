// Sends messages with sidestep's producer and prints what they cost, as one line of JSON.
#include <atomic>
#include <semaphore>

#include "measure.h"
#include "sidestep/client/producer.h"

namespace sidestep::bench {
namespace {

constexpr std::int64_t kNeverCompressed = 1 << 20;
constexpr client::Millis kLinger = 10;  ///< the default of the Java client

class BenchClient {
 public:
  explicit BenchClient(const Section& section)
      : section_(section),
        body_(section.body, 'x'),
        room_(section.window),
        producer_({.name_servers = section.name_servers,
                   .group = "bench",
                   .compress_above = kNeverCompressed,
                   .linger = std::chrono::milliseconds(section.kind == "batches" ? kLinger : 0)}) {
    producer_.start();
  }

  void send_async(std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) {
      room_.acquire();
      producer_.async_send(message(), {},
                           [this](boost::system::error_code, const client::SendResult& result) {
                             note(result);
                             room_.release();
                           });
    }
    for (std::ptrdiff_t i = 0; i < section_.window; ++i) room_.acquire();
    room_.release(section_.window);
  }
  void send_sync() { note(producer_.send(message())); }
  std::size_t take_failed() { return failed_.exchange(0); }

 private:
  client::Message message() const { return {.topic = section_.topic, .body = body_}; }

  void note(const client::SendResult& result) {
    if (!result.ok() && failed_++ == 0)
      std::cerr << result.error->kind << ": " << result.error->text << "\n";
  }

  const Section& section_;
  std::string body_;
  std::atomic<std::size_t> failed_ = 0;
  std::counting_semaphore<> room_;
  client::Producer producer_;
};

}  // namespace
}  // namespace sidestep::bench

int main(int argc, char** argv) {
  return sidestep::bench::run_client<sidestep::bench::BenchClient>(argc, argv);
}
