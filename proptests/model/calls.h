// The calls of <sidestep/fault_strategy.h> as values, and what the model does with each.
#pragma once

#include "model/send.h"
#include "proptests/arguments.h"

namespace sidestep::proptests {

inline constexpr std::size_t kTopics = 2, kThreads = 3;

/// Routes also contain other, short-lived brokers.
inline const std::vector<std::string> kBrokers = {"d", "a", "broker with a long name", "c", "b"};

/// Any fixed order of the names serves as the shuffle.
inline std::uint32_t tie_breaker_of(std::string_view broker) {
  return static_cast<std::uint32_t>(std::hash<std::string_view>()(broker));
}

/// Each kind uses the members that describe() prints.
struct Call {
  enum Kind : std::uint8_t {
    wait,
    set_route,
    set_counter,
    set_switch,
    set_tables,
    update,
    remove,
    pick,
    select,
    select_in_turn,
    start_send,
    report,
    timer,
    bad_argument,
  };
  Kind kind = wait;
  std::size_t thread = 0, topic = 0;
  std::int32_t number = 0;  ///< each random number that this call draws
  model::Millis time = 0;   ///< a wait or a latency
  std::string broker{}, last{};
  bool on = false, failed = false, reachable = true, reset = false, blocking = true;
  Route route{};
  model::LatencyTable table{};
  model::SendOptions options{};
  AttemptOutcome what = AttemptOutcome::response;
  std::int32_t code = 0;
};

/// The model of a strategy with its topics, and one open send at most for each thread.
struct ModelProducer {
  struct OpenSend {
    model::Send send;
    std::size_t version;  ///< of its topic
    bool oneway;
  };

  /// Each thread's whichItemWorst starts at `first_number`.
  ModelProducer(model::Behaviour behaviour, std::int32_t first_number);

  /// A selection needs a queue, and a report needs an open send.
  bool allows(const Call& call) const;
  /// Returns the result as text.
  std::string apply(const Call& call);

  model::Strategy strategy;
  std::vector<model::Topic> versions;          ///< each publish info that a topic has had
  std::array<std::size_t, kTopics> current{};  ///< by topic: its version
  std::map<std::size_t, OpenSend> sends;       ///< by thread

 private:
  std::string report(std::size_t thread, AttemptOutcome what, std::int32_t code);
  std::string next_step(std::size_t thread);
};

/// A call that the model allows.
Call random_call(support::Random& random, const ModelProducer& model);

std::string describe(const Call& call);
std::string describe(const Step& step);

}  // namespace sidestep::proptests
