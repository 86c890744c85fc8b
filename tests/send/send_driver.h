// Short functions for the events and actions of the send loop, for tests of `strict` and of the Java revisions.
#pragma once

#include <gtest/gtest.h>

#include <optional>
#include <ostream>
#include <string_view>
#include <vector>

#include "core/rule/codes.h"
#include "core/java/send.h"
#include "core/revision.h"
#include "core/rule/send.h"

namespace sidestep::core {

inline void PrintTo(SendActionKind kind, std::ostream* out) { *out << "action " << static_cast<int>(kind); }
inline void PrintTo(Ending ending, std::ostream* out) { *out << "ending " << static_cast<int>(ending); }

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

/// An action of the send loop, of `strict` or of Java. It has the members of both.
struct Action {
  struct Booked : Booking {
    StrictObservation observation;  ///< `strict` only
  };

  explicit Action(const JavaSendAction& java)
      : kind(java.kind),
        from_template(java.from_template),
        select(java.select),
        attempt(java.attempt),
        end(java.end),
        callbacks(java.callbacks) {
    for (std::uint32_t i = 0; i < java.bookings.size; ++i) bookings.push_back({java.bookings.data[i], {}});
  }
  explicit Action(const SendAction& strict)
      : kind(strict.kind),
        refused(strict.refused),
        refresh(strict.refresh),
        from_template(strict.from_template),
        attempt(strict.attempt),
        end(strict.end) {
    if (strict.observed != kNoBroker) bookings.push_back({{strict.observed}, strict.observation});
  }

  SendActionKind kind;
  std::vector<Booked> bookings;
  BrokerId refused = kNoBroker;
  bool refresh = false;
  bool from_template;
  JavaSelect select;
  SendAttempt attempt;
  SendEnd end;
  std::int32_t callbacks = 1;
};

class SendDriver {
 public:
  explicit SendDriver(const SendChoices& choices) : choices_(choices) {}
  explicit SendDriver(std::string_view name) {
    if (name != "strict") choices_ = send_choices(name);
  }

  Action begin(const SendRequest& request) { return take(send_begin(now, request)); }
  Action looked_up(bool queues) { return take(send_looked_up(now, queues)); }
  Action lookup_failed(LookupFailure failure) { return take(send_lookup_failed(now, failure)); }
  Action lookup_fault(FaultKind fault) { return take(send_lookup_fault(now, fault)); }
  /// `tried`: the number of the last attempt at the queue's broker.
  Action selected(Queue queue, std::uint32_t tried = 0) { return take(send_selected(now, queue, tried)); }
  Action none_selected() { return take(send_none_selected(now)); }
  Action observed(What what, std::int32_t code = 0) { return take(send_observed(now, what, code)); }
  Action timer() { return take(send_timer(now)); }

  /// Begins a send and selects `queue` for its first attempt.
  Action begin_and_select(const SendRequest& request, Queue queue) {
    EXPECT_EQ(begin(request).kind, SendActionKind::select);
    return selected(queue);
  }
  /// Fails the attempt in flight and selects `next` for the next attempt.
  Action fail_and_select(What what, Queue next) {
    EXPECT_EQ(observed(what).kind, SendActionKind::select);
    return selected(next);
  }

  bool is_strict() const { return !choices_.has_value(); }
  bool is_looking_up() const { return is_strict() ? state.phase == SendPhase::looking_up : java.phase == JavaSendPhase::looking_up; }
  bool is_done() const { return is_strict() ? state.phase == SendPhase::done : java.phase == JavaSendPhase::done; }
  std::int32_t attempts() const { return is_strict() ? state.attempts : java.attempts; }

  Millis now = 0;
  SendState state;  ///< of `strict`
  JavaSendState java;

 private:
  Action take(const SendEvent& event) {
    if (choices_) {
      const JavaSendStep step = JavaSend{java, *choices_, now, {}}.step(event);
      java = step.state;
      return Action(step.action);
    }
    const SendStep step = StrictSend{state, kShortLadder, now, {}}.step(event);
    state = step.state;
    return Action(step.action);
  }
  std::optional<SendChoices> choices_;  ///< nullopt for `strict`
};

inline void expect_attempt(const Action& action, Queue queue, Millis limit, std::int32_t number) {
  EXPECT_EQ(action.kind, SendActionKind::attempt);
  EXPECT_EQ(action.attempt.queue.broker, queue.broker);
  EXPECT_EQ(action.attempt.queue.id, queue.id);
  EXPECT_EQ(action.attempt.limit, limit);
  EXPECT_EQ(action.attempt.number, number);
}

inline void expect_finish(const Action& action, Ending ending, std::int32_t code, std::int32_t attempts, std::int32_t callbacks = 1) {
  EXPECT_EQ(action.kind, SendActionKind::finish);
  EXPECT_EQ(action.end.ending, ending);
  EXPECT_EQ(action.end.code, code);
  EXPECT_EQ(action.end.attempts, attempts);
  EXPECT_EQ(action.callbacks, callbacks);
}

inline void expect_booking(const Action& action, std::uint32_t i, BrokerId broker, Millis latency, bool isolation, bool reachable) {
  ASSERT_LT(i, action.bookings.size());
  EXPECT_EQ(action.bookings[i].broker, broker);
  EXPECT_EQ(action.bookings[i].latency, latency);
  EXPECT_EQ(action.bookings[i].isolation, isolation);
  EXPECT_EQ(action.bookings[i].reachable, reachable);
}

}  // namespace test
}  // namespace sidestep::core
