// Writes a call of a scenario as a step of a selection or exact vector.
#pragma once

#include "members.h"
#include "sidestep/testing/calls.h"

namespace sidestep::testing::vectors {

inline json::object step_of(const SetRoute& route) {
  json::object numbers;
  for (const Broker& broker : route.brokers) numbers[broker.name] = broker.queues;
  return {{"call", "route"}, {"topic", route.topic}, {"writeQueueNums", numbers}};
}

inline json::object step_of(const Update& update) {
  return {{"call", "update"},
          {"broker", update.broker},
          {"latencyMs", update.latency},
          {"isolation", update.failed},
          {"reachable", update.reachable}};
}

inline json::object step_of(const Wait& wait) { return {{"call", "wait"}, {"ms", wait.time}}; }

/// A retry sets `resetIndex`, as in the send loop.
inline json::object step_of(const Select& select) {
  json::object step{{"call", "select"}, {"topic", select.topic}};
  if (!select.last.empty()) {
    step["lastBroker"] = select.last;
    step["resetIndex"] = true;
  }
  return step;
}

inline json::object step_of_call(const Call& call) {
  return std::visit([](const auto& one) { return step_of(one); }, call);
}

}  // namespace sidestep::testing::vectors
