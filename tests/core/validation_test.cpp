// Validation, in the order of spec/validation.md.
#include "core/common/validate.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <vector>

#include "core/releases/validation_rows.h"

namespace sidestep::core {
namespace {

constexpr Verdict check(std::string_view topic, const ValidationChoices& choices = {}) {
  return validate({true, topic.data(), topic.size(), true, true, 1, 4194304}, choices);
}
static_assert(check("T").ok && check("a b").kind == FaultKind::topic_characters);

const ValidationChoices& choices_of(std::string_view name) {
  for (const ValidationRow& row : kValidationRows) {
    if (name == row.name) return row.choices;
  }
  ADD_FAILURE() << "no row " << name;
  return kValidationRows[0].choices;
}

void expect_fault(const Verdict& verdict, FaultKind kind, std::int32_t code) {
  EXPECT_FALSE(verdict.ok);
  EXPECT_EQ(verdict.kind, kind);
  EXPECT_EQ(verdict.code, code);
}
void expect_topic_fault(std::string_view topic, FaultKind kind,
                        const ValidationChoices& choices = {}) {
  expect_fault(check(topic, choices), kind, -1);  // [VA-13]
}

TEST(Validation, TheFirstFailedCheckDecides) {  // [VA-1] [VA-13]
  MessageFacts facts{false, nullptr, 0, false, false, 0, 0};
  expect_fault(validate(facts, {}), FaultKind::message_null, kMessageIllegal);
  facts.message = true;
  expect_fault(validate(facts, {}), FaultKind::topic_blank, -1);
  facts.topic = "T";
  facts.topic_size = 1;
  facts.has_topic = true;
  expect_fault(validate(facts, {}), FaultKind::body_null, kMessageIllegal);
  facts.has_body = true;
  expect_fault(validate(facts, {}), FaultKind::body_empty, kMessageIllegal);
  facts.body_size = 1;
  expect_fault(validate(facts, {}), FaultKind::body_too_large, kMessageIllegal);
  facts.max_size = 1;
  EXPECT_TRUE(validate(facts, {}).ok);
}

TEST(Validation, RefusesANullMessage) {  // [VA-2]
  for (const ValidationRow& row : kValidationRows) {
    expect_fault(validate({false, "T", 1, true, true, 1, 10}, row.choices), FaultKind::message_null,
                 kMessageIllegal);
  }
}

TEST(Validation, RefusesABlankTopic) {  // [VA-3]
  for (const char* topic : {"", " ", "\t\n\v\f\r", "\x1c\x1d\x1e\x1f", "\u1680",
                            "\u2000\u2006\u2008\u200a", "\u2028\u2029\u205f\u3000"}) {
    for (const ValidationRow& row : kValidationRows)
      expect_topic_fault(topic, FaultKind::topic_blank, row.choices);
  }
  for (const char* topic :
       {"\u00a0", "\u2007", "\u202f", "\u180e", "\ufeff", "\x08", "\x0e", "\x1b", "\u200b", " a"}) {
    expect_topic_fault(topic, FaultKind::topic_characters);
  }
}

TEST(Validation, ReadsNothingAfterATopicThatEndsWithinACharacter) {  // [VA-4] [VA-5]
  for (const std::string_view character : {"\u00e4", "\u3000", "\U0001f600"}) {
    for (std::size_t size = 1; size < character.size(); ++size) {
      ASSERT_EQ(code_point(character.data(), size).bytes, size);
      const std::vector<char> topic(
          character.begin(),
          character.begin() + size);  // no spare byte, so that a sanitizer sees a read after it
      expect_topic_fault({topic.data(), topic.size()}, FaultKind::topic_characters);
    }
  }
}

TEST(Validation, RefusesALongTopic) {  // [VA-4]
  for (const ValidationRow& row : kValidationRows) {
    const std::size_t longest = std::string_view(row.name) < "4.6.1" ? 255 : 127;
    EXPECT_TRUE(check(std::string(longest, 'x'), row.choices).ok) << row.name;
    expect_topic_fault(std::string(longest + 1, 'x'), FaultKind::topic_too_long, row.choices);
  }
}

TEST(Validation, LengthCountsUtf16Units) {  // [VA-4]
  const auto repeated = [](std::string_view unit, int n) {
    std::string text;
    for (int i = 0; i < n; ++i) text += unit;
    return text;
  };
  for (const std::string_view unit : {"\u00e9", "\u4e3d"}) {
    expect_topic_fault(repeated(unit, 127), FaultKind::topic_characters);
    expect_topic_fault(repeated(unit, 128), FaultKind::topic_too_long);
  }
  expect_topic_fault(repeated("\U0001F600", 63), FaultKind::topic_characters);
  expect_topic_fault(repeated("\U0001F600", 64), FaultKind::topic_too_long);
  // ill-formed UTF-8 gives some units and no error
  const std::string cut = std::string(126, 'x') + "\xe4";
  expect_topic_fault(cut, FaultKind::topic_characters);
}

TEST(Validation, RefusesOtherCharacters) {  // [VA-5]
  for (const ValidationRow& row : kValidationRows) {
    EXPECT_TRUE(check("%|az_AZ-09", row.choices).ok);
    for (char c = 1; c > 0 && c < 127; ++c) {
      const bool legal = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                         (c >= '0' && c <= '9') || c == '%' || c == '|' || c == '_' || c == '-';
      EXPECT_EQ(check(std::string("x") + c, row.choices).ok, legal) << static_cast<int>(c);
    }
    expect_topic_fault("x\n", FaultKind::topic_characters, row.choices);
  }
}

TEST(Validation, ChecksTheLengthFirstFrom493) {  // [VA-6]
  const std::string both(300, '.');
  for (const ValidationRow& row : kValidationRows) {
    const bool length = std::string_view(row.name) >= "4.9.3";
    expect_topic_fault(both, length ? FaultKind::topic_too_long : FaultKind::topic_characters,
                       row.choices);
  }
}

TEST(Validation, RefusesTheTemplateTopic) {  // [VA-7]
  for (const char* name : {"4.0.0", "4.3.1", "4.6.1", "strict"})
    expect_topic_fault("TBW102", FaultKind::topic_conflict, choices_of(name));
  for (const char* name : {"4.3.0", "4.7.1", "4.9.3", "4.9.4", "5.4.0"})
    EXPECT_TRUE(check("TBW102", choices_of(name)).ok) << name;
  expect_topic_fault("AUTO_CREATE_TOPIC_KEY", FaultKind::topic_conflict, choices_of("4.3.0"));
  EXPECT_TRUE(check("AUTO_CREATE_TOPIC_KEY", choices_of("4.3.1")).ok);
  EXPECT_TRUE(check("TBW10", choices_of("4.0.0")).ok);
  EXPECT_TRUE(check("TBW1020", choices_of("4.0.0")).ok);
}

TEST(Validation, RefusesForbiddenTopics) {  // [VA-8] [VA-9] [VA-10] [VA-14]
  for (const ValidationRow& row : kValidationRows) {
    const std::string_view name = row.name;
    const std::size_t count = name < "4.7.1"    ? 0
                              : name < "4.9.4"  ? 1
                              : name < "5.4.0"  ? 6
                              : name < "strict" ? 8
                                                : 9;
    std::size_t i = 0;
    for (const char* topic : kForbiddenTopics) {
      if (i++ < count)
        expect_topic_fault(topic, FaultKind::topic_forbidden, row.choices);
      else
        EXPECT_TRUE(check(topic, row.choices).ok) << name << ' ' << topic;
    }
    EXPECT_TRUE(check("%RETRY%group", row.choices).ok);
  }
}

TEST(Validation, RefusesNullAndEmptyBodies) {  // [VA-11]
  for (const ValidationRow& row : kValidationRows) {
    expect_fault(validate({true, "T", 1, true, false, 0, 10}, row.choices), FaultKind::body_null,
                 kMessageIllegal);
    expect_fault(validate({true, "T", 1, true, true, 0, 10}, row.choices), FaultKind::body_empty,
                 kMessageIllegal);
    EXPECT_TRUE(validate({true, "T", 1, true, true, 1, 10}, row.choices).ok);
  }
}

TEST(Validation, RefusesLargeBodies) {  // [VA-12]
  for (const ValidationRow& row : kValidationRows) {
    EXPECT_TRUE(validate({true, "T", 1, true, true, 4194304, 4194304}, row.choices).ok);
    expect_fault(validate({true, "T", 1, true, true, 4194305, 4194304}, row.choices),
                 FaultKind::body_too_large, kMessageIllegal);
  }
}

// ---- Public reports ----

}  // namespace
}  // namespace sidestep::core
