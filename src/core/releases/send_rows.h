// The choices of the Java releases in the send loop, oldest first.
// Spec: spec/releases/send-loop.md.
//
// Each later row starts from an earlier one and sets what differs. rule.cpp makes a table of them.
#pragma once

#include "send_choices.h"

namespace sidestep::core::send_row {

constexpr SendChoices r4_0_0() {
  SendChoices choices;
  choices.budget = Budget::per_attempt;
  choices.route_query_error = RouteQueryError::swallowed;
  choices.async_on_executor = false;
  choices.retry_without_info = false;
  choices.dispatch = Dispatch::throws;
  choices.own_limit = OwnLimit::dispatch;
  choices.retry_time = RetryTime::zero;
  choices.retry_busy = false;
  choices.retry_go_away = false;
  choices.go_away = GoAway::error;
  choices.per_request_cap = false;
  choices.zero_limit_fails = false;
  choices.closed_fails = false;
  choices.client_error_isolates = true;
  choices.reachable_flag = false;
  choices.detector_flag = false;
  choices.late_latency = true;
  return choices;
}
constexpr SendChoices r4_1_0() {
  SendChoices choices = r4_0_0();
  choices.retry_without_info = true;
  return choices;
}
constexpr SendChoices r4_3_0() {
  SendChoices choices = r4_1_0();
  choices.budget = Budget::total;
  choices.async_on_executor = true;
  choices.auto_create_key = true;
  return choices;
}
constexpr SendChoices r4_3_1() {
  SendChoices choices = r4_3_0();
  choices.auto_create_key = false;
  return choices;
}
constexpr SendChoices r4_6_0() {
  SendChoices choices = r4_3_1();
  choices.route_query_error = RouteQueryError::unchecked;
  return choices;
}
constexpr SendChoices r4_7_0() {
  SendChoices choices = r4_6_0();
  choices.retry_time = RetryTime::remaining;
  return choices;
}
constexpr SendChoices r4_9_3() {
  SendChoices choices = r4_7_0();
  choices.dispatch = Dispatch::caught;
  return choices;
}
constexpr SendChoices r5_1_3() {
  SendChoices choices = r4_9_3();
  choices.closed_fails = true;
  return choices;
}
constexpr SendChoices r5_1_4() {
  SendChoices choices = r5_1_3();
  choices.zero_limit_fails = true;
  choices.client_error_isolates = false;
  choices.reachable_flag = true;
  return choices;
}
constexpr SendChoices r5_2_0() {
  SendChoices choices = r5_1_4();
  choices.detector_flag = true;
  choices.go_away = GoAway::resent;
  choices.own_limit = OwnLimit::retried;
  choices.late_latency = false;
  return choices;
}
constexpr SendChoices r5_3_0() {
  SendChoices choices = r5_2_0();
  choices.retry_busy = true;
  choices.dispatch = Dispatch::deferred;
  choices.double_callback = true;
  return choices;
}
constexpr SendChoices r5_3_1() {
  SendChoices choices = r5_3_0();
  choices.retry_go_away = true;
  return choices;
}
constexpr SendChoices r5_3_2() {
  SendChoices choices = r5_3_1();
  choices.retry_time = RetryTime::positive;
  choices.go_away = GoAway::send_error;
  choices.own_limit = OwnLimit::final;
  return choices;
}
constexpr SendChoices r5_3_3() {
  SendChoices choices = r5_3_2();
  choices.per_request_cap = true;
  return choices;
}
constexpr SendChoices r5_4_0() {
  SendChoices choices = r5_3_3();
  choices.double_callback = false;
  return choices;
}

}  // namespace sidestep::core::send_row
