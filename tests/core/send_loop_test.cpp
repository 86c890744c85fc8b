// Java releases: the rounds of the loop, in the order of spec/releases/send-loop.md.
#include "core/executor.h"
#include "send_driver.h"

namespace sidestep::core::test {
namespace {

TEST(SendRounds, ThereAreOnePlusRetries) {  // [SL-20] [SL-28]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(), a0);
    const Action second = send.observed(ObservationKind::connect_refused);
    EXPECT_EQ(second.select.last, a);
    EXPECT_TRUE(second.select.reset);
    expect_attempt(send.selected(b0), b0, 3000, 2);
    send.fail_and_select(ObservationKind::connect_refused, c0);
    expect_finish(send.observed(ObservationKind::connect_refused), Ending::client_error,
                  kClientConnectFailed, 3);
  }
}

TEST(SendRounds, NegativeRetriesEndWithAnError) {  // [SL-20]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    SendRequest request = request_with_route();
    request.retries = -1;
    expect_finish(SendDriver(row->choices).begin(request), Ending::client_error, -1, 0);
    request.retries = -2;
    expect_finish(SendDriver(row->choices).begin(request), Ending::unchecked, 0, 0);
    request.cached = Cached::nothing;
    SendDriver send(row->choices);
    EXPECT_EQ(send.begin(request).kind, SendActionKind::route_query);
    expect_finish(send.looked_up(true), Ending::unchecked, 0, 0);
    request = request_with_route(Mode::oneway);
    request.retries = -2;
    EXPECT_EQ(SendDriver(row->choices).begin(request).kind, SendActionKind::select);
  }
}

TEST(SendBudget, CountsForEachAttemptUpTo420AndInTotalLater) {  // [SL-21] [SL-25]
  SendDriver old("4.1.0");
  old.now = 100;
  old.begin({});
  old.now = 2000;  // a slow route query does not shorten the attempt
  old.looked_up(true);
  expect_attempt(old.selected(a0), a0, 3000, 1);
  old.now = 3000;
  EXPECT_EQ(old.observed(ObservationKind::handed_off).kind, SendActionKind::wait);
  old.now = 5999;
  EXPECT_EQ(old.timer().kind, SendActionKind::wait);
  old.now = 6000;
  EXPECT_EQ(old.timer().kind, SendActionKind::select);
  expect_attempt(old.selected(b0), b0, 3000, 2);

  SendDriver total("4.3.0");
  total.now = 100;
  total.begin({});
  total.now = 1100;
  total.looked_up(true);
  expect_attempt(total.selected(a0), a0, 2000, 1);
  total.now = 3000;
  total.observed(ObservationKind::handed_off);
  total.now = 3100;
  EXPECT_EQ(total.timer().kind, SendActionKind::select);
}

TEST(SendBudget, EndsTheLoopAsCallTimeoutOnceUsedUp) {  // [SL-22]
  for (const SendRow* row : rows_between("4.3.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(), a0);
    send.now = 3001;
    EXPECT_EQ(send.observed(ObservationKind::connect_timed_out).kind, SendActionKind::select);
    expect_finish(send.selected(b0), Ending::call_timeout, 0, 1);
  }
  SendDriver old("4.1.0");
  old.begin_and_select(request_with_route(), a0);
  old.now = 3001;
  expect_attempt(old.fail_and_select(ObservationKind::connect_timed_out, b0), b0, 3000, 2);
}

TEST(SendBudget, CapLimitsEveryAttemptButTheLastFrom533) {  // [SL-23]
  SendRequest request = request_with_route();
  request.cap = 1000;
  for (const SendRow* row : rows_between("5.3.3", "5.4.0")) {
    SendDriver send(row->choices);
    expect_attempt(send.begin_and_select(request, a0), a0, 1000, 1);
    expect_attempt(send.fail_and_select(ObservationKind::send_failed, b0), b0, 1000, 2);
    send.now = 500;
    expect_attempt(send.fail_and_select(ObservationKind::send_failed, c0), c0, 2500, 3);
    SendRequest large = request;
    large.cap = 3001;
    expect_attempt(SendDriver(row->choices).begin_and_select(large, a0), a0, 3000, 1);
  }
  for (const SendRow* row : rows_between("4.0.0", "5.3.2"))
    expect_attempt(SendDriver(row->choices).begin_and_select(request, a0), a0, 3000, 1);
}

TEST(SendBudget, WithoutTimeAnAttemptFailsUnsentFrom514) {  // [SL-24]
  for (const SendRow* row : rows_between("4.3.0", "5.1.3")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(), a0);
    send.now = 3000;
    EXPECT_EQ(send.timer().kind, SendActionKind::select);
    expect_attempt(send.selected(b0), b0, 0, 2);
  }
  for (const SendRow* row : rows_between("5.1.4", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(), a0);
    send.now = 3000;
    EXPECT_EQ(send.timer().kind, SendActionKind::select);
    const Action second = send.selected(b0);
    EXPECT_EQ(second.kind, SendActionKind::select);
    EXPECT_EQ(second.select.last, b);
    expect_update(second, 0, b, 0, true, true);
    expect_finish(send.selected(c0), Ending::client_error, kClientTimeout, 1);
  }
  SendRequest request = request_to_queue(Mode::sync, a0);
  request.timeout = 0;
  expect_finish(SendDriver("5.4.0").begin(request), Ending::remoting_error, kClientTimeout, 0);
}

