// The server's half of the protocol: reads a producer's requests and their parts.
#pragma once

#include "sidestep/protocol/batch.h"
#include "sidestep/protocol/compression.h"
#include "sidestep/protocol/properties.h"
#include "sidestep/protocol/requests.h"

namespace sidestep::test_cluster {

/// These two require the same fields as RocketMQ's servers; send_rules.h judges the values. They
/// fail with `missing`, `wrong_type` or `out_of_range`, and name the field: `extFields.e`.
protocol::Result<protocol::SendRequest> read_send_request(const protocol::Command& command);
protocol::Result<protocol::RouteRequest> read_route_request(const protocol::Command& command);

/// Errors: `cut`, `surplus` and `out_of_range`. The error names the part: `messages[2].body`.
protocol::Result<std::vector<protocol::BatchMessage>> read_batch(std::string_view body);

/// The trailing \x02 is optional. Like servers, this function ignores entries with an empty value;
/// if a name occurs twice, the last value counts. Errors: `illegal` if an entry has no \x01, more
/// than one, or an empty name. The error names the entry's index from 0: `properties[2]`.
protocol::Result<protocol::Properties> read_properties(std::string_view text);

/// Returns the original body. If the sys flag `flags` says that the body is compressed,
/// decompresses to at most `limit` bytes. A compressed body without a type is zlib data: clients
/// before 5.x set no type. Errors: `illegal` for another compression type or for invalid zlib data;
/// `cut`; `out_of_range` above the limit. Like consumers, it ignores bytes after the data.
protocol::Result<std::string> decompress(std::string_view body, std::int32_t flags,
                                         std::size_t limit);
/// The same for a body of gRPC with the encoding GZIP. Accepts the headers of both gzip and zlib.
protocol::Result<std::string> decompress_gzip(std::string_view body, std::size_t limit);

}  // namespace sidestep::test_cluster
