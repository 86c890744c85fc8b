#include <algorithm>

#include "sidestep/protocol/integer_keys.h"
#include "sidestep/protocol/route_document.h"
#include "sidestep/protocol/route_members.h"

namespace sidestep::protocol {
namespace {

/// The order configuration begins each entry with the name of a broker: `a:4;b:4`.
void check_order_conf(std::string_view rest) {
  for (std::size_t i = 0; !rest.empty(); ++i) {
    const std::string_view entry = rest.substr(0, rest.find(';'));
    check_size(entry.substr(0, entry.find(':')), kNameLimit,
               "orderTopicConf[" + std::to_string(i) + "]");
    rest.remove_prefix(std::min(entry.size() + 1, rest.size()));
  }
}

constexpr ErrorKind error_kind_of(ValueError::Kind kind) {
  switch (kind) {
    case ValueError::Kind::missing: return ErrorKind::missing;
    case ValueError::Kind::wrong_type: return ErrorKind::wrong_type;
    case ValueError::Kind::out_of_range: return ErrorKind::out_of_range;
    case ValueError::Kind::illegal: break;
  }
  return ErrorKind::illegal;
}

}  // namespace

Result<RouteData> read_route(std::string_view document) {
  try {
    check_size(document, kRouteLimit, "document");
    auto route = JsonCodec<RouteData>::read(
        parse_json(quote_integer_keys(document), DuplicateKeys::last_wins), "",
        {.lenient = true, .name_limit = kNameLimit});
    if (route.order_topic_conf) check_order_conf(*route.order_topic_conf);
    return route;
  } catch (const JsonError& error) {
    return Error{.kind = ErrorKind::not_json, .part = error.place(), .text = error.text};
  } catch (const ValueError& error) {
    return Error{.kind = error_kind_of(error.kind), .part = error.path, .text = error.text};
  }
}

}  // namespace sidestep::protocol
