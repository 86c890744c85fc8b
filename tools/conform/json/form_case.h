// The members of a case in JSON, in the order of spec/protocol.md. Private to the JSON form.
#pragma once

#include "form_events.h"
#include "form_outcomes.h"

namespace sidestep {

template <>
struct Form<core::Event> {
  static core::Event read(const json::value& value, const std::string& path) { return check::event_from_json(value, path); }
  static json::value write(const core::Event& event) { return check::to_json(event); }
};
template <>
struct Form<core::Outcome> {
  static core::Outcome read(const json::value& value, const std::string& path) { return check::outcome_from_json(value, path); }
  static json::value write(const core::Outcome& outcome) { return check::to_json(outcome); }
};

template <>
struct Members<check::Expectation> {
  template <class V>
  static void list(V& v) {
    v.required("for", &check::Expectation::revisions);
    v.optional("requirements", &check::Expectation::requirements);
    v.required("outcomes", &check::Expectation::outcomes);
  }
};
/// `list`: the members in a vector file. `for_adapter`: the members that are sent to an adapter.
template <>
struct Members<check::Case> {
  template <class V>
  static void list(V& v) {
    v.optional("id", &check::Case::id);
    v.optional("group", &check::Case::group);
    v.optional("why", &check::Case::why);
    v.optional("requirements", &check::Case::requirements);
    v.optional("issue", &check::Case::issue);
    for_adapter(v);
    v.optional("expect", &check::Case::expect);
  }
  template <class V>
  static void for_adapter(V& v) {
    v.always_written("settings", &check::Case::settings);
    v.required("events", &check::Case::events);
  }
};

}  // namespace sidestep
