// The members of a case in JSON, in the order of spec/adapter.md. Private to the JSON form.
#pragma once

#include "spec/format/form_events.h"
#include "spec/format/form_outcomes.h"

namespace sidestep {

template <>
struct Form<core::Event> {
  static core::Event read(const json::value& value, const std::string& path) {
    return conform::event_from_json(value, path);
  }
  static json::value write(const core::Event& event) { return conform::to_json(event); }
};
template <>
struct Form<core::Outcome> {
  static core::Outcome read(const json::value& value, const std::string& path) {
    return conform::outcome_from_json(value, path);
  }
  static json::value write(const core::Outcome& outcome) { return conform::to_json(outcome); }
};

template <>
struct Members<conform::Expectation> {
  template <class V>
  static void list(V& v) {
    v.required("for", &conform::Expectation::rules);
    v.optional("requirements", &conform::Expectation::requirements);
    v.required("outcomes", &conform::Expectation::outcomes);
  }
};
/// `list`: the members in a vector file. `for_adapter`: the members that are sent to an adapter.
template <>
struct Members<conform::Case> {
  template <class V>
  static void list(V& v) {
    v.optional("id", &conform::Case::id);
    v.optional("group", &conform::Case::group);
    v.optional("why", &conform::Case::why);
    v.optional("requirements", &conform::Case::requirements);
    v.optional("issue", &conform::Case::issue);
    for_adapter(v);
    v.optional("expect", &conform::Case::expect);
  }
  template <class V>
  static void for_adapter(V& v) {
    v.always_written("settings", &conform::Case::settings);
    v.required("events", &conform::Case::events);
  }
};

}  // namespace sidestep
