// Scenario files: what is read, and which part an error names.
#include "simulator/scenario.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "core/common/codes.h"
#include "simulator/client.h"
#include "simulator/random_scenario.h"
#include "support/json/parse.h"

namespace sidestep::simulator {
namespace {

std::string error_of(const std::string& text) {
  try {
    read_scenario(text);
  } catch (const InvalidInput& error) {
    return error.what();
  }
  return "no error";
}

std::string error_of_fault(const std::string& fault) {
  return error_of(R"({"about": "", "faults": [{)" + fault + "}]}");
}

TEST(Scenario, ReadsEveryMember) {
  const Scenario read = read_scenario(
      R"({"about": "x", "brokers": 2, "queues": 1, "rate": 10, "busy_after": 300, "producers": 5,
        "load": 70,
    "late": 50, "end": 20000, "faults": [{"kind": "slow", "brokers": ["b"], "from": 5000,
      "to": 6000, "delay": 10, "one_in": 3},
    {"kind": "refused_messages", "every": 100, "code": 13}, {"kind": "queues", "queues": 3}]})");
  Scenario expected{.about = "x",
                    .brokers = 2,
                    .queues = 1,
                    .rate = 10,
                    .busy_after = 300,
                    .producers = 5,
                    .load = 70,
                    .late = 50,
                    .end = 20000};
  expected.faults = {
      {.kind = FaultKind::slow,
       .brokers = {"b"},
       .from = 5000,
       .to = 6000,
       .delay = 10,
       .one_in = 3},
      {.kind = FaultKind::refused_messages, .every = 100, .code = core::kMessageIllegal},
      {.kind = FaultKind::queues, .queues = 3}};
  EXPECT_EQ(read, expected);
}

TEST(Scenario, ReadsTheMembersAboutSendsTopicsAndFlapping) {
  const Scenario read = read_scenario(
      R"({"about": "x", "spread": 50, "busy_cost": 30, "round_trip_us": 40, "mode": "oneway",
        "timeout": 600,
    "retries": 1, "count_from": 7000, "topics": [{}, {"brokers": ["c"], "queues": 2,
      "mode": "oneway"}],
    "faults": [{"kind": "weak", "rate": 7, "period": 900, "lasts": 100}, {"kind": "surge",
      "load": 150}]})");
  Scenario expected{.about = "x",
                    .spread = 50,
                    .busy_cost = 30,
                    .round_trip_us = 40,
                    .mode = core::Mode::oneway,
                    .timeout = 600,
                    .retries = 1,
                    .count_from = 7000};
  expected.topics = {{}, {.brokers = {"c"}, .queues = 2, .mode = core::Mode::oneway}};
  expected.faults = {{.kind = FaultKind::weak, .period = 900, .lasts = 100, .rate = 7},
                     {.kind = FaultKind::surge, .load = 150}};
  EXPECT_EQ(read, expected);
}

TEST(Scenario, RefusesMembersThatDoNotFitTogether) {
  EXPECT_EQ(error_of_fault(R"("kind": "grey", "period": 5)"),
            "faults[0]: needs both period and lasts, or neither");
  EXPECT_EQ(error_of_fault(R"("kind": "grey", "period": 5, "lasts": 5)"),
            "faults[0].lasts: 5 is not from 1 to 4");
  EXPECT_EQ(error_of_fault(R"("kind": "new_master", "period": 5, "lasts": 1)"),
            "faults[0].period: does not belong to a fault of kind new_master");
  EXPECT_EQ(error_of_fault(R"("kind": "refused_messages", "code": 1)"),
            "faults[0]: needs either every or one_in");
  EXPECT_EQ(error_of_fault(R"("kind": "client_pause")"),
            "faults[0]: needs to or period, or no send ever ends");
  EXPECT_EQ(error_of_fault(R"("kind": "surge", "load": 5, "brokers": ["a"])"),
            "faults[0].brokers: does not belong to a fault of kind surge");
  EXPECT_EQ(error_of(R"({"about": "", "threads": 1, "faults": [{"kind": "surge", "load": 5}]})"),
            "faults[0]: a surge changes the load; remove it, or the threads");
  EXPECT_EQ(error_of(R"({"about": "", "threads": 1, "mode": "oneway"})"),
            "mode: threads cannot wait for oneway sends; use load instead of threads");
  EXPECT_EQ(error_of(R"({"about": "", "topics": []})"), "topics: must have from 1 to 100 topics");
  EXPECT_EQ(error_of(R"({"about": "", "topics": [{"brokers": ["d"]}]})"),
            "topics[0].brokers[0]: \"d\" is not a broker: the brokers are a to c");
}

