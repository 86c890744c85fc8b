// The executable model: a second implementation of the specification, as simple as possible and not
// fast. Tests compare the core with it. It shares events and outcomes (core/event.h) and the rules
// (core/rule.h) with the core, and no other code.
#pragma once

#include <memory>

#include "core/event.h"
#include "core/rule.h"

namespace sidestep::model {

class Model {
 public:
  Model(const core::Rule& rule, core::Settings settings);
  ~Model();
  Model(Model&&) noexcept;
  Model& operator=(Model&&) noexcept;

  /// Executes one event. The outcome is the same as that of core::Executor.
  core::Outcome step(const core::Event& event);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace sidestep::model
