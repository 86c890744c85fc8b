#include "embedded/name_server.h"

#include "wire/answers.h"
#include "wire/codes.h"
#include "wire/requests.h"

namespace sidestep::embedded {

constexpr std::int32_t kFirstVersionWithQuotedIds = 401;  ///< 4.9.4

std::optional<wire::Command> NameServer::serve(const wire::Command& request) {
  return answer_as_name_server(request, [this](const std::string& topic) {
    const auto found = routes_.find(topic);
    return found == routes_.end() ? std::nullopt : std::optional(found->second);
  });
}

wire::Command answer_as_name_server(const wire::Command& request, const FindRoute& find_route) {
  if (request.code != wire::to_int(wire::RequestCode::get_routeinfo_by_topic))
    return wire::answer_to(request, wire::ResponseCode::request_code_not_supported, "this test name server only answers route requests");
  const auto route_request = wire::read_route_request(request);
  if (!route_request) return wire::answer_to(request, wire::ResponseCode::system_error, wire::describe(route_request.error()));
  const std::optional<core::RouteData> route = find_route(route_request->topic);
  if (!route) return wire::answer_to(request, wire::ResponseCode::topic_not_exist, "No topic route info of " + route_request->topic);
  // Like real name servers: write broker ids in quotes for clients that can read them.
  const bool quoted = request.version >= kFirstVersionWithQuotedIds || route_request->standard_json;
  return wire::answer_to(request, *route, quoted ? wire::IntegerKeys::quoted : wire::IntegerKeys::bare);
}

core::RouteData make_route(const std::vector<std::pair<std::string, Address>>& brokers, std::int32_t queues) {
  core::RouteData route;
  route.queue_datas.emplace();
  route.broker_datas.emplace();
  for (const auto& [name, address] : brokers) {
    route.queue_datas->push_back({name, queues, queues, 6, 0});
    route.broker_datas->push_back({name, {{{0, net::text(address)}}}});
  }
  return route;
}

}  // namespace sidestep::embedded
