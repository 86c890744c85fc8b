#include "conform/broken_property.h"

#include <algorithm>

#include "core/executor.h"
#include "proptests/properties.h"

namespace sidestep::conform {

std::optional<BrokenProperty> broken_property(const core::Rule& rule, const spec::Case& sent,
                                              std::span<const core::Outcome> got,
                                              const Difference& first_difference) {
  if (!rule.strict()) return std::nullopt;
  core::Executor executor(rule, sent.settings);
  proptests::PropertyCheck check(rule, sent.settings);
  // The properties hold for any events, so they also judge the port after it has left the rule.
  for (std::size_t i = 0; i < got.size(); ++i) {
    // From then on the core no longer knows which brokers the port has isolated.
    std::vector<std::string> isolated;
    if (i <= first_difference.event) executor.step(sent.events[i], &isolated);
    check.step(sent.events[i], got[i], isolated);
    if (check.first_broken().empty()) continue;
    const auto broken =
        std::ranges::find(check.findings(), proptests::Finding::broken, &proptests::Finding::kind);
    const auto index = static_cast<std::size_t>(broken - check.findings().begin());
    return BrokenProperty{proptests::kProperties[index].number, i, check.first_broken()};
  }
  return std::nullopt;
}

}  // namespace sidestep::conform
