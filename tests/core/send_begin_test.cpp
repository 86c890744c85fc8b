// Java releases: what happens before the first attempt, in the order of spec/releases/send-loop.md.
#include "core/releases/send_rows.h"
#include "send_driver.h"

namespace sidestep::core::test {
namespace {

// [SL-1] The whole send loop can run at compile time.
constexpr JavaSendStep at_compile_time(const SendChoices& choices) {
  SendRequest request;
  request.cached = Cached::queues;
  JavaSendStep step = JavaSend{{}, choices, 5, {}}.step(send_begin(request));
  step = JavaSend{step.state, choices, 5, {}}.step(send_selected(a0, 0));
  return JavaSend{step.state, choices, 7, {}}.step(send_observed(ObservationKind::answer, 0));
}
static_assert(at_compile_time(send_row::r4_0_0()).action.end.ending == Ending::answered);
static_assert(at_compile_time(SendChoices{}).state.phase == JavaSendPhase::done);

TEST(SendLoop, AnEventThatDoesNotFitChangesNothing) {  // [SL-1]
  for (const SendRow& row : send_rows()) {
    SendDriver send(row.choices);
    EXPECT_EQ(send.timer().kind, SendActionKind::ignore);
    EXPECT_EQ(send.selected(a0).kind, SendActionKind::ignore);
    EXPECT_EQ(send.begin({}).kind, SendActionKind::route_query);
    EXPECT_EQ(send.begin({}).kind, SendActionKind::ignore);
    EXPECT_EQ(send.observed(ObservationKind::answer).kind, SendActionKind::ignore);
    EXPECT_EQ(send.java.phase, JavaSendPhase::looking_up);
    EXPECT_EQ(send.looked_up(true).kind, SendActionKind::select);
    EXPECT_EQ(send.timer().kind, SendActionKind::ignore);
    EXPECT_EQ(send.selected(a0).kind, SendActionKind::attempt);
    EXPECT_EQ(send.looked_up(true).kind, SendActionKind::ignore);
    EXPECT_EQ(send.observed(ObservationKind::answer).kind, SendActionKind::finish);
    EXPECT_EQ(send.observed(ObservationKind::answer).kind, SendActionKind::ignore);
    EXPECT_EQ(send.timer().kind, SendActionKind::ignore);
  }
}

TEST(SendBegin, EndsIfTheProducerIsNotRunning) {  // [SL-10]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    for (const ServiceState service : {ServiceState::not_started, ServiceState::shut_down}) {
      SendRequest request = request_with_route();
      request.service = service;
      // the earlier check decides
      request.verdict = {false, FaultKind::body_null, kMessageIllegal};
      expect_finish(SendDriver(row->choices).begin(request), Ending::not_running, 0, 0);
    }
  }
}

TEST(SendBegin, AsyncSendsThrowAfterAShutdown) {  // [SL-49]
  SendRequest request = request_with_route(Mode::async);
  request.service = ServiceState::shut_down;
  request.timeout = 0;  // the earlier check decides
  for (const SendRow* row : rows_between("4.3.0", "5.4.0")) {
    for (const bool named : {false, true}) {
      request.explicit_queue = named;
      expect_finish(SendDriver(row->choices).begin(request), Ending::client_error, -1, 0, 0);
    }
  }
}

TEST(SendBegin, ChecksTheTimeForANamedQueue) {  // [SL-48]
  for (const Mode mode : {Mode::sync, Mode::oneway, Mode::async}) {
    SendRequest request = request_with_route(mode);
    request.explicit_queue = true;
    request.timeout = -1;
    EXPECT_EQ(SendDriver("4.1.0").begin(request).kind, SendActionKind::attempt);
    for (const SendRow* row : rows_between("4.3.0", "5.4.0"))
      expect_finish(SendDriver(row->choices).begin(request), Ending::call_timeout, 0, 0);
  }
}

TEST(SendBegin, AsyncErrorsReachTheCallbackFrom430) {  // [SL-40]
  SendRequest request = request_with_route(Mode::async);
  request.service = ServiceState::not_started;
  expect_finish(SendDriver("4.1.0").begin(request), Ending::not_running, 0, 0, 0);
  expect_finish(SendDriver("4.3.0").begin(request), Ending::not_running, 0, 0, 1);
}

TEST(SendBegin, EndsIfTheMessageIsInvalid) {  // [SL-11]
  SendRequest request = request_with_route();
  request.verdict = {false, FaultKind::body_null, kMessageIllegal};
  const Action action = SendDriver("5.4.0").begin(request);
  expect_finish(action, Ending::invalid, kMessageIllegal, 0);
  EXPECT_TRUE(action.end.has_fault);
  EXPECT_EQ(action.end.fault, FaultKind::body_null);
}

