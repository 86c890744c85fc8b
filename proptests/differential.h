// Runs the core and the model side by side. Used by the property tests and the fuzzer.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "core/executor.h"
#include "model/model.h"
#include "proptests/findings.h"
#include "spec/format/json_form.h"

namespace sidestep::proptests {

class Differential {
 public:
  Differential(const core::Rule& rule, const core::Settings& settings, Subject subject);

  /// Executes an event on both sides and compares outcome and state. nullopt: they agree.
  std::optional<std::string> step(const core::Event& event);

 private:
  Subject subject_;
  model::Model model_;
};

/// Runs a whole case and describes the first difference. nullopt: there is none.
std::optional<std::string> first_difference(const core::Rule& rule, const spec::Case& c);

/// Writes the case as a vector file that expects the model's outcomes, for `sidestep explain`.
/// Returns the file's path.
std::string write_vector(const core::Rule& rule, spec::Case c, const std::string& why,
                         const std::filesystem::path& folder);

}  // namespace sidestep::proptests
