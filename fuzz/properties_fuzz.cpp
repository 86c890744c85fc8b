// The properties of proptests/properties.h hold for `strict` in every story.
#include "fuzz/harness.h"
#include "proptests/generators/fuzz_input.h"
#include "proptests/narrator.h"
#include "proptests/properties.h"

using namespace sidestep;
using namespace sidestep::fuzz;

namespace {

/// The event as the core gets it. Fault 1: a refused connection says nothing about the broker.
/// Fault 2: a send has one retry too many. Fault 3: a topic that a broker does not have counts
/// against the broker. Fault 4: a status other than OK counts as OK.
core::Event with_fault(core::Event event) {
  if (auto* begin = std::get_if<core::Begin>(&event); begin && planted == 2) ++begin->retries;
  auto* const seen = std::get_if<core::Observe>(&event);
  if (seen && planted == 1 && seen->what == core::ObservationKind::connect_refused)
    seen->what = core::ObservationKind::no_time;
  if (seen && planted == 3 && seen->code == 17) seen->code = 14;
  if (seen && planted == 4 && seen->what == core::ObservationKind::answer) seen->code = 0;
  return event;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const proptests::Story story = proptests::story_of(InputReader(data, size));
  const core::Rule& strict = core::rules().back();
  const core::Settings settings = proptests::settings_of(story, strict);
  core::Executor core(strict, settings);
  proptests::PropertyCheck properties(strict, settings);
  std::vector<std::string> isolated;
  const bool runs_twice = size > 0 && data[0] == 255;  // for the property that compares two runs
  std::vector<core::Event> events;
  proptests::Narrator narrator(story_out);
  narrator.tell(settings);
  const auto step = [&](const core::Event& event) {
    narrator.tell(event);
    core::Outcome outcome =
        planted == 0 ? core.step(event, &isolated) : core.step(with_fault(event), &isolated);
    narrator.tell(outcome);
    properties.step(event, outcome, isolated);
    if (!properties.first_broken().empty()) throw PropertyViolation(properties.first_broken());
    if (runs_twice) events.push_back(event);
    return outcome;
  };
  proptests::play(story, strict, std::ref(step), proptests::fuzzed_limits(story));
  if (!runs_twice) return 0;
  const proptests::Finding finding =
      proptests::properties::names_and_dates_do_not_matter(strict, settings, events);
  if (finding.kind == proptests::Finding::broken) throw PropertyViolation(finding.why);
  return 0;
}