TEST(SendBegin, ANamedQueueGetsOneAttempt) {  // [SL-12] [SL-53]
  struct {
    ObservationKind what;
    std::int32_t code;
    Ending ending;
    std::int32_t end_code;
  } const table[] = {
      {ObservationKind::answer, kFlushDiskTimeout, Ending::answered, kFlushDiskTimeout},
      {ObservationKind::broker_error, kServiceNotAvailable, Ending::broker_error,
       kServiceNotAvailable},
      {ObservationKind::connect_refused, 0, Ending::remoting_error, kClientConnectFailed},
      {ObservationKind::silent, 0, Ending::remoting_error, kClientTimeout},
      {ObservationKind::send_failed, 0, Ending::remoting_error, -1},
      {ObservationKind::flow_control, 0, Ending::call_timeout, 0},
      {ObservationKind::no_address, 0, Ending::client_error, -1},
      {ObservationKind::bad_argument, 0, Ending::client_error, -1},
      {ObservationKind::interrupted, 0, Ending::interrupted, 0},
      {ObservationKind::cancelled, 0, Ending::cancelled, 0},
  };
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    for (const auto& line : table) {
      SendDriver send(row->choices);
      SendRequest request = request_to_queue(Mode::sync, a1);
      request.cached = Cached::nothing;
      request.retry_not_ok = true;
      expect_attempt(send.begin(request), a1, 3000, 1);
      const Action action = send.observed(line.what, line.code);
      expect_finish(action, line.ending, line.end_code, 1);
      EXPECT_EQ(action.updates.size, 0U);
    }
  }
}

TEST(SendBegin, AOnewayMessageToANamedQueueRecordsNothing) {  // [SL-12] [SL-53]
  SendDriver send("5.4.0");
  send.begin(request_to_queue(Mode::oneway, a1));
  const Action action = send.observed(ObservationKind::handed_off);
  expect_finish(action, Ending::handed_over, 0, 1);
  EXPECT_EQ(action.updates.size, 0U);
}

TEST(SendBegin, LooksUpTheRouteOnlyWithoutAList) {  // [SL-13]
  EXPECT_EQ(SendDriver("5.4.0").begin(request_with_route()).kind, SendActionKind::select);
  SendDriver send("5.4.0");
  const Action action = send.begin({});
  EXPECT_EQ(action.kind, SendActionKind::route_query);
  EXPECT_FALSE(action.from_template);
  EXPECT_EQ(send.timer().kind, SendActionKind::wait);
  const Action select = send.looked_up(true);
  EXPECT_EQ(select.kind, SendActionKind::select);
  EXPECT_EQ(select.select.last, kNoBroker);
  EXPECT_FALSE(select.select.reset);
}

TEST(SendBegin, FailedRouteQueriesCountAsUnknownTopicUpTo452) {  // [SL-14]
  for (const SendRow* row : rows_between("4.0.0", "4.3.1")) {
    for (const RouteQueryFailure failure :
         {RouteQueryFailure::no_name_server, RouteQueryFailure::connect_failed,
          RouteQueryFailure::timed_out, RouteQueryFailure::bad_answer}) {
      SendDriver send(row->choices);
      send.begin({});
      EXPECT_TRUE(send.route_query_failed(failure).from_template);
      expect_finish(
          send.route_query_failed(failure), Ending::client_error,
          failure == RouteQueryFailure::no_name_server ? kClientNoNameServer : kClientNoRoute, 0);
    }
    SendDriver send(row->choices);
    send.begin({});
    EXPECT_TRUE(send.route_query_fault(FaultKind::number).from_template);
    expect_finish(send.route_query_fault(FaultKind::number), Ending::client_error, kClientNoRoute,
                  0);
  }
}

TEST(SendBegin, FailedRouteQueriesAreUncheckedErrorsFrom460) {  // [SL-15]
  for (const SendRow* row : rows_between("4.6.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin({});
    const Action failed = send.route_query_failed(RouteQueryFailure::no_name_server);
    expect_finish(failed, Ending::unchecked, 0, 0);
    EXPECT_FALSE(failed.end.has_fault);

    SendDriver second(row->choices);
    second.begin({});
    second.route_query_failed(RouteQueryFailure::unknown_topic);
    const Action fault = second.route_query_fault(FaultKind::index);
    expect_finish(fault, Ending::unchecked, 0, 0);
    EXPECT_EQ(fault.end.fault, FaultKind::index);
  }
}

TEST(SendBegin, AnUnknownTopicNeedsTheTemplateTopic) {  // [SL-16] [SL-18]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin({});
    const Action action = send.route_query_failed(RouteQueryFailure::unknown_topic);
    EXPECT_EQ(action.kind, SendActionKind::route_query);
    EXPECT_TRUE(action.from_template);
    SendDriver other = send;
    EXPECT_EQ(send.looked_up(true).kind, SendActionKind::select);
    expect_finish(other.route_query_failed(RouteQueryFailure::unknown_topic), Ending::client_error,
                  kClientNoRoute, 0);
  }
}

TEST(SendBegin, ARouteWithoutQueuesEndsTheSend) {  // [SL-17] [SL-18]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    SendDriver send(row->choices);
    send.begin({});
    expect_finish(send.looked_up(false), Ending::client_error, kClientNoRoute, 0);

    SendDriver cached(row->choices);
    SendRequest request;
    request.cached = Cached::empty;
    EXPECT_EQ(cached.begin(request).kind, SendActionKind::route_query);
    expect_finish(cached.route_query_failed(RouteQueryFailure::unknown_topic), Ending::client_error,
                  kClientNoRoute, 0);
  }
}

}  // namespace
}  // namespace sidestep::core::test
