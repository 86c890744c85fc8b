// The send loop of `strict`, in the order of spec/strict.md.
#include "send_driver.h"

namespace sidestep::core::test {
namespace {

SendDriver strict() { return SendDriver("strict"); }

TEST(Strict, EndsOnce) {  // [ST-16]
  SendDriver send = strict();
  send.begin_and_select(request_with_route(Mode::async), a0);
  expect_finish(send.observed(What::answer), Ending::answered, 0, 1);
  EXPECT_EQ(send.observed(What::answer).kind, SendActionKind::ignore);
  EXPECT_EQ(send.timer().kind, SendActionKind::ignore);
}

TEST(Strict, ChecksItsStateBeforeTheMessage) {  // [ST-16]
  SendRequest request = request_with_route(Mode::async);
  request.verdict = {false, FaultKind::topic_blank, -1};
  request.service = ServiceState::shut_down;
  expect_finish(strict().begin(request), Ending::not_running, 0, 0);
  request.service = ServiceState::running;
  const Action invalid = strict().begin(request);
  expect_finish(invalid, Ending::invalid, -1, 0);
  EXPECT_TRUE(invalid.end.has_fault);
  EXPECT_EQ(invalid.end.fault, FaultKind::topic_blank);
}

TEST(Strict, LooksUpTheRouteOnlyWithoutAListOrANamedQueue) {  // [ST-17]
  EXPECT_EQ(strict().begin(request_with_route()).kind, SendActionKind::select);
  SendRequest request = request_to_queue(Mode::sync, a1);
  request.cached = Cached::nothing;
  expect_attempt(strict().begin(request), a1, 3000, 1);
  for (const Cached cached : {Cached::nothing, Cached::empty}) {
    request = {};
    request.cached = cached;
    SendDriver send = strict();
    const Action action = send.begin(request);
    EXPECT_EQ(action.kind, SendActionKind::lookup);
    EXPECT_FALSE(action.from_template);
    EXPECT_EQ(send.looked_up(true).kind, SendActionKind::select);
  }
}

TEST(Strict, EndsWithoutAnAttemptIfNoLookupGivesAQueue) {  // [ST-17]
  SendDriver send = strict();
  send.begin({});
  EXPECT_TRUE(send.lookup_failed(LookupFailure::unknown_topic).from_template);
  SendDriver found = send;
  EXPECT_EQ(found.looked_up(true).kind, SendActionKind::select);
  for (const LookupFailure failure : {LookupFailure::unknown_topic, LookupFailure::no_name_server, LookupFailure::connect_failed,
                                      LookupFailure::timed_out, LookupFailure::bad_answer}) {
    const std::int32_t code = failure == LookupFailure::no_name_server ? kClientNoNameServer : kClientNoRoute;
    SendDriver second = send;
    expect_finish(second.lookup_failed(failure), Ending::client_error, code, 0);
    if (failure == LookupFailure::unknown_topic) continue;
    SendDriver first = strict();
    first.begin({});
    expect_finish(first.lookup_failed(failure), Ending::client_error, code, 0);
  }
  SendDriver empty = strict();
  empty.begin({});
  expect_finish(empty.looked_up(false), Ending::client_error, kClientNoRoute, 0);
  SendDriver broken = strict();
  broken.begin({});
  const Action action = broken.lookup_fault(FaultKind::bad_route);
  expect_finish(action, Ending::client_error, kClientNoRoute, 0);
  EXPECT_EQ(action.end.fault, FaultKind::bad_route);
}

TEST(Strict, MakesOnePlusRetriesAttempts) {  // [ST-19]
  struct {
    Mode mode;
    std::int32_t retries;
    std::int32_t attempts;
  } const table[] = {{Mode::sync, 2, 3}, {Mode::async, 2, 3}, {Mode::oneway, 2, 1}, {Mode::sync, 0, 1}, {Mode::sync, -2, 1}};
  for (const auto& line : table) {
    SendDriver send = strict();
    SendRequest request = request_with_route(line.mode);
    request.retries = line.retries;
    Action action = send.begin_and_select(request, a0);
    action = send.fail_and_select(What::connect_refused, a0);  // reached no broker
    for (std::int32_t i = 1; i < line.attempts; ++i) action = send.fail_and_select(What::send_failed, b0);
    expect_finish(send.observed(What::send_failed), Ending::client_error, -1, line.attempts + 1);
  }
}

TEST(Strict, MakesAllAttemptsAtANamedQueue) {  // [ST-20] [ST-24]
  SendDriver send = strict();
  expect_attempt(send.begin(request_to_queue(Mode::sync, a1)), a1, 3000, 1);
  expect_attempt(send.observed(What::closed_reused), a1, 3000, 2);
  SendDriver async = strict();
  expect_attempt(async.begin(request_to_queue(Mode::async, a1)), a1, 1000, 1);
}

TEST(Strict, LimitsAttemptsByCapAndBudget) {  // [ST-18] [ST-21] [ST-20] [ST-21]
  SendDriver send = strict();
  send.now = 50;
  send.begin({});
  send.now = 150;  // the look-up took 100 ms of the budget
  send.looked_up(true);
  expect_attempt(send.selected(a0), a0, 1000, 1);
  send.now = 2150;
  expect_attempt(send.fail_and_select(What::send_failed, b0), b0, 900, 2);
  send.now = 2160;
  expect_attempt(send.fail_and_select(What::send_failed, c0), c0, 890, 3);

  SendRequest request = request_with_route();
  request.cap = 200;
  SendDriver capped = strict();
  expect_attempt(capped.begin_and_select(request, a0), a0, 200, 1);
  capped.now = 100;
  expect_attempt(capped.fail_and_select(What::send_failed, b0), b0, 200, 2);
  expect_attempt(capped.fail_and_select(What::send_failed, c0), c0, 2900, 3);

  request.cap = 0;  // not set: a third of the timeout
  expect_attempt(strict().begin_and_select(request, a0), a0, 1000, 1);
  request.timeout = 20;
  expect_attempt(strict().begin_and_select(request, a0), a0, 10, 1);  // a third of the timeout would be less than 10 ms

  SendDriver back = strict();
  back.now = 5000;
  back.begin_and_select(request_with_route(), a0);
  back.now = 10;  // the clock is set back, and the budget does not grow
  back.fail_and_select(What::send_failed, b0);
  expect_attempt(back.fail_and_select(What::send_failed, c0), c0, 3000, 3);
}

TEST(Strict, StartsNothingWithLessThanTenMsLeft) {  // [ST-18]
  SendDriver send = strict();
  send.begin_and_select(request_with_route(), a0);
  send.now = 2990;
  expect_attempt(send.fail_and_select(What::send_failed, b0), b0, 10, 2);
  send.now = 2991;
  expect_finish(send.observed(What::send_failed), Ending::client_error, -1, 2);

  SendRequest request = request_with_route();
  request.timeout = 9;
  expect_finish(strict().begin(request), Ending::call_timeout, 0, 0);

  SendDriver looking = strict();
  looking.begin({});
  looking.now = 2990;
  EXPECT_EQ(looking.timer().kind, SendActionKind::wait);
  SendDriver late = looking;
  late.now = 2991;
  expect_finish(late.looked_up(true), Ending::call_timeout, 0, 0);
  looking.now = 2991;
  expect_finish(looking.timer(), Ending::call_timeout, 0, 0);
}

TEST(Strict, RetriesASilentAttemptAfterItsLimit) {  // [ST-23]
  SendDriver send = strict();
  send.begin_and_select(request_with_route(), a0);
  send.observed(What::handed_off);
  send.now = 999;
  EXPECT_EQ(send.timer().kind, SendActionKind::wait);
  send.now = 1000;
  const Action action = send.timer();
  EXPECT_EQ(action.kind, SendActionKind::select);
  ASSERT_EQ(action.bookings.size(), 1U);
  EXPECT_EQ(action.bookings[0].observation.d, 10000);
  send.selected(b0);
  send.observed(What::handed_off);
  send.now = 2000;
  send.timer();
  send.selected(c0);
  send.now = 3000;
  expect_finish(send.timer(), Ending::client_error, kClientTimeout, 3);
}

TEST(Strict, EndsAOnewaySendAtTheHandOver) {  // [ST-22]
  SendDriver send = strict();
  send.begin_and_select(request_with_route(Mode::oneway), a0);
  const Action end = send.observed(What::handed_off);
  expect_finish(end, Ending::handed_over, 0, 1);
  EXPECT_EQ(end.bookings.size(), 0U);
  for (const Mode mode : {Mode::sync, Mode::async}) {
    SendDriver other = strict();
    other.begin_and_select(request_with_route(mode), a0);
    EXPECT_EQ(other.observed(What::handed_off).kind, SendActionKind::wait);
  }
}

TEST(Strict, BooksEveryObservation) {  // [ST-25]
  SendDriver send = strict();
  send.now = 100;
  send.begin_and_select(request_with_route(), a0);
  send.now = 700;
  SendDriver connected = send;
  connected.observed(What::handed_off);
  connected.now = 800;
  const Action quick = connected.observed(What::answer);
  EXPECT_EQ(quick.bookings[0].observation.sent, 700);
  EXPECT_TRUE(quick.bookings[0].observation.good);
  const Action slow = send.observed(What::answer);
  EXPECT_EQ(slow.bookings[0].broker, a);
  EXPECT_EQ(slow.bookings[0].observation.sent, 100);
  EXPECT_EQ(slow.bookings[0].observation.d, 2000);
  SendDriver named_queue = strict();
  named_queue.begin(request_to_queue(Mode::sync, a1));
  EXPECT_FALSE(named_queue.observed(What::broker_error, kSystemError).bookings[0].observation.blames());
}

TEST(Strict, RetriesFailuresAndEndsWithTheLastOne) {  // [ST-35]
  struct {
    What what;
    Ending ending;
    std::int32_t code;
  } const table[] = {
      {What::connect_refused, Ending::client_error, kClientConnectFailed},
      {What::connect_timed_out, Ending::client_error, kClientConnectFailed},
      {What::name_not_resolved, Ending::client_error, kClientConnectFailed},
      {What::send_failed, Ending::client_error, -1},
      {What::undecodable, Ending::client_error, -1},
      {What::closed_fresh, Ending::client_error, -1},
      {What::closed_reused, Ending::client_error, -1},
      {What::silent, Ending::client_error, kClientTimeout},
      {What::no_address, Ending::client_error, kClientBrokerNotExist},
      {What::no_time, Ending::call_timeout, 0},
  };
  for (const auto& line : table) {
    SendDriver send = strict();
    SendRequest request = request_with_route();
    request.retries = 1;
    send.begin_and_select(request, a0);
    send.fail_and_select(line.what, b0);
    send.now = 2995;  // an attempt that reached no broker is followed by others until the time is over
    expect_finish(send.observed(line.what), line.ending, line.code, 2);
  }
}

TEST(Strict, RetriesTheCodesOfTheSpecification) {  // [ST-28] [ST-29] [ST-30]
  for (const std::int32_t code :
       {0, kSystemError, kSystemBusy, kRequestCodeNotSupported, kMessageIllegal, kServiceNotAvailable, kNoPermission, kTopicNotExist,
        kInvalidParameter, kNoBuyerId, kNotInCurrentUnit, kConsumerNotOnline, kFlowControl, kGoAway}) {
    const bool refused = code == kNoPermission || code == kTopicNotExist || code == kNoBuyerId || code == kNotInCurrentUnit;
    const bool retried = refused || code == kSystemError || code == kSystemBusy || code == kServiceNotAvailable ||
                         code == kInvalidParameter || code == kFlowControl;
    SendDriver send = strict();
    send.begin_and_select(request_with_route(), a0);
    const Action action = send.observed(What::broker_error, code);
    EXPECT_EQ(action.refused, refused ? a : kNoBroker) << code;
    EXPECT_EQ(action.refresh, code == kServiceNotAvailable || code == kNoPermission || code == kTopicNotExist || code == kInvalidParameter)
        << code;
    if (code == kGoAway)
      expect_attempt(action, a0, 1000, 2);  // [ST-33]
    else if (retried)
      EXPECT_EQ(action.kind, SendActionKind::select) << code;
    else
      expect_finish(action, Ending::broker_error, code, 1);
  }
  SendDriver send = strict();
  send.begin_and_select(request_with_route(), a0);
  const Action action = send.observed(What::no_address);
  EXPECT_EQ(action.refused, a);
  EXPECT_TRUE(action.refresh);
}

TEST(Strict, AsksForARefreshAfterSilenceBeforeTheHandOver) {  // [ST-30]
  SendDriver send = strict();
  send.begin_and_select(request_with_route(), a0);
  send.observed(What::handed_off);
  EXPECT_FALSE(send.observed(What::silent).refresh);
  send.selected(b0);
  EXPECT_TRUE(send.observed(What::silent).refresh) << "only the previous attempt was handed over";
}

TEST(Strict, EndsWithTheLastErrorIfNoCandidateIsLeft) {  // [ST-34]
  SendDriver send = strict();
  send.begin_and_select(request_with_route(), a0);
  send.observed(What::broker_error, kNoBuyerId);
  expect_finish(send.none_selected(), Ending::broker_error, kNoBuyerId, 1);
}

TEST(Strict, WaitsForAFreshRouteIfNoOtherBrokerIsLeft) {  // [ST-31]
  SendDriver send = strict();
  send.begin_and_select(request_with_route(), a0);
  EXPECT_EQ(send.observed(What::broker_error, kTopicNotExist).kind, SendActionKind::select);
  EXPECT_EQ(send.none_selected().kind, SendActionKind::lookup);
  SendDriver failed = send;
  EXPECT_EQ(failed.lookup_failed(LookupFailure::timed_out).kind, SendActionKind::select);
  expect_finish(failed.none_selected(), Ending::broker_error, kTopicNotExist, 1);
  EXPECT_EQ(send.looked_up(true).kind, SendActionKind::select);
  expect_attempt(send.selected(b0), b0, 1000, 2);
}

TEST(Strict, PausesBeforeItReturnsToABroker) {  // [ST-32]
  SendDriver send = strict();
  send.begin_and_select(request_with_route(), a0);
  send.observed(What::connect_refused);
  for (const Millis length : {100, 200, 400, 800, 750}) {  // the last one is half of the remaining 1500 ms
    EXPECT_EQ(send.selected(a0, static_cast<std::uint32_t>(send.state.attempts)).kind, SendActionKind::wait);
    send.now += length - 1;
    EXPECT_EQ(send.timer().kind, SendActionKind::wait);
    send.now += 1;
    EXPECT_EQ(send.timer().kind, SendActionKind::select);
    EXPECT_EQ(send.selected(a0, static_cast<std::uint32_t>(send.state.attempts)).kind, SendActionKind::attempt);
    send.observed(What::connect_refused);
  }
}

TEST(Strict, EndsAtOnceIfARetryCannotHelp) {  // [ST-34]
  struct {
    What what;
    Ending ending;
    std::int32_t code;
  } const table[] = {{What::bad_argument, Ending::client_error, kClientBrokerNotExist},
                     {What::flow_control, Ending::client_error, kClientBrokerNotExist},
                     {What::interrupted, Ending::interrupted, 0},
                     {What::cancelled, Ending::cancelled, 0}};
  for (const auto& line : table) {
    SendDriver send = strict();
    send.begin_and_select(request_with_route(), a0);
    expect_finish(send.observed(line.what), line.ending, line.code, 1);
  }
  SendDriver send = strict();
  send.begin({});
  EXPECT_EQ(send.observed(What::answer).kind, SendActionKind::ignore);
  SendDriver other = send;
  expect_finish(send.observed(What::cancelled), Ending::cancelled, 0, 0);
  expect_finish(other.observed(What::interrupted), Ending::interrupted, 0, 0);
}

TEST(Strict, RetriesAStatusOtherThanOkIfConfigured) {  // [ST-27]
  for (const Mode mode : {Mode::sync, Mode::async}) {
    SendDriver off = strict();
    off.begin_and_select(request_with_route(mode), a0);
    expect_finish(off.observed(What::answer, kFlushDiskTimeout), Ending::answered, kFlushDiskTimeout, 1);
    SendRequest request = request_with_route(mode);
    request.retry_not_ok = true;
    SendDriver on = strict();
    on.begin_and_select(request, a0);
    EXPECT_EQ(on.observed(What::answer, kFlushDiskTimeout).kind, SendActionKind::select);
    on.selected(b0);
    expect_finish(on.observed(What::answer, 0), Ending::answered, 0, 2);
  }
}

TEST(Strict, EndsWithAStoredMessageAndNotWithALaterError) {  // [ST-27]
  SendRequest request = request_with_route();
  request.retry_not_ok = true;
  SendDriver send = strict();
  send.begin_and_select(request, a0);
  send.observed(What::answer, kFlushDiskTimeout);
  send.selected(b0);
  for (const What what : {What::cancelled, What::interrupted, What::bad_argument}) {
    SendDriver other = send;
    expect_finish(other.observed(what), Ending::answered, kFlushDiskTimeout, 2);
  }
  SendDriver final_code = send;
  expect_finish(final_code.observed(What::broker_error, kMessageIllegal), Ending::answered, kFlushDiskTimeout, 2);
  SendDriver late = send;
  late.now = 2995;
  expect_finish(late.observed(What::send_failed), Ending::answered, kFlushDiskTimeout, 2);
  SendDriver latest = send;
  latest.observed(What::answer, kFlushSlaveTimeout);
  latest.selected(c0);
  expect_finish(latest.observed(What::send_failed), Ending::answered, kFlushSlaveTimeout, 3);
}

}  // namespace
}  // namespace sidestep::core::test
