// Short functions for the events and actions of the send loop, for tests of the Java releases.
#pragma once

#include <gtest/gtest.h>

#include <ostream>
#include <string_view>
#include <vector>

#include "core/common/codes.h"
#include "core/releases/send.h"
#include "core/rule.h"

namespace sidestep::core {

inline void PrintTo(SendActionKind kind, std::ostream* out) {
  *out << "action " << static_cast<int>(kind);
}
inline void PrintTo(Ending ending, std::ostream* out) {
  *out << "ending " << static_cast<int>(ending);
}

namespace test {

constexpr BrokerId a = 0, b = 1, c = 2;
constexpr Queue a0{a, 0}, a1{a, 1}, b0{b, 0}, c0{c, 0};

inline const SendChoices& send_choices(std::string_view name) {
  for (const SendRow& r : send_rows()) {
    if (name == r.name) return r.choices;
  }
  ADD_FAILURE() << "no row " << name;
  return send_rows().front().choices;
}

/// The rows of the send loop from `first` to `last`, both included.
inline std::vector<const SendRow*> rows_between(std::string_view first, std::string_view last) {
  std::vector<const SendRow*> found;
  bool within = false;
  for (const SendRow& r : send_rows()) {
    within = within || first == r.name;
    if (within) found.push_back(&r);
    if (last == r.name) break;
  }
  EXPECT_FALSE(found.empty());
  return found;
}

inline SendRequest request_with_route(Mode mode = Mode::sync) {
  SendRequest r;
  r.mode = mode;
  r.cached = Cached::queues;
  return r;
}
inline SendRequest request_to_queue(Mode mode, Queue queue) {
  SendRequest r = request_with_route(mode);
  r.explicit_queue = true;
  r.queue = queue;
  return r;
}

using Action = JavaSendAction;

class SendDriver {
 public:
  explicit SendDriver(const SendChoices& choices) : choices_(choices) {}
  explicit SendDriver(std::string_view name) : choices_(send_choices(name)) {}

  Action begin(const SendRequest& request) { return take(send_begin(request)); }
  Action looked_up(bool queues) { return take(send_looked_up(queues)); }
  Action route_query_failed(RouteQueryFailure failure) {
    return take(send_route_query_failed(failure));
  }
  Action route_query_fault(FaultKind fault) { return take(send_route_query_fault(fault)); }
  Action selected(Queue queue) { return take(send_selected(queue, 0)); }
  Action observed(ObservationKind what, std::int32_t code = 0) {
    return take(send_observed(what, code));
  }
  Action timer() { return take(send_timer()); }

  /// Begins a send and selects `queue` for its first attempt.
  Action begin_and_select(const SendRequest& request, Queue queue) {
    EXPECT_EQ(begin(request).kind, SendActionKind::select);
    return selected(queue);
  }
  /// Fails the attempt in flight and selects `next` for the next attempt.
  Action fail_and_select(ObservationKind what, Queue next) {
    EXPECT_EQ(observed(what).kind, SendActionKind::select);
    return selected(next);
  }

  bool is_done() const { return java.phase == JavaSendPhase::done; }

  Millis now = 0;
  JavaSendState java;

 private:
  Action take(const SendEvent& event) {
    const JavaSendStep step = JavaSend{java, choices_, now, {}}.step(event);
    java = step.state;
    return step.action;
  }
  SendChoices choices_;
};

inline void expect_attempt(const Action& action, Queue queue, Millis limit, std::int32_t number) {
  EXPECT_EQ(action.kind, SendActionKind::attempt);
  EXPECT_EQ(action.attempt.queue.broker, queue.broker);
  EXPECT_EQ(action.attempt.queue.id, queue.id);
  EXPECT_EQ(action.attempt.limit, limit);
  EXPECT_EQ(action.attempt.number, number);
}

inline void expect_finish(const Action& action, Ending ending, std::int32_t code,
                          std::int32_t attempts, std::int32_t callbacks = 1) {
  EXPECT_EQ(action.kind, SendActionKind::finish);
  EXPECT_EQ(action.end.ending, ending);
  EXPECT_EQ(action.end.code, code);
  EXPECT_EQ(action.end.attempts, attempts);
  EXPECT_EQ(action.callbacks, callbacks);
}

inline void expect_update(const Action& action, std::uint32_t i, BrokerId broker, Millis latency,
                          bool isolation, bool reachable) {
  ASSERT_LT(i, action.updates.size);
  EXPECT_EQ(action.updates.data[i].broker, broker);
  EXPECT_EQ(action.updates.data[i].latency, latency);
  EXPECT_EQ(action.updates.data[i].isolation, isolation);
  EXPECT_EQ(action.updates.data[i].reachable, reachable);
}

}  // namespace test
}  // namespace sidestep::core