TEST(SendBudget, DoesNotEndAOnewaySendThatConnects) {  // [SL-25]
  SendDriver send("5.2.0");
  send.begin_and_select(request_with_route(Mode::oneway), a0);
  send.now = 9000;
  EXPECT_EQ(send.timer().kind, SendActionKind::wait);
}

TEST(SendFailures, AClosedConnectionFailsAtOnceFrom513) {  // [SL-26]
  for (const ObservationKind what :
       {ObservationKind::closed_fresh, ObservationKind::closed_reused}) {
    for (const SendRow* row : rows_between("4.0.0", "4.9.3")) {
      SendDriver send(row->choices);
      send.begin_and_select(request_with_route(), a0);
      const Action action = send.observed(what);
      EXPECT_EQ(action.kind, SendActionKind::wait);
      EXPECT_EQ(action.updates.size, 0U);
    }
    for (const SendRow* row : rows_between("5.1.3", "5.4.0")) {
      SendDriver send(row->choices);
      send.begin_and_select(request_with_route(), a0);
      send.fail_and_select(what, b0);
      send.fail_and_select(what, c0);
      expect_finish(send.observed(what), Ending::client_error, -1, 3);
    }
  }
}

TEST(SendFailures, OnlySomeCodesAreRetried) {  // [SL-30] [SL-31]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    const std::string_view name = row->name;
    const bool busy = name >= "5.3.0";
    const bool go_away = name >= "5.3.1";
    for (const std::int32_t code :
         {0, kSystemError, kSystemBusy, kRequestCodeNotSupported, kMessageIllegal,
          kServiceNotAvailable, kNoPermission, kTopicNotExist, kInvalidParameter, kNoBuyerId,
          kNotInCurrentUnit, kConsumerNotOnline, kFlowControl, kGoAway}) {
      const bool fixed = code == kSystemError || code == kServiceNotAvailable ||
                         code == kNoPermission || code == kTopicNotExist || code == kNoBuyerId ||
                         code == kNotInCurrentUnit;
      EXPECT_EQ(java_retries(code, row->choices),
                fixed || (code == kSystemBusy && busy) || (code == kGoAway && go_away))
          << name << ' ' << code;
    }
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(), a0);
    EXPECT_EQ(send.observed(ObservationKind::broker_error, kServiceNotAvailable).kind,
              SendActionKind::select);
    send.selected(b0);
    expect_finish(send.observed(ObservationKind::broker_error, kMessageIllegal),
                  Ending::broker_error, kMessageIllegal, 2);
  }
}

TEST(SendFailures, TheLastErrorDecidesTheCode) {  // [SL-32]
  struct {
    ObservationKind what;
    std::int32_t code, end;
  } const table[] = {
      {ObservationKind::broker_error, kServiceNotAvailable, kServiceNotAvailable},
      {ObservationKind::connect_refused, 0, kClientConnectFailed},
      {ObservationKind::connect_timed_out, 0, kClientConnectFailed},
      {ObservationKind::name_not_resolved, 0, kClientConnectFailed},
      {ObservationKind::silent, 0, kClientTimeout},
      {ObservationKind::no_time, 0, kClientTimeout},
      {ObservationKind::no_address, 0, kClientBrokerNotExist},
      {ObservationKind::bad_argument, 0, kClientBrokerNotExist},
      {ObservationKind::send_failed, 0, -1},
      {ObservationKind::flow_control, 0, -1},
  };
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    for (const auto& line : table) {
      SendDriver send(row->choices);
      SendRequest request = request_with_route();
      request.retries = 1;
      send.begin_and_select(request, a0);
      EXPECT_EQ(send.observed(line.what, line.code).kind, SendActionKind::select);
      send.selected(b0);
      expect_finish(send.observed(line.what, line.code), Ending::client_error, line.end, 2);
    }
  }
}

TEST(SendFailures, AnUndecodableAnswerIsANullError) {  // [SL-29]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    for (const bool named : {false, true}) {
      SendDriver send(row->choices);
      SendRequest request = request_with_route();
      request.explicit_queue = named;
      request.queue = a0;
      if (named)
        send.begin(request);
      else
        send.begin_and_select(request, a0);
      const Action end = send.observed(ObservationKind::undecodable);
      expect_finish(end, Ending::unchecked, 0, 1);
      EXPECT_TRUE(end.end.has_fault);
      EXPECT_EQ(end.end.fault, FaultKind::null);
      EXPECT_EQ(end.updates.size, 0U);
    }
  }
}

