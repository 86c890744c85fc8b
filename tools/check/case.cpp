#include "tools/check/case.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <set>

#include "sidestep/support/text.h"
#include "tools/common/json_codecs.h"
#include "tools/common/json_document.h"

namespace sidestep {

using check::Expect;
using check::Grade;
using check::Role;
using check::State;

template <>
inline constexpr auto kEnumNames<State> = std::to_array<EnumName<State>>({
    {State::healthy, "healthy"},
    {State::killed, "killed"},
    {State::gone, "gone"},
    {State::frozen, "frozen"},
    {State::dropped, "dropped"},
    {State::pieces, "pieces"},
    {State::drops_telemetry, "drops_telemetry"},
    {State::grey, "grey"},
    {State::slow, "slow"},
    {State::unflushed, "unflushed"},
    {State::busy, "busy"},
    {State::unavailable, "unavailable"},
    {State::errs, "errs"},
    {State::forbids, "forbids"},
    {State::lacks_topic, "lacks_topic"},
    {State::stopping, "stopping"},
    {State::rejects, "rejects"},
    {State::resets, "resets"},
    {State::resets_after_storing, "resets_after_storing"},
});
template <>
inline constexpr auto kEnumNames<Role> =
    std::to_array<EnumName<Role>>({{Role::master, "master"},
                                   {Role::write_only, "write_only"},
                                   {Role::read_only, "read_only"},
                                   {Role::slave, "slave"}});
template <>
inline constexpr auto kEnumNames<Expect> = std::to_array<EnumName<Expect>>({
    {Expect::stored, "stored"},
    {Expect::fast, "fast"},
    {Expect::one_copy, "one_copy"},
    {Expect::one_id, "one_id"},
    {Expect::spread, "spread"},
    {Expect::current_route, "current_route"},
    {Expect::other_start, "other_start"},
    {Expect::clear_error, "clear_error"},
});
template <>
inline constexpr auto kEnumNames<Grade> =
    std::to_array<EnumName<Grade>>({{Grade::good, "good"},
                                    {Grade::not_judged, "not judged"},
                                    {Grade::weak, "weak"},
                                    {Grade::broken, "broken"}});

template <>
struct Members<check::RouteEntry> {
  static void list(auto& v) {
    v.required("broker", &check::RouteEntry::broker);
    v.optional("queues", &check::RouteEntry::queues);
    v.optional("read_queues", &check::RouteEntry::read_queues);
    v.optional("role", &check::RouteEntry::role);
    v.optional("bare_ipv6", &check::RouteEntry::bare_ipv6);
  }
};
template <>
struct Members<check::Start> {
  static void list(auto& v) {
    v.optional("warm_up", &check::Start::warm_up);
    v.optional("name_servers", &check::Start::name_servers);
    v.optional("burst", &check::Start::burst);
    v.optional("other_topics", &check::Start::other_topics);
  }
};
template <>
struct Members<check::Stop> {
  static void list(auto& /*v*/) {}
};
template <>
struct Members<check::SetState> {
  static void list(auto& v) {
    v.required("servers", &check::SetState::servers);
    v.required("state", &check::SetState::state);
    v.optional("delay", &check::SetState::delay);
    v.optional("once", &check::SetState::once);
    v.optional("new_address", &check::SetState::new_address);
    v.optional("failover", &check::SetState::failover);
  }
};
template <>
struct Members<check::SetRoute> {
  static void list(auto& v) {
    v.required("brokers", &check::SetRoute::brokers);
    v.optional("topics", &check::SetRoute::topics);
  }
};
template <>
struct Members<check::Wait> {
  static void list(auto& v) { v.required("ms", &check::Wait::ms); }
};
template <>
struct Members<check::SendMessages> {
  static void list(auto& v) {
    using T = check::SendMessages;
    v.optional("count", &T::count);
    v.optional("seconds", &T::seconds);
    v.optional("until", &T::until);
    v.optional("pause", &T::pause);
    v.optional("at_once", &T::at_once);
    v.optional("topics", &T::topics);
    v.optional("keys", &T::keys);
    v.optional("size", &T::size);
    v.optional("expect", &T::expect);
    v.optional("grade", &T::grade);
    v.optional("requirement", &T::requirement);
  }
};
template <>
struct Members<check::Case> {
  static void list(auto& v) {
    v.required("id", &check::Case::id);
    v.required("title", &check::Case::title);
    v.required("requirement", &check::Case::requirement);
    v.optional("remoting_only", &check::Case::remoting_only);
    v.optional("grpc_only", &check::Case::grpc_only);
    v.optional("host_names", &check::Case::host_names);
    v.optional("ipv6", &check::Case::ipv6);
    v.optional("at_most", &check::Case::at_most);
    v.required("steps", &check::Case::steps);
  }
};

}  // namespace sidestep

