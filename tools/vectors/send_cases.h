// The inputs of the send vectors. The model supplies the expectations.
#pragma once

#include "model/send.h"

namespace sidestep::testing::vectors {

struct ScriptedOutcome {
  std::string kind;  ///< a key of kOutcomesByName
  std::int32_t code = 0;
  model::Millis latency = 200;
};

/// One call of the producer.
struct ScriptedSend {
  std::vector<ScriptedOutcome> outcomes;  ///< the last one repeats
  bool oneway = false;
  std::optional<model::Queue> queue{};  ///< the user has named the queue
  std::string topic = "Orders";
  model::Millis wait = 0;  ///< before the call
  std::int32_t times = 1;
};

/// The sends of one producer.
struct SendCase {
  std::string name;
  std::vector<std::string> requirements;
  std::vector<ScriptedSend> sends;
  model::SendParameters options{};  ///< but each send has its own `oneway` and `queue`
  /// Some flagged arguments occur in many cases: `reachable` in modern, and in classic the time
  /// limit and `isolation` after a client error. Only these cases expect them, so that a port
  /// which differs there has few cases to skip.
  bool expects_all_arguments = false;
  /// The selections take these in turn, and a send continues where the previous one has stopped.
  std::vector<model::Queue> queues{{"a", 3}, {"b", 0}, {"c", 5}, {"a", 1}, {"b", 7}, {"c", 2}};
  /// For the file of classic: the attempts share one timeout, as in Java 4.3.0 to 5.1.3.
  bool shares_timeout = false;
};

std::vector<SendCase> send_cases(model::Behaviour rule);

}  // namespace sidestep::testing::vectors
