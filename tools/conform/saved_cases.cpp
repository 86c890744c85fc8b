#include "conform/saved_cases.h"

#include <algorithm>
#include <filesystem>

#include "conform/json/vectors.h"
#include "conform/plan.h"
#include "core/executor.h"

namespace sidestep::conform {

std::string save_case(const Case& c, const std::string& folder) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  std::string file = (std::filesystem::path(folder) / ("diff-" + c.id + ".json")).string();
  save_cases(file, {c});
  return file;
}

std::vector<Case> load_saved(const std::vector<std::string>& paths) {
  std::vector<Case> cases = load_vectors(paths);
  for (Case& c : cases) {
    for (const core::Rule& rule : core::rules()) {
      if (expectation_of(c, rule.name) != nullptr) continue;
      std::vector<core::Outcome> outcomes = core::run(rule, c.settings, c.events);
      // An event that suits one rule may be impossible in another, where a send has ended earlier.
      if (std::ranges::none_of(outcomes, ill_formed))
        c.expect.push_back({{std::string(rule.name)}, std::move(outcomes)});
    }
  }
  return cases;
}

}  // namespace sidestep::conform
