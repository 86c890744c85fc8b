// The server's half of the protocol: writes responses and route documents.
#pragma once

#include "sidestep/protocol/responses.h"

namespace sidestep::test_cluster {

/// How broker ids are written: as quoted strings, which is valid JSON, or bare, as servers write
/// them to old clients.
enum class IntegerKeys : std::uint8_t { quoted, bare };

/// Servers 5.x describe a broker with a member that some clients for 4.x cannot read.
enum class ServerSeries : std::uint8_t { v4, v5 };

std::string write_route(const RouteData& route, IntegerKeys keys = IntegerKeys::quoted,
                        ServerSeries series = ServerSeries::v5);
/// The response to a request for the cluster. Its broker ids are bare for all clients.
std::string write_cluster(const std::vector<BrokerData>& brokers, ServerSeries series);

/// Builds a response with the header format and id of `request`, without a body or fields.
protocol::Command response_to(const protocol::Command& request, protocol::ResponseCode code,
                              std::string remark = {});
protocol::Command response_to(const protocol::Command& request,
                              const protocol::SendResponse& response);
protocol::Command response_to(const protocol::Command& request, const RouteData& route,
                              IntegerKeys keys, ServerSeries series = ServerSeries::v5);

}  // namespace sidestep::test_cluster
