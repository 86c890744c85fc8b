// Core against model, as a state machine of RapidCheck: on any sequence of events both agree, for
// every rule. In `strict` no event breaks a property either. Unlike stories, these sequences have
// every kind of event, odd routes, and ill-formed events.
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/state.h>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "proptests/differential.h"
#include "proptests/generators/edge_cases.h"
#include "spec/format/describe.h"

namespace sidestep::proptests {
namespace {

/// Takes its choices from RapidCheck.
class RapidRandom final : public support::Random {
 public:
  explicit RapidRandom(const rc::Random& from) : source(from) {}
  std::size_t below(std::size_t n) override { return source.next() % n; }
  rc::Random source;
};

/// The state from which the next event is generated: which sends are open, and what they wait for.
struct Situation {
  Situation(const core::Rule& rule, std::uint64_t seed)
      : random(rc::Random(seed)),
        settings(edge_case_settings(random, rule)),
        events(random, rule, settings) {}
  RapidRandom random;
  core::Settings settings;
  EdgeCaseEvents events;
};
using MachineState = std::unique_ptr<Situation>;

struct BothSides {
  BothSides(const core::Rule& of, const core::Settings& settings)
      : rule(of), checked(of, settings), differential(of, settings, std::ref(checked)) {
    so_far.settings = settings;
  }
  const core::Rule& rule;
  CheckedCore checked;
  Differential differential;
  spec::Case so_far;
};

struct GiveEvent : rc::state::Command<MachineState, BothSides> {
  explicit GiveEvent(core::Event given) : event(std::move(given)) {}
  void apply(MachineState& state) const override { state->events.step(event); }
  void run(const MachineState&, BothSides& sides) const override {
    sides.so_far.events.push_back(event);
    std::string wrong = sides.differential.step(event).value_or("");
    if (wrong.empty() && sides.rule.strict()) wrong = sides.checked.check().first_broken();
    if (!wrong.empty())
      RC_FAIL(wrong + "\nsidestep explain " +
              write_vector(sides.rule, sides.so_far, wrong, std::filesystem::current_path()));
  }
  void show(std::ostream& out) const override { out << spec::describe(event); }
  core::Event event;
};

using AnyCommand = std::shared_ptr<const GiveEvent::CommandType>;

rc::Gen<AnyCommand> next_event(const MachineState& state) {
  return [&state](const rc::Random& random, int) {
    state->random.source = random;
    return rc::shrinkable::just(AnyCommand(std::make_shared<GiveEvent>(state->events.draw())));
  };
}

class CoreAndModel : public testing::TestWithParam<core::Rule> {};

TEST_P(CoreAndModel, Agree) {
  const core::Rule& rule = *core::find_rule(GetParam().name);
  EXPECT_TRUE(rc::check([&] {
    // `strict` is our own rule, so it gets four sequences.
    for (int left = rule.strict() ? 4 : 1; left > 0; --left) {
      const auto seed =
          *rc::gen::noShrink(rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<std::uint64_t>()))
               .as("names and settings");
      const auto start = [&rule, seed] { return std::make_unique<Situation>(rule, seed); };
      BothSides sides(rule, start()->settings);
      rc::state::runAll(*rc::gen::resize(90, rc::state::gen::commands(start, &next_event)), start,
                        sides);
    }
  }));
}

INSTANTIATE_TEST_SUITE_P(Rules, CoreAndModel,
                         testing::ValuesIn(core::rules().begin(), core::rules().end()),
                         [](const auto& test) {
                           std::string name(test.param.name);
                           std::ranges::replace(name, '.', '_');
                           return name;
                         });

TEST(WrittenVector, ExpectsWhatTheCoreDoes) {
  const core::Rule& rule = *core::find_rule("5.2.0");
  support::SeededRandom random(7, 0);
  const spec::Case original = edge_case(random, rule, 50);
  const std::vector<spec::Case> cases =
      spec::load_cases(write_vector(rule, original, "a test", testing::TempDir()));
  ASSERT_EQ(cases.size(), 1U);
  EXPECT_EQ(cases[0].events.size(), original.events.size() + 1);
  EXPECT_EQ(cases[0].expect[0].outcomes, core::run(rule, cases[0].settings, cases[0].events));
}

}  // namespace
}  // namespace sidestep::proptests
