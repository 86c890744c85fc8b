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

/// A history whose sends have the options of spec/strict/caller.md. They move deadlines, which the
/// observer of the proved properties does not expect, so it uses the plain driver.
template <class Check>
void run_with_caller_options(Check check) {
  RapidRandom random;
  Producer model{random_settings(random)};
  strict::Driver classes(model.settings);
  for (auto left = random.between(1, 300); left > 0; --left) {
    Event event = random_event(random, model);
    if (auto* begin = std::get_if<events::Begin>(&event)) {
      if (!begin->queue && random.percent(50))
        begin->key = random.of<std::string>({"a", "order-7"});
      begin->follows_route = random.percent(80);
      begin->jitter = begin->retry_until_timeout && random.percent(80);
    }
    if (auto* route = std::get_if<events::SetRoute>(&event); route && random.percent(30))
      route->list = {};
    RC_LOG() << describe(event) << "\n";
    const Action action = classes.step(event).action;
    check(event, action, step(model, event));
  }
}

// [ST-54] [ST-55] [ST-56] [ST-57] These options are outside the proofs.
RC_GTEST_PROP(StrictModel, AgreesWithTheCallerOptions, ()) {
  run_with_caller_options([](const Event&, const Action& action, const Action& expected) {
    RC_ASSERT(describe(action) == describe(expected));
  });
}

// [ST-57] Otherwise one message could be stored in two queues.
RC_GTEST_PROP(StrictModel, key_stays_once_its_message_may_be_stored, ()) {
  struct KeyedSend {
    MessageQueue queue{};
    bool may_be_stored = false;
  };
  std::map<std::int32_t, KeyedSend> sends;  // by slot
  run_with_caller_options([&](const Event& event, const Action& action, const Action&) {
    if (std::holds_alternative<events::NoAction>(action)) return;
    const std::int32_t slot = std::visit(
        [](const auto& one) {
          if constexpr (requires { one.slot; }) return one.slot;
          return 0;
        },
        event);
    if (const auto* begin = std::get_if<events::Begin>(&event); begin && begin->key)
      sends[slot] = {};
    const auto send = sends.find(slot);
    if (send == sends.end()) return;
    if (const auto* report = std::get_if<events::Report>(&event)) {
      using enum core::AttemptOutcome;
      const std::set has_arrived{response, undecodable, closed_fresh, closed_reused, timed_out};
      send->second.may_be_stored |= has_arrived.contains(report->what) || report->code == 1;
    }
    if (const auto* attempt = std::get_if<events::Attempt>(&action)) {
      if (send->second.may_be_stored) RC_ASSERT(attempt->queue == send->second.queue);
      send->second.queue = attempt->queue;
    }
    if (std::holds_alternative<events::Finished>(action)) sends.erase(send);
  });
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
