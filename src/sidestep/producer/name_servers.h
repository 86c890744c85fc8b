// [TP-6] Decides which name servers a route query asks, and how long it waits for each.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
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

  Result query(const Question& question, Time deadline);

  /// For a topic that a query has found unknown. A server that counts as hung may only be slow, so
  /// this asks it again, with all the time that is left. After a failure, it pauses for a while.
  std::optional<TopicRoute> give_last_chance(const std::string& topic, Time deadline);

  Time now() const { return remoting_.now(); }

 private:
  std::optional<Result> ask_the_others(std::size_t server, std::size_t left,
                                       const Question& question, Time deadline);
  std::optional<Result> ask_the_hung_ones(const Question& question, Time deadline);
  void prefer(std::size_t server, Time start);
  Result ask(std::size_t server, const Question& question, Time deadline);
  Result read(const protocol::Command& response, const Question& question) const;
  bool is_hung(std::size_t server) const { return now() < hung_until_[server].load(); }
  std::size_t next(std::size_t server) const { return (server + 1) % addresses_.size(); }

  Remoting& remoting_;
  const std::vector<protocol::Address> addresses_;
  const std::int32_t default_topic_queue_nums_;

  std::atomic<std::size_t> preferred_ = 0;  ///< the server that a query asks first
  /// How long a server may need, to judge by the latest query.
  std::atomic<Duration> expected_latency_{};
  std::vector<std::atomic<Time>> hung_until_;  ///< by server
  std::atomic<Time> next_last_chance_{};
};

}  // namespace sidestep::producer
