// A producer with its own threads and real sockets. Its servers refuse, close connections and
// respond too late. The result of each send matches what the brokers stored, and the producer
// always ends.
#include <atomic>
#include <cstdlib>
#include <deque>
#include <iterator>
#include <string>

#include "fuzz/support/harness.h"
#include "sidestep/client/producer.h"
#include "sidestep/core/common/codes.h"
#include "tools/test_cluster/cluster.h"

using namespace sidestep;
using namespace sidestep::fuzz;

namespace {

constexpr std::size_t kBrokers = 2;
constexpr client::Millis kTimeouts[] = {10, 20, 40, 300};

/// The tests that each change must pass set SIDESTEP_NO_TIMEOUTS, so that a busy machine cannot
/// change their result. In their inputs each server responds.
client::Millis timeout_of(const InputRecord& record) {
  static const bool has_no_timeouts = std::getenv("SIDESTEP_NO_TIMEOUTS") != nullptr;
  return has_no_timeouts ? 600'000 : kTimeouts[record.y % 4];
}

/// A broker changes how it reacts to sends, or stops. It still answers heartbeats: otherwise it
/// would count as down [PR-73], and sends would wait for it until their timeout.
void change_reaction(test_cluster::Cluster& cluster, const InputRecord& record) {
  using enum test_cluster::Reaction::Kind;
  constexpr test_cluster::Reaction::Kind kKinds[] = {serve, refuse, silence, close, garbage, half};
  const std::int32_t code = record.y < 192 ? core::kNoPermission : core::kSystemBusy;
  const test_cluster::Reaction reaction{
      kKinds[record.x % std::size(kKinds)], record.y % 8, code, "no", {}};
  cluster.with([&](test_cluster::Cluster& c) {
    if (record.target % 4 == 3) return c.broker(record.target / 4 % kBrokers).stop();
    c.broker(record.target % kBrokers).react([reaction](const protocol::Command& request) {
      return test_cluster::is_send(request) ? reaction : test_cluster::Reaction{};
    });
  });
}

/// Waits for a send.
void send(test_cluster::Cluster& cluster, client::Producer& producer, const InputRecord& record,
          const std::string& body) {
  const client::Message message{.topic = record.x == 0 ? "unknown" : "T", .body = body};
  const client::SendResult result =
      producer.send(message, {.timeout = std::chrono::milliseconds(timeout_of(record))});
  bool stored = false;
  cluster.with([&](test_cluster::Cluster& c) {
    for (std::size_t b = 0; b < kBrokers; ++b)
      for (const protocol::SendRequest& request : c.broker(b).stored())
        stored |= request.body == body;
  });
  require(!result.ok() || stored,
          "a send reports that the message is stored, but no broker has it");
  require(result.ok() || result.may_be_stored || !stored,
          "a send reports that no broker has the message, but one has it");
}

client::Settings settings_of(const InputRecord& record, const std::string& name_servers) {
  client::Settings settings;
  settings.name_servers = record.kind % 2 == 0
                              ? name_servers
                              : "localhost" + name_servers.substr(name_servers.find(':'));
  // these servers do not encrypt
  if (record.target >= 240) settings.tls = client::Tls{.verify = false};
  settings.retries = record.y % 4;
  if (record.x % 2 == 0) settings.async_retries = settings.retries;
  return settings;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  InputReader events(data, size);
  test_cluster::Cluster cluster(kBrokers);
  cluster.with([](test_cluster::Cluster& c) { c.publish("T", 2); });
  std::deque<std::atomic<int>> results;  // how many each async send has
  client::Producer producer(settings_of(events.next(), cluster.name_servers()));
  producer.start();
  for (int sends = 0; !events.ended();) {
    const InputRecord record = events.next();
    switch (record.kind % 8) {
      case 0: change_reaction(cluster, record); break;
      case 1: std::ignore = producer.flush(std::chrono::milliseconds(record.y % 8)); break;
      case 2: std::ignore = producer.queues("T"); break;
      case 3:
        producer.async_send({.topic = "T", .body = "async"},
                            {.timeout = std::chrono::milliseconds(timeout_of(record))},
                            [&n = results.emplace_back()](const auto&...) { ++n; });
        break;
      default: send(cluster, producer, record, std::to_string(++sends));
    }
  }
  producer.shutdown();
  require(producer.counters().pending == 0, "a send does not end");
  for (const int n : results) require(n == 1, "a send has no result, or more than one");
  return 0;
}
