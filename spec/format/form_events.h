// The members of events in JSON, in the order of spec/adapter.md. Private to the JSON
// form.
#pragma once

#include "spec/format/json_form.h"
#include "spec/format/words.h"
#include "support/form.h"
#include "support/json/route_members.h"

namespace sidestep {

template <>
struct Members<core::SetClock> {
  template <class V>
  static void list(V& v) {
    v.required("now", &core::SetClock::now);
  }
};
template <>
struct Members<core::SupplyEntropy> {
  template <class V>
  static void list(V& v) {
    v.optional("random_numbers", &core::SupplyEntropy::random_numbers);
    v.optional("shuffle", &core::SupplyEntropy::shuffle);
  }
};
template <>
struct Members<core::SetCursor> {
  template <class V>
  static void list(V& v) {
    v.optional("topic", &core::SetCursor::topic);
    v.optional("slot", &core::SetCursor::slot);
    v.required("value", &core::SetCursor::value);
  }
};
/// `route` and `failure` exclude each other.
template <>
struct Members<core::SetRoute> {
  template <class V>
  static void list(V& v) {
    v.required("topic", &core::SetRoute::topic);
    v.optional("slot", &core::SetRoute::slot);
    v.optional("for_send", &core::SetRoute::for_send);
    v.optional("route", &core::SetRoute::route);
    v.optional("failure", &core::SetRoute::failure);
    v.optional("default_queue_nums", &core::SetRoute::default_queue_nums);
  }
};
template <>
struct Members<core::Validate> {
  template <class V>
  static void list(V& v) {
    v.optional("topic", &core::Validate::topic);
    v.optional("body", &core::Validate::body_size);
    v.optional("message", &core::Validate::message);
    v.optional("max_message_size", &core::Validate::max_message_size);
  }
};
template <>
struct Members<core::Begin> {
  template <class V>
  static void list(V& v) {
    v.optional("slot", &core::Begin::slot);
    v.optional("topic", [](auto& e) -> auto& { return e.message.topic; });
    v.optional("body", [](auto& e) -> auto& { return e.message.body_size; });
    v.optional("message", [](auto& e) -> auto& { return e.message.message; });
    v.optional("max_message_size", [](auto& e) -> auto& { return e.message.max_message_size; });
    v.optional("mode", &core::Begin::mode);
    v.optional("service", &core::Begin::service);
    v.optional("timeout", &core::Begin::timeout);
    v.optional("retries", &core::Begin::retries);
    v.optional("retry_not_ok", &core::Begin::retry_not_ok);
    v.optional("cap", &core::Begin::cap);
    v.optional("queue", &core::Begin::queue);
    v.optional("counter_slot", &core::Begin::counter_slot);
  }
};
template <>
struct Members<core::Select> {
  template <class V>
  static void list(V& v) {
    v.required("topic", &core::Select::topic);
    v.optional("slot", &core::Select::slot);
    v.optional("last", &core::Select::last);
    v.optional("reset", &core::Select::reset);
    v.optional("tried", &core::Select::tried);
    v.optional("refused", &core::Select::refused);
  }
};
/// `outside_send`: an observation that names its broker. `of_send`: an observation of an open
/// attempt.
template <>
struct Members<core::Observe> {
  template <class V>
  static void outside_send(V& v) {
    v.optional("broker", &core::Observe::broker);
    v.required("sent", &core::Observe::sent);
    v.required("what", &core::Observe::what);
    v.optional("code", &core::Observe::code);
    v.optional("explicit_queue", &core::Observe::explicit_queue);
    v.optional("isolation", &core::Observe::isolation);
    v.optional("reachable", &core::Observe::reachable);
  }
  template <class V>
  static void of_send(V& v) {
    v.optional("slot", &core::Observe::slot);
    v.required("what", &core::Observe::what);
    v.optional("code", &core::Observe::code);
    v.optional("attempt", &core::Observe::attempt);
  }
};
template <>
struct Members<core::Timer> {
  template <class V>
  static void list(V& v) {
    v.optional("slot", &core::Timer::slot);
  }
};
template <>
struct Members<core::Detect> {
  template <class V>
  static void list(V& v) {
    v.optional("resolved", &core::Detect::resolved);
    v.optional("alive", &core::Detect::alive);
  }
};
template <>
struct Members<core::TurnSwitch> {
  template <class V>
  static void list(V& v) {
    v.required("on", &core::TurnSwitch::on);
  }
};
template <>
struct Members<core::Remove> {
  template <class V>
  static void list(V& v) {
    v.required("broker", &core::Remove::broker);
  }
};
template <>
struct Members<core::Pick> {
  template <class V>
  static void list(V&) {}
};
template <>
struct Members<core::Inspect> {
  template <class V>
  static void list(V&) {}
};

}  // namespace sidestep
