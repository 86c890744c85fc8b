#include "test_cluster/cluster.h"

#include <algorithm>
#include <future>
#include <random>

namespace sidestep::test_cluster {

namespace {

constexpr const char* kHost = "127.0.0.1";

/// A random loopback address, so that other programs are unlikely to take a stopped broker's port.
std::string random_loopback_host() {
#ifdef __linux__
  std::random_device random;
  return "127." + std::to_string(1 + random() % 254) + "." + std::to_string(random() % 256) + ".1";
#else
  return kHost;  // the only one that macOS has
#endif
}

}  // namespace

Cluster::Cluster(std::size_t brokers, std::uint16_t port, Millis idle_timeout)
    : name_server_(environment_, {kHost, port}), idle_timeout_(idle_timeout) {
  for (std::size_t i = 0; i < brokers; ++i)
    brokers_.push_back(std::make_unique<Broker>(
        environment_, std::string(1, static_cast<char>('a' + i)), Address{kHost, 0}));
  close_idle();
  thread_ = std::thread([this] { context_.run(); });
}

Cluster::~Cluster() {
  context_.stop();
  thread_.join();
}

void Cluster::close_idle() {
  name_server_.close_idle(idle_timeout_);
  for (const auto& broker : brokers_) broker->close_idle(idle_timeout_);
  idle_timer_ = environment_.after(idle_timeout_ / 4 + 1, [this] { close_idle(); });
}

void Cluster::with(const std::function<void(Cluster&)>& work) {
  const auto task = std::make_shared<std::packaged_task<void(Cluster&)>>(work);
  std::future<void> done = task->get_future();
  environment_.post([this, task] { (*task)(*this); });
  done.get();  // passes on an exception
}

void Cluster::publish(const std::string& topic, std::int32_t queues) {
  std::vector<std::pair<std::string, Address>> addresses;
  addresses.reserve(brokers_.size());
  for (const auto& broker : brokers_) addresses.emplace_back(broker->name(), broker->address());
  name_server_.set_route(topic, make_route(addresses, queues));
}

void Cluster::publish(const std::string& topic, RouteData route) {
  if (!route.broker_datas) route.broker_datas.emplace();
  for (BrokerData& data : *route.broker_datas) {
    if (!data.broker_name || !data.broker_addrs) continue;
    const std::string address = producer::text(broker(*data.broker_name).address());
    for (auto& entry : *data.broker_addrs) entry.second = address;
  }
  name_server_.set_route(topic, std::move(route));
}

Broker& Cluster::broker(const std::string& name) {
  const auto found = std::ranges::find(brokers_, name, &Broker::name);
  if (found != brokers_.end()) return **found;
  Broker& added = *brokers_.emplace_back(
      std::make_unique<Broker>(environment_, name, Address{random_loopback_host(), 0}));
  added.limit(rate_, max_wait_);
  return added;
}

void Cluster::limit(double rate, Millis max_wait) {
  rate_ = rate;
  max_wait_ = max_wait;
  for (const auto& broker : brokers_) broker->limit(rate, max_wait);
}

}  // namespace sidestep::test_cluster
