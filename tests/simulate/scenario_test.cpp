// Scenario files: what is read, and which part an error names.
#include "simulate/scenario.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "check/json/json_form.h"
#include "core/rule/codes.h"
#include "simulate/client.h"

namespace sidestep::simulate {
namespace {

std::string error_of(const std::string& text) {
  try {
    read_scenario(text);
  } catch (const check::FormError& error) {
    return error.what();
  }
  return "no error";
}

std::string error_of_trouble(const std::string& trouble) { return error_of(R"({"about": "", "troubles": [{)" + trouble + "}]}"); }

TEST(Scenario, ReadsEveryMember) {
  const Scenario read =
      read_scenario(R"({"about": "x", "brokers": 2, "queues": 1, "rate": 10, "busy_after": 300, "producers": 5, "load": 70,
    "late": 50, "end": 20000, "troubles": [{"kind": "slow", "brokers": ["b"], "from": 5000, "to": 6000, "delay": 10, "one_in": 3},
    {"kind": "refused_messages", "every": 100, "code": 13}, {"kind": "queues", "queues": 3}]})");
  Scenario expected{
      .about = "x", .brokers = 2, .queues = 1, .rate = 10, .busy_after = 300, .producers = 5, .load = 70, .late = 50, .end = 20000};
  expected.troubles = {{.kind = TroubleKind::slow, .brokers = {"b"}, .from = 5000, .to = 6000, .delay = 10, .one_in = 3},
                       {.kind = TroubleKind::refused_messages, .every = 100, .code = core::kMessageIllegal},
                       {.kind = TroubleKind::queues, .queues = 3}};
  EXPECT_EQ(read, expected);
}

TEST(Scenario, AnErrorNamesTheOffendingPart) {
  EXPECT_EQ(error_of("{}"), "about: is missing");
  EXPECT_EQ(error_of(R"({"about": "", "laod": 3})"), "laod: unknown member");
  EXPECT_EQ(error_of(R"({"about": "", "load": "3"})"), "load: must be an integer without fraction or exponent");
  EXPECT_EQ(error_of(R"({"about": "", "load": 0})"), "load: 0 is not from 1 to 1000");
  EXPECT_EQ(error_of(R"({"about": "", "brokers": 101})"), "brokers: 101 is not from 1 to 100");
  EXPECT_EQ(error_of_trouble(R"("kind": "sleep")"), "troubles[0].kind: unknown word \"sleep\"");
  EXPECT_EQ(error_of_trouble(R"("kind": "pause", "brokers": ["a", "d"])"), "troubles[0].brokers[1]: \"d\" is no broker: they are a to c");
  EXPECT_EQ(error_of_trouble(R"("kind": "pause", "from": 5, "to": 5)"), "troubles[0].to: 5 is not from 6 to 60000");
  EXPECT_EQ(error_of_trouble(R"("kind": "slow")"), "troubles[0].delay: is missing");
  EXPECT_EQ(error_of_trouble(R"("kind": "pause", "delay": 5)"), "troubles[0].delay: does not belong to a trouble of kind pause");
}

TEST(Scenario, BuiltInScenariosAreValid) {
  int files = 0;
  for (const auto& entry : std::filesystem::directory_iterator(SCENARIOS)) {
    EXPECT_NO_THROW(load_scenario(entry.path().string())) << entry.path();
    ++files;
  }
  EXPECT_GT(files, 10);
}

TEST(ClientConfig, IsNamedAfterItsRevision) {
  EXPECT_TRUE(client_named("5.5.0").settings.latency_switch);
  EXPECT_FALSE(client_named("5.5.0-off").settings.latency_switch);
  EXPECT_EQ(client_named("strict-off").settings.ladder, core::Ladder{});
  EXPECT_THROW(client_named("5.5"), check::FormError);
}

}  // namespace
}  // namespace sidestep::simulate
