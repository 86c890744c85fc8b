// A transport without sockets, in virtual time. It stands for name servers and brokers that reply
// as the test says, and it records what they receive and store.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <optional>

#include "sidestep/producer/producer.h"
#include "tools/test_cluster/name_server.h"
#include "tools/test_cluster/request_reader.h"
#include "tools/test_cluster/response_writer.h"

namespace sidestep::producer::test {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

/// How a call ends. A reply that would come at or after the deadline is a timeout.
struct Reply {
  AttemptOutcome what = AttemptOutcome::response;
  std::int32_t code = 0;  ///< the store status or the error code
  core::Millis latency = 0;
};
inline std::ostream& operator<<(std::ostream& out, const Reply& reply) {
  return out << reply.what << " " << reply.code << " after " << reply.latency << " ms";
}
inline constexpr Reply kHangs{.latency = 86'400'000};
inline constexpr Reply kRefused{AttemptOutcome::connect_refused};
constexpr Reply error_code(std::int32_t code) { return {AttemptOutcome::broker_error, code}; }

/// A route in which each broker's host has the broker's name.
inline RouteData route_of(const Route& queues) {
  std::vector<std::pair<std::string, protocol::Address>> brokers;
  for (const auto& [name, count] : queues) brokers.push_back({name, {name, 10911}});
  RouteData route = test_cluster::make_route(brokers, 0);
  for (QueueData& data : *route.queue_datas)
    data.read_queue_nums = data.write_queue_nums = queues.at(*data.broker_name);
  return route;
}

/// One thread at a time may use it. A test in virtual time ends long before the producer's
/// background thread wakes up, and calls refresh_routes() itself.
class ScriptedServers final : public Transport {
 public:
  struct Call {
    std::string host;
    protocol::Command request;
    Time start, deadline;
    Reuse reuse;

    protocol::SendRequest message() const { return *test_cluster::read_send_request(request); }
    protocol::Properties properties() const {
      return *test_cluster::read_properties(message().properties);
    }
    MessageQueue queue() const { return {host, message().queue_id}; }
  };
  /// A message that a broker has. Its offset is its position in `copies`.
  struct Copy {
    MessageQueue queue;
    std::string msg_id;
    std::optional<std::int32_t> confirmed_status;
  };

  Time time{1h};
  std::map<std::string, RouteData> routes{{"T", route_of({{"a", 2}, {"b", 2}, {"c", 2}})}};
  /// By host: the routes of a name server that does not have those above.
  std::map<std::string, std::map<std::string, RouteData>> other_routes;
  std::map<std::string, Reply> faults;        ///< by host: its reply to every call
  std::map<std::string, Reply> later_faults;  ///< by host: its fault after one more call
  std::deque<Reply> script;                   ///< the next replies of the other brokers
  std::function<void()> during_next_call;
  Duration pause_after_call{};  ///< the process stalls after it has got a reply

  std::vector<Call> queries, sends;
  std::vector<Copy> copies;

  Time now() override { return time; }

  protocol::Command call(const protocol::Address& server, const protocol::Command& request,
                         Time deadline, Reuse reuse) override {
    const Call made{server.host, request, time, deadline, reuse};
    const bool is_query = server.host.starts_with("ns");
    (is_query ? queries : sends).push_back(made);
    const Reply reply = next_reply(server.host, is_query);
    if (const auto later = later_faults.extract(server.host)) faults[server.host] = later.mapped();
    if (during_next_call) std::exchange(during_next_call, {})();

    const bool is_late = time + milliseconds(reply.latency) >= deadline;
    time = is_late ? std::max(time, deadline) : time + milliseconds(reply.latency);
    time += pause_after_call;
    if (!is_query && stores(reply))
      copies.push_back({made.queue(), made.properties().at("UNIQ_KEY"), std::nullopt});
    if (is_late && connect_failed(reply.what))
      throw TransportError(AttemptOutcome::connect_timed_out, "scripted");
    if (is_late) throw TransportError(AttemptOutcome::timed_out, "scripted");
    switch (reply.what) {
      case AttemptOutcome::response: return is_query ? route_for(made) : confirm(made, reply);
      case AttemptOutcome::broker_error: return {.code = reply.code, .remark = "scripted\x1b[0m"};
      case AttemptOutcome::undecodable: return {};
      default: throw TransportError(reply.what, "scripted");
    }
  }

 private:
  Reply next_reply(const std::string& host, bool is_query) {
    if (faults.contains(host)) return faults.at(host);
    if (is_query || script.empty()) return {};
    const Reply reply = script.front();
    script.pop_front();
    return reply;
  }

  /// The worst case: a broker stores whatever it gets, unless it clearly refuses the message.
  static bool stores(const Reply& reply) {
    if (reply.what == AttemptOutcome::broker_error) return reply.code == core::kSystemError;
    return !connect_failed(reply.what);
  }

  protocol::Command route_for(const Call& made) const {
    const auto& known = other_routes.contains(made.host) ? other_routes.at(made.host) : routes;
    return test_cluster::respond_as_name_server(made.request, [&known](const std::string& topic) {
      return known.contains(topic) ? std::optional(known.at(topic)) : std::nullopt;
    });
  }

  protocol::Command confirm(const Call& made, const Reply& reply) {
    copies.back().confirmed_status = reply.code;
    return test_cluster::response_to(
        made.request, protocol::SendResponse{.status = protocol::ResponseCode{reply.code},
                                             .message_id = "offset-id",
                                             .queue_id = made.queue().queue_id,
                                             .queue_offset = std::ssize(copies) - 1});
  }
};

/// A producer on scripted servers. Unless the settings name others, its name server is ns1.
template <class Rule = Modern>
struct Scripted {
  explicit Scripted(ProducerSettings settings = {})
      : producer(with_name_server(std::move(settings)), servers) {}

  static ProducerSettings with_name_server(ProducerSettings settings) {
    if (settings.namesrv_addr.empty()) settings.namesrv_addr = "ns1:9876";
    return settings;
  }

  const std::shared_ptr<ScriptedServers> servers = std::make_shared<ScriptedServers>();
  DefaultMQProducer<Rule> producer;
};

inline const Message kMessage{.topic = "T", .body = "hello"};

inline const ProducerSettings kTwoNameServers{.namesrv_addr = "ns1:9876;ns2:9876"};
inline constexpr Reply kSlow{.latency = 1200};

inline std::vector<std::string> hosts_of(const std::vector<ScriptedServers::Call>& calls) {
  std::vector<std::string> hosts;
  for (const ScriptedServers::Call& call : calls) hosts.push_back(call.host);
  return hosts;
}

/// The error with which a send fails. Throws std::logic_error if it succeeds.
inline SendError error_of(auto& producer, const Message& message = kMessage, const auto&... queue) {
  try {
    producer.send(message, queue...);
  } catch (const SendError& error) {
    return error;
  }
  throw std::logic_error("the send has succeeded");
}

}  // namespace sidestep::producer::test
