// Runs every sequence of three observations in every revision, mode and time step, and checks the limits that always hold.
#include "send_driver.h"

namespace sidestep::core::test {
namespace {

constexpr int kObservationKinds = static_cast<int>(What::handed_off) + 1;

struct SequenceExplorer {
  SendRequest request;
  Millis time_step;

  void expect_within_limits(const SendDriver& send, const Action& action) const {
    ASSERT_NE(action.kind, SendActionKind::ignore);
    for (const Action::Booked& booked : action.bookings) ASSERT_NE(booked.broker, kNoBroker);
    if (action.kind == SendActionKind::attempt) {
      ASSERT_EQ(action.attempt.number, send.attempts());
      if (send.is_strict()) {
        ASSERT_GE(request.timeout - send.now, 10);  // [ST-18]
        ASSERT_LE(action.attempt.limit, request.timeout - send.now);
        ASSERT_GT(action.attempt.limit, 0);
      }
    }
    if (action.kind == SendActionKind::finish) {
      ASSERT_TRUE(send.is_done());
    }
    if (send.is_strict()) {
      ASSERT_LE(send.state.arrived, request.mode == Mode::oneway ? 1 : 3);  // [ST-19]
    }
  }

  /// Answers selections and look-ups and waits for the end of pauses, until the next action is another one. Every second selection brings
  /// the broker of the latest attempt.
  static Action run_to_next_attempt(SendDriver& send, Action action) {
    for (std::uint32_t next = 1;; ++next) {
      if (action.kind == SendActionKind::select) {
        const std::uint32_t tried = next % 2 == 0 ? static_cast<std::uint32_t>(send.attempts()) : 0;
        action = send.selected(action.select.named ? action.select.queue : Queue{next % 3, 0}, tried);
      } else if (action.kind == SendActionKind::lookup) {
        action = send.looked_up(true);
      } else if (send.state.phase == SendPhase::pausing) {
        send.now += send.state.limit;
        action = send.timer();
      } else {
        return action;
      }
    }
  }

  void explore(const SendDriver& from, int depth) const {
    if (depth == 0 || from.is_done()) return;
    for (int w = 0; w < kObservationKinds; ++w) {
      SendDriver send = from;
      send.now += time_step;
      const Action action = send.observed(static_cast<What>(w), w % 2 == 0 ? kServiceNotAvailable : kGoAway);
      expect_within_limits(send, action);
      const Action next = run_to_next_attempt(send, action);
      expect_within_limits(send, next);
      if (testing::Test::HasFatalFailure()) return;
      explore(send, depth - 1);
    }
  }
};

TEST(SendExhaustive, NoSequenceOfThreeObservationsBreaksALimit) {  // [SL-1] [SL-2]
  std::vector<std::string_view> names{"strict"};
  for (const SendRow& row : send_rows()) names.emplace_back(row.name);
  for (const std::string_view name : names) {
    for (const Mode mode : {Mode::sync, Mode::async, Mode::oneway}) {
      for (const bool is_named : {false, true}) {
        for (const Millis time_step : {0, 100, 1000, 4000}) {
          const SequenceExplorer explorer{is_named ? request_to_queue(mode, a1) : request_with_route(mode), time_step};
          SendDriver send(name);
          explorer.expect_within_limits(send, SequenceExplorer::run_to_next_attempt(send, send.begin(explorer.request)));
          explorer.explore(send, 3);
          ASSERT_FALSE(HasFatalFailure()) << name << ", mode " << static_cast<int>(mode) << ", pace " << time_step;
        }
      }
    }
  }
}

}  // namespace
}  // namespace sidestep::core::test
