#include <algorithm>
#include <new>

#include "protocol/integer_keys.h"
#include "protocol/json_body.h"
#include "protocol/route_document.h"
#include "protocol/route_members.h"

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

}  // namespace

Result<RouteData> read_route(std::string_view document) {
  try {
    return catch_json_errors([&] {
      check_size(document, kRouteLimit, "document");
      auto route = read_json_body<RouteData>(quote_integer_keys(document), kNameLimit);
      if (route.order_topic_conf) check_order_conf(*route.order_topic_conf);
      return route;
    });
  } catch (const std::bad_alloc&) {
    return Error{
        .kind = ErrorKind::out_of_range, .part = "document", .text = "does not fit in memory"};
  }
}

}  // namespace sidestep::protocol
