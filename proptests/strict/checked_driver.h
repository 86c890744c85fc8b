// The driver, with the properties checked after each event.
#pragma once

#include <utility>

#include "proptests/strict/describe.h"
#include "proptests/strict/properties.h"

namespace sidestep::proptests {

struct CheckedDriver {
  Settings settings;
  /// If set, it gets each event before that runs, so the log of a crash ends with its cause.
  std::ostream* log = nullptr;
  strict::Driver driver{settings};
  PropertyCheck check{settings};
  bool has_started = false;

  Outcome step(const Event& event) {
    if (log != nullptr && !std::exchange(has_started, true))
      *log << "the tolerance is " << settings.tolerance << " ms\n";
    if (log != nullptr) *log << describe(event) << std::endl;
    driver.explains = log != nullptr;
    Outcome outcome = driver.step(event);
    if (log != nullptr && std::holds_alternative<Attempt>(outcome.action))
      *log << outcome.isolations;
    if (log != nullptr && outcome.action != Action{})
      *log << "    " << describe(outcome.action) << std::endl;
    check.step(event, outcome);
    return outcome;
  }
};

}  // namespace sidestep::proptests
