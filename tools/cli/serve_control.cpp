#include "cli/serve_control.h"

#include <boost/json/serialize.hpp>
#include <iostream>
#include <stdexcept>
#include <string>
#include <vector>

#include "protocol/route_document.h"
#include "support/json/codec.h"
#include "util/json_document.h"

namespace sidestep::cli {
namespace {

using test_cluster::Broker;
using test_cluster::Reaction;

Reaction stays_silent(const protocol::Command&) { return {.kind = Reaction::Kind::silence}; }

Reaction is_busy(const protocol::Command& request) {
  return test_cluster::is_send(request) ? test_cluster::busy() : Reaction{};
}

Reaction is_grey(const protocol::Command& request) {
  return test_cluster::is_send(request) ? stays_silent(request) : Reaction{};
}

void bring_up(Broker& broker) {
  broker.react({});
  broker.slow_down(0);
  broker.start();
  broker.freeze(false);
}

template <class T>
T required_member(Fields& event, const std::string& name) {
  return JsonCodec<T>::read(event.require(name), name);
}

/// Returns the address of every broker.
boost::json::object publish(test_cluster::Cluster& cluster, Fields& event) {
  const auto topic = required_member<std::string>(event, "topic");
  auto route = protocol::read_route(boost::json::serialize(event.require("route")));
  if (!route) reject("route", protocol::describe(route.error()));
  event.done();
  cluster.publish(topic, std::move(*route));
  boost::json::object addresses;
  for (std::size_t i = 0; i < cluster.size(); ++i) {
    Broker& broker = cluster.broker(i);
    broker.discard_messages(true);
    addresses[broker.name()] = producer::text(broker.address());
  }
  return {{"addresses", addresses}};
}

Broker& existing_broker(test_cluster::Cluster& cluster, const std::string& name) {
  for (std::size_t i = 0; i < cluster.size(); ++i)
    if (cluster.broker(i).name() == name) return cluster.broker(i);
  reject("brokers", "no route has listed a broker '" + name + "'");
}

BrokerAction read_fault(Fields& event) {
  std::optional<std::int32_t> delay;
  if (const auto* value = event.find("delay"))
    delay = JsonCodec<std::int32_t>::read(*value, "delay");
  return make_fault(required_member<std::string>(event, "how"), delay);
}

boost::json::object execute_control_event(test_cluster::Cluster& cluster,
                                          const boost::json::value& document) {
  Fields event(document, "");
  const auto kind = required_member<std::string>(event, "do");
  if (kind == "route") return publish(cluster, event);
  if (kind != "down" && kind != "up")
    reject("do", "there is no event '" + kind + "'; use route, down or up");

  const BrokerAction cause_fault = kind == "down" ? read_fault(event) : nullptr;
  std::vector<Broker*> brokers;
  for (const std::string& name : required_member<std::vector<std::string>>(event, "brokers"))
    brokers.push_back(&existing_broker(cluster, name));
  event.done();

  for (Broker* broker : brokers) {
    bring_up(*broker);
    if (cause_fault) cause_fault(*broker);
  }
  return {};
}

boost::json::object respond(test_cluster::Cluster& cluster, const std::string& line) {
  boost::json::object response;
  cluster.with([&](test_cluster::Cluster& servers) {
    try {
      response = execute_control_event(servers, util::parse_document(line));
    } catch (const std::exception& error) {
      response = {{"error", error.what()}};
    }
  });
  return response;
}

}  // namespace

BrokerAction make_fault(const std::string& how, std::optional<std::int32_t> delay) {
  if (delay && how != "slow") throw std::invalid_argument("only the fault 'slow' takes a delay");
  if (how == "killed") return [](Broker& broker) { broker.stop(); };
  if (how == "silent") return [](Broker& broker) { broker.react(stays_silent); };
  if (how == "busy") return [](Broker& broker) { broker.react(is_busy); };
  if (how == "frozen") return [](Broker& broker) { broker.freeze(true); };
  if (how == "grey") return [](Broker& broker) { broker.react(is_grey); };
  if (how != "slow")
    throw std::invalid_argument("the fault '" + how +
                                "' is not killed, silent, busy, frozen, grey or slow");
  if (!delay || *delay < 1)
    throw std::invalid_argument("the fault 'slow' needs a delay: a whole number of ms, from 1");
  return [ms = *delay](Broker& broker) { broker.slow_down(ms); };
}

void run_control_loop(test_cluster::Cluster& cluster) {
  for (std::string line; std::getline(std::cin, line);)
    std::cout << boost::json::serialize(respond(cluster, line)) << "\n" << std::flush;
}

}  // namespace sidestep::cli
