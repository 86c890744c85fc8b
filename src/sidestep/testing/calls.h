// The calls that a port of MQFaultStrategy gets, and their form as plain lines.
// Spec: spec/guarantees.md, "The five lines".
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "model/fault_strategy.h"
#include "sidestep/testing.h"

namespace sidestep::testing {

using model::Millis;

struct Broker {
  std::string name;
  std::int32_t queues = 1;  ///< at least 1
  bool operator==(const Broker&) const = default;
};

/// A new TopicPublishInfo for the topic.
struct SetRoute {
  std::string topic;
  std::vector<Broker> brokers;  ///< at least one, sorted by name
  bool operator==(const SetRoute&) const = default;
};

/// updateFaultItem. A rule without `reachable` ignores that member.
struct Update {
  std::string broker;
  Millis latency = 0;
  bool failed = false;  ///< Java's argument `isolation`
  bool reachable = true;
  bool operator==(const Update&) const = default;
};

/// The clock moves on. It stands still during all other calls.
struct Wait {
  Millis time = 0;
  bool operator==(const Wait&) const = default;
};
/// A time in February 2027, in ms since 1970. Its lower 32 bits overflow an int32 after 672 ms, so
/// a port that truncates times fails in its first isolation.
inline constexpr Millis kClockStartMs = 1'801'738'780'000;
/// An adapter may read the time of a Wait as an int32.
inline constexpr Millis kMaxWait = 1'000'000'000;

/// selectOneMessageQueue. Only this call has an answer.
struct Select {
  std::string topic;
  std::string last{};  ///< the broker of the last attempt; empty for a first attempt
  bool operator==(const Select&) const = default;
};

using Call = std::variant<SetRoute, Update, Wait, Select>;

/// All calls of one new strategy.
struct Script {
  bool send_latency_fault_enable = true;
  std::vector<Call> calls;
  bool operator==(const Script&) const = default;
};

/// One for each Select: a queue such as "a/0". Any other text says how the call has failed, and is
/// the last answer.
using Answers = std::vector<std::string>;

/// Runs a script on some port. nullopt: the answers must not be judged, for example because the
/// machine was too slow.
using Runner = std::function<std::optional<Answers>(const Script&)>;

/// Makes the calls on a new selector, with a clock that begins at `now`. If `on_answer` is set, it
/// gets each answer before the next call.
Answers run_script(Selector& selector, const Script& script, Time now,
                   const std::function<void(const std::string&)>& on_answer = {});

/// "a/0"
std::string name_of(const model::Queue& queue);
/// nullopt: the answer is not a queue.
std::optional<model::Queue> queue_of(std::string_view answer);
/// The names of all queues of these brokers.
std::vector<std::string> queues_of(const std::vector<Broker>& brokers);

/// The call as a line, without a line feed.
std::string line_of(const Call& call);
/// The line `case`, and one line for each call.
std::string lines_of(const Script& script);
/// Reads what lines_of() writes, and ignores comments, which begin with the word that starts with
/// `#`. Throws InputError that names the line.
Script script_of(const std::string& lines);

}  // namespace sidestep::testing
