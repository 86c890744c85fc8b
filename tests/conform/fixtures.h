// Small cases, and an adapter with faults.
#pragma once

#include <string>
#include <vector>

#include "conform/adapter/adapter.h"
#include "proptests/generators/generate.h"

namespace sidestep::conform {

/// A case of clock events.
inline spec::Case clock_case(const std::string& id, const std::vector<std::int64_t>& moments) {
  spec::Case c;
  c.id = id;
  c.group = "fault_table";
  for (const std::int64_t now : moments) c.events.emplace_back(core::SetClock{now});
  c.expect = {
      spec::Expectation{{"5.2.0"}, std::vector<core::Outcome>(moments.size(), core::Done{})}};
  return c;
}

/// Three good cases, and the case "trigger", in which misbehave.py fails.
inline std::vector<spec::Case> cases_with_trigger() {
  return {clock_case("one", {1}), clock_case("two", {1, 2}), clock_case("trigger", {1, 666, 2}),
          clock_case("four", {3})};
}

/// Runs adapters/misbehave.py with the fault `way` and a line limit of 1 MiB.
AdapterOptions misbehaving(const std::string& way);

inline Hello hello_of(std::initializer_list<const char*> exposes) {
  Hello hello;
  hello.rule = "5.2.0";
  for (const auto word : {"clock", "entropy", "cursor", "switch", "route", "validate", "begin",
                          "select", "observe", "timer", "detect", "remove", "pick", "state"})
    hello.events.insert(word);
  for (const char* word : exposes) hello.exposes.insert(word);
  return hello;
}

}  // namespace sidestep::conform
