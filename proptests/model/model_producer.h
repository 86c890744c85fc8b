// The model's side of the state machine.
#pragma once

#include "model/send.h"
#include "proptests/arguments.h"

namespace sidestep::proptests {

inline constexpr std::size_t kTopics = 2, kThreads = 3;

/// Routes also contain other, short-lived brokers.
inline const std::vector<std::string> kBrokers = {
    "d", "a", "broker with a long name", "c", "b", "e", "f", "g", "h", "i"};

/// Any fixed order of the names serves as the shuffle.
inline std::uint32_t tie_breaker_of(std::string_view broker) {
  return static_cast<std::uint32_t>(std::hash<std::string_view>()(broker));
}

inline MessageQueue public_queue(const model::Queue& queue) { return {queue.broker, queue.id}; }

/// Which thread runs a command, and on which topic.
struct Caller {
  std::size_t thread = 0;
  std::size_t topic = 0;
  std::int32_t number = 0;  ///< each random number that the command draws
};

/// The model of a strategy with its topics, and one open send at most for each thread.
struct ModelProducer {
  struct OpenSend {
    model::Send send;
    std::size_t version;  ///< of its topic
    bool oneway;

    model::Millis deadline() const { return send.attempt.start + send.attempt.timeout; }
    Step waiting() const { return {.deadline = detail::time_of(deadline())}; }
  };

  /// Each thread's whichItemWorst starts at `first_number`.
  ModelProducer(model::Behaviour behaviour, std::int32_t first_number);

  bool is_modern() const { return strategy.behaviour == model::modern; }
  bool is_sending(Caller who) const { return sends.contains(who.thread); }
  bool has_queues(Caller who) const { return !versions[current[who.topic]].queues.empty(); }
  void set_caller(Caller next);

  // The caller's topic and send.
  model::Topic& topic() { return versions[current[caller.topic]]; }
  const model::Topic& topic() const { return versions[current[caller.topic]]; }
  Step start(model::SendParameters options);
  Step report(AttemptOutcome what, std::int32_t code);
  Step timer();

  Caller caller;
  model::Strategy strategy;
  std::vector<model::Topic> versions;                ///< each publish info that a topic has had
  std::array<std::size_t, kTopics> current{};        ///< by topic: its version
  std::array<QueueList, kTopics> lists{};            ///< by topic: what that version was made from
  std::array<std::vector<Route>, kTopics> routes{};  ///< by topic: all so far, the latest last
  std::map<std::size_t, OpenSend> sends;             ///< by thread

 private:
  Step next_step();
};

std::string describe(const Step& step);

}  // namespace sidestep::proptests
