#include "tools/test_cluster/cluster.h"

#include <boost/asio/post.hpp>
#include <future>

namespace sidestep::test_cluster {

namespace {

constexpr const char* kHost = "127.0.0.1";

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
  environment_.after(idle_timeout_ / 4 + 1, [this] { close_idle(); });
}

void Cluster::with(const std::function<void(Cluster&)>& work) {
  const auto task = std::make_shared<std::packaged_task<void(Cluster&)>>(work);
  std::future<void> done = task->get_future();
  boost::asio::post(context_, [this, task] { (*task)(*this); });
  done.get();  // passes on an exception
}

void Cluster::publish(const std::string& topic, std::int32_t queues) {
  std::vector<std::pair<std::string, Address>> addresses;
  addresses.reserve(brokers_.size());
  for (const auto& broker : brokers_) addresses.emplace_back(broker->name(), broker->address());
  name_server_.set_route(topic, make_route(addresses, queues));
}

}  // namespace sidestep::test_cluster
