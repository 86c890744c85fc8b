// Runs every sequence of three observations in every rule, mode and time step, and checks the
// limits that always hold.
#include "core/strict/send.h"
#include "send_driver.h"

namespace sidestep::core::test {
namespace {

constexpr int kObservationKinds = static_cast<int>(ObservationKind::handed_off) + 1;

class JavaRun {
 public:
  JavaRun(const SendChoices& choices, const SendRequest& request) : send_(choices) {
    go_on(send_.begin(request));
  }
  bool is_done() const { return send_.is_done(); }
  void observe(Millis later, ObservationKind what, std::int32_t code) {
    send_.now += later;
    go_on(send_.observed(what, code));
  }

 private:
  /// Checks the action, and answers selections.
  void go_on(const Action& action) {
    ASSERT_NE(action.kind, SendActionKind::ignore);
    for (std::uint32_t i = 0; i < action.updates.size; ++i)
      ASSERT_NE(action.updates.data[i].broker, kNoBroker);
    ASSERT_TRUE(action.kind != SendActionKind::attempt ||
                action.attempt.number == send_.java.attempts);
    ASSERT_EQ(action.kind == SendActionKind::finish, is_done());
    if (action.kind == SendActionKind::select)
      go_on(
          send_.selected(action.select.named ? action.select.queue : Queue{++selections_ % 3, 0}));
  }

  SendDriver send_;
  BrokerId selections_ = 0;
};

class StrictRun {
 public:
  explicit StrictRun(const SendRequest& request) { go_on(send_begin(request)); }
  bool is_done() const { return state_.phase == SendPhase::done; }
  void observe(Millis later, ObservationKind what, std::int32_t code) {
    now_ += later;
    const bool is_repeated = what == ObservationKind::broker_error && code == kGoAway &&
                             attempts_[state_.attempts - 1].repeats == 0;
    if (!may_have_arrived(what) || is_repeated) --counted_;
    go_on(send_observed(what, code));
  }

 private:
  /// Checks the action. Answers selections and route queries, and waits for the end of pauses. Each
  /// second selection repeats the last broker.
  void go_on(const SendEvent& event) {
    FaultTable table{items_};
    const SendAction action = StrictSend{state_, attempts_, table, now_}.step(event);
    const Millis remaining = state_.request.timeout - now_;
    ASSERT_NE(action.kind, SendActionKind::ignore);
    ASSERT_EQ(action.kind == SendActionKind::finish, is_done());
    if (is_done()) return;
    if (action.kind == SendActionKind::select)
      return go_on(send_selected(a0, ++selections_ % 2 * state_.attempts));
    ASSERT_GT(action.limit, 0);
    ASSERT_LE(action.limit, remaining);  // [ST-18]
    if (action.kind == SendActionKind::attempt) {
      ASSERT_GE(remaining, 10);                                            // [ST-18]
      ASSERT_LE(++counted_, state_.request.mode == Mode::oneway ? 1 : 3);  // [ST-19]
    } else if (action.kind == SendActionKind::route_query) {
      go_on(send_looked_up(true));
    } else if (state_.phase == SendPhase::backing_off) {
      now_ += action.limit;
      go_on(send_timer());
    }
  }

  SendState state_;
  AttemptState attempts_[5];
  FaultItem items_[1];
  Millis now_ = 0;
  std::int32_t selections_ = 0;
  int counted_ = 0;  ///< the attempts that may reach a broker
};

template <class Run>
void explore(const Run& from, Millis time_step, int depth) {
  if (depth == 0 || from.is_done()) return;
  for (int what = 0; what < kObservationKinds && !testing::Test::HasFatalFailure(); ++what) {
    Run run = from;
    run.observe(time_step, static_cast<ObservationKind>(what),
                depth % 2 == 0 ? kServiceNotAvailable : kGoAway);
    explore(run, time_step, depth - 1);
  }
}

TEST(SendExhaustive, NoSequenceOfThreeObservationsBreaksALimit) {  // [SL-1] [SL-2]
  for (const Mode mode : {Mode::sync, Mode::async, Mode::oneway}) {
    for (const SendRequest& request : {request_with_route(mode), request_to_queue(mode, a1)}) {
      for (const Millis time_step : {0, 100, 1000, 4000}) {
        SCOPED_TRACE("mode " + std::to_string(static_cast<int>(mode)) + ", pace " +
                     std::to_string(time_step));
        ASSERT_NO_FATAL_FAILURE(explore(StrictRun(request), time_step, 3));
        for (const SendRow& row : send_rows())
          ASSERT_NO_FATAL_FAILURE(explore(JavaRun(row.choices, request), time_step, 3)) << row.name;
      }
    }
  }
}

}  // namespace
}  // namespace sidestep::core::test
