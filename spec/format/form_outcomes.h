// The members of outcomes in JSON, in the order of spec/adapter.md. Private to the JSON form.
#pragma once

#include <array>

#include "spec/format/json_form.h"
#include "spec/format/words.h"
#include "support/form.h"

namespace sidestep {

/// A value that is always `true`, as in {"none":true}.
struct True {
  bool operator==(const True&) const = default;
};
template <>
struct Form<True> {
  static True read(const json::value& value, const std::string& path) {
    if (!value.is_bool() || !value.get_bool()) reject(path, "must be true");
    return {};
  }
  static json::value write(True) { return true; }
};

template <>
struct Members<core::Published> {
  template <class V>
  static void list(V& v) {
    v.required("queues", &core::Published::queues);
    v.required("order", &core::Published::order);
    v.required("changed", &core::Published::changed);
  }
};
template <>
struct Members<core::Chosen> {
  template <class V>
  static void list(V& v) {
    v.required("queue", &core::Chosen::queue);
  }
};
template <>
struct Members<core::Picked> {
  template <class V>
  static void list(V& v) {
    v.required("broker", &core::Picked::broker);
  }
};
template <>
struct Members<core::Detected> {
  template <class V>
  static void list(V& v) {
    v.required("probed", &core::Detected::probed);
    v.required("removed", &core::Detected::removed);
  }
};
template <>
struct Members<core::RouteQuery> {
  template <class V>
  static void list(V& v) {
    v.required("topic", &core::RouteQuery::topic);
    v.required("template", &core::RouteQuery::from_template);
    v.optional("limit", &core::RouteQuery::limit);
  }
};
/// The members beside the flag "wait".
template <>
struct Members<core::Waiting> {
  template <class V>
  static void list(V& v) {
    v.optional("limit", &core::Waiting::limit);
    v.optional("refresh", &core::Waiting::refresh);
  }
};
template <>
struct Members<core::Attempt> {
  template <class V>
  static void list(V& v) {
    v.required("queue", &core::Attempt::queue);
    v.required("limit", &core::Attempt::limit);
    v.required("attempt", &core::Attempt::attempt);
    v.optional("refresh", &core::Attempt::refresh);
  }
};
template <>
struct Members<core::Fault> {
  template <class V>
  static void list(V& v) {
    v.required("fault", &core::Fault::kind);
    v.optional("part", &core::Fault::part);
    v.optional("code", &core::Fault::code);
  }
};
template <>
struct Members<core::Finished> {
  template <class V>
  static void list(V& v) {
    v.required("ending", &core::Finished::ending);
    v.required("code", &core::Finished::code);
    v.required("attempts", &core::Finished::attempts);
    v.required("callbacks", &core::Finished::callbacks);
    v.required("brokers", &core::Finished::brokers);
    v.optional("fault", &core::Finished::fault);
    v.optional("route_query", &core::Finished::route_query);
    v.optional("refresh", &core::Finished::refresh);
  }
};
template <>
struct Members<core::ItemState> {
  template <class V>
  static void list(V& v) {
    v.nullable("until", &core::ItemState::until);
    v.required("latency", &core::ItemState::latency);
    v.required("next_check", &core::ItemState::next_check);
    v.required("reachable", &core::ItemState::reachable);
    v.required("available", &core::ItemState::available);
  }
};
/// All members are optional, because an adapter need not expose them.
template <>
struct Members<core::TopicState> {
  template <class V>
  static void list(V& v) {
    v.always_written("queues", &core::TopicState::queues);
    v.always_written("cursors", &core::TopicState::cursors);
  }
};
template <>
struct Members<core::Snapshot> {
  template <class V>
  static void list(V& v) {
    v.always_written("topics", &core::Snapshot::topics);
    v.always_written("items", &core::Snapshot::items);
    v.optional("pick", &core::Snapshot::pick_cursor);
  }
};

}  // namespace sidestep

namespace sidestep::spec {

/// The name that encloses the members of an outcome, as in {"send":{…}}. Empty: there is none.
template <class T>
inline constexpr std::string_view kWrapperName = "";
template <>
inline constexpr std::string_view kWrapperName<core::RouteQuery> = "route_query";
template <>
inline constexpr std::string_view kWrapperName<core::Attempt> = "send";
template <>
inline constexpr std::string_view kWrapperName<core::Finished> = "finish";
/// The name of an outcome that has a flag, as in {"none":true}. Empty: it has none.
template <class T>
inline constexpr std::string_view kFlagName = "";
template <>
inline constexpr std::string_view kFlagName<core::None> = "none";
template <>
inline constexpr std::string_view kFlagName<core::Waiting> = "wait";
/// The members that distinguish an outcome from the others. Empty names are unused.
using TagMembers = std::array<std::string_view, 3>;
template <class T>
inline constexpr TagMembers kTagMembers = {kWrapperName<T>, kFlagName<T>};
template <>
inline constexpr TagMembers kTagMembers<core::Published> = {"queues"};
template <>
inline constexpr TagMembers kTagMembers<core::Chosen> = {"queue"};
template <>
inline constexpr TagMembers kTagMembers<core::Picked> = {"broker"};
template <>
inline constexpr TagMembers kTagMembers<core::Detected> = {"probed"};
template <>
inline constexpr TagMembers kTagMembers<core::Snapshot> = {"topics", "items", "pick"};
template <>
inline constexpr TagMembers kTagMembers<core::Fault> = {"fault"};

}  // namespace sidestep::spec
