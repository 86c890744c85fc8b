#include "tools/test_cluster/name_server.h"

#include "sidestep/protocol/codes.h"
#include "sidestep/protocol/requests.h"
#include "sidestep/protocol/responses.h"
#include "tools/test_cluster/request_reader.h"

namespace sidestep::test_cluster {

constexpr std::int32_t kFirstVersionWithQuotedIds = 401;  ///< 4.9.4

std::optional<protocol::Command> NameServer::serve(const protocol::Command& request) {
  return respond_as_name_server(request, [this](const std::string& topic) {
    const auto found = routes_.find(topic);
    return found == routes_.end() ? std::nullopt : std::optional(found->second);
  });
}

protocol::Command respond_as_name_server(const protocol::Command& request,
                                         const FindRoute& find_route, ServerSeries series) {
  if (request.code != protocol::to_int(protocol::RequestCode::get_routeinfo_by_topic))
    return response_to(request, protocol::ResponseCode::request_code_not_supported,
                       "this test name server does not implement the request");
  const auto route_request = read_route_request(request);
  if (!route_request)
    return response_to(request, protocol::ResponseCode::topic_not_exist,
                       protocol::describe(route_request.error()));
  const std::optional<RouteData> route = find_route(route_request->topic);
  if (!route)
    return response_to(request, protocol::ResponseCode::topic_not_exist,
                       "No topic route info of " + route_request->topic);
  // Like real name servers: write broker ids in quotes for clients that can read them.
  const bool quoted = request.version >= kFirstVersionWithQuotedIds || route_request->standard_json;
  return response_to(request, *route, quoted ? IntegerKeys::quoted : IntegerKeys::bare, series);
}

RouteData make_route(const std::vector<std::pair<std::string, Address>>& brokers,
                     std::int32_t queues) {
  constexpr std::int32_t kReadAndWrite = 6;
  constexpr int kMasterId = 0;
  RouteData route;
  route.queue_datas.emplace();
  route.broker_datas.emplace();
  for (const auto& [name, address] : brokers) {
    route.queue_datas->push_back({.broker_name = name,
                                  .read_queue_nums = queues,
                                  .write_queue_nums = queues,
                                  .perm = kReadAndWrite});
    route.broker_datas->push_back({name, {{{kMasterId, protocol::text(address)}}}});
  }
  return route;
}

}  // namespace sidestep::test_cluster
