// A written trace can be read again. Errors name the line.
#include "conform/trace.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <vector>

#include "core/executor.h"

namespace sidestep::conform {
namespace {

/// A file of its own for each test.
class Trace : public testing::Test {
 protected:
  void TearDown() override { std::filesystem::remove(file); }

  std::string complaint_of(const std::string& text) const {
    std::ofstream(file) << text;
    try {
      TraceReader trace(file);
      while (trace.next()) {
      }
    } catch (const FormError& error) {
      return error.what();
    }
    return "no complaint";
  }

  const std::string file = testing::TempDir() + "sidestep_" +
                           testing::UnitTest::GetInstance()->current_test_info()->name() + ".trace";
};

TEST_F(Trace, SurvivesWritingAndReading) {
  core::Settings settings;
  settings.detector = true;
  const std::vector<core::Event> events = {core::SetClock{1000}, core::SupplyEntropy{{7}, {}},
                                           core::Begin(), core::Inspect{}};
  const std::vector<core::Outcome> outcomes =
      core::run(*core::find_rule("5.5.0"), settings, events);
  TraceWriter writer(file, "5.5.0", settings);
  for (std::size_t i = 0; i < events.size(); ++i) writer.add(events[i], outcomes[i]);
  writer.close();
  EXPECT_TRUE(TraceReader::is_trace(file));
  TraceReader reader(file);
  EXPECT_EQ(reader.rule().name, "5.5.0");
  EXPECT_EQ(reader.settings(), settings);
  for (std::size_t i = 0; i < events.size(); ++i) {
    const auto step = reader.next();
    ASSERT_TRUE(step);
    EXPECT_EQ(step->event, events[i]);
    EXPECT_EQ(step->outcome, outcomes[i]);
  }
  EXPECT_FALSE(reader.next());
  EXPECT_TRUE(reader.is_complete());
}

TEST_F(Trace, WithoutEndMarkIsIncomplete) {
  std::ofstream(file)
      << "{\"trace\":1,\"settings\":{}}\n{\"event\":{\"do\":\"clock\",\"now\":1},\"outcome\":{}}\n";
  TraceReader reader(file);
  while (reader.next()) EXPECT_FALSE(reader.is_complete());
  EXPECT_FALSE(reader.is_complete());
}

TEST_F(Trace, WithoutARuleIsOneOfStrict) {
  std::ofstream(file) << "{\"trace\":1,\"settings\":{}}\n";
  EXPECT_TRUE(TraceReader(file).rule().strict());
}

TEST_F(Trace, ErrorsNameTheLine) {
  const std::string head = "{\"trace\":1,\"settings\":{}}\n";
  const std::pair<std::string, std::string> faults[] = {
      {"", "can't be read, or is empty"},
      {"{\"trace\":2,\"settings\":{}}\n", ":1: trace: version 2"},
      {"{\"trace\":1}\n", ":1"},
      {"{\"trace\":1,\"rule\":\"9.9\",\"settings\":{}}\n", ":1.rule: no such rule"},
      {head + "{\"event\":{\"do\":\"clock\",\"now\":1},\"outcome\":{}",
       ":2: outcome, byte 44: is not JSON"},
      {head + "{\"event\":{\"do\":\"dance\"},\"outcome\":{}}\n",
       ":2.event.do: unknown event \"dance\""},
      {head + "{\"event\":{\"do\":\"clock\",\"now\":5,\"now\":6},\"outcome\":{}}\n",
       ":2: event.now, byte 35: duplicate key"},
      {head + "{\"event\":{\"do\":\"pick\"}}\n", ":2"},
      {head + "{\"event\":{\"do\":\"pick\"},\"outcome\":{},\"more\":1}\n", "more"},
      {head + "{\"end\":1}\n", ":2.end: 1 events announced, but the trace has 0 events"},
      {head + "{\"end\":\"0\"}\n", ":2.end: \"0\""},
      {head + "{\"end\":0,\"more\":1}\n", "more"},
      {head + "{\"end\":0}\n{\"end\":0}\n", ":3: unexpected line after the end"},
  };
  for (const auto& [text, words] : faults)
    EXPECT_NE(complaint_of(text).find(words), std::string::npos) << complaint_of(text);
}

TEST_F(Trace, UnwritableFileIsAnError) {
  EXPECT_THROW(TraceWriter("/no/such/folder/file", "strict", {}), FormError);
}

}  // namespace
}  // namespace sidestep::conform
