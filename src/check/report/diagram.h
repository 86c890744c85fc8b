// A step of a failing case as a picture: the topic's queues by broker, and the state of each broker. The HTML report draws it.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "../../core/event.h"

namespace sidestep::check {

/// Why a broker should get no message now.
enum class BrokerCondition { refuses, silent, busy, isolated };

/// What happened at a queue: "1" for the first attempt of a send, "12×" for twelve messages, or a word.
struct QueueLabel {
  core::QueueName queue;
  std::string text;
  bool wrong = false;
};

struct StepDiagram {
  std::vector<std::string> words;                     ///< what happens
  std::vector<core::QueueName> queues;                ///< the topic's list after it
  std::map<std::string, BrokerCondition> conditions;  ///< by broker; the others are up
  std::vector<QueueLabel> labels{};
};

}  // namespace sidestep::check
