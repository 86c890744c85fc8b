// Text from adapters and files is safe for terminals and XML.
#include "sidestep/support/json/printable.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <pugixml.hpp>

#include "tools/common/harness/junit.h"

namespace sidestep::common {
namespace {

using namespace std::string_view_literals;

TEST(Printable, KeepsValidText) {
  for (const auto text : {""sv, "a\tb\nc"sv, "Zürich \u4e2d \U0001F600"sv, "\uFFFD \uFDD0"sv})
    EXPECT_EQ(printable(text), text);
}

TEST(Printable, InBriefCutsAndKeepsOneLine) {
  EXPECT_EQ(printable_line("a\nb\x1b", 10), "a\\x0ab\\x1b");
  EXPECT_EQ(printable_line("abcdef", 6), "abcdef");
  EXPECT_EQ(printable_line("abcdef", 5), "abcde…");
  EXPECT_EQ(printable_line("a\u4e16", 3), "a…");
  EXPECT_EQ(printable_line("\x01\x01\x01", 10), "\\x01\\x01…");
  EXPECT_EQ(printable_line("\u2028\u2029"), "\\u2028\\u2029");
}

TEST(Printable, EscapesControlCharacters) {
  EXPECT_EQ(printable("\x1b[31m\r\x7f"), "\\x1b[31m\\x0d\\x7f");
  EXPECT_EQ(printable("a\0b"sv), "a\\x00b");
  EXPECT_EQ(printable("\xC2\x9B"), "\\x9b") << "a control character with two bytes";
  EXPECT_EQ(printable("\xEF\xBF\xBE\xEF\xBF\xBF"), "\\ufffe\\uffff");
}

TEST(Printable, EscapesCharactersThatChangeTheDirection) {
  EXPECT_EQ(printable("a\u202Eb"), "a\\u202eb");
  EXPECT_EQ(printable("\u061C\u200E\u200F\u202A\u2066\u2069"),
            "\\u061c\\u200e\\u200f\\u202a\\u2066\\u2069");
  EXPECT_EQ(printable("\u05D0\u2065\u202F"), "\u05D0\u2065\u202F") << "Hebrew letters are fine";
}

TEST(Printable, ReplacesEachByteThatIsNotUtf8) {
  const std::string bad = "\uFFFD";
  EXPECT_EQ(printable("a\xFFz"), "a" + bad + "z");
  EXPECT_EQ(printable("\x80"), bad);
  EXPECT_EQ(printable("\xC0\x80"), bad + bad) << "overlong";
  EXPECT_EQ(printable("\xE0\x80\x80"), bad + bad + bad) << "overlong";
  EXPECT_EQ(printable("\xED\xA0\x80"), bad + bad + bad) << "a surrogate";
  EXPECT_EQ(printable("\xF4\x90\x80\x80"), bad + bad + bad + bad) << "above U+10FFFF";
  EXPECT_EQ(printable("\xE4\xB8"), bad + bad) << "incomplete";
}

TEST(Printable, JUnitIsWellFormedForAnyText) {
  const std::string odd("\x1b[31m\0<&>\xFF\xEF\xBF\xBF\x01", 14);
  const JUnitTest skipped{.suite = odd, .name = odd, .skipped = odd};
  const JUnitTest failed{
      .suite = odd, .name = odd, .failure = odd, .details = odd, .properties = {{"id", odd}}};
  const std::string file = testing::TempDir() + "odd-" + std::to_string(::getpid()) + ".xml";
  write_junit(odd, {skipped, failed}, file);
  pugi::xml_document document;
  ASSERT_TRUE(document.load_file(file.c_str()));
  std::filesystem::remove(file);
  std::ostringstream saved;
  document.save(saved);
  EXPECT_EQ(printable(saved.str()), saved.str());
  EXPECT_NE(saved.str().find("\\x1b[31m\\x00&lt;&amp;"), std::string::npos) << saved.str();
}

}  // namespace
}  // namespace sidestep::common
