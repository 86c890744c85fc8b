// Checks the properties on the core, in a story or in a case.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "proptests/properties.h"
#include "proptests/story.h"

namespace sidestep::proptests {

/// The core, with the properties checked after each event.
class CheckedCore {
 public:
  CheckedCore(const core::Rule& rule, const core::Settings& settings)
      : core_(rule, settings), check_(rule, settings) {}
  core::Outcome operator()(const core::Event& event);
  const PropertyCheck& check() const { return check_; }

 private:
  core::Executor core_;
  PropertyCheck check_;
  std::vector<std::string> isolated_;
};

/// The name of the property that kProperties lacks, because it compares two runs.
inline constexpr std::string_view kNamesAndDates = "names_and_dates_do_not_matter";

/// What each property says about the core in this story, by the name of the property.
std::map<std::string_view, Finding::Kind> findings_in(const Story& story, const core::Rule& rule,
                                                      bool latency_switch = true);

/// What the property with this name says about the core in this case.
Finding finding_of(std::string_view property, const core::Rule& rule, const spec::Case& c);

/// The case up to the event that breaks the property, without the events that the core ignores. Its
/// `why` says what happened.
spec::Case cut_at_break(std::string_view property, const core::Rule& rule, spec::Case c);

/// The case in words: one line for each event and its outcome, with the time.
std::string in_words(const core::Rule& rule, const spec::Case& c);

}  // namespace sidestep::proptests
