// A test name server. It knows the routes that the test sets.
#pragma once

#include <map>
#include <string>

#include "sidestep/protocol/route_document.h"
#include "tools/test_cluster/response_writer.h"
#include "tools/test_cluster/server.h"

namespace sidestep::test_cluster {

class NameServer final : public Server {
 public:
  using Server::Server;
  void set_route(const std::string& topic, RouteData route) { routes_[topic] = std::move(route); }
  void remove_route(const std::string& topic) { routes_.erase(topic); }

 private:
  std::optional<protocol::Command> serve(const protocol::Command& request) override;

  std::map<std::string, RouteData> routes_;
};

/// Returns the route of a topic, or nullopt if there is no such topic.
using FindRoute = std::function<std::optional<RouteData>(const std::string& topic)>;
protocol::Command respond_as_name_server(const protocol::Command& request,
                                         const FindRoute& find_route,
                                         ServerSeries series = ServerSeries::v5);

/// Builds the route of a topic with `queues` readable and writable message queues on each broker.
/// `brokers` has names and addresses.
RouteData make_route(const std::vector<std::pair<std::string, Address>>& brokers,
                     std::int32_t queues);

}  // namespace sidestep::test_cluster
