// What a simulation plays: brokers, their load, and the troubles that happen to them. JSON form: docs/simulator.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sidestep::simulate {

enum class TroubleKind : std::uint8_t {
  pause,             ///< the process stops, and goes on later
  down,              ///< no process: connections are refused, and the name server forgets the broker; with `from` 0 the broker joins later
  new_master,        ///< as `down`; afterwards the broker has another address
  grey,              ///< answers heartbeats, but no sends
  busy,              ///< answers every send with "system busy"
  slow,              ///< answers `delay` ms late: every answer, or one in `one_in`
  read_only,         ///< the topic can't be written on these brokers
  queues,            ///< the topic has `queues` queues on these brokers
  refused_messages,  ///< each producer sends, every `every` ms, a message that each broker refuses with `code`
};

/// Times in ms from the simulation's start.
struct Trouble {
  TroubleKind kind = TroubleKind::pause;
  std::vector<std::string> brokers{};  ///< empty: all
  std::int64_t from = 0;
  std::optional<std::int64_t> to{};  ///< absent: until the end
  std::optional<std::int64_t> delay{}, one_in{}, queues{}, every{}, code{};
  bool operator==(const Trouble&) const = default;
};

struct Scenario {
  std::string about{};
  std::int64_t brokers = 3;       ///< named a, b, c …, z, a2, b2 …
  std::int64_t queues = 4;        ///< of the topic, on each broker
  std::int64_t rate = 500;        ///< messages a second that a broker stores
  std::int64_t busy_after = 200;  ///< ms in a broker's queue after which it answers "system busy"
  std::int64_t producers = 20;
  std::int64_t load = 60;   ///< % of what all brokers can store
  std::int64_t late = 100;  ///< ms after which a message counts as late
  std::int64_t end = 60000;
  std::vector<Trouble> troubles{};
  bool operator==(const Scenario&) const = default;

  /// The moments of the first and of the last change that a trouble makes.
  std::int64_t first_change() const;
  std::int64_t last_change() const;
};

/// `a` for 0, `z` for 25, `a2` for 26.
std::string broker_name(std::int64_t number);
std::int32_t broker_number(const std::string& name);

/// Throws check::FormError naming the offending part: an unknown or missing member, a wrong type, a value out of range.
Scenario read_scenario(std::string_view text);
/// Reads a scenario from a file. An error starts with the file's name.
Scenario load_scenario(const std::string& file);
/// Throws check::FormError naming the first member that is out of range.
void check_ranges(const Scenario& scenario);

}  // namespace sidestep::simulate
