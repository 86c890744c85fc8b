// What the tests of this folder share, besides their clusters.
#pragma once

#include <gtest/gtest.h>

#include <random>

#include "client/tests/unit/sim_cluster.h"
#include "sidestep/protocol/frame.h"
#include "tools/test_cluster/cluster.h"
#include "tools/test_cluster/request_reader.h"

namespace sidestep::test {

using client::by_key;
using client::Message;
using client::Producer;
using client::SendOptions;
using Results = std::vector<SendResult>;

inline const Message kMessage{.topic = "T", .body = "x"};
inline const Reaction kSilence{.kind = Reaction::Kind::silence};

inline bool contains(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}
#define EXPECT_CONTAINS(text, part) EXPECT_PRED2(contains, text, part)

/// Throws, and so fails the test, if the send has succeeded.
inline client::SendError error_of(const SendResult& result) { return result.error.value(); }

/// Bytes that do not become fewer when compressed.
inline std::string random_body(std::size_t size) {
  std::mt19937 random(5);
  std::string body(size, ' ');
  for (char& c : body) c = static_cast<char>(random());
  return body;
}

/// A callback that appends to `results`.
inline auto append_to(Results& results) {
  return [&results](error_code, SendResult result) { results.push_back(std::move(result)); };
}

/// Runs the simulation until all sends have ended.
inline void finish(SimCluster& sim) {
  EXPECT_TRUE(sim.environment.run_until(sim.environment.now() + 60000,
                                        [&sim] { return sim.producer->pending() == 0; }));
}

inline SendResult send_batch(SimCluster& sim, std::vector<Message> messages) {
  return sim.run({.batch_messages = std::move(messages), .as_batch = true}, true);
}

/// The bodies that a broker has stored, in order. Each message of a batch has its own entry.
inline std::vector<std::string> bodies_at(const test_cluster::Broker& broker) {
  std::vector<std::string> bodies;
  for (const protocol::SendRequest& request : broker.stored()) {
    if (!request.batch) {
      bodies.push_back(request.body);
      continue;
    }
    const auto messages = test_cluster::read_batch(request.body);
    for (const protocol::BatchMessage& message : *messages) bodies.push_back(message.body);
  }
  return bodies;
}

inline protocol::Properties properties_of(const auto& request_or_message) {
  return *test_cluster::read_properties(request_or_message.properties);
}

/// Counts the connects to a host from now on.
inline std::shared_ptr<int> count_connects(SimCluster& sim, const std::string& host) {
  const auto count = std::make_shared<int>();
  sim.environment.inject([=](IoStep step, std::size_t, const Address& peer) {
    *count += step == IoStep::connect && peer.host == host;
    return IoFault{};
  });
  return count;
}

/// Serves each request, and replaces a field of the response.
inline test_cluster::React with_field(const std::string& name, const std::string& value) {
  return always({.damage = [=](std::string& frame) {
    protocol::Decoder decoder;
    decoder.feed(frame);
    protocol::Command response = **decoder.next();
    response.ext[name] = value;
    frame = *protocol::encode(response);
  }});
}

/// Servers on real sockets, with the topic T.
struct RealCluster : test_cluster::Cluster {
  explicit RealCluster(std::size_t brokers = 1) : Cluster(brokers) {
    with([](Cluster& servers) { servers.publish("T", 2); });
  }
  /// A busy machine must not make a blocking send time out.
  client::Settings settings() const { return {.name_servers = name_servers(), .timeout = 60s}; }
  void freeze(bool frozen) {
    with([frozen](Cluster& servers) { servers.broker(0).freeze(frozen); });
  }
};

}  // namespace sidestep::test
