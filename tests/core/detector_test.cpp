// spec/releases/detector.md
#include "core_driver.h"

namespace sidestep::core {

namespace {

using test::CoreDriver;

Detected run_round(CoreDriver& run, std::vector<std::string> resolved,
                   std::vector<std::string> alive = {}) {
  return std::get<Detected>(run.step(Detect{std::move(resolved), std::move(alive)}));
}

Settings switched_on() {
  Settings settings;
  settings.detector = true;
  return settings;
}

TEST(Detector, OnlyRulesWithADetectorProbe) {  // [DT-1]
  for (const auto& [rule, probes] : {std::pair("5.1.3", 0U), std::pair("5.1.4", 1U),
                                     std::pair("5.5.0", 1U), std::pair("strict", 0U)}) {
    CoreDriver run(rule, switched_on());
    run.at(1000).update("a", 990, true, false);
    EXPECT_EQ(run_round(run, {"a"}).probed.size(), probes) << rule;
  }
  CoreDriver off("5.5.0");
  off.at(1000).update("a", 990, true, false);
  EXPECT_EQ(run_round(off, {"a"}), Detected{});
}

TEST(Detector, JavaChecksABrokerAgainAfterTwoSeconds) {  // [DT-2] [DT-4]
  CoreDriver run("5.2.0", switched_on());
  run.at(1000).update("a", 990, true, false);
  EXPECT_EQ(run_round(run, {"a"}).probed.size(), 1U);
  run.at(2999);
  EXPECT_EQ(run_round(run, {"a"}, {"a"}).probed.size(), 0U);
  EXPECT_FALSE(run.item("a").reachable);
  run.at(3000);
  EXPECT_EQ(run_round(run, {"a"}, {"a"}).probed.size(), 1U);
  EXPECT_TRUE(run.item("a").reachable);
}

TEST(Detector, JavaRemovesItemsOfBrokersWithoutAnAddress) {  // [DT-3]
  CoreDriver run("5.2.0", switched_on());
  run.at(1000).update("a", 990, true, false);
  EXPECT_EQ(run_round(run, {}), (Detected{{}, {"a"}}));
  EXPECT_TRUE(run.state().items.empty());
}

// apache/rocketmq#11146: a failed probe should mark the broker as unreachable.
TEST(Detector, Report_11146_AFailedProbeChangesNothing) {  // [DT-4]
  CoreDriver java("5.5.0", switched_on());
  java.at(1000).update("a", 990, true, true);
  run_round(java, {"a"}, {});
  EXPECT_TRUE(java.item("a").reachable);
}

}  // namespace

}  // namespace sidestep::core
