// What a simulation runs: brokers, their load, and the faults that happen to them. JSON form:
// docs/run-a-simulation.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/common/outcomes.h"

namespace sidestep::simulator {

enum class FaultKind : std::uint8_t {
  // Faults of brokers.
  frozen,  ///< the process stops, and goes on later
  /// no process: connections are refused, and the name server forgets the broker; with `from` 0 the
  /// broker joins later
  killed,
  new_master,       ///< as `killed`; afterwards the broker has another address
  grey,             ///< responds to heartbeats, but ignores sends
  loses_responses,  ///< stores messages and responds to heartbeats, but not to sends
  busy,             ///< responds to every send with "system busy"
  error,            ///< responds with `code`: every send, or one in `one_in`
  slow,             ///< responds `delay` ms late: every response, or one in `one_in`
  weak,             ///< stores only `rate` messages a second
  read_only,        ///< no topic can be written on these brokers
  queues,           ///< each topic has `queues` queues on these brokers
  // Faults of all producers.
  /// every broker refuses some messages with `code`: one in `one_in`, or one more of each producer
  /// every `every` ms
  refused_messages,
  surge,         ///< the load is `load` %
  client_pause,  ///< the processes of the producers stop, and go on later
};

constexpr bool affects_producers(FaultKind kind) { return kind >= FaultKind::refused_messages; }

/// Times in ms from the simulation's start.
struct Fault {
  FaultKind kind = FaultKind::frozen;
  std::vector<std::string> brokers{};  ///< empty: all
  std::int64_t from = 0;
  std::optional<std::int64_t> to{};  ///< absent: until the end
  /// flapping: the fault holds only for the first `lasts` ms of every `period` ms
  std::optional<std::int64_t> period{}, lasts{};
  std::optional<std::int64_t> delay{}, one_in{}, queues{}, every{}, code{}, rate{}, load{};
  bool operator==(const Fault&) const = default;
};

/// A topic gets messages in proportion to the number of its brokers.
struct Topic {
  std::vector<std::string> brokers{};    ///< empty: all
  std::optional<std::int64_t> queues{};  ///< absent: as in the scenario
  std::optional<core::Mode> mode{};      ///< absent: as in the scenario
  bool operator==(const Topic&) const = default;
};

struct Scenario {
  std::string about{};
  std::int64_t brokers = 3;  ///< named a, b, c …, z, a2, b2 …
  std::int64_t queues = 4;   ///< of a topic, on each of its brokers
  std::int64_t rate = 500;   ///< messages a second that a broker stores
  /// % of the time for storing a message that is exponentially distributed; the rest is fixed
  std::int64_t spread = 0;
  std::int64_t busy_after = 200;  ///< ms in a broker's queue after which it returns "system busy"
  /// what this response costs the broker, in % of the time for storing a message
  std::int64_t busy_cost = 0;
  std::int64_t round_trip_us = 500;  ///< from a producer to a broker and back
  std::int64_t producers = 20;
  std::int64_t load = 60;  ///< % of what all brokers can store; not used if there are `threads`
  /// of each producer: a thread sends its next message when the last one is done
  std::int64_t threads = 0;
  core::Mode mode = core::Mode::sync;
  std::int64_t timeout = 3000;  ///< ms for a send
  std::int32_t retries = 2;
  // Java's rules ignore the next two members.
  std::int64_t hedging_delay = 0;    ///< ms, unless the client has an `attempt_timeout`; 0: [ST-20]
  bool retry_until_timeout = false;  ///< [ST-37]
  std::int64_t late = 100;           ///< ms after which a message counts as late
  /// ms; absent: the results count from the first change that a fault makes
  std::optional<std::int64_t> count_from{};
  std::int64_t end = 60000;
  std::vector<Topic> topics = std::vector<Topic>(1);
  std::vector<Fault> faults{};
  bool operator==(const Scenario&) const = default;

  /// The moments of the first and of the last change that a fault makes, apart from its flapping.
  std::int64_t first_change() const;
  std::int64_t last_change() const;
};

/// `a` for 0, `z` for 25, `a2` for 26.
std::string broker_name(std::int64_t number);
std::int32_t broker_number(const std::string& name);
/// Whether the `brokers` of a fault or of a topic include this broker.
bool includes(const std::vector<std::string>& brokers, const std::string& name);

/// Throws InvalidInput naming the offending part: an unknown or missing member, a wrong type,
/// a value out of range.
Scenario read_scenario(std::string_view text);
/// Reads a scenario from a file. An error starts with the file's name.
Scenario load_scenario(const std::string& file);
/// One line of JSON that read_scenario() accepts. Members with their default are left out.
std::string write_scenario(const Scenario& scenario);
/// Throws InvalidInput naming the first member that is out of range.
void check_ranges(const Scenario& scenario);

}  // namespace sidestep::simulator
