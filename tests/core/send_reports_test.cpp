// Public reports about the send loop: what Java does. The vectors `report …` also say what `strict`
// does.
#include "core/executor.h"
#include "send_driver.h"

namespace sidestep::core::test {
namespace {

// Later attempts start with no time left, so that a message may be stored and yet reported as
// failed. [SL-24]
TEST(SendReports, Report_1921_AnAttemptStartsWithoutTime) {
  for (const SendRow* row : rows_between("4.3.0", "5.1.2")) {
    SendDriver send(row->choices);
    send.begin_and_select(request_with_route(), a0);
    send.now = 3000;
    send.timer();
    expect_attempt(send.selected(b0), b0, 0, 2);
  }
}

// One silent broker uses up the whole timeout. [SL-23]
TEST(SendReports, Report_4720_ASilentBrokerUsesUpTheTimeoutWithoutACap) {
  SendRequest request = request_with_route();
  for (const SendRow* row : rows_between("4.3.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin_and_select(request, a0);
    send.now = 2999;
    EXPECT_EQ(send.timer().kind, SendActionKind::wait);
  }
  request.cap = 1000;
  SendDriver capped("5.3.3");
  capped.begin_and_select(request, a0);
  capped.now = 1000;
  EXPECT_EQ(capped.timer().kind, SendActionKind::select);
  expect_attempt(capped.selected(b0), b0, 1000, 2);
}

// The timeout counts for each attempt, not for the whole send. [SL-21]
TEST(SendReports, Report_760_TheTimeoutIsThatOfTheWholeSend) {
  const auto total = [](std::string_view name) {
    SendDriver send(name);
    SendRequest request = request_with_route();
    request.timeout = 1000;
    send.begin_and_select(request, a0);
    send.observed(ObservationKind::handed_off);
    while (!send.is_done() && send.now < 5000) {
      ++send.now;
      Action action = send.timer();
      while (action.kind == SendActionKind::select) action = send.selected(b0);
      if (action.kind == SendActionKind::attempt) send.observed(ObservationKind::handed_off);
    }
    return send.now;
  };
  EXPECT_EQ(total("4.1.0"), 3000);
  EXPECT_LE(total("4.3.0"), 1001);
  EXPECT_EQ(total("5.4.0"), 1000);
}

// A busy broker ends the send, without a retry. [SL-30] [SL-31]
TEST(SendReports, Report_5838_ABusyBrokerLeadsToARetry) {
  const auto after = [](std::string_view name, std::int32_t code) {
    SendDriver send(name);
    send.begin_and_select(request_with_route(), a0);
    return send.observed(ObservationKind::broker_error, code).kind;
  };
  EXPECT_EQ(after("5.2.0", kSystemBusy), SendActionKind::finish);
  for (const char* name : {"5.3.0", "5.4.0"}) {
    for (const std::int32_t code : {kSystemError, kSystemBusy, kServiceNotAvailable, kNoPermission,
                                    kTopicNotExist, kNotInCurrentUnit})
      EXPECT_EQ(after(name, code), SendActionKind::select);
    EXPECT_EQ(after(name, kMessageIllegal), SendActionKind::finish);
  }
}

// An async send to a dead broker is not retried. [SL-40] [SL-41]
TEST(SendReports, Report_3556_AnAsyncSendToADeadBrokerIsRetried) {
  SendDriver old("4.7.0");
  old.begin_and_select(request_with_route(Mode::async), a0);
  expect_finish(old.observed(ObservationKind::connect_refused), Ending::client_error,
                kClientConnectFailed, 1);
  for (const char* name : {"4.9.3", "5.4.0"}) {
    for (const ObservationKind what :
         {ObservationKind::connect_refused, ObservationKind::send_failed}) {
      SendDriver send(name);
      send.begin_and_select(request_with_route(Mode::async), a0);
      send.fail_and_select(what, b0);
      expect_finish(send.observed(ObservationKind::answer), Ending::answered, 0, 2);
    }
  }
}

// An async retry gets no time. [SL-38]
TEST(SendReports, Report_1781_AnAsyncRetryGetsTime) {
  const auto limit = [](std::string_view name) {
    SendDriver send(name);
    send.begin_and_select(request_with_route(Mode::async), a0);
    send.now = 100;
    return send.fail_and_select(ObservationKind::send_failed, b0).attempt.limit;
  };
  EXPECT_EQ(limit("4.6.0"), 0);
  EXPECT_EQ(limit("4.7.0"), 2900);
}

/// A route with the given number of queues on each broker. All brokers are writable and have a
/// master.
SetRoute route_of(const std::vector<std::pair<std::string, std::int32_t>>& brokers) {
  SetRoute e;
  e.topic = "T";
  e.route.emplace();
  e.route->queue_datas.emplace();
  e.route->broker_datas.emplace();
  for (const auto& [name, queues] : brokers) {
    e.route->queue_datas->push_back({name, queues, queues, 6, 0});
    e.route->broker_datas->push_back(
        {name, std::map<std::int64_t, std::optional<std::string>>{{0, "127.0.0.1:1"}}});
  }
  return e;
}

Begin message(Mode mode) {
  Begin e;
  e.message.topic = "T";
  e.message.body_size = 1;
  e.mode = mode;
  return e;
}

Observe observed(ObservationKind what, std::int32_t code = 0) {
  Observe e;
  e.what = what;
  e.code = code;
  return e;
}

SetRoute unknown_topic() {
  SetRoute e;
  e.topic = "T";
  e.for_send = true;
  e.failure = RouteQueryFailure::unknown_topic;
  return e;
}

// An async retry keeps the queue id of the first broker. Here each attempt must have a queue of its
// own broker. [SL-38]
TEST(SendReports, Report_1497_AnAsyncRetryGetsAQueueOfItsOwnBroker) {
  for (const char* name : {"5.2.0", "5.5.0"}) {
    for (std::int32_t cursor = 0; cursor < 10; ++cursor) {
      Executor run(*find_rule(name), {});
      run.step(route_of({{"a", 8}, {"b", 2}}));
      run.step(SetCursor{"T", 0, cursor});
      const Outcome first = run.step(message(Mode::async));
      if (std::get<Attempt>(first).queue.broker != "a") continue;
      run.step(observed(ObservationKind::handed_off));
      const Outcome second = run.step(observed(ObservationKind::send_failed));
      const QueueName queue = std::get<Attempt>(second).queue;
      EXPECT_LT(queue.id, 2) << name << " " << cursor;
      EXPECT_EQ(queue.broker, "b") << name << " " << cursor;
    }
  }
}

// If the template topic has no route either, the send ends without another route query. [SL-18]
TEST(SendReports, Report_3179_WithoutATemplateThereIsNoRoute) {
  for (const char* name : {"4.2.0", "4.7.1", "5.5.0"}) {
    Executor absent(*find_rule(name), {});
    EXPECT_EQ(absent.step(message(Mode::sync)), Outcome(RouteQuery{"T"}));
    EXPECT_EQ(absent.step(unknown_topic()), Outcome(RouteQuery{"TBW102", true}));
    const auto end = std::get<Finished>(absent.step(unknown_topic()));
    EXPECT_EQ(end.ending, Ending::client_error) << name;
    EXPECT_EQ(end.code, kClientNoRoute) << name;
    EXPECT_EQ(end.attempts, 0) << name;
  }
}

// A send makes too many attempts, or too few.
TEST(SendReports, Report_Rust6455_ASendMakesOnePlusRetriesAttempts) {
  const auto requests = [](std::string_view name, Mode mode) {
    SendDriver send(name);
    Action action = send.begin_and_select(request_with_route(mode), a0);
    while (action.kind != SendActionKind::finish) {
      action = send.observed(ObservationKind::send_failed);
      if (action.kind == SendActionKind::select) action = send.selected(b0);
    }
    EXPECT_EQ(action.callbacks, 1);
    return action.end.attempts;
  };
  for (const char* name : {"5.1.2", "5.4.0"}) {
    EXPECT_EQ(requests(name, Mode::sync), 3);
    EXPECT_EQ(requests(name, Mode::async), 3);
    EXPECT_EQ(requests(name, Mode::oneway), 1);
  }
}

// A status other than OK is not retried, or the result is lost. [SL-36]
TEST(SendReports, Report_4337_AStatusOtherThanOkIsRetriedIfConfigured) {
  for (const char* name : {"4.0.0", "5.4.0"}) {
    SendRequest request = request_with_route();
    request.retries = 1;
    SendDriver off(name);
    off.begin_and_select(request, a0);
    expect_finish(off.observed(ObservationKind::answer, kFlushDiskTimeout), Ending::answered,
                  kFlushDiskTimeout, 1);
    request.retry_not_ok = true;
    SendDriver on(name);
    on.begin_and_select(request, a0);
    EXPECT_EQ(on.observed(ObservationKind::answer, kFlushDiskTimeout).kind, SendActionKind::select);
    on.selected(b0);
    expect_finish(on.observed(ObservationKind::answer, kFlushDiskTimeout), Ending::answered,
                  kFlushDiskTimeout, 2);
  }
}

// The send ends with the wrong code after its last attempt. [SL-32]
TEST(SendReports, Report_1362_TheLastErrorDecidesTheCode) {
  struct {
    ObservationKind what;
    std::int32_t code, end;
  } const table[] = {{ObservationKind::connect_refused, 0, kClientConnectFailed},
                     {ObservationKind::silent, 0, kClientTimeout},
                     {ObservationKind::broker_error, kServiceNotAvailable, kServiceNotAvailable},
                     {ObservationKind::no_address, 0, kClientBrokerNotExist}};
  for (const char* name : {"5.1.2", "5.4.0"}) {
    for (const auto& line : table) {
      SendDriver send(name);
      SendRequest request = request_with_route();
      request.retries = 1;
      send.begin_and_select(request, a0);
      send.fail_and_select(ObservationKind::send_failed, b0);
      send.now = 2995;
      const Action end = send.observed(line.what, line.code);
      EXPECT_EQ(end.end.code, line.end);
      EXPECT_EQ(end.end.attempts, 2);
    }
  }
}

// A missing address ends the send. It must lead to the next attempt instead.
TEST(SendReports, Report_ClientGo_AMissingAddressLeadsToARetry) {
  for (const char* name : {"4.0.0", "5.4.0"}) {
    SendDriver send(name);
    send.begin_and_select(request_with_route(), a0);
    EXPECT_EQ(send.observed(ObservationKind::no_address).kind, SendActionKind::select);
    send.selected(b0);
    expect_finish(send.observed(ObservationKind::answer), Ending::answered, 0, 2);
  }
}

// The timeout of the call has no effect.
TEST(SendReports, Report_ClientGo701_TheTimeoutOfTheCallCounts) {
  for (const char* name : {"5.1.2", "5.4.0"}) {
    SendRequest request = request_with_route(Mode::async);
    request.timeout = 10000;
    request.retries = 0;
    SendDriver send(name);
    send.begin_and_select(request, a0);
    send.now = 5000;
    EXPECT_EQ(send.timer().kind, SendActionKind::wait);
    expect_finish(send.observed(ObservationKind::answer), Ending::answered, 0, 1);
    request = request_with_route();
    request.timeout = 500;
    request.retries = 0;
    SendDriver other(name);
    other.begin_and_select(request, a0);
    other.now = 500;
    expect_finish(other.timer(), Ending::client_error, kClientTimeout, 1);
  }
}

// The time before the first attempt is not counted.
TEST(SendReports, Report_4839_TheTimeBeforeTheFirstAttemptCounts) {
  for (const auto& [name, counted] : {std::pair("4.1.0", false), std::pair("4.3.0", true)}) {
    SendDriver java(name);
    java.begin({});
    java.now = 4000;
    EXPECT_EQ(java.looked_up(true).kind, SendActionKind::select);
    EXPECT_EQ(java.selected(a0).kind, counted ? SendActionKind::finish : SendActionKind::attempt)
        << name;
  }
}

// A closed connection is noticed only at the timeout. [SL-26]
TEST(SendReports, Report_3929_AClosedConnectionLeadsToARetryAtOnce) {
  SendDriver old("4.9.3");
  old.begin_and_select(request_with_route(), a0);
  EXPECT_EQ(old.observed(ObservationKind::closed_fresh).kind, SendActionKind::wait);
  for (const char* name : {"5.1.2", "5.4.0"}) {
    SendDriver send(name);
    send.begin_and_select(request_with_route(), a0);
    send.fail_and_select(ObservationKind::closed_fresh, b0);
    expect_finish(send.observed(ObservationKind::answer), Ending::answered, 0, 2);
  }
}

// The action that asks for the next selection has the update of the failure. [SL-2]
TEST(SendReports, AFailureIsRecordedBeforeTheNextSelection) {
  SendDriver send("5.1.4");
  send.begin_and_select(request_with_route(), a0);
  const Action action = send.observed(ObservationKind::connect_refused);
  EXPECT_EQ(action.kind, SendActionKind::select);
  expect_update(action, 0, a, 0, true, true);
}

}  // namespace
}  // namespace sidestep::core::test
