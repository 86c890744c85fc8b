// [TP-6] Decides which name servers a route query asks, and how long it waits for each.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "sidestep/producer/remoting.h"
#include "sidestep/publish_info.h"

namespace sidestep::producer {

/// A valid route [RT-1].
struct TopicRoute {
  QueueList list;
  std::map<std::string, std::string> masters;  ///< by broker name; an address may be invalid
};

struct RouteFailure {
  RouteQueryFailure kind{};
  std::string reason;

  bool is_unknown() const { return kind == RouteQueryFailure::unknown_topic; }
};

/// What the queries of one send, or of one refresh, have in common.
struct QuerySeries {
  std::optional<Time> deadline{};     ///< of the send; a refresh has none
  std::set<std::size_t> timed_out{};  ///< the name servers that have timed out in one of them
};

/// Any number of threads may use it at once.
class NameServers {
 public:
  using Result = std::variant<TopicRoute, RouteFailure>;

  struct Question {
    const std::string& topic;
    bool is_template;  ///< it asks for the route of the template topic, to be used for this topic
  };

  NameServers(Remoting& remoting, std::vector<protocol::Address> addresses,
              std::int32_t default_topic_queue_nums);

  Result query(const Question& question, QuerySeries& series);

  /// From now on, no query begins another request.
  void stop() { is_stopped_ = true; }

 private:
  Result ask(const protocol::Address& server, const Question& question, Time deadline);

  Remoting& remoting_;
  const std::vector<protocol::Address> addresses_;
  const std::int32_t default_topic_queue_nums_;

  std::atomic<std::size_t> preferred_ = 0;  ///< the first server to ask, modulo their number
  std::atomic<bool> is_stopped_ = false;
};

}  // namespace sidestep::producer
