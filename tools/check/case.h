// A case: what happens to the cluster, what the program sends, and what is expected. Spec:
// spec/check.md, "A case in a file".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sidestep/strategy_types.h"
#include "tools/common/files.h"

namespace sidestep::check {

using core::Millis;

inline const std::vector<std::string> kNameServers{"name-server", "name-server-2"};
inline const std::vector<std::string> kBrokers{"a", "b", "c"};
inline bool is_name_server(const std::string& server) { return server.starts_with("name-server"); }
/// Each broker has a slave, which is always up, and refuses messages.
inline std::string slave_of(const std::string& broker) { return broker + "-slave"; }

inline const std::string kTopic = "TopicTest", kSecondTopic = "SecondTopic",
                         kIdleTopic = "IdleTopic";
/// a proxy takes messages with a key only for a topic of the type FIFO
inline const std::string kKeyTopic = "OrderedTopic";

/// What a server does. describe() explains each. The states from `grey` on concern only messages,
/// but a name server that `errs` refuses route queries.
enum class State : std::uint8_t {
  healthy,
  killed,
  gone,
  frozen,
  dropped,
  pieces,
  drops_telemetry,
  grey,
  slow,
  unflushed,
  busy,
  unavailable,
  errs,
  forbids,
  lacks_topic,
  stopping,
  rejects,
  resets,
  resets_after_storing
};
/// How a broker appears in a route.
enum class Role : std::uint8_t { master, write_only, read_only, slave };
/// step_findings.cpp has a function for each.
enum class Expect : std::uint8_t {
  stored,
  fast,
  one_copy,
  one_id,
  spread,
  current_route,
  other_start,
  clear_error
};
/// The kind of host in the addresses of all servers.
enum class Hosts : std::uint8_t { ipv4, names, ipv6 };
/// The worst is the last.
enum class Grade : std::uint8_t { good, not_judged, weak, broken };

struct RouteEntry {
  std::string broker;
  std::int32_t queues = 4;
  std::optional<std::int32_t> read_queues{};  ///< absent: as many as `queues`
  Role role = Role::master;
  bool bare_ipv6 = false;  ///< a name server writes its IPv6 address without brackets

  bool is_writable() const { return role == Role::master || role == Role::write_only; }
};

/// Starts a new process of the program, and kills the previous one.
struct Start {
  std::int32_t warm_up = 12;      ///< sends whose times and failures are not judged
  std::int32_t name_servers = 1;  ///< how many the program gets
  std::int32_t burst = 0;         ///< sends at once, before the warm-up; none may fail
  /// the warm-up first sends to each of these topics until one message succeeds
  std::vector<std::string> other_topics{};
};

/// [DL-32] Ends the program's input, and waits for its exit.
struct Stop {};

struct SetState {
  std::vector<std::string> servers;
  State state = State::healthy;
  Millis delay = 700;        ///< of each confirmation, if the state is `slow`
  bool once = false;         ///< all these servers are healthy again once a request has met it
  bool new_address = false;  ///< these brokers leave their address, and the route shows the new one
  bool failover = false;     ///< these brokers swap roles with their slaves, and keep connections
};

struct SetRoute {
  std::vector<RouteEntry> brokers;
  std::vector<std::string> topics{kTopic, kSecondTopic, kIdleTopic, kKeyTopic};
};

struct Wait {
  Millis ms = 0;
};

struct SendMessages {
  std::int32_t count = 24;
  std::int32_t seconds = 0;  ///< above 0: send for so long, whatever `count` is
  /// send until this broker stores a message in this queue or a higher one, whatever `count` is
  std::optional<MessageQueue> until{};
  Millis pause = 20;                        ///< after each result
  bool at_once = false;                     ///< write all lines without waiting for results
  std::vector<std::string> topics{kTopic};  ///< in turn
  std::vector<std::string> keys{};          ///< in turn
  std::int32_t size = 0;                    ///< bytes; shorter bodies are filled up
  std::vector<Expect> expect{};
  Grade grade = Grade::weak;                 ///< if an expectation or `until` is not met
  std::optional<std::string> requirement{};  ///< absent: that of the case
};

using Step = std::variant<Start, SetState, SetRoute, Wait, SendMessages, Stop>;

template <class Kind>
bool is_a(const Step& step) {
  return std::holds_alternative<Kind>(step);
}

/// [DL-29] After the last step all faults end, and the program sends to each of its topics, unless
/// it has stopped.
struct Case {
  std::string id;
  std::string title;
  std::string requirement;  ///< that the expectations stand for
  /// a client for gRPC is not judged: a real proxy chooses the queue, and reads the broker's status
  bool remoting_only = false;
  bool grpc_only = false;         ///< a client for remoting is not judged
  bool host_names = false;        ///< all addresses have the host `localhost`
  bool ipv6 = false;              ///< all addresses have the host `[::1]`
  Grade at_most = Grade::broken;  ///< weak, if the situation is rare or a design may fail in it
  std::vector<Step> steps;

  Hosts hosts() const {
    if (host_names) return Hosts::names;
    return ipv6 ? Hosts::ipv6 : Hosts::ipv4;
  }
};

/// Of a program that works with addresses, but not with host names.
inline const std::string kHostNameRequirement = "DL-27";

/// [DL-5, DL-7] A client should follow a change within the first time, and must within the second.
/// Clients read routes every 30 s. [DL-17] has only the second limit.
inline constexpr Millis kExpectedWait = 40000, kMaxWait = 65000;

/// Throws InvalidInput that names the file and the invalid part.
std::vector<Case> read_cases(const std::vector<common::TextFile>& files);
/// The text of a file with this case.
std::string write_case(const Case& c);

std::string enum_name(State state);
std::string enum_name(Grade grade);
/// Completes "broker a …".
std::string describe(State state);
std::string describe(const RouteEntry& entry);
std::string describe(const Step& step);
/// "3.0 s"
std::string in_seconds(Millis time);

}  // namespace sidestep::check
