#include "cli/serve_control.h"

#include <boost/json/serialize.hpp>
#include <iostream>
#include <stdexcept>
#include <string>

#include "protocol/route_document.h"
#include "util/json_document.h"

namespace sidestep::cli {
namespace {

using test_cluster::Reaction;

Reaction stays_silent(const protocol::Command&) { return {.kind = Reaction::Kind::silence}; }

Reaction is_busy(const protocol::Command& request) {
  return test_cluster::is_send(request) ? test_cluster::busy() : Reaction{};
}

Reaction is_grey(const protocol::Command& request) {
  return test_cluster::is_send(request) ? stays_silent(request) : Reaction{};
}

void bring_up(test_cluster::Broker& broker) {
  broker.react({});
  broker.slow_down(0);
  broker.start();
  broker.freeze(false);
}

/// Returns the address of every broker.
boost::json::object publish(test_cluster::Cluster& cluster, const boost::json::object& event) {
  auto route = protocol::read_route(boost::json::serialize(event.at("route")));
  if (!route) throw std::invalid_argument("route: " + protocol::describe(route.error()));
  cluster.publish(std::string(event.at("topic").as_string()), std::move(*route));
  boost::json::object addresses;
  for (std::size_t i = 0; i < cluster.size(); ++i)
    addresses[cluster.broker(i).name()] = producer::text(cluster.broker(i).address());
  return {{"addresses", addresses}};
}

boost::json::object execute_control_event(test_cluster::Cluster& cluster,
                                          const boost::json::object& event) {
  const std::string kind(event.at("do").as_string());
  if (kind == "route") return publish(cluster, event);
  if (kind != "down" && kind != "up")
    throw std::invalid_argument("do: there is no event '" + kind + "'; use route, down or up");
  std::optional<std::int32_t> delay;
  if (event.contains("delay")) delay = event.at("delay").to_number<std::int32_t>();
  for (const boost::json::value& name : event.at("brokers").as_array()) {
    test_cluster::Broker& broker = cluster.broker(std::string(name.as_string()));
    bring_up(broker);
    if (kind == "down") bring_down(broker, std::string(event.at("how").as_string()), delay);
  }
  return {};
}

boost::json::object respond(test_cluster::Cluster& cluster, const std::string& line) {
  boost::json::object response;
  cluster.with([&](test_cluster::Cluster& servers) {
    try {
      response = execute_control_event(servers, util::parse_document(line).as_object());
    } catch (const std::exception& error) {
      response = {{"error", error.what()}};
    }
  });
  return response;
}

}  // namespace

void bring_down(test_cluster::Broker& broker, const std::string& how,
                std::optional<std::int32_t> delay) {
  if (how == "killed") {
    broker.stop();
  } else if (how == "silent") {
    broker.react(stays_silent);
  } else if (how == "busy") {
    broker.react(is_busy);
  } else if (how == "frozen") {
    broker.freeze(true);
  } else if (how == "grey") {
    broker.react(is_grey);
  } else if (how == "slow") {
    if (!delay || *delay < 1)
      throw std::invalid_argument("the fault 'slow' needs a delay: a whole number of ms, from 1");
    broker.slow_down(*delay);
  } else {
    throw std::invalid_argument("the fault '" + how +
                                "' is not killed, silent, busy, frozen, grey or slow");
  }
}

void run_control_loop(test_cluster::Cluster& cluster) {
  for (std::string line; std::getline(std::cin, line);)
    std::cout << boost::json::serialize(respond(cluster, line)) << "\n" << std::flush;
}

}  // namespace sidestep::cli
