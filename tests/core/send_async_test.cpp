// Java releases: async sends, in the order of spec/releases/send-loop.md.
#include "send_driver.h"

namespace sidestep::core::test {
namespace {

TEST(SendAsync, ErrorAnswersAreFinal) {  // [SL-37] [SL-51]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(Mode::async), a0);
    send.observed(ObservationKind::handed_off);
    SendDriver other = send;
    const Action error = send.observed(ObservationKind::broker_error, kServiceNotAvailable);
    expect_finish(error, Ending::broker_error, kServiceNotAvailable, 1);
    expect_update(error, 0, a, 0, true, true);
    const Action undecodable = other.observed(ObservationKind::undecodable);
    expect_finish(undecodable, Ending::unchecked, 0, 1);
    EXPECT_TRUE(undecodable.end.has_fault);
    EXPECT_EQ(undecodable.end.fault, FaultKind::null);
    expect_update(undecodable, 0, a, 0, true, true);
  }
}

TEST(SendAsync, RetriesOnOtherBrokers) {  // [SL-38] [SL-28]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(Mode::async), a0);
    send.observed(ObservationKind::handed_off);
    send.now = 100;
    const Action retry = send.observed(ObservationKind::send_failed);
    EXPECT_EQ(retry.kind, SendActionKind::select);
    EXPECT_EQ(retry.select.last, a);
    EXPECT_FALSE(retry.select.reset);
    const bool zero = row->choices.retry_time == RetryTime::zero;
    expect_attempt(send.selected(b0), b0, zero ? 0 : 2900, 2);
    send.fail_and_select(ObservationKind::send_failed, c0);
    expect_finish(send.observed(ObservationKind::send_failed), Ending::client_error, -1, 3);
  }
}

TEST(SendAsync, WithoutRetriesAFailureIsFinal) {  // [SL-38]
  SendRequest request = request_with_route(Mode::async);
  request.retries = -1;
  SendDriver send("5.4.0");
  send.begin_and_select(request, a0);
  expect_finish(send.observed(ObservationKind::send_failed), Ending::client_error, -1, 1);
}

TEST(SendAsync, ATimeoutIsNoticedLate) {  // [SL-27] [SL-38] [SL-39] [SL-44]
  const auto silent = [](const SendRow* row, SendDriver& send) {
    send = SendDriver(row->choices);
    send.begin_and_select(request_with_route(Mode::async), a0);
    send.observed(ObservationKind::handed_off);
    send.now = 3999;
    EXPECT_EQ(send.timer().kind, SendActionKind::wait);
    send.now = 4000;
    return send.timer();
  };
  SendDriver send("5.4.0");
  for (const SendRow* row : rows_between("4.0.0", "4.6.0")) {  // sent with a limit of 0
    EXPECT_EQ(silent(row, send).kind, SendActionKind::select);
    expect_attempt(send.selected(b0), b0, 0, 2);
    send.now = 4999;
    EXPECT_EQ(send.timer().kind, SendActionKind::wait);
    send.now = 5000;
    EXPECT_EQ(send.timer().kind, SendActionKind::select);
  }
  // the retry fails for lack of time, and nothing is recorded
  for (const SendRow* row : rows_between("4.7.0", "4.7.0")) {
    EXPECT_EQ(silent(row, send).kind, SendActionKind::select);
    const Action end = send.selected(b0);
    expect_finish(end, Ending::call_timeout, 0, 1);
    EXPECT_EQ(end.updates.size, 0U);
  }
  for (const SendRow* row : rows_between("4.9.3", "5.2.0")) {  // healthy brokers are isolated
    EXPECT_EQ(silent(row, send).kind, SendActionKind::select);
    const Action next = send.selected(b0);
    EXPECT_EQ(next.kind, SendActionKind::select);
    expect_update(next, 0, b, 0, true, !row->choices.reachable_flag);
    expect_finish(send.selected(c0), Ending::call_timeout, 0, 1);
  }
  for (const SendRow* row : rows_between("5.3.0", "5.3.1")) {  // the callback is called twice
    EXPECT_EQ(silent(row, send).kind, SendActionKind::select);
    const Action end = send.selected(b0);
    expect_finish(end, Ending::client_error, -1, 1, 2);
    ASSERT_EQ(end.updates.size, 2U);
    expect_update(end, 1, b, 0, true, true);
  }
  for (const SendRow* row : rows_between("5.3.2", "5.4.0"))
    expect_finish(silent(row, send), Ending::client_error, -1, 1);
}

