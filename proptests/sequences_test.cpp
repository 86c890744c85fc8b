// Core against model, as a state machine of RapidCheck: on any sequence of events both agree, for every revision. In `strict` no event
// breaks a property either. Unlike stories, these sequences have every kind of event, odd routes, and ill-formed events.
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/state.h>

#include <algorithm>
#include <iostream>
#include <memory>
#include <string>
#include <vector>

#include "conform/report/describe.h"
#include "proptests/coverage.h"
#include "proptests/differential.h"
#include "proptests/edge_cases.h"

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
  Situation(const core::Revision& revision, std::uint64_t seed)
      : random(rc::Random(seed)), settings(edge_case_settings(random, revision)), events(random, revision, settings) {}
  RapidRandom random;
  core::Settings settings;
  EdgeCaseEvents events;
};
using MachineState = std::unique_ptr<Situation>;

struct BothSides {
  BothSides(const core::Revision& of, const core::Settings& settings)
      : revision(of), checked(of, settings), differential(of, settings, std::ref(checked)) {
    so_far.settings = settings;
  }
  const core::Revision& revision;
  CheckedCore checked;
  Differential differential;
  conform::Case so_far;
};

struct GiveEvent : rc::state::Command<MachineState, BothSides> {
  explicit GiveEvent(core::Event given) : event(std::move(given)) {}
  void apply(MachineState& state) const override { state->events.step(event); }
  void run(const MachineState&, BothSides& sides) const override {
    sides.so_far.events.push_back(event);
    std::string wrong = sides.differential.step(event).value_or("");
    if (wrong.empty() && sides.revision.strict()) wrong = sides.checked.check().first_broken();
    if (!wrong.empty())
      RC_FAIL(wrong + "\nsidestep replay " + write_vector(sides.revision, sides.so_far, wrong, std::filesystem::current_path()));
  }
  void show(std::ostream& out) const override { out << conform::describe(event); }
  core::Event event;
};

using AnyCommand = std::shared_ptr<const GiveEvent::CommandType>;

rc::Gen<AnyCommand> next_event(const MachineState& state) {
  return [&state](const rc::Random& random, int) {
    state->random.source = random;
    return rc::shrinkable::just(AnyCommand(std::make_shared<GiveEvent>(state->events.draw())));
  };
}

/// `strict` is our own revision, so it comes four times.
std::vector<const core::Revision*> tested_revisions() {
  std::vector<const core::Revision*> all(3, core::find_revision("strict"));
  for (const core::Revision& revision : core::revisions()) all.push_back(&revision);
  return all;
}

class CoreAndModel : public testing::TestWithParam<core::Revision> {};

TEST_P(CoreAndModel, Agree) {
  const core::Revision& revision = *core::find_revision(GetParam().name);
  EXPECT_TRUE(rc::check([&] {
    for (auto left = std::ranges::count(tested_revisions(), &revision); left > 0; --left) {
      const auto seed = *rc::gen::noShrink(rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<std::uint64_t>())).as("names and settings");
      const auto start = [&revision, seed] { return std::make_unique<Situation>(revision, seed); };
      BothSides sides(revision, start()->settings);
      rc::state::runAll(*rc::gen::resize(90, rc::state::gen::commands(start, &next_event)), start, sides);
    }
  }));
}

INSTANTIATE_TEST_SUITE_P(Revisions, CoreAndModel, testing::ValuesIn(core::revisions().begin(), core::revisions().end()),
                         [](const auto& test) {
                           std::string name(test.param.name);
                           std::ranges::replace(name, '.', '_');
                           return name;
                         });

// The seed is fixed, so that bad luck can't fail this test.
TEST(Sequences, ReachEveryBranch) {
  Coverage coverage;
  for (std::uint64_t k = 0; k < 2000 && (k % 50 != 0 || !coverage.missing().empty()); ++k) {
    std::uint64_t seed = 0;
    for (const core::Revision* revision : tested_revisions()) {
      support::SeededRandom random(++seed, k);
      const conform::Case c = edge_case(random, *revision, 15 + k % 60);
      const auto count = [&](const core::Event& event, const Differential& both) { coverage.count(*revision, c.settings, event, both); };
      ASSERT_EQ(first_difference(*revision, c, core_subject, count), std::nullopt) << revision->name;
    }
  }
  coverage.print(std::cout);
  EXPECT_TRUE(coverage.missing().empty()) << "the generated sequences miss the branches listed above";
}

}  // namespace
}  // namespace sidestep::proptests
