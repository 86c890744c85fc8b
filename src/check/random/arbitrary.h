// Random cases for RapidCheck, so that a port in C++ can compare itself with the rule: see examples/property. They are the cases of
// `sidestep diff`.
#pragma once

#include <rapidcheck.h>

#include <algorithm>
#include <ostream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "../../core/executor.h"
#include "../json/words.h"
#include "../plan.h"
#include "../report/describe.h"
#include "delete_parts.h"
#include "generate.h"

namespace sidestep::check {

/// RapidCheck prints a failing case with it.
inline void showValue(const Case& c, std::ostream& out) {
  out << describe(c.settings) << "\n";
  for (const core::Event& event : c.events) out << "  " << describe(event) << "\n";
}

/// The same case with fewer events, the shortest first. No event is ill-formed.
inline std::vector<Case> shorter(const Case& c, const core::Revision& revision) {
  std::vector<Case> cases;
  for (std::size_t size = c.events.size() / 2; size > 0; size /= 2) {
    for (std::vector<core::Event>& events : without_each_chunk(c.events, size)) {
      if (std::ranges::any_of(core::run(revision, c.settings, events), ill_formed)) continue;
      cases.push_back(c);
      cases.back().events = std::move(events);
    }
  }
  return cases;
}

/// Cases with `length` events for a revision, such as "strict". `events`: the words of those that may occur; empty: all. Throws
/// std::invalid_argument for an unknown revision.
inline rc::Gen<Case> arbitrary_case(std::string_view revision, std::set<std::string, std::less<>> events = {}, std::size_t length = 30) {
  const core::Revision* rules = core::find_revision(revision);
  if (rules == nullptr) throw std::invalid_argument("there is no revision \"" + std::string(revision) + "\"");
  if (events.empty()) events = {kEventWords.begin(), kEventWords.end()};
  const GenerateOptions options{rules, std::move(events), length};
  const auto number = rc::gen::noShrink(rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<std::uint64_t>()));
  return rc::gen::shrink(rc::gen::map(number, [options](std::uint64_t k) { return generate(options, 0, k); }),
                         [rules](const Case& c) { return rc::seq::fromContainer(shorter(c, *rules)); });
}

}  // namespace sidestep::check
