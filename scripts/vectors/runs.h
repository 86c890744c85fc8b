// Core and model, which both execute each case before it is written.
#pragma once

#include "core/executor.h"
#include "files.h"
#include "model/model.h"

namespace sidestep::vectors {

inline CaseRunners core_and_model() {
  const auto by_model = [](const core::Rule& rule, const Case& c) {
    model::Model model(rule, c.settings);
    std::vector<core::Outcome> outcomes;
    for (const Event& event : c.events) outcomes.push_back(model.step(event));
    return outcomes;
  };
  return {
      [](const core::Rule& rule, const Case& c) { return core::run(rule, c.settings, c.events); },
      by_model};
}

}  // namespace sidestep::vectors