TEST(SendFailures, AnInterruptionOrACancellationEndsTheSend) {
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(), a0);
    const Action interrupted = send.observed(ObservationKind::interrupted);
    expect_finish(interrupted, Ending::interrupted, 0, 1);
    expect_update(interrupted, 0, a, 0, false, true);
    SendDriver other(row->choices);
    other.begin_and_select(request_with_route(), a0);
    const Action cancelled = other.observed(ObservationKind::cancelled);
    expect_finish(cancelled, Ending::cancelled, 0, 1);
    EXPECT_EQ(cancelled.updates.size, 0U);
  }
}

TEST(SendGoAway, IsACodeLikeAnyOtherUpTo514) {  // [SL-33]
  for (const SendRow* row : rows_between("4.0.0", "5.1.4")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(), a0);
    expect_finish(send.observed(ObservationKind::broker_error, kGoAway), Ending::broker_error,
                  kGoAway, 1);
  }
}

TEST(SendGoAway, LeadsToATransparentResendFrom520) {  // [SL-34] [SL-35]
  for (const SendRow* row : rows_between("5.2.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(), a0);
    send.now = 100;
    const Action resend = send.observed(ObservationKind::broker_error, kGoAway);
    expect_attempt(resend, a0, 2900, 2);
    EXPECT_EQ(resend.updates.size, 0U);
    const Action second = send.observed(ObservationKind::broker_error, kGoAway);
    ASSERT_EQ(second.updates.size, 1U);
    EXPECT_EQ(second.updates.data[0].reachable, row->choices.go_away == GoAway::send_error);
    if (!row->choices.retry_go_away) {
      expect_finish(second, Ending::broker_error, kGoAway, 2);
      continue;
    }
    EXPECT_EQ(second.kind, SendActionKind::select);
    send.selected(a0);
    send.observed(ObservationKind::broker_error, kGoAway);
    EXPECT_EQ(send.observed(ObservationKind::broker_error, kGoAway).kind, SendActionKind::select);
    send.selected(a0);
    send.observed(ObservationKind::broker_error, kGoAway);
    const std::int32_t code = row->choices.go_away == GoAway::send_error ? -1 : kGoAway;
    expect_finish(send.observed(ObservationKind::broker_error, kGoAway), Ending::client_error, code,
                  6);
  }
}

TEST(SendNotOk, IsTheResultDespiteLaterErrors) {  // [SL-36]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    SendRequest request = request_with_route();
    expect_finish(
        [&] {
          SendDriver send(row->choices);
          send.begin_and_select(request, a0);
          return send.observed(ObservationKind::answer, kFlushDiskTimeout);
        }(),
        Ending::answered, kFlushDiskTimeout, 1);
    request.retry_not_ok = true;
    expect_finish(
        [&] {
          SendDriver send(row->choices);
          send.begin_and_select(request, a0);
          return send.observed(ObservationKind::answer, 0);
        }(),
        Ending::answered, 0, 1);
    SendDriver send(row->choices);
    send.begin_and_select(request, a0);
    EXPECT_EQ(send.observed(ObservationKind::answer, kFlushDiskTimeout).kind,
              SendActionKind::select);
    send.selected(b0);
    EXPECT_EQ(send.observed(ObservationKind::answer, kFlushSlaveTimeout).kind,
              SendActionKind::select);
    send.selected(c0);
    SendDriver refused = send;
    expect_finish(send.observed(ObservationKind::broker_error, kMessageIllegal), Ending::answered,
                  kFlushSlaveTimeout, 3);
    expect_finish(refused.observed(ObservationKind::connect_refused), Ending::answered,
                  kFlushSlaveTimeout, 3);
  }
  SendRequest request = request_with_route();
  request.retry_not_ok = true;
  SendDriver late("5.4.0");
  late.begin_and_select(request, a0);
  late.now = 3001;
  late.observed(ObservationKind::answer, kFlushDiskTimeout);
  expect_finish(late.selected(b0), Ending::answered, kFlushDiskTimeout, 1);
}

// The action that asks for the next selection has the update of the failure. [SL-2]
TEST(SendLoop, AFailureIsRecordedBeforeTheNextSelection) {
  SendDriver send("5.1.4");
  send.begin_and_select(request_with_route(), a0);
  const Action action = send.observed(ObservationKind::connect_refused);
  EXPECT_EQ(action.kind, SendActionKind::select);
  expect_update(action, 0, a, 0, true, true);
}

}  // namespace
}  // namespace sidestep::core::test
