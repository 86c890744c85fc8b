// <sidestep/strict.h> against its model, as a state machine of RapidCheck and in scenarios.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>
#include <rapidcheck/state.h>

#include "proptests/rapid_random.h"
#include "proptests/strict/comparison.h"
#include "proptests/strict/search.h"

namespace sidestep::proptests {
namespace {

using model::strict::Producer;

struct GiveEvent : rc::state::Command<Producer, CheckedDriver> {
  explicit GiveEvent(const Producer& model) : event(random_event(random, model)) {}

  void apply(Producer& model) const override { step(model, event); }
  void run(const Producer& before, CheckedDriver& classes) const override {
    Producer model = before;
    compare_step(model, classes, event);
    if (RapidRandom choices = random; choices.percent(5))
      call_with_bad_argument(model, classes.driver, choices);
    compare_states(model, classes.driver);
  }
  void show(std::ostream& out) const override { out << describe(event); }

  RapidRandom random;
  Event event;
};

RC_GTEST_PROP(StrictModel, AgreesOnRandomEvents, ()) {
  RapidRandom random;
  const Producer model{random_settings(random)};
  CheckedDriver classes{model.settings};
  RC_LOG() << "the tolerance is " << model.settings.tolerance << " ms\n";
  const auto commands =
      rc::state::gen::commands(model, rc::state::gen::execOneOfWithArgs<GiveEvent>());
  rc::state::runAll(*rc::gen::resize(300, commands), model, classes);
}

RC_GTEST_PROP(StrictModel, AgreesInScenarios, ()) {
  const Scenario scenario = *scenarios();
  Producer model{settings_of(scenario)};
  CheckedDriver classes{model.settings, &RC_LOG()};
  run(scenario, {.events = 1000, .queues = 68},
      [&](const Event& event) { return compare_step(model, classes, event); });
  compare_states(model, classes.driver);
}

}  // namespace
}  // namespace sidestep::proptests
