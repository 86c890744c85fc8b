#include "proptests/stories.h"

#include <rapidcheck.h>

namespace sidestep::proptests {

rc::Gen<Story> stories() {
  using namespace rc::gen;
  // The size limits only the number of steps.
  const auto choice = resize(rc::kNominalSize, inRange<std::uint8_t>(0, kChoices));
  const auto kind = weightedElement<StoryStep::Kind>(kStepWeights);
  const auto step = construct<StoryStep>(kind, choice, choice, choice);
  return construct<Story>(choice, choice, choice, choice,
                          scale(0.6, container<std::vector<StoryStep>>(step)));
}

rc::Shrinkable<Story> fixed_story(std::size_t k) {
  static const rc::Gen<Story> kStories = stories();
  return kStories(rc::Random(k), static_cast<int>(k % rc::kNominalSize));
}

spec::Case shrunk_case(const rc::Shrinkable<Story>& story, std::string_view property,
                       const core::Rule& rule, bool latency_switch) {
  const auto breaks = [&](const Story& s) {
    return finding_of(property, rule, case_of(s, rule, latency_switch)).kind == Finding::broken;
  };
  return cut_at_break(
      property, rule,
      case_of(rc::shrinkable::findLocalMin(story, breaks).first, rule, latency_switch));
}

}  // namespace sidestep::proptests
