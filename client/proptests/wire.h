// A producer and scripted brokers in virtual time. The network has no latency, so a request reaches
// its broker in the ms in which its attempt starts.
#pragma once

#include <deque>
#include <set>

#include "client/tests/unit/sim_cluster.h"
#include "proptests/reply.h"
#include "tools/test_cluster/request_reader.h"

namespace sidestep::proptests {

using std::chrono::milliseconds;

/// A send request, as a broker has received it.
struct WireRequest {
  Millis time;
  MessageQueue queue;
  std::string body;
  bool operator==(const WireRequest&) const = default;
};

inline std::ostream& operator<<(std::ostream& out, const WireRequest& request) {
  return out << "\n  " << request.body << " to " << request.queue << " at " << request.time
             << " ms";
}

/// `timed_out` means that the broker never responds, and `closed_reused` that it closes the
/// connection.
inline rc::Gen<Reply> any_wire_reply() {
  using enum AttemptOutcome;
  std::vector<Reply> replies(4, {response});
  replies.insert(replies.end(), {{response, 10}, {closed_reused}, {timed_out}, {undecodable}});
  for (const int code : {1, 2, 2, 13, 14, 16, 17, 215, 1500})
    replies.push_back({broker_error, code});
  return any_reply(replies, rc::gen::oneOf(between<Millis>(0, 3), between<Millis>(0, 3),
                                           between<Millis>(0, 2500)));
}

inline client::Settings any_settings() {
  client::Settings settings;
  settings.timeout = milliseconds(*one_of<Millis>({3000, 3000, 1000, 300, 20}).as("timeout"));
  settings.async_timeout = milliseconds(*one_of<Millis>({5000, 2000, 100}).as("async_timeout"));
  settings.retries = *one_of<int>({2, 2, 0, 1, 4}).as("retries");
  settings.async_retries = *one_of<int>({2, 2, 0, 3}).as("async_retries");
  settings.retry_not_ok = *any_flag("retry_not_ok");
  settings.attempt_timeout = milliseconds(*one_of<Millis>({0, 0, 50, 700}).as("attempt_timeout"));
  return settings;
}

/// Any kind of send to the topic T, whose broker a has the queue 0.
inline client::Call any_call(std::string body) {
  using enum core::strict::Mode;
  client::Call call{.message = {.topic = "T", .body = std::move(body)},
                    .mode = *one_of<core::strict::Mode>({sync, sync, async, async, async, oneway})};
  const int destination = *between(0, 9).as("destination");
  if (destination == 8) call.options.queue = {"a", 0};
  if (destination == 9) call.options.selector = client::by_key("key " + call.message.body);
  return call;
}

struct Wire : test::SimCluster {
  Wire(std::size_t count, std::int32_t queues) : SimCluster(count, queues) {
    for (const auto& broker : brokers) {
      route[broker->name()] = queues;
      broker->react([this, name = broker->name()](const protocol::Command& request) {
        return test_cluster::is_send(request) ? on_send(name, request) : test::Reaction{};
      });
    }
  }
  ~Wire() {
    for (const auto& broker : brokers) broker->react({});
  }

  /// These brokers close their connections and refuse new ones. All others work.
  void set_down(const std::set<std::string>& names) {
    for (const auto& broker : brokers) {
      if (names.contains(broker->name()))
        broker->stop();
      else
        broker->start();
    }
  }

  Route route;
  std::deque<Reply> script;  ///< for the next send requests; later ones are confirmed at once
  std::function<Reply(const std::string& broker)> reply_of;  ///< if set, it replaces the script
  std::vector<WireRequest> requests;
  /// By body. A broker stores whatever it does not clearly refuse, which is the worst case.
  std::map<std::string, int> copies;
  std::set<std::string> confirmed;  ///< bodies

 private:
  test::Reaction on_send(const std::string& broker, const protocol::Command& command) {
    Reply reply = script.empty() ? Reply{} : script.front();
    if (reply_of) reply = reply_of(broker);
    if (!script.empty()) script.pop_front();
    if (command.oneway) reply = {};
    const protocol::SendRequest request = *test_cluster::read_send_request(command);
    std::vector<protocol::BatchMessage> messages{{.body = request.body}};
    if (request.batch) messages = *test_cluster::read_batch(request.body);
    for (const protocol::BatchMessage& message : messages) {
      requests.push_back({environment.now(), {broker, request.queue_id}, message.body});
      if (reply.what != AttemptOutcome::broker_error || reply.code == 1) ++copies[message.body];
      if (reply.what == AttemptOutcome::response) confirmed.insert(message.body);
    }
    return test::delayed(reply.latency, reaction_for(reply));
  }

  static test::Reaction reaction_for(const Reply& reply) {
    switch (reply.what) {
      case AttemptOutcome::response: return {.status = protocol::ResponseCode{reply.code}};
      case AttemptOutcome::broker_error: return test::refusal(reply.code);
      case AttemptOutcome::undecodable: return test::refusal(0);  // a success without its fields
      case AttemptOutcome::timed_out: return {.kind = test::Reaction::Kind::silence};
      default: return {.kind = test::Reaction::Kind::close};
    }
  }
};

}  // namespace sidestep::proptests
