// The text of a requirement and the code have the same numbers. A number changed in only one of
// them fails here.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <sstream>

#include "core/common/codes.h"
#include "core/common/validate.h"
#include "core/releases/fault_table.h"
#include "core/releases/send.h"
#include "core/releases/validation_rows.h"
#include "core/routes/queue_list.h"
#include "core/routes/route.h"
#include "core/rule.h"
#include "core/strict/fault_table.h"
#include "core/strict/select.h"
#include "core/strict/send.h"

namespace sidestep::core {
namespace {

using Numbers = std::vector<std::int64_t>;

Numbers joined(std::initializer_list<Numbers> parts) {
  Numbers all;
  for (const Numbers& part : parts) all.insert(all.end(), part.begin(), part.end());
  return all;
}

Numbers steps(const auto& latency_table) {
  return joined({{latency_table.latency, latency_table.latency + latency_table.size},
                 {latency_table.isolation, latency_table.isolation + latency_table.size}});
}

/// The broker's error codes for which this holds.
template <class Holds>
Numbers codes(Holds holds) {
  Numbers all;
  for (std::int32_t code = 0; code < 10000; ++code)
    if (holds(code)) all.push_back(code);
  return all;
}

/// Each requirement with the numbers of the code that its text has, in this order.
const std::map<std::string, Numbers> kInCode{
    {"DT-4", {kDetectInterval}},
    {"FT-2", joined({steps(kJavaLongLatencyTable), {kJavaLongLatencyTable.error_latency}})},
    {"FT-3", joined({steps(kJavaShortLatencyTable), {kJavaShortLatencyTable.error_latency}})},
    {"FT-18", {kTimeEnd}},
    {"QL-10", {kWritable}},
    {"QL-14", {kMaxQueues}},
    {"SL-27", {kTimeoutScanDelay}},
    {"SL-30", codes([](std::int32_t code) {
       return java_retries(code, {.retry_busy = false, .retry_go_away = false});
     })},
    {"SL-42", {kPreviousBrokerLatency}},
    {"ST-1", {kMaxCost}},
    {"ST-4", {kPenalty, kMostDeclines}},
    {"ST-7", {much_more_than(1, 0), kBusyMemory}},
    {"ST-8", {kMaxCost, kDefaultTolerance}},
    {"ST-9", {kMaxIsolation, kRefusedIsolation}},
    {"ST-10", {kTimePerSelection}},
    {"ST-17", {kClientNoNameServer, kClientNoRoute}},
    {"ST-18", {kLeastTime}},
    {"ST-20", {kLeastTime}},
    {"ST-23", {kLeastTime}},
    {"ST-26", {kLateTimer}},
    {"ST-28", joined({codes([](std::int32_t code) { return is_transient(code, false); }),
                      codes([](std::int32_t code) {
                        return is_transient(code, false) && !is_transient(code, true);
                      })})},
    {"ST-29", codes(refuses_message)},
    {"ST-30", joined({codes([](std::int32_t code) {
                        return may_mean_stale_route(code) && !mostly_has_other_causes(code);
                      }),
                      {1},  // "step 1"
                      codes(mostly_has_other_causes)})},
    {"ST-31", codes(may_mean_stale_route)},
    {"ST-32", {kFirstBackOff, kLongestBackOff}},
    {"ST-33", {kGoAway, kLeastTime}},
    {"ST-35", {kClientConnectFailed, kClientTimeout, kClientBrokerNotExist}},
    {"ST-36", {kMaxCost}},
    {"VA-4",
     {std::end(kValidationRows)[-1].choices.topic_length, kValidationRows[0].choices.topic_length}},
    {"VA-13", {kTopicIllegal, kMessageIllegal}},
};

/// The numbers of a text, without versions (5.1.4), requirements (ST-18) and reports (#1921).
Numbers numbers_in(const std::string& text) {
  static const std::regex kToken(R"([A-Z]+-\d+|#\d+|\d+(?:\.\d+)+|2\^(\d+)|(-?\d+))");
  Numbers found;
  for (std::sregex_iterator token(text.begin(), text.end(), kToken);
       token != std::sregex_iterator(); ++token) {
    if ((*token)[1].matched) found.push_back(std::int64_t{1} << std::stoi((*token)[1]));
    if ((*token)[2].matched) found.push_back(std::stoll((*token)[2]));
  }
  return found;
}

/// The text of each requirement, from its colon to the end of the line.
std::map<std::string, std::string> requirements() {
  static const std::regex kLine(R"(- \*\*([A-Z]+-\d+)\*\*[^:]*:(.*))");
  std::map<std::string, std::string> texts;
  for (const auto& page : std::filesystem::recursive_directory_iterator(SPEC_PAGES)) {
    std::ifstream in(page.path());
    std::smatch match;
    for (std::string line; std::getline(in, line);)
      if (std::regex_match(line, match, kLine)) texts[match[1]] = match[2];
  }
  return texts;
}

/// The number in the first heading of an edition; 0 without such a heading. New editions stand
/// above old ones.
std::int64_t newest_edition(std::istream& changelog) {
  static const std::regex kEdition(R"(`strict`, edition (\d+))");
  std::smatch match;
  for (std::string line; std::getline(changelog, line);)
    if (std::regex_search(line, match, kEdition)) return std::stoll(match[1]);
  return 0;
}

/// Empty if the text has these numbers one after the other.
std::string mismatch(const std::string& id, const std::string& text, const Numbers& in_code) {
  const Numbers in_text = numbers_in(text);
  if (!std::ranges::search(in_text, in_code).empty()) return "";
  std::ostringstream out;
  out << id << ": the text has";
  for (const std::int64_t number : in_text) out << " " << number;
  out << ", the code has";
  for (const std::int64_t number : in_code) out << " " << number;
  return out.str();
}

TEST(Constants, AreTheNumbersOfTheRequirements) {
  const std::map<std::string, std::string> texts = requirements();
  for (const auto& [id, in_code] : kInCode) {
    ASSERT_TRUE(texts.contains(id)) << id;
    EXPECT_EQ(mismatch(id, texts.at(id), in_code), "");
  }
}

TEST(Constants, AChangedTextOrConstantIsReported) {
  const std::string text = " from 5.1.4 a round starts 2000 ms later (ST-18), see #7812.";
  EXPECT_EQ(mismatch("DT-4", text, {2000}), "");
  EXPECT_EQ(mismatch("DT-4", text, {2001}), "DT-4: the text has 2000, the code has 2001");
  EXPECT_EQ(mismatch("DT-4", " 2500 ms later", {2000}),
            "DT-4: the text has 2500, the code has 2000");
}

TEST(Constants, TheChangelogDescribesTheEditionOfStrict) {
  std::ifstream changelog(std::filesystem::path(SPEC_PAGES).parent_path() / "CHANGELOG.md");
  EXPECT_EQ(newest_edition(changelog), kStrictEdition);
  std::istringstream other("# Changes\n## `strict`, edition 9\n## `strict`, edition 8\n");
  EXPECT_EQ(newest_edition(other), 9);
}

}  // namespace
}  // namespace sidestep::core
