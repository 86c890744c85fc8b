// In `strict`, renamed brokers and shifted times give the same outcomes, with the new names (docs/properties.md).
#include <gtest/gtest.h>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <cctype>
#include <string>
#include <vector>

#include "check/json/words.h"
#include "check/random/generate.h"
#include "proptests/differential.h"

namespace sidestep::proptests {
namespace {

using namespace core;

constexpr std::int64_t kShift = 1'000'000'000;

/// Puts an "n" before each broker's name in a JSON text. The order of the names stays the same.
std::string renamed(const std::string& json) {
  const auto is_name = [](const std::string& word) {
    const bool numbered = word.size() > 1 && word[0] == 'f' && std::isdigit(static_cast<unsigned char>(word[1]));
    return numbered || word == "a10" || word == "a2" || (word.size() == 1 && std::string("abcdeB").find(word) != std::string::npos);
  };
  std::string text, word;
  for (const char c : json + ' ') {
    if (std::isalnum(static_cast<unsigned char>(c)) || c == '_') {
      word += c;
      continue;
    }
    text += (is_name(word) ? "n" : "") + word + c;
    word.clear();
  }
  text.pop_back();
  return text;
}

Event transformed(Event event) {
  if (auto* clock = std::get_if<SetClock>(&event)) clock->now += kShift;
  if (auto* seen = std::get_if<Observe>(&event); seen && seen->broker) seen->sent += kShift;
  return check::event_from_json(boost::json::parse(renamed(boost::json::serialize(check::to_json(event)))), "");
}

/// Describes the first outcome that depends on a broker name or on the absolute time; empty if there is none.
std::string first_dependence(const MakeSubject& make) {
  const Revision& strict = *find_revision("strict");
  const check::GenerateOptions options{&strict, {check::kEventWords.begin(), check::kEventWords.end()}, 50};
  for (std::uint64_t k = 0; k < 400; ++k) {
    const check::Case c = check::generate(options, 11, k);
    const Subject one = make(strict, c.settings);
    const Subject other = make(strict, c.settings);
    other(SetClock{kShift});
    for (const Event& event : c.events) {
      const std::string expected = renamed(boost::json::serialize(check::to_json(one(event))));
      const std::string got = boost::json::serialize(check::to_json(other(transformed(event))));
      if (got != expected) return boost::json::serialize(check::to_json(event)) + "\nexpected: " + expected + "\ngot: " + got;
    }
  }
  return "";
}

TEST(Symmetry, RenamedBrokersAndShiftedTimesGiveTheSameOutcomes) { EXPECT_EQ(first_dependence(core_subject), ""); }

TEST(Symmetry, ARuleThatDependsOnABrokerNameIsFound) {
  const MakeSubject depends_on_name = [](const Revision& revision, const Settings& settings) -> Subject {
    return [subject = core_subject(revision, settings)](Event event) {
      if (auto* select = std::get_if<Select>(&event)) select->refused.emplace_back("a");
      return subject(event);
    };
  };
  EXPECT_NE(first_dependence(depends_on_name), "");
}

TEST(Symmetry, ARuleThatDependsOnAbsoluteTimeIsFound) {
  const MakeSubject depends_on_time = [](const Revision& revision, const Settings& settings) -> Subject {
    return [subject = core_subject(revision, settings), now = std::int64_t{0}](Event event) mutable {
      if (const auto* clock = std::get_if<SetClock>(&event)) now = clock->now;
      if (auto* select = std::get_if<Select>(&event); select && now < kShift) select->tried.clear();
      return subject(event);
    };
  };
  EXPECT_NE(first_dependence(depends_on_time), "");
}

}  // namespace
}  // namespace sidestep::proptests
