// Scenarios: what happens to a producer and its brokers, as a list of steps. Every list is a
// scenario, so RapidCheck can generate and shrink scenarios, and a fuzzer can read them from bytes.
// run() turns a scenario into events.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "model/strict/events.h"

namespace sidestep::proptests {

/// `who`, `what` and `when` choose from the tables in scenario.cpp. In each table the first entry
/// is the simplest.
struct ScenarioStep {
  enum Kind : std::uint8_t {
    send,          ///< some sends, with a gap between them
    pass_time,     ///< replies and timers come in time
    broker_works,  ///< from now on, one broker stores after some delay
    broker_fails,  ///< from now on, one broker gives some reply after some delay
    reply_once,    ///< the same for the next attempt at one broker
    all_work,      ///< from now on, all brokers store after some delay
    bad_message,   ///< one send gets the same reply from every broker
    configure,     ///< one setting of the later sends changes
    change_route,  ///< one broker gets another number of queues, perhaps while a send is open
    name_server,   ///< from now on, route queries take some time, or fail
    set_cursor,
    reply_now,   ///< any reply to any attempt, open or not
    jump_clock,  ///< the client is held up, or its clock is set back
    forget_broker,
    kinds,
  };
  Kind kind = send;
  std::uint8_t who = 0;
  std::uint8_t what = 0;
  std::uint8_t when = 0;
};

/// No table has more entries.
inline constexpr std::uint8_t kChoices = 32;

struct Scenario {
  // Choices for the start.
  std::uint8_t brokers = 0;
  std::uint8_t queues = 0;
  std::uint8_t delay = 0;
  std::uint8_t tolerance = 0;

  // The caller's SendParameters.
  bool blocking = false;
  bool queries_routes = false;
  bool starts_at_unix_time = false;  ///< so that times need more than 32 bits
  bool starts_async = false;         ///< the mode of the sends, until a step changes it
  std::vector<ScenarioStep> steps{};
};

/// Executes events.
using Subject = std::function<events::Action(const events::Event&)>;

events::Settings settings_of(const Scenario& scenario);

/// How large a scenario may become.
struct ScenarioLimits {
  std::size_t events = 6000;
  std::size_t brokers = 17;    ///< at most 17
  std::int32_t queues = 1000;  ///< in one list; at least 4 for each broker
  /// Only an event loop that queries routes, which is the caller that the proofs model.
  bool proved_caller_only = false;
};

/// Gives the events of the scenario to the subject, and reacts to its actions as brokers and timers
/// would.
void run(const Scenario& scenario, ScenarioLimits limits, const Subject& subject);

}  // namespace sidestep::proptests