TEST(Scenario, AnErrorNamesTheOffendingPart) {
  EXPECT_EQ(error_of("{}"), "about: is missing");
  EXPECT_EQ(error_of(R"({"about": "", "laod": 3})"), "laod: unknown member");
  EXPECT_EQ(error_of(R"({"about": "", "load": "3"})"),
            "load: must be an integer without fraction or exponent");
  EXPECT_EQ(error_of(R"({"about": "", "load": 0})"), "load: 0 is not from 1 to 1000");
  EXPECT_EQ(error_of(R"({"about": "", "brokers": 101})"), "brokers: 101 is not from 1 to 100");
  EXPECT_EQ(
      error_of_fault(R"("kind": "pause")"),
      "faults[0].kind: \"pause\" is not one of frozen, killed, new_master, grey, loses_responses, "
      "busy, error, slow, weak, read_only, queues, refused_messages, surge, client_pause");
  EXPECT_EQ(error_of_fault(R"("kind": "frozen", "brokers": ["a", "d"])"),
            "faults[0].brokers[1]: \"d\" is not a broker: the brokers are a to c");
  EXPECT_EQ(error_of_fault(R"("kind": "frozen", "from": 5, "to": 5)"),
            "faults[0].to: 5 is not from 6 to 60000");
  EXPECT_EQ(error_of_fault(R"("kind": "slow")"), "faults[0].delay: is missing");
  EXPECT_EQ(error_of_fault(R"("kind": "frozen", "delay": 5)"),
            "faults[0].delay: does not belong to a fault of kind frozen");
}

TEST(Scenario, BuiltInScenariosAreValid) {
  int files = 0;
  for (const auto& entry : std::filesystem::directory_iterator(SCENARIOS)) {
    EXPECT_NO_THROW(load_scenario(entry.path().string())) << entry.path();
    ++files;
  }
  EXPECT_GT(files, 10);
}

TEST(RandomScenario, IsAValidScenarioFile) {
  for (std::uint64_t number = 1; number <= 300; ++number) {
    const Scenario drawn = random_scenario(1, number);
    ASSERT_EQ(read_scenario(write_scenario(drawn)), drawn) << write_scenario(drawn);
  }
}

TEST(RandomScenario, DependsOnSeedAndNumber) {
  EXPECT_EQ(random_scenario(1, 2), random_scenario(1, 2));
  EXPECT_NE(random_scenario(1, 2), random_scenario(1, 3));
  EXPECT_NE(random_scenario(1, 2), random_scenario(2, 2));
}

TEST(RandomScenario, CoversSizesSendsAndFaults) {
  std::string all;
  for (std::uint64_t number = 1; number <= 300; ++number)
    all += write_scenario(random_scenario(1, number));
  for (const char* part :
       {R"("brokers":2,)", R"("brokers":16,)", R"("producers":300,)", R"("threads":8,)",
        R"("mode":"oneway")", R"("topics":[{},{"brokers")", R"("period")", "no fault",
        "slow from the start", "error 13", R"("retries":0)",
        R"("timeout":30000,"hedging_delay":1000,"retry_until_timeout":true)"})
    EXPECT_NE(all.find(part), std::string::npos) << part;
  for (const std::string kind : {"slow", "grey", "loses_responses", "killed", "frozen", "busy",
                                 "error", "weak", "refused_messages", "client_pause", "surge"})
    EXPECT_NE(all.find(R"("kind":")" + kind), std::string::npos) << kind;
}

TEST(ClientConfig, OnlyModernClosesAfterATimeout) {
  for (const char* name : {"modern", "modern-off"})
    EXPECT_TRUE(client_named(name).closes_on_timeout()) << name;
  for (const char* name : {"classic", "strict", "kafka"})
    EXPECT_FALSE(client_named(name).closes_on_timeout()) << name;
}

TEST(ClientConfig, IsNamedAfterItsRule) {
  EXPECT_TRUE(client_named("modern").settings.send_latency_fault_enable);
  EXPECT_FALSE(client_named("modern-off").settings.send_latency_fault_enable);
  EXPECT_THROW(client_named("strict-off"), InvalidInput);
  EXPECT_THROW(client_named("5.5"), InvalidInput);
  EXPECT_THROW(client_named("kafka-off"), InvalidInput);
}

}  // namespace
}  // namespace sidestep::simulator
