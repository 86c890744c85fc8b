// The inputs of the send vectors. The model supplies the expectations.
#pragma once

#include "model/send.h"

namespace sidestep::testing::vectors {

struct ScriptedOutcome {
  std::string kind;  ///< a key of kOutcomesByName
  std::int32_t code = 0;
  model::Millis latency = 200;
};

struct SendCase {
  std::string name;
  std::vector<std::string> requirements;
  std::vector<ScriptedOutcome> outcomes;  ///< the last one repeats
  model::SendParameters options{};
  /// Some defects affect many cases: `reachable` in modern, and in classic the time limit and
  /// `isolation` after a client error. Only these cases expect them, so that a port which fixes
  /// them has few cases to skip.
  bool expects_all_arguments = false;
  std::int32_t brokers = 3;  ///< the selections take them in turn
  /// For the file of classic: the attempts share one timeout, as in Java 4.3.0 to 5.1.3.
  bool shares_timeout = false;
};

std::vector<SendCase> send_cases(model::Behaviour rule);

}  // namespace sidestep::testing::vectors
