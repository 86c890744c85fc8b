// Reads and writes both forms of a header, and rejects invalid ones.
#include <gtest/gtest.h>

#include "recorded.h"
#include "sidestep/protocol/decoder.h"
#include "sidestep/protocol/frame.h"

namespace sidestep::protocol {
namespace {

using namespace std::string_literals;

Result<std::optional<Command>> decode(char type, const std::string& header,
                                      ResponseFields* fields = nullptr) {
  Decoder decoder;
  const auto size = [](std::size_t value) {
    return std::string{static_cast<char>(value >> 16), static_cast<char>(value >> 8),
                       static_cast<char>(value)};
  };
  decoder.feed("\0"s + size(header.size() + 4) + type + size(header.size()) + header);
  return decoder.next(fields);
}

Command json(const std::string& header) {
  Result<std::optional<Command>> command = decode(0, header);
  EXPECT_TRUE(command) << header << " " << (command ? "" : describe(command.error()));
  return command && *command ? **command : Command{};
}

Error error_of_header(char type, const std::string& header) {
  const Result<std::optional<Command>> command = decode(type, header);
  EXPECT_FALSE(command) << header;
  return command ? Error{} : command.error();
}
Error bad_json(const std::string& header) { return error_of_header(0, header); }

std::string where(const Error& error) {
  return std::string(name_of(error.kind)) + " " + error.part;
}

TEST(JsonHeader, ReadsMissingAndNullFieldsAsDefaults) {
  EXPECT_EQ(json("{}"), Command{});
  EXPECT_EQ(json(R"({"code":null,"extFields":null,"remark":null,"language":null})"), Command{});
}

TEST(JsonHeader, ReadsAllFields) {
  const Command command = json(R"( {"code":310,"language":"GO","version":407,"opaque":-5,"flag":3,)"
                               R"("remark":"r","extFields":{"a":"b"}} )");
  EXPECT_EQ(command, (Command{.code = 310,
                              .language = Language::go,
                              .version = 407,
                              .opaque = -5,
                              .response = true,
                              .oneway = true,
                              .remark = "r",
                              .ext = {{"a", "b"}}}));
}

TEST(JsonHeader, ReadsNumbersAndBooleansInExtensionFieldsAsText) {
  EXPECT_EQ(json(R"({"extFields":{"a":4,"b":-1,"c":true,"d":false,"e":1.50,)"
                 R"("f":18446744073709551616,"g":1e3}})")
                .ext,
            (ExtFields{{"a", "4"},
                       {"b", "-1"},
                       {"c", "true"},
                       {"d", "false"},
                       {"e", "1.50"},
                       {"f", "18446744073709551616"},
                       {"g", "1e3"}}));
}

TEST(JsonHeader, IgnoresNullExtensionFields) {
  EXPECT_EQ(json(R"({"extFields":{"a":null,"b":"1"}})").ext, (ExtFields{{"b", "1"}}));
}

TEST(JsonHeader, ANullCancelsAnEarlierFieldOfAResponse) {
  ResponseFields fields;
  ASSERT_TRUE(
      decode(0, R"({"extFields":{"msgId":"a","queueId":"1","msgId":null,"x":null}})", &fields));
  EXPECT_EQ(fields, ResponseFields::of({{"queueId", "1"}}));
}

// The parser passes such a text on in several chunks.
TEST(JsonHeader, ReadsLongNamesAndValuesWithEscapes) {
  const std::string name(10000, 'n'), value(10000, 'v');
  EXPECT_EQ(json(R"({"extFields":{"\t)" + name + R"(":"\t)" + value + R"("}})").ext,
            (ExtFields{{"\t" + name, "\t" + value}}));
}

TEST(JsonHeader, ReadsAnEmptyRemarkAsNone) {
  EXPECT_EQ(json(R"({"remark":""})").remark, std::nullopt);
}

TEST(JsonHeader, IgnoresUnknownFields) {
  EXPECT_EQ(json(R"({"x":{"code":1,"extFields":{"a":"b"},"y":[{"opaque":2}]},)"
                 R"("serializeTypeCurrentRPC":"JSON","z":[1,[2]],"opaque":7})"),
            (Command{.opaque = 7}));
}

TEST(JsonHeader, ReadsAnUnknownLanguageAsOther) {
  EXPECT_EQ(json(R"({"language":"XYZ"})").language, Language::other);
  EXPECT_EQ(json(R"({"language":"NODE_JS"})").language, Language::node_js);
}

TEST(JsonHeader, ReadsEscapesAndUnicode) {
  EXPECT_EQ(json(R"({"extFields":{"\u0061\u0062":"\u0001\u4e2d\n\ud83d\ude00"}})").ext,
            (ExtFields{{"ab", "\x01\u4e2d\n\U0001F600"}}));
}

TEST(JsonHeader, ErrorsNameTheFieldWithAWrongType) {
  EXPECT_EQ(where(bad_json("null")), "wrong_type header");
  EXPECT_EQ(where(bad_json("[]")), "wrong_type header");
  EXPECT_EQ(where(bad_json("5")), "wrong_type header");
  EXPECT_EQ(where(bad_json(R"({"code":"310"})")), "wrong_type header.code");
  EXPECT_EQ(where(bad_json(R"({"flag":true})")), "wrong_type header.flag");
  EXPECT_EQ(where(bad_json(R"({"version":{}})")), "wrong_type header.version");
  EXPECT_EQ(where(bad_json(R"({"remark":[]})")), "wrong_type header.remark");
  EXPECT_EQ(where(bad_json(R"({"remark":1})")), "wrong_type header.remark");
  EXPECT_EQ(where(bad_json(R"({"extFields":[]})")), "wrong_type header.extFields");
  EXPECT_EQ(where(bad_json(R"({"extFields":"x"})")), "wrong_type header.extFields");
  EXPECT_EQ(where(bad_json(R"({"extFields":{"a":{}}})")), "wrong_type header.extFields.a");
  EXPECT_EQ(where(bad_json(R"({"extFields":{"b":1,"a":[]}})")), "wrong_type header.extFields.a");
}

TEST(JsonHeader, RejectsNumbersBeyond32Bits) {
  EXPECT_EQ(where(bad_json(R"({"code":1e99})")), "out_of_range header.code");
  EXPECT_EQ(where(bad_json(R"({"opaque":2147483648})")), "out_of_range header.opaque");
  EXPECT_EQ(json(R"({"opaque":-2147483648})").opaque, INT32_MIN);
}

TEST(JsonHeader, RejectsInvalidJson) {
  for (const char* header :
       {"{\"code\"", "{} {}", "{}x", "{'code':1}", "{\"a\":\"\xFF\"}", "\xEF\xBB\xBF{}"}) {
    EXPECT_EQ(where(bad_json(header)), "not_json header") << header;
  }
  EXPECT_EQ(where(bad_json(std::string(40, '[') + std::string(40, ']'))), "wrong_type header");
  EXPECT_EQ(where(bad_json("{\"a\":" + std::string(40, '[') + std::string(40, ']') + "}")),
            "not_json header")
      << "nested too deeply";
}

const std::string kBinary =
    "\x01\x36\x01\x01\x97\0\0\0\x07\0\0\0\x02\0\0\0\x02"
    "rr\0\0\0\x08\0\x01"
    "e\0\0\0\x01"
    "3"s;

TEST(BinaryHeader, Report_Rust679_ReadsAndWritesTheExactBytes) {
  const Command command{.form = HeaderForm::binary,
                        .code = 310,
                        .language = Language::cpp,
                        .version = 407,
                        .opaque = 7,
                        .oneway = true,
                        .remark = "rr",
                        .ext = {{"e", "3"}}};
  EXPECT_EQ(**decode(1, kBinary), command);
  EXPECT_EQ(*encode(command), "\0\0\0\x23\x01\0\0\x1F"s + kBinary);
}

TEST(BinaryHeader, ErrorsNameThePartWhereTheBytesEnd) {
  for (std::size_t size = 1; size < kBinary.size(); ++size)
    EXPECT_EQ(error_of_header(1, kBinary.substr(0, size)).kind, ErrorKind::cut) << size;
  EXPECT_EQ(where(error_of_header(1, kBinary.substr(0, 4))), "cut header.version");
  EXPECT_EQ(where(error_of_header(1, kBinary.substr(0, kBinary.size() - 1))),
            "cut header.extFields");
}

TEST(BinaryHeader, ErrorsNameThePartWithABadLength) {
  const auto changed = [](std::size_t at, const std::string& bytes) {
    return kBinary.substr(0, at) + bytes + kBinary.substr(at + bytes.size());
  };
  EXPECT_EQ(where(error_of_header(1, kBinary + "x")), "surplus header");
  EXPECT_EQ(where(error_of_header(1, changed(13, "\xFF\xFF\xFF\xFF"))),
            "out_of_range header.remark");
  EXPECT_EQ(where(error_of_header(1, changed(19, "\xFF\xFF\xFF\xFF"))),
            "out_of_range header.extFields");
  EXPECT_EQ(where(error_of_header(1, changed(23, "\x80"))), "out_of_range header.extFields")
      << "the length of a name is signed";
  EXPECT_EQ(where(error_of_header(1, changed(26, "\0\0\0\2"s))), "cut header.extFields.e");
  EXPECT_EQ(where(error_of_header(1, changed(26, "\xFF"))), "out_of_range header.extFields.e");
  EXPECT_EQ(where(error_of_header(1, changed(30, "\xFF"))), "not_utf8 header.extFields.e");
}

TEST(BinaryHeader, ReadsAnUnknownLanguageAsOther) {
  std::string header = kBinary;
  header[2] = 13;
  EXPECT_EQ((**decode(1, header)).language, Language::node_js);
  header[2] = 99;
  EXPECT_EQ((**decode(1, header)).language, Language::other);
}

TEST(Encode, WritesTheExactBytesOfAJsonHeader) {
  Command command{
      .code = -1, .language = Language::cpp, .version = 407, .opaque = 7, .response = true};
  EXPECT_EQ(encode(command)->substr(8),
            R"({"code":-1,"extFields":{},"flag":1,"language":"CPP","opaque":7,)"
            R"("serializeTypeCurrentRPC":"JSON","version":407})");
  command.remark = "no";
  command.ext = {{"a", ""}, {"b\"", "\"\\/\b\f\n\r\t\x01\x1f\x7f"s}, {"\u4e2d", "\U0001F600"}};
  EXPECT_EQ(encode(command)->substr(8),
            R"({"code":-1,"extFields":{"a":"","b\"":"\"\\/\b\f\n\r\t\u0001\u001f)"
            "\x7f\",\"\u4e2d\":\"\U0001F600\"},\"flag\":1,\"language\":\"CPP\",\"opaque\":7,"
            "\"remark\":\"no\","
            R"("serializeTypeCurrentRPC":"JSON","version":407})");
  EXPECT_EQ(test::decoded(*encode(command)), command);
}

TEST(Encode, DecoderReadsBackBothHeaderForms) {
  for (const HeaderForm form : {HeaderForm::json, HeaderForm::binary}) {
    const Command command{.form = form,
                          .code = 17,
                          .language = Language::rust,
                          .version = 493,
                          .opaque = INT32_MIN,
                          .response = true,
                          .remark = "\"\\\n\u4e2d",
                          .ext = {{"", ""}, {"x\x01", "\x02"}},
                          .body = "b\0d"s};
    EXPECT_EQ(test::decoded(*encode(command)), command);
    EXPECT_EQ(*encode(command), *encode_head(command, command.body.size()) + command.body);
  }
}

TEST(Encode, Report_Rust9106_AppliesTheLimitToTheWholeFrame) {
  Command command{.code = 1};
  const std::size_t head = encode_head(command, command.body.size())->size();
  command.body = std::string(100, 'x');
  EXPECT_TRUE(encode(command, head + 100));
  EXPECT_EQ(where(encode(command, head + 99).error()), "frame_too_long length");
  EXPECT_EQ(where(encode_head(command, command.body.size(), head + 99).error()),
            "frame_too_long length")
      << "the body's size counts even if the command does not hold the body";
}

TEST(Encode, Report_Rust9318_RejectsValuesThatDoNotFitIntoABinaryHeader) {
  Command command{.form = HeaderForm::binary, .code = 200050};
  EXPECT_EQ(where(encode(command).error()), "out_of_range header.code");
  command = {.form = HeaderForm::binary, .version = 32768};
  EXPECT_EQ(where(encode(command).error()), "out_of_range header.version");
  command = {.form = HeaderForm::binary, .ext = {{std::string(32768, 'k'), "v"}}};
  EXPECT_EQ(encode(command).error().kind, ErrorKind::out_of_range);
  command.ext = {{std::string(32767, 'k'), "v"}};
  EXPECT_EQ(test::decoded(*encode(command)), command);
}

TEST(Encode, RejectsInvalidUtf8AndNamesTheField) {
  for (const HeaderForm form : {HeaderForm::json, HeaderForm::binary}) {
    for (const std::string text :
         {"\xFF", "\xC0\x80", "\xED\xA0\x80", "\xE4\xB8", "\xF4\x90\x80\x80"}) {
      EXPECT_EQ(where(encode({.form = form, .ext = {{"i", text}}}).error()),
                "not_utf8 header.extFields.i");
      EXPECT_EQ(where(encode({.form = form, .remark = text}).error()), "not_utf8 header.remark");
    }
  }
}

}  // namespace
}  // namespace sidestep::protocol
