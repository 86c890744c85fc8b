// Runs the core and the model side by side. Used by the property tests and the fuzzer.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conform/json/json_form.h"
#include "core/executor.h"
#include "model/model.h"
#include "proptests/story.h"

namespace sidestep::proptests {

/// A new subject for each case.
using MakeSubject = std::function<Subject(const core::Rule&, const core::Settings&)>;

/// The core.
Subject core_subject(const core::Rule& rule, const core::Settings& settings);

class Differential {
 public:
  Differential(const core::Rule& rule, const core::Settings& settings, Subject subject);

  /// Executes an event on both sides and compares outcome and state. nullopt: they agree.
  std::optional<std::string> step(const core::Event& event);

  /// The model's last outcome, and the branches of the rule that led to it.
  const core::Outcome& outcome() const { return outcome_; }
  const std::vector<std::string_view>& branches() const { return branches_; }

 private:
  Subject subject_;
  model::Model model_;
  core::Outcome outcome_;
  std::vector<std::string_view> branches_;
};

/// Runs a whole case and describes the first difference. nullopt: there is none.
std::optional<std::string> first_difference(
    const core::Rule& rule, const conform::Case& c, const MakeSubject& make = core_subject,
    const std::function<void(const core::Event&, const Differential&)>& on_event = {});

/// A small case that still shows a difference.
conform::Case shrink(const core::Rule& rule, const conform::Case& c,
                     const MakeSubject& make = core_subject);

/// Writes the case as a vector file that expects the model's outcomes, for `sidestep replay`.
/// Returns the file's path.
std::string write_vector(const core::Rule& rule, conform::Case c, const std::string& why,
                         const std::filesystem::path& folder);

}  // namespace sidestep::proptests
