// What was seen in one play of a case, on the wire and in the program's answers. All times are in
// ms since the play began.
#pragma once

#include <algorithm>
#include <chrono>
#include <map>
#include <set>

#include "check/case.h"

namespace sidestep::check {

/// A message has arrived at a broker. An attempt whose connection is refused, frozen or dropped
/// does not arrive.
struct Attempt {
  Millis at = 0;
  QueueName queue;  ///< with gRPC the id is always 0
  State met = State::healthy;
  bool is_stored = false;
  bool was_offered = false;  ///< a route that the client has read lets it write to this queue
  bool is_in_route = false;  ///< the current route does
};

/// One line for the program, and what became of it.
struct Sent {
  std::string topic, key;
  std::optional<std::size_t> step{};  ///< absent: warm-up
  Millis began = 0, ended = 0;        ///< a send without an answer ends with the play
  int process = 0;                    ///< how many have started
  int answers = 0;
  bool is_ok = false;
  std::string error{};
  std::vector<Attempt> attempts{};

  Millis took() const { return ended - began; }
};

/// Whether the broker has stored the message, in this queue or a higher one.
inline bool has_reached(const Sent& send, const QueueName& queue) {
  return std::ranges::any_of(send.attempts, [&](const Attempt& a) {
    return a.is_stored && a.queue.broker == queue.broker && a.queue.id >= queue.id;
  });
}

inline constexpr std::string_view kBodyPrefix = "msg-";
inline std::string body_of(std::size_t send) {
  return std::string(kBodyPrefix) + std::to_string(send);
}

struct Span {
  Millis begin = 0, end = 0;
};

/// A server has a new state, or a new place in the route.
struct StateChange {
  Millis at = 0;
  std::string server;
  State state = State::healthy;
  std::optional<RouteEntry> entry;  ///< of a broker in the route of kTopic
};

struct Record {
  std::chrono::steady_clock::time_point origin = std::chrono::steady_clock::now();
  Millis now() const {
    return (std::chrono::steady_clock::now() - origin) / std::chrono::milliseconds(1);
  }

  /// Adds to the log.
  void note(std::string_view text) {
    constexpr std::size_t kKept = 4096;
    log += text;
    if (log.size() > kKept) log.erase(0, log.size() - kKept);
  }

  bool is_grpc = false;
  std::vector<Sent> sends;  ///< body_of() their index is their body
  std::vector<StateChange> changes;
  std::vector<Millis> route_queries;
  /// for each step that sends: the writable queues of the healthy brokers
  std::map<std::size_t, std::set<QueueName>> usable;
  std::vector<Span> held_up;       ///< the program or the servers waited for a processor
  std::string fault;               ///< completes "the program …" if the play ended early
  bool is_fault_slowness = false;  ///< a busy machine could have caused the fault
  std::string log;                 ///< the end of the program's other output
  Millis end = 0;
};

}  // namespace sidestep::check
