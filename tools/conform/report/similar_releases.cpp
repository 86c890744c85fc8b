#include "conform/report/similar_releases.h"

#include <map>
#include <tuple>

#include "conform/plan.h"
#include "core/executor.h"
#include "support/text.h"

namespace sidestep::conform {
namespace {

bool gives_same_outcomes(const core::Rule& rule, Case c, const std::vector<core::Outcome>& got,
                         const Hello& hello) {
  c.expect = {Expectation{{std::string(rule.name)}, core::run(rule, c.settings, c.events)}};
  const Plan planned = plan(c, rule.name, hello);
  const auto* planned_case = std::get_if<PlannedCase>(&planned);
  return planned_case != nullptr && planned_case->sent.events == c.events &&
         !planned_case->judge(got);
}

}  // namespace

std::string find_similar_releases(Case sent, std::vector<core::Outcome> got, std::size_t events,
                                  const Hello& hello) {
  sent.events.erase(sent.events.begin() + static_cast<std::ptrdiff_t>(events), sent.events.end());
  got.erase(got.begin() + static_cast<std::ptrdiff_t>(events), got.end());
  // many releases share them
  std::map<std::tuple<const void*, const void*, const void*>, bool> rows;
  std::vector<std::string> ranges;
  std::string_view first, last;
  const auto close = [&] {
    if (!first.empty())
      ranges.push_back(std::string(first) + (first == last ? "" : " to " + std::string(last)));
    first = {};
  };
  for (const core::Rule& rule : core::rules()) {
    if (rule.strict()) continue;
    const auto [row, fresh] = rows.try_emplace({rule.selection, rule.send, rule.validation}, false);
    if (fresh) row->second = gives_same_outcomes(rule, sent, got, hello);
    if (!row->second) {
      close();
      continue;
    }
    if (first.empty()) first = rule.name;
    last = rule.name;
  }
  close();
  return ranges.empty() ? "" : "Java " + support::join(ranges, ", ");
}

}  // namespace sidestep::conform
