// The server's half of the protocol: writes responses and route documents.
#pragma once

#include "sidestep/protocol/responses.h"

namespace sidestep::test_cluster {

/// How broker ids are written: as quoted strings, which is valid JSON, or bare, as servers write
/// them to old clients.
enum class IntegerKeys : std::uint8_t { quoted, bare };

std::string write_route(const RouteData& route, IntegerKeys keys = IntegerKeys::quoted);

/// Builds a response with the header format and id of `request`, without a body or fields.
protocol::Command response_to(const protocol::Command& request, protocol::ResponseCode code,
                              std::string remark = {});
protocol::Command response_to(const protocol::Command& request,
                              const protocol::SendResponse& response);
protocol::Command response_to(const protocol::Command& request, const RouteData& route,
                              IntegerKeys keys);

}  // namespace sidestep::test_cluster