TEST(SendAsync, TheCallbackIsCalledSeveralTimesIn530) {  // [SL-44]
  SendDriver send("5.3.0");
  SendRequest request = request_with_route(Mode::async);
  request.retries = 3;
  send.begin_and_select(request, a0);
  send.now = 4000;
  EXPECT_EQ(send.timer().kind, SendActionKind::select);
  EXPECT_EQ(send.selected(b0).kind, SendActionKind::select);
  expect_finish(send.selected(c0), Ending::client_error, -1, 1, 3);
}

TEST(SendAsync, AFirstAttemptWithoutTimeFails) {  // [SL-44]
  for (const SendRow* row : rows_between("5.3.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(Mode::async), a0);
    send.now = 3001;
    const Action action = send.observed(ObservationKind::no_time);
    expect_update(action, 0, a, 3001, false, true);
    expect_update(action, 1, a, 3001, true, true);
    const std::string_view name = row->name;
    if (name < "5.4.0") {
      ASSERT_EQ(action.updates.size, 3U);
      expect_update(action, 2, a, 3001, true, true);
    }
    if (name <= "5.3.1") {  // retried after the callback
      EXPECT_EQ(action.kind, SendActionKind::select);
      expect_finish(send.selected(b0), Ending::client_error, -1, 1, 3);
    } else {
      expect_finish(action, Ending::client_error, -1, 1, name == "5.4.0" ? 1 : 2);
    }
  }
}

TEST(SendAsync, AFirstConnectThatFailsIsRetriedFrom493) {  // [SL-40] [SL-41] [SL-43]
  for (const ObservationKind what :
       {ObservationKind::connect_refused, ObservationKind::connect_timed_out,
        ObservationKind::name_not_resolved}) {
    for (const SendRow* row : rows_between("4.0.0", "4.7.0")) {
      SendDriver send(row->choices);
      send.begin_and_select(request_with_route(Mode::async), a0);
      const Action end = send.observed(what);
      expect_finish(end, Ending::client_error, kClientConnectFailed, 1,
                    row->choices.async_on_executor ? 1 : 0);
      ASSERT_EQ(end.updates.size, 1U);
      expect_update(end, 0, a, 0, true, true);
    }
    for (const SendRow* row : rows_between("4.9.3", "5.2.0")) {
      SendDriver send(row->choices);
      send.begin_and_select(request_with_route(Mode::async), a0);
      send.now = 10;
      const Action retry = send.observed(what);
      EXPECT_EQ(retry.kind, SendActionKind::select);
      ASSERT_EQ(retry.updates.size, 1U);
      expect_update(retry, 0, a, 10, true, !row->choices.reachable_flag);
      expect_attempt(send.selected(b0), b0, 2990, 2);
      send.now = 20;
      const Action handed = send.observed(ObservationKind::handed_off);
      ASSERT_EQ(handed.updates.size, 1U);
      // this update ends the isolation of a at once
      expect_update(handed, 0, a, 20, false, true);
      send.now = 30;
      const Action done = send.observed(ObservationKind::answer, 0);
      expect_finish(done, Ending::answered, 0, 2);
      ASSERT_EQ(done.updates.size, 1U);
      EXPECT_EQ(done.updates.data[0].broker, b);
    }
    for (const SendRow* row : rows_between("5.3.0", "5.4.0")) {
      SendDriver send(row->choices);
      send.begin_and_select(request_with_route(Mode::async), a0);
      send.observed(ObservationKind::handed_off);
      send.fail_and_select(what, b0);
      send.fail_and_select(what, c0);
      expect_finish(send.observed(what), Ending::client_error, -1, 3);
    }
  }
}

TEST(SendAsync, EndsWithTheRawErrorIfEveryConnectFails) {  // [SL-41]
  SendDriver send("5.1.4");
  SendRequest request = request_with_route(Mode::async);
  request.retries = 1;
  send.begin_and_select(request, a0);
  send.fail_and_select(ObservationKind::connect_refused, b0);
  const Action end = send.observed(ObservationKind::connect_refused);
  expect_finish(end, Ending::remoting_error, kClientConnectFailed, 2);
  ASSERT_EQ(end.updates.size, 2U);
  expect_update(end, 0, b, 0, true, false);
  expect_update(end, 1, a, 0, false, true);
}

TEST(SendAsync, ARetryThatCannotConnectIsolatesThePreviousBroker) {  // [SL-42]
  for (const SendRow* row : rows_between("4.0.0", "4.7.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(Mode::async), a0);
    send.observed(ObservationKind::handed_off);
    send.fail_and_select(ObservationKind::send_failed, b0);
    const Millis limit = send.java.limit;
    send.now = 50;
    SendDriver late = send;
    const Action retry = send.observed(ObservationKind::connect_refused);
    EXPECT_EQ(retry.kind, SendActionKind::select);
    ASSERT_EQ(retry.updates.size, 1U);
    expect_update(retry, 0, a, 3000, true, true);  // a is isolated, although b failed
    expect_attempt(send.selected(c0), c0, limit, 3);
    expect_finish(send.observed(ObservationKind::connect_refused), Ending::remoting_error,
                  kClientConnectFailed, 3);
    const Action end = late.observed(ObservationKind::flow_control);
    expect_finish(end, Ending::call_timeout, 0, 2);
    EXPECT_EQ(end.updates.size, 0U);
  }
}

TEST(SendAsync, AHandOverThatSucceededCannotFailLater) {  // [SL-38] [SL-42]
  for (const SendRow* row : rows_between("4.0.0", "5.2.0")) {
    for (const ObservationKind what : {ObservationKind::connect_refused, ObservationKind::no_time,
                                       ObservationKind::flow_control}) {
      SendDriver send(row->choices);
      send.begin_and_select(request_with_route(Mode::async), a0);
      send.observed(ObservationKind::handed_off);
      const Action retry = send.observed(what);
      EXPECT_EQ(retry.kind, SendActionKind::select);
      ASSERT_EQ(retry.updates.size, 1U);
      EXPECT_EQ(retry.updates.data[0].broker, a);
      send.selected(b0);
      send.observed(ObservationKind::handed_off);
      EXPECT_EQ(send.observed(what).updates.data[0].broker, b);
    }
  }
}

TEST(SendAsync, AOnewayMessageCountsAsHandedOverBeforeTheConnectFrom530) {  // [SL-43]
  for (const SendRow* row : rows_between("4.0.0", "5.2.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(Mode::oneway), a0);
    const Action end = send.observed(ObservationKind::connect_refused);
    expect_finish(end, Ending::client_error, kClientConnectFailed, 1);
    expect_update(end, 0, a, 0, true, true);
  }
  for (const SendRow* row : rows_between("5.3.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(Mode::oneway), a0);
    const Action end = send.observed(ObservationKind::connect_refused);
    expect_finish(end, Ending::handed_over, 0, 1);
    expect_update(end, 0, a, 0, false, true);
    send = SendDriver(row->choices);
    send.begin_and_select(request_with_route(Mode::oneway), a0);
    expect_finish(send.observed(ObservationKind::send_failed), Ending::client_error, -1, 1);
  }
}

TEST(SendAsync, FlowControlIsRetriedOrFinal) {  // [SL-45] [SL-40]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(Mode::async), a0);
    const Action action = send.observed(ObservationKind::flow_control);
    const std::string_view name = row->name;
    if (name < "4.9.3") {
      expect_finish(action, Ending::client_error, -1, 1, row->choices.async_on_executor ? 1 : 0);
    } else if (name < "5.3.2") {
      EXPECT_EQ(action.kind, SendActionKind::select);
      send.selected(b0);
      send.fail_and_select(ObservationKind::flow_control, c0);
      if (name < "5.2.0")
        expect_finish(send.observed(ObservationKind::flow_control), Ending::call_timeout, 0, 3);
      else
        expect_finish(send.observed(ObservationKind::flow_control), Ending::client_error, -1, 3);
    } else {
      expect_finish(action, Ending::client_error, -1, 1);
      ASSERT_EQ(action.updates.size, 2U);
      expect_update(action, 1, a, 0, true, true);
    }
  }
}

TEST(SendAsync, ANamedQueueIsRetriedFrom410) {  // [SL-46] [SL-53]
  SendRequest request = request_to_queue(Mode::async, a1);
  SendDriver old("4.0.0");
  old.begin(request);
  EXPECT_EQ(old.observed(ObservationKind::handed_off).updates.size, 0U);
  const Action lost = old.observed(ObservationKind::silent);
  expect_finish(lost, Ending::unchecked, 0, 1, 0);
  EXPECT_EQ(lost.end.fault, FaultKind::null);

  for (const SendRow* row : rows_between("4.1.0", "5.4.0")) {
    SendDriver send(row->choices);
    expect_attempt(send.begin(request), a1, 3000, 1);
    send.observed(ObservationKind::handed_off);
    const Action again = send.observed(ObservationKind::send_failed);
    ASSERT_EQ(again.updates.size, 1U);
    EXPECT_TRUE(again.select.named);
    EXPECT_TRUE(again.select.queue == a1);
    send.selected(again.select.queue);
    const Action end = send.observed(ObservationKind::answer, 0);
    expect_finish(end, Ending::answered, 0, 2);
    ASSERT_EQ(end.updates.size, 1U);
  }
  SendDriver refused("4.1.0");
  refused.begin(request);
  const Action thrown = refused.observed(ObservationKind::connect_refused);
  expect_finish(thrown, Ending::remoting_error, kClientConnectFailed, 1, 0);
  EXPECT_EQ(thrown.updates.size, 0U);
}

TEST(SendAsync, OtherErrorsOfTheFirstAttemptAreFinal) {  // [SL-40]
  struct {
    ObservationKind what;
    Ending ending;
    std::int32_t code;
  } const table[] = {{ObservationKind::no_address, Ending::client_error, kClientBrokerNotExist},
                     {ObservationKind::bad_argument, Ending::client_error, kClientBrokerNotExist},
                     {ObservationKind::interrupted, Ending::interrupted, 0},
                     {ObservationKind::cancelled, Ending::cancelled, 0}};
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    for (const auto& line : table) {
      SendDriver send(row->choices);
      send.begin_and_select(request_with_route(Mode::async), a0);
      expect_finish(send.observed(line.what), line.ending, line.code, 1,
                    row->choices.async_on_executor ? 1 : 0);
      SendDriver later(row->choices);
      later.begin_and_select(request_with_route(Mode::async), a0);
      later.fail_and_select(ObservationKind::send_failed, b0);
      const std::int32_t code = line.code == kClientBrokerNotExist ? -1 : 0;
      expect_finish(later.observed(line.what), line.ending, code, 2, 1);
    }
  }
}

TEST(SendAsync, GoAwayTwiceIsAFailedSend) {  // [SL-35]
  SendDriver send("5.3.2");
  send.begin_and_select(request_with_route(Mode::async), a0);
  EXPECT_EQ(send.observed(ObservationKind::broker_error, kGoAway).kind, SendActionKind::attempt);
  EXPECT_EQ(send.observed(ObservationKind::broker_error, kGoAway).kind, SendActionKind::select);
  SendDriver old("5.2.0");
  old.begin_and_select(request_with_route(Mode::async), a0);
  old.observed(ObservationKind::broker_error, kGoAway);
  expect_finish(old.observed(ObservationKind::broker_error, kGoAway), Ending::broker_error, kGoAway,
                2);
}

TEST(SendAsync, LatencyCountsFromTheHandOverUpTo514) {  // [SL-52]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    for (const ObservationKind what :
         {ObservationKind::answer, ObservationKind::broker_error, ObservationKind::send_failed}) {
      SendDriver send(row->choices);
      send.now = 1000;
      send.begin_and_select(request_with_route(Mode::async), a0);
      send.now = 1100;
      expect_update(send.observed(ObservationKind::handed_off), 0, a, 100, false, true);
      send.now = 1150;
      const Action action = send.observed(what);
      ASSERT_EQ(action.updates.size, 1U);
      EXPECT_EQ(action.updates.data[0].latency, std::string_view(row->name) < "5.2.0" ? 50 : 150);
    }
  }
}

}  // namespace
}  // namespace sidestep::core::test
