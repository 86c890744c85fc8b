// A step of a failing case as a picture: the topic's queues by broker, and the state of each
// broker. The HTML report draws it.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/event.h"

namespace sidestep::conform {

/// What happened at a queue, in a word.
struct QueueLabel {
  core::QueueName queue;
  std::string text;
  bool wrong = false;
};

struct StepDiagram {
  std::vector<std::string> words;       ///< what happens
  std::vector<core::QueueName> queues;  ///< the topic's list after it
  std::set<std::string> isolated;       ///< brokers
  std::vector<QueueLabel> labels{};
};

}  // namespace sidestep::conform
