// What was seen in one run of a case, on the wire and in the program's results. All times are in
// ms since the run began.
#pragma once

#include <algorithm>
#include <charconv>
#include <chrono>
#include <map>
#include <random>
#include <set>

#include "tools/check/case.h"

namespace sidestep::check {

/// What a user gives a message besides its body. The key is one for searching, not for the order.
enum class Label : std::uint8_t { tag, key, property };
/// Each has a name, and a property also has a value.
using Labels = std::map<std::pair<Label, std::string>, std::string>;

/// A message has arrived at a broker. An attempt whose connection is refused, frozen or dropped
/// does not arrive.
struct Attempt {
  Millis at = 0;
  MessageQueue queue;  ///< with gRPC the id is always 0
  State met = State::healthy;
  std::string topic;
  std::string id{};       ///< the client's message id, if it gives one
  bool is_intact = true;  ///< the body is the one that the program has read
  bool is_stored = false;
  std::optional<Millis> confirmed_at{};  ///< when the broker begins its confirmation
  bool was_offered = false;  ///< a route that the client has read lets it write to this queue
  bool is_in_route = false;  ///< the current route does
  /// The route that the client has read last, as an index of Record::routes.
  std::optional<std::size_t> route{};
  Labels labels{};
  /// Why a consumer could not read the message, or would not get it. Names the offending field.
  std::string damage{};
};

/// A healthy broker confirms a message after so many ms while other sends are open, and otherwise
/// at once. So the requests of concurrent sends are in flight together, as on a real network.
inline constexpr Millis kLatencyInBurst = 10;

/// The part of a run to which a send belongs.
enum class Phase : std::uint8_t { burst, warm_up, step, recovery };

/// One send that the program was asked to make, and its outcome.
struct SendRecord {
  std::string topic, key;
  Phase phase = Phase::warm_up;
  std::optional<std::size_t> step{};  ///< its index, in the phase `step`
  std::size_t size = 0;               ///< of the body, at least
  Millis began = 0, ended = 0;        ///< a send without a result ends with the run
  int process = 0;                    ///< how many have started
  int results = 0;
  bool is_ok = false;
  std::string error{};
  std::vector<Attempt> attempts{};

  Millis took() const { return ended - began; }
  bool has_failed() const { return results > 0 && !is_ok; }
  std::ptrdiff_t copies() const { return std::ranges::count_if(attempts, &Attempt::is_stored); }
};

/// Whether a broker has begun to confirm the message by this time.
inline bool is_confirmed(const SendRecord& send, Millis time) {
  return std::ranges::any_of(send.attempts, [time](const Attempt& attempt) {
    return attempt.confirmed_at && *attempt.confirmed_at <= time;
  });
}

/// Whether the broker has stored the message, in this queue or a higher one.
inline bool has_reached(const SendRecord& send, const MessageQueue& queue) {
  return std::ranges::any_of(send.attempts, [&](const Attempt& a) {
    return a.is_stored && a.queue.broker_name == queue.broker_name &&
           a.queue.queue_id >= queue.queue_id;
  });
}

/// [DL-7] Whether an attempt went to a queue that only an earlier route had.
inline bool uses_old_route(const SendRecord& send) {
  return std::ranges::any_of(send.attempts, [](const Attempt& attempt) {
    return attempt.was_offered && !attempt.is_in_route;
  });
}

/// Whether the program's user would suffer from this send, even with healthy servers.
inline bool is_failed_or_stale(const SendRecord& send) {
  return send.has_failed() || uses_old_route(send);
}

/// [DL-1] Whether an attempt went to a slave, or to another queue that no route has offered.
inline bool is_misrouted(const SendRecord& send) {
  return !std::ranges::all_of(send.attempts, &Attempt::was_offered);
}

inline constexpr std::string_view kBodyPrefix = "msg-";
inline std::string name_of(std::size_t send) {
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

/// What the servers have counted during one step that sends.
struct StepCounts {
  std::set<MessageQueue> usable;  ///< the writable queues of the healthy brokers
  std::ptrdiff_t route_queries = 0, new_connections = 0, refused_connects = 0;
  /// By server: how many more connections are open than before the step.
  std::map<std::string, std::ptrdiff_t> left_open;
};

/// The lines that the program has written within one ms, apart from its results.
struct LogPart {
  Millis at = 0;
  std::string lines;
};

/// Why a run has ended early.
struct ProgramFailure {
  enum class Kind : std::uint8_t {
    crash,
    hang,
    no_success,
    shutdown,    ///< no exit, or no successful one, at the end of the input
    torn_result  ///< no result, but the output has what may be a part of one
  };
  Kind kind = Kind::crash;
  std::string words;  ///< completes "the program …"
};

struct Record {
  std::chrono::steady_clock::time_point origin = std::chrono::steady_clock::now();
  Millis now() const {
    return (std::chrono::steady_clock::now() - origin) / std::chrono::milliseconds(1);
  }

  /// Adds a line to the log.
  void note(std::string_view line) {
    if (line.empty()) return;
    if (const Millis at = now(); log.empty() || log.back().at != at) log.push_back({at, ""});
    log.back().lines += line;
    if (!line.ends_with('\n')) log.back().lines += '\n';
  }

  std::size_t number_of(const SendRecord& send) const {
    return static_cast<std::size_t>(&send - sends.data());
  }

  /// The name of the send, filled up to its size with letters. [DL-19] They hardly compress,
  /// because a client may compress a body again only if it is still large.
  std::string body_of(std::size_t send) const {
    std::string body = name_of(send);
    std::minstd_rand random;  // the same letters each time
    while (body.size() < sends[send].size) body += static_cast<char>('a' + random() % 26);
    return body;
  }

  bool has_success() const { return std::ranges::any_of(sends, &SendRecord::is_ok); }

  bool is_grpc = false;
  bool has_two_name_servers = false;
  Hosts hosts = Hosts::ipv4;
  std::vector<SendRecord> sends;
  std::vector<StateChange> changes;
  std::vector<Millis> route_queries;
  /// The different routes that the client has read: their writable queues, in the route's order.
  std::vector<std::vector<MessageQueue>> routes;
  std::map<std::size_t, StepCounts> steps;  ///< by the index of the step
  std::size_t skipped_steps = 0;  ///< the last ones, because the client has missed a route
  std::vector<Span> held_up;      ///< the program or the servers waited for a processor
  std::optional<ProgramFailure> failure;
  std::optional<std::string> unsupported;  ///< the program or the check lacks a feature: why
  /// Those that the servers do not implement, such as "206 to the name server".
  std::set<std::string> unknown_requests;
  /// Why servers have refused requests or could not read them, such as "extFields.g: is missing".
  std::set<std::string> refusals;
  std::set<Label> labels;  ///< those that at least one message had
  std::vector<LogPart> log;
  Millis end = 0;
};

/// The send whose name is in a text, if there is such a send.
inline std::optional<std::size_t> send_named_in(std::string_view text, const Record& record) {
  const std::size_t at = text.find(kBodyPrefix);
  if (at == std::string_view::npos) return std::nullopt;
  text.remove_prefix(at + kBodyPrefix.size());
  std::size_t number = 0;
  const std::errc error = std::from_chars(text.data(), text.data() + text.size(), number).ec;
  if (error != std::errc() || number >= record.sends.size()) return std::nullopt;
  return number;
}

}  // namespace sidestep::check
