#include "proptests/stories.h"

#include <rapidcheck.h>

#include <ostream>

#include "support/text.h"

namespace sidestep::proptests {

rc::Gen<Story> stories() {
  using namespace rc::gen;
  // The size limits only the number of steps.
  const auto choice = resize(rc::kNominalSize, inRange<std::uint8_t>(0, kChoices));
  const auto kind = weightedElement<StoryStep::Kind>({{24, StoryStep::send},
                                                      {4, StoryStep::pass_time},
                                                      {8, StoryStep::broker_works},
                                                      {8, StoryStep::broker_fails},
                                                      {6, StoryStep::reply_once},
                                                      {4, StoryStep::all_work},
                                                      {3, StoryStep::bad_message},
                                                      {7, StoryStep::configure},
                                                      {3, StoryStep::change_route},
                                                      {1, StoryStep::name_server},
                                                      {1, StoryStep::set_cursor},
                                                      {3, StoryStep::reply_now},
                                                      {2, StoryStep::jump_clock},
                                                      {1, StoryStep::forget_broker}});
  const auto step = construct<StoryStep>(kind, choice, choice, choice);
  return construct<Story>(choice, choice, choice, choice,
                          scale(0.6, container<std::vector<StoryStep>>(step)));
}

void showValue(const Story& story, std::ostream& out) {
  out << "a story of " << support::counted(story.steps.size(), "step");
}

rc::Shrinkable<Story> fixed_story(std::size_t k) {
  static const rc::Gen<Story> kStories = stories();
  return kStories(rc::Random(k), static_cast<int>(k % rc::kNominalSize));
}

conform::Case shrunk_case(const rc::Shrinkable<Story>& story, std::string_view property,
                          const core::Rule& rule, bool latency_switch) {
  const auto breaks = [&](const Story& s) {
    return finding_of(property, rule, case_of(s, rule, latency_switch)).kind ==
           conform::Finding::broken;
  };
  return cut_at_break(
      property, rule,
      case_of(rc::shrinkable::findLocalMin(story, breaks).first, rule, latency_switch));
}

}  // namespace sidestep::proptests
