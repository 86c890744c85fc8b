// A producer, a name server and brokers in one simulated network.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "client/tests/unit/reactions.h"
#include "client/tests/unit/sim_environment.h"
#include "sidestep/client/producer.h"
#include "sidestep/protocol/codes.h"
#include "tools/test_cluster/broker.h"
#include "tools/test_cluster/name_server.h"

namespace sidestep::test {

using namespace std::chrono_literals;
using boost::system::error_code;
using client::SendErrorKind;
using client::SendResult;
using std::chrono::milliseconds;

using core::kFlowControl;
using core::kFlushDiskTimeout;
using core::kFlushSlaveTimeout;
using core::kGoAway;
using core::kInvalidParameter;
using core::kMessageIllegal;
using core::kNoBuyerId;
using core::kNoPermission;
using core::kNotInCurrentUnit;
using core::kServiceNotAvailable;
using core::kSuccess;
using core::kSystemBusy;
using core::kSystemError;
using core::kTopicNotExist;

/// Can start a blocking send without waiting for it, so that virtual time needs no threads.
struct SimProducer : client::Producer {
  SimProducer(std::shared_ptr<client::Network> network, client::Settings settings)
      : Producer(std::move(network), std::move(settings)) {}
  using Producer::submit;
};

/// The brokers are named `a`, `b`, … and all have the topic `T`.
struct SimCluster {
  explicit SimCluster(std::size_t brokers = 2, std::int32_t queues = 2);
  ~SimCluster();
  SimCluster(const SimCluster&) = delete;
  SimCluster& operator=(const SimCluster&) = delete;

  /// Creates a producer, and completes its settings with the name server.
  client::Producer& create(client::Settings settings = {});
  /// Creates and starts a producer.
  client::Producer& start(client::Settings settings = {});
  /// Sends a message with async_send(), and runs the simulation until the send ends. The test fails
  /// if that takes more than a minute.
  SendResult send(client::Message message = {.topic = "T", .body = "hello"},
                  client::SendOptions options = {});
  /// The same for a blocking send.
  SendResult send_sync(client::Message message = {.topic = "T", .body = "hello"},
                       client::SendOptions options = {});
  SendResult send_oneway();
  /// Starts `count` async sends, `gap` ms apart. Returns their results, which grow as they end.
  std::shared_ptr<std::vector<SendResult>> stream(
      int count, Millis gap, const client::Message& message = {.topic = "T", .body = "hello"},
      const client::SendOptions& options = {});
  /// Starts `count` async sends at once. Returns how many have succeeded after 5 s.
  std::ptrdiff_t burst(int count);
  /// Sends one message to each broker, so that each has a connection and a result [ST-23].
  void warm_up();
  /// Sets the route of a topic: `queues` message queues on every broker.
  void publish(const std::string& topic, std::int32_t queues);
  /// Builds a route with one message queue on each of these brokers.
  RouteData route_on(const std::vector<std::size_t>& chosen) const;
  /// From the producer's metrics: the isolated brokers, such as "ac", and the number of attempts.
  std::string isolated() const;
  std::uint64_t attempts() const;
  test_cluster::Broker& broker(std::size_t i) { return *brokers.at(i); }

  /// Runs any kind of send to its end.
  SendResult run(client::Call call, bool blocks);

  SimEnvironment environment;
  test_cluster::NameServer name_server;
  std::vector<std::unique_ptr<test_cluster::Broker>> brokers;
  std::unique_ptr<SimProducer> producer;
};

/// Injects the fault into each such step with `host`, or with any host if that is empty.
inline SimEnvironment::FaultInjector fault_in(IoStep step, IoFault fault,
                                              const std::string& host = "") {
  return [=](IoStep current, std::size_t, const Address& peer) {
    return current == step && (host.empty() || peer.host == host) ? fault : IoFault{};
  };
}

inline constexpr auto kIgnoreResult = [](error_code, const SendResult&) {};

std::ptrdiff_t count_stored(const auto& results) {
  return std::ranges::count_if(results, &SendResult::ok);
}

/// Returns the brokers of a result's attempts: "a b a".
std::string brokers_tried(const SendResult& result);

}  // namespace sidestep::test
