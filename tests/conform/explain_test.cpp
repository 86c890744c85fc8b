// An explanation names the requirement of each probe and the first event at which rules differ.
#include "conform/report/explain.h"

#include <gtest/gtest.h>

#include <string_view>
#include <tuple>

#include "fixtures.h"

namespace sidestep::conform {
namespace {

TEST(Explain, ShowsProbesOutcomesChangesAndTheFirstDifference) {
  spec::Case c;
  c.id = "a-retry";
  c.why = "the last broker is avoided";
  c.events = {
      core::SetRoute{"T", 0, false, proptests::route_of({"a", "b"}, 1), std::nullopt, std::nullopt},
      core::SetCursor{"T", 0, 1}, core::Select{"T", 0, "a", false, {}, {}}};
  const std::string alone = explain(c, {core::find_rule("5.2.0")});
  for (const char* words :
       {"a-retry", "the last broker is avoided", "3. select a queue of topic T, last broker a",
        "index 2, position 0, queue a/0: passed over: the last broker (SE-17)",
        "position 1, queue b/0: taken (SE-17)", "=> queue b/0", "now cursor of topic T: 3"})
    EXPECT_NE(alone.find(words), std::string::npos) << words << "\n" << alone;
  const std::string both =
      explain(c, {core::find_rule("4.0.0"), core::find_rule("5.2.0"), core::find_rule("5.3.0")});
  EXPECT_NE(both.find("4.0.0:"), std::string::npos) << both;
  EXPECT_NE(both.find("5.2.0, 5.3.0:"), std::string::npos) << both;
  EXPECT_NE(both.find("the first difference is at event 3"), std::string::npos) << both;
}

/// Explains a selection after broker a refused a connection. The selection is at 100 ms or, if
/// `late`, at 20 s.
std::string explanation_of(const char* rule, bool late) {
  spec::Case c;
  c.events = {
      core::SetRoute{"T", 0, false, proptests::route_of({"a", "b"}, 1), std::nullopt, std::nullopt},
      core::SetClock{100}};
  core::Observe failed;
  failed.broker = "a";
  failed.what = core::ObservationKind::connect_refused;
  failed.isolation = true;
  failed.reachable = false;
  c.events.emplace_back(failed);
  if (late &&
      std::string_view(rule) == "strict")  // its isolation also lasts for some selections [ST-10]
    c.events.insert(c.events.end(), 2, core::Select{"T", 0, std::nullopt, false, {}, {}});
  if (late) c.events.emplace_back(core::SetClock{20000});
  c.events.emplace_back(core::SetCursor{"T", 0, std::string_view(rule) == "strict" ? 0 : 1});
  c.events.emplace_back(core::Select{"T", 0, std::nullopt, false, {}, {}});
  return explain(c, {core::find_rule(rule)});
}

TEST(Explain, NamesTheRequirementOfEachProbe) {
  const std::tuple<const char*, bool, const char*> expected[] = {
      {"4.9.7", false, "a/0: passed over: isolated (FT-9)"},
      {"4.9.7", false, "b/0: taken: available (SE-8)"},
      {"5.1.4", false, "a/0: passed over: isolated (FT-9)"},
      {"5.1.4", true, "a/0: passed over: its isolation is over, but it was unreachable (FT-10)"},
      {"5.2.0", true, "a/0: taken (SE-17)"},
      {"strict", false, "a/0: isolated (ST-10)"},
      {"strict", false, "b/0: available (ST-10)"},
      {"strict", false, "b/0: taken (ST-14)"},
      {"strict", true, "a/0: taken (ST-14)"},
  };
  for (const auto& [rule, late, words] : expected) {
    const std::string explanation = explanation_of(rule, late);
    EXPECT_NE(explanation.find(words), std::string::npos) << rule << ": " << words << "\n"
                                                          << explanation;
  }
}

}  // namespace
}  // namespace sidestep::conform
