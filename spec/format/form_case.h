// The members of a case in JSON, in the order of spec/adapter.md. Private to the JSON form.
#pragma once

#include "spec/format/form_events.h"
#include "spec/format/form_outcomes.h"

namespace sidestep {

template <>
struct Form<core::Event> {
  static core::Event read(const json::value& value, const std::string& path) {
    return spec::event_from_json(value, path);
  }
  static json::value write(const core::Event& event) { return spec::to_json(event); }
};
template <>
struct Form<core::Outcome> {
  static core::Outcome read(const json::value& value, const std::string& path) {
    return spec::outcome_from_json(value, path);
  }
  static json::value write(const core::Outcome& outcome) { return spec::to_json(outcome); }
};

template <>
struct Members<spec::Expectation> {
  template <class V>
  static void list(V& v) {
    v.required("for", &spec::Expectation::rules);
    v.optional("requirements", &spec::Expectation::requirements);
    v.required("outcomes", &spec::Expectation::outcomes);
  }
};
/// `list`: the members in a vector file. `for_adapter`: the members that are sent to an adapter.
template <>
struct Members<spec::Case> {
  template <class V>
  static void list(V& v) {
    v.optional("id", &spec::Case::id);
    v.optional("group", &spec::Case::group);
    v.optional("why", &spec::Case::why);
    v.optional("requirements", &spec::Case::requirements);
    v.optional("issue", &spec::Case::issue);
    for_adapter(v);
    v.optional("expect", &spec::Case::expect);
  }
  template <class V>
  static void for_adapter(V& v) {
    v.always_written("settings", &spec::Case::settings);
    v.required("events", &spec::Case::events);
  }
};

}  // namespace sidestep