namespace sidestep::check {
namespace {

constexpr auto kStepNames =
    std::to_array<const char*>({"start", "state", "route", "wait", "send", "stop"});

void require_range(std::int64_t value, std::int64_t min, std::int64_t max,
                   const std::string& path) {
  if (value < min || value > max)
    reject(path, "must be from " + std::to_string(min) + " to " + std::to_string(max));
}

/// Names become words of a line, and parts of file names.
void require_names(const std::vector<std::string>& names, const std::string& path) {
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_';
  };
  if (names.empty()) reject(path, "must not be empty");
  for (const std::string& name : names)
    if (name.empty() || name.size() > 40 || !std::ranges::all_of(name, is_plain))
      reject(path, "needs 1 to 40 letters, digits, - or _");
}

void require_broker(const std::string& name, const std::string& path) {
  if (std::ranges::count(kBrokers, name) == 0)
    reject(path, "\"" + name + "\" is not one of the brokers a, b and c");
}

void validate(const Start& start, const std::string& path) {
  require_range(start.warm_up, /*min=*/0, /*max=*/1000, path + ".warm_up");
  require_range(start.name_servers, /*min=*/1, /*max=*/std::ssize(kNameServers),
                path + ".name_servers");
  require_range(start.burst, /*min=*/0, /*max=*/500, path + ".burst");
  if (!start.other_topics.empty()) require_names(start.other_topics, path + ".other_topics");
}

void validate(const Stop& /*stop*/, const std::string& /*path*/) {}

void validate(const Wait& wait, const std::string& path) {
  require_range(wait.ms, /*min=*/0, /*max=*/600000, path + ".ms");
}

void validate(const SetState& set, const std::string& path) {
  const bool is_about_messages = set.state >= State::grey;
  require_names(set.servers, path + ".servers");
  const bool suits_name_servers = !is_about_messages || (set.state == State::errs && !set.once);
  const bool needs_brokers = !suits_name_servers || set.new_address || set.failover;
  for (const std::string& server : set.servers)
    if (needs_brokers || std::ranges::count(kNameServers, server) == 0)
      require_broker(server, path + ".servers");
  require_range(set.delay, /*min=*/1, /*max=*/60000, path + ".delay");
  if (set.once && !is_about_messages)
    reject(path + ".once", "needs a state that concerns messages");
  if (set.failover && (set.new_address || set.state != State::healthy))
    reject(path + ".failover", "needs the state healthy, and no new_address");
}

void validate(const SetRoute& route, const std::string& path) {
  require_names(route.topics, path + ".topics");
  std::set<std::string> seen;
  for (const RouteEntry& entry : route.brokers) {
    require_broker(entry.broker, path + ".brokers");
    if (!seen.insert(entry.broker).second)
      reject(path + ".brokers", "has " + entry.broker + " twice");
    require_range(entry.queues, /*min=*/1, /*max=*/64, path + ".brokers.queues");
    require_range(entry.read_queues.value_or(1), /*min=*/1, /*max=*/64,
                  path + ".brokers.read_queues");
  }
}

void validate(const SendMessages& send, const std::string& path) {
  // the pipe must have room for all lines
  require_range(send.count, /*min=*/1, /*max=*/send.at_once ? 500 : 10000, path + ".count");
  if (send.at_once && send.size != 0) reject(path, "may have only one of at_once and size");
  require_range(send.size, /*min=*/0, /*max=*/30000, path + ".size");
  require_range(send.seconds, /*min=*/0, /*max=*/600, path + ".seconds");
  require_range(send.pause, /*min=*/1, /*max=*/60000, path + ".pause");
  require_names(send.topics, path + ".topics");
  if (!send.keys.empty()) require_names(send.keys, path + ".keys");
  if (send.until) require_broker(send.until->broker_name, path + ".until");
  if (int{send.at_once} + int{send.seconds > 0} + int{send.until.has_value()} > 1)
    reject(path, "may have only one of at_once, seconds and until");
  if (send.grade < Grade::weak) reject(path + ".grade", "must be weak or broken");
}

void validate(const Case& c) {
  require_names({c.id}, "id");
  if (c.at_most < Grade::weak) reject(c.id + ".at_most", "must be weak or broken");
  if (c.remoting_only && c.grpc_only)
    reject(c.id, "may have only one of remoting_only and grpc_only");
  if (c.host_names && c.ipv6) reject(c.id, "may have only one of host_names and ipv6");
  if (std::ranges::none_of(c.steps, is_a<SendMessages>))
    reject(c.id, "needs a start step followed by a send step");
  bool is_running = false;
  for (const Step& step : c.steps) {
    if (!is_running && (is_a<SendMessages>(step) || is_a<Stop>(step)))
      reject(c.id, "needs a start step followed by a send step, and a new start after a stop");
    if (is_a<Start>(step)) is_running = true;
    if (is_a<Stop>(step)) is_running = false;
  }
}

/// Reads the alternative of Step whose name is `kind`, searching from kIndex on.
template <std::size_t kIndex = 0>
Step read_step(const std::string& kind, Fields& fields) {
  if constexpr (kIndex == kStepNames.size()) {
    reject(fields.path_of("do"), "must be start, state, route, wait, send or stop");
  } else {
    if (kind != kStepNames[kIndex]) return read_step<kIndex + 1>(kind, fields);
    std::variant_alternative_t<kIndex, Step> step;
    read_members(fields, step);
    fields.done();
    validate(step, fields.path());
    return step;
  }
}

std::string to_text(const Start& start) {
  const std::string addresses = start.name_servers == 1 ? "" : " with two name servers";
  const auto messages = [](std::int32_t count) {
    return support::counted(static_cast<std::size_t>(count), "message");
  };
  return "The program starts" + addresses +
         (start.burst == 0 ? "" : ", sends " + messages(start.burst) + " at once") +
         (start.other_topics.empty() ? ""
                                     : ", sends to " + support::join(start.other_topics, " and ")) +
         ", and warms up with " + messages(start.warm_up) + ".";
}

std::string to_text(const Stop& /*stop*/) { return "The input of the program ends."; }

std::string to_text(const Wait& wait) { return in_seconds(wait.ms) + " pass."; }

/// The servers as the subject of a sentence in the singular.
std::string subject_of(const std::vector<std::string>& servers) {
  if (servers.size() != 1) return "Each of " + support::join(servers, ", ");
  if (servers[0] == kNameServers[0]) return "The name server";
  if (servers[0] == kNameServers[1]) return "The second name server";
  return "Broker " + servers[0];
}

std::string to_text(const SetState& set) {
  const std::string who = subject_of(set.servers);
  if (set.failover)
    return who + " gets a new master. The old one keeps its connections, and refuses messages.";
  return who + " " + describe(set.state) +
         (set.state == State::slow ? ", by " + in_seconds(set.delay) : "") +
         (set.new_address ? ", at a new address" : "") +
         (set.once ? ", until one request has met this." : ".");
}

std::string to_text(const SetRoute& route) {
  std::vector<std::string> brokers;
  for (const RouteEntry& entry : route.brokers)
    brokers.push_back(entry.broker + " (" + describe(entry) + ")");
  return "The route" +
         (route.topics == SetRoute{}.topics ? "" : " of " + support::join(route.topics, ", ")) +
         " has " + (brokers.empty() ? "no broker" : support::join(brokers, ", ")) + ".";
}

std::string to_text(const SendMessages& send) {
  std::string amount = support::counted(static_cast<std::size_t>(send.count), "message") +
                       (send.at_once ? " at once" : "");
  if (send.seconds > 0) amount = "for " + std::to_string(send.seconds) + " s";
  if (send.until)
    amount = "until broker " + send.until->broker_name + " stores one" +
             (send.until->queue_id > 0 ? " in a new queue" : "");
  return "The program sends " + amount + (send.keys.empty() ? "" : " with keys") +
         (send.size > 0 ? " of " + std::to_string(send.size) + " bytes" : "") +
         (send.topics == SendMessages{}.topics ? ""
                                               : " to " + support::join(send.topics, " and ")) +
         ".";
}

}  // namespace
}  // namespace sidestep::check

