#include "client/tests/unit/sim_proxy.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "sidestep/protocol/frame.h"
#include "tools/test_cluster/broker.h"
#include "tools/test_cluster/response_writer.h"

namespace sidestep::test {

namespace {

bool is_route_query(const protocol::Command& request) {
  return request.code == to_int(protocol::RequestCode::get_routeinfo_by_topic);
}

/// The size that the response has at a real proxy, whose ids are longer than a test broker's.
std::size_t real_size(const protocol::Command& response) {
  constexpr std::size_t kFrame = 230;
  constexpr std::size_t kIdAndComma = 33;
  const auto ids = response.ext.find("msgId");
  if (ids == response.ext.end()) return kFrame + response.body.size();
  return kFrame + kIdAndComma * static_cast<std::size_t>(1 + std::ranges::count(ids->second, ','));
}

}  // namespace

SimProxy::SimProxy(SimEnvironment& environment, const Address& at, Address name_server)
    : Server(environment, at), network_(environment), name_server_(std::move(name_server)) {}

void SimProxy::handle(const Session& client, const protocol::Command& request,
                      const test_cluster::Reaction& reaction) {
  if (is_route_query(request))
    forward(name_server_, {client, request});
  else if (test_cluster::is_send(request))
    forward(masters_[request.ext.at("n")], {client, request});
  else
    Server::handle(client, request, reaction);
}

/// The proxy itself responds to heartbeats, also while the brokers are down.
std::optional<protocol::Command> SimProxy::serve(const protocol::Command& request) {
  protocol::Command response = test_cluster::response_to(request, protocol::ResponseCode::success);
  response.version = protocol::kVersion;
  return response;
}

void SimProxy::forward(const Address& server, const Forwarded& forwarded) {
  Upstream& upstream = upstreams_[server];
  if (!upstream.socket) {
    upstream.socket = network_.connect_locally(server);
    if (!upstream.socket) return fail(forwarded, "connect to " + text(server) + " failed");
    upstream.socket->start_reading(std::bind_front(&SimProxy::on_upstream_bytes, this, server));
  }
  protocol::Command request = forwarded.request;
  request.opaque = ++last_opaque_;
  if (!request.oneway) upstream.open.emplace(request.opaque, forwarded);
  upstream.socket->write(*protocol::encode(request));
}

void SimProxy::on_upstream_bytes(const Address& server, std::string_view bytes) {
  if (bytes.empty()) return on_upstream_closed(server);
  Upstream& upstream = upstreams_.at(server);
  upstream.decoder.feed(bytes);
  while (true) {
    auto next = upstream.decoder.next();
    if (!next) return on_upstream_closed(server);
    if (!*next) return;
    protocol::Command& response = **next;
    const auto forwarded = upstream.open.extract(response.opaque);
    if (!forwarded) continue;
    if (is_route_query(forwarded.mapped().request)) rewrite_route(response);
    pass_back(forwarded.mapped(), std::move(response));
  }
}

void SimProxy::on_upstream_closed(const Address& server) {
  const auto closed = upstreams_.extract(server);
  for (const auto& [opaque, forwarded] : closed.mapped().open)
    fail(forwarded, "the connection to " + text(server) + " has closed");
}

/// Learns the masters, and names the proxy in their place.
void SimProxy::rewrite_route(protocol::Command& response) {
  auto route = protocol::read_route_response(response);
  if (!route || !route->broker_datas) return;
  for (auto& [broker, addresses] : *route->broker_datas) {
    if (!broker || !addresses || !addresses->contains(0)) continue;
    std::optional<std::string>& master = addresses->at(0);
    masters_[*broker] = protocol::parse_address(master.value_or("")).value_or(Address());
    master = text(address());
  }
  response.body = test_cluster::write_route(*route);
}

void SimProxy::fail(const Forwarded& forwarded, const std::string& remark) {
  if (forwarded.request.oneway) return;
  pass_back(forwarded, test_cluster::response_to(forwarded.request,
                                                 protocol::ResponseCode::system_error, remark));
}

void SimProxy::pass_back(const Forwarded& forwarded, protocol::Command response) {
  constexpr std::size_t kOutputBuffer = 65536;
  if (buffered_at_ != now()) buffered_.clear();
  buffered_at_ = now();
  std::size_t& buffered = buffered_[forwarded.client];
  if (buffered > kOutputBuffer) {
    ++dropped_;
    return;
  }
  buffered += real_size(response);
  response.opaque = forwarded.request.opaque;
  response.ext["TRACE_ON"] = "false";
  respond(forwarded.client, response, {});
}

}  // namespace sidestep::test
