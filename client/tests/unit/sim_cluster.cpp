#include "client/tests/unit/sim_cluster.h"

#include <gtest/gtest.h>

namespace sidestep::test {

SimCluster::SimCluster(std::size_t count, std::int32_t queues)
    : name_server(environment, {"names", 9876}) {
  for (std::size_t i = 0; i < count; ++i) {
    const std::string name(1, static_cast<char>('a' + i));
    brokers.push_back(
        std::make_unique<test_cluster::Broker>(environment, name, Address{"host-" + name, 10911}));
  }
  publish("T", queues);
}

SimCluster::~SimCluster() {
  environment.inject({});  // it may refer to objects that are gone
  producer.reset();
  environment.run_for(10000);
}

void SimCluster::publish(const std::string& topic, std::int32_t queues) {
  std::vector<std::pair<std::string, Address>> addresses;
  for (const auto& broker : brokers) addresses.emplace_back(broker->name(), broker->address());
  name_server.set_route(topic, test_cluster::make_route(addresses, queues));
}

RouteData SimCluster::route_on(const std::vector<std::size_t>& chosen) const {
  std::vector<std::pair<std::string, Address>> addresses;
  for (const std::size_t i : chosen)
    addresses.emplace_back(brokers.at(i)->name(), brokers.at(i)->address());
  return test_cluster::make_route(addresses, 1);
}

client::Producer& SimCluster::create(client::Settings settings) {
  if (settings.name_servers.empty()) settings.name_servers = protocol::text(name_server.address());
  producer = std::make_unique<SimProducer>(environment.network(), std::move(settings));
  return *producer;
}

client::Producer& SimCluster::start(client::Settings settings) {
  create(std::move(settings)).start();
  return *producer;
}

SendResult SimCluster::run(client::Call call, bool blocks) {
  const auto outcome = std::make_shared<std::optional<SendResult>>();
  const auto record = [outcome](SendResult result) {
    EXPECT_FALSE(*outcome) << "the send has a second outcome";
    *outcome = std::move(result);
  };
  call.blocks = blocks;
  producer->submit({record}, std::move(call));
  const auto has_ended = [&] { return outcome->has_value(); };
  EXPECT_TRUE(environment.run_until(environment.now() + 60000, has_ended))
      << "the send does not end";
  return outcome->value_or(SendResult{});
}

SendResult SimCluster::send(client::Message message, client::SendOptions options) {
  return run({std::move(message), {}, false, core::strict::Mode::async, std::move(options)}, false);
}

SendResult SimCluster::send_sync(client::Message message, client::SendOptions options) {
  return run({std::move(message), {}, false, core::strict::Mode::sync, std::move(options)}, true);
}

SendResult SimCluster::send_oneway() {
  return run({.message = {.topic = "T", .body = "x"}, .mode = core::strict::Mode::oneway}, false);
}

std::shared_ptr<std::vector<SendResult>> SimCluster::stream(int count, Millis gap,
                                                            const client::Message& message,
                                                            const client::SendOptions& options) {
  auto results = std::make_shared<std::vector<SendResult>>();
  for (int i = 0; i < count; ++i) {
    producer->async_send(message, options, [results](error_code, SendResult result) {
      results->push_back(std::move(result));
    });
    environment.run_for(gap);
  }
  return results;
}

std::ptrdiff_t SimCluster::burst(int count) {
  const auto stored = std::make_shared<std::ptrdiff_t>(0);
  for (int i = 0; i < count; ++i)
    producer->async_send(
        {.topic = "T", .body = "x"}, {},
        [stored](error_code, const SendResult& result) { *stored += result.ok(); });
  environment.run_for(5000);
  return *stored;
}

void SimCluster::warm_up() {
  for (std::size_t i = 0; i < brokers.size(); ++i) ASSERT_TRUE(send().ok());
}

std::string SimCluster::isolated() const {
  std::string names;
  for (const auto& [name, broker] : producer->counters().brokers)
    names += broker.isolated ? name : "";
  return names;
}

std::uint64_t SimCluster::attempts() const {
  std::uint64_t total = 0;
  for (const auto& [name, broker] : producer->counters().brokers)
    for (const auto& [status, count] : broker.attempts) total += count;
  return total;
}

std::string brokers_tried(const SendResult& result) {
  std::string text;
  for (const client::AttemptRecord& attempt : result.attempts)
    text += (text.empty() ? "" : " ") + attempt.queue.broker_name;
  return text;
}

}  // namespace sidestep::test