template <>
struct sidestep::JsonCodec<sidestep::check::Step> {
  static check::Step read(const json::value& value, const std::string& path) {
    Fields fields(value, path);
    return check::read_step(
        JsonCodec<std::string>::read(fields.require("do"), fields.path_of("do")), fields);
  }
  static json::value write(const check::Step& step) {
    json::object out{{"do", check::kStepNames[step.index()]}};
    std::visit([&out](const auto& one) { write_members(one, out); }, step);
    return out;
  }
};

namespace sidestep::check {

std::vector<Case> read_cases(const std::vector<common::TextFile>& files) {
  std::vector<Case> cases;
  for (const common::TextFile& file : files) {
    try {
      const json::value document = common::parse_document(file.text);
      if (!document.is_array()) reject("", "must be an array of cases");
      for (Case& c : JsonCodec<std::vector<Case>>::read(document, "")) {
        validate(c);
        if (std::ranges::count(cases, c.id, &Case::id) > 0)
          reject(c.id, "another case has this id");
        cases.push_back(std::move(c));
      }
    } catch (const InvalidInput& error) {
      throw common::invalid_file(file, error.what());
    }
  }
  return cases;
}

std::string write_case(const Case& c) {
  return json::serialize(JsonCodec<std::vector<Case>>::write({c})) + "\n";
}

std::string enum_name(State state) { return std::string(sidestep::enum_name(state)); }

std::string enum_name(Grade grade) { return std::string(sidestep::enum_name(grade)); }

std::string describe(State state) {
  switch (state) {
    case State::healthy: return "is healthy";
    case State::killed: return "is killed, and refuses connections";
    case State::gone: return "is gone with its machine: no packet gets a response";
    case State::frozen: return "is frozen: it accepts connections, but reads nothing";
    case State::dropped: return "loses all packets of the open connections; new connections work";
    case State::pieces: return "writes its responses in small pieces";
    case State::drops_telemetry:
      return "closes the connection instead of responding on a telemetry stream";
    case State::grey: return "is grey: it responds to everything but sends";
    case State::slow: return "confirms messages late";
    case State::unflushed:
      return "stores messages, but reports that they are not flushed or replicated yet";
    case State::busy: return "returns \"system busy\"";
    case State::unavailable: return "returns \"service not available\"";
    case State::errs: return "returns \"system error\"";
    case State::forbids: return "returns \"no permission\"";
    case State::lacks_topic: return "returns \"topic does not exist\"";
    case State::stopping: return "is shutting down, and returns \"go away\" to clients after 5.1.4";
    case State::rejects: return "returns \"message illegal\"";
    case State::resets: return "closes the connection instead of storing a message";
    case State::resets_after_storing:
      return "stores a message, and closes the connection instead of responding";
  }
  return "";
}

std::string describe(const RouteEntry& entry) {
  std::string text = support::counted(static_cast<std::size_t>(entry.queues), "queue");
  if (entry.read_queues) text += ", " + std::to_string(*entry.read_queues) + " for reading";
  if (entry.bare_ipv6) text += ", address without brackets";
  switch (entry.role) {
    case Role::master: break;
    case Role::read_only: return text + ", read-only";
    case Role::write_only: return text + ", write-only";
    case Role::slave: return text + ", only a slave";
  }
  return text;
}

std::string describe(const Step& step) {
  return std::visit([](const auto& one) { return to_text(one); }, step);
}

std::string in_seconds(Millis time) {
  const Millis tenths = (time + 50) / 100;
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " s";
}

}  // namespace sidestep::check
