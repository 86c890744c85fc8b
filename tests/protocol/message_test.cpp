// Reads and writes the parts of a send request: properties, batches, compressed bodies, message
// ids.
#include <gtest/gtest.h>

#include "largest_allocation.h"
#include "recorded.h"
#include "sidestep/protocol/batch.h"
#include "sidestep/protocol/deflate.h"
#include "sidestep/protocol/message_id.h"
#include "sidestep/protocol/properties.h"
#include "sidestep/protocol/requests.h"
#include "tools/test_cluster/request_reader.h"

namespace sidestep::protocol {
namespace {

using namespace test_cluster;
using namespace std::string_literals;

template <class T>
std::string error_of(const Result<T>& result) {
  EXPECT_FALSE(result);
  return result ? "" : std::string(name_of(result.error().kind)) + " " + result.error().part;
}

std::string body_of(const char* servers, const char* id) {
  return test::decoded(test::recorded(servers, id, true).bytes).body;
}

TEST(Properties, ReadsBothEndings) {
  const Properties two{{"KEYS", "k1 k2"}, {"TAGS", "t"}};
  EXPECT_EQ(*write_properties(two), "KEYS\x01k1 k2\x02TAGS\x01t\x02");
  EXPECT_EQ(*read_properties("KEYS\x01k1 k2\x02TAGS\x01t"), two);
  EXPECT_EQ(*read_properties(*write_properties(two)), two);
  EXPECT_EQ(*write_properties({}), "");
  EXPECT_EQ(*read_properties(""), Properties{});
}

TEST(Properties, WritesJavasPropertiesWithTheSameLength) {
  for (const auto& [servers, omitted_separators] :
       {std::pair{"4.9.7", 1U}, std::pair{"5.4.0", 0U}}) {
    const std::string text =
        read_send_request(
            test::decoded(test::recorded(servers, "java/json/send-delay-props-utf8", true).bytes))
            ->properties;
    EXPECT_EQ(write_properties(*read_properties(text))->size(), text.size() + omitted_separators)
        << servers << ": the same properties, in another order";
  }
}

TEST(Properties, RejectsPropertiesThatServersWouldLose) {
  EXPECT_EQ(error_of(write_properties({{"", "v"}})), "illegal properties, name \"\"");
  EXPECT_EQ(error_of(write_properties({{"n", ""}})), "illegal properties.n");
  EXPECT_EQ(error_of(write_properties({{"n", "a\x02TAGS\x01x"}})), "illegal properties.n");
  EXPECT_EQ(error_of(write_properties({{"n", "\x01"}})), "illegal properties.n");
  EXPECT_EQ(write_properties({{"a\x01", "b"}}).error().kind, ErrorKind::illegal);
}

TEST(Properties, ErrorsNameTheIndexOfTheBadEntry) {
  EXPECT_EQ(error_of(read_properties("a\x01"
                                     "b\x02nothing\x02")),
            "illegal properties[1]");
  EXPECT_EQ(error_of(read_properties("\x01v")), "illegal properties[0]");
  EXPECT_EQ(error_of(read_properties("a\x01"
                                     "b\x01"
                                     "c")),
            "illegal properties[0]");
  EXPECT_EQ(error_of(read_properties("a\x01"
                                     "b\x02\x02")),
            "illegal properties[1]");
  EXPECT_EQ(*read_properties("a\x01\x02"
                             "b\x01"
                             "1\x02"
                             "b\x01"
                             "2"),
            (Properties{{"b", "2"}}))
      << "a property without a value is ignored; the last value of a name counts";
}

std::string batch_of(const std::vector<BatchMessage>& messages) {
  std::string batch;
  for (const BatchMessage& message : messages)
    append_to_batch(batch, message.flag, message.body, message.properties);
  return batch;
}

TEST(Batch, ReadsAndWritesTheExactBytesOfJavasBatch) {
  for (const char* servers : {"4.9.7", "5.4.0"}) {
    const std::string body = body_of(servers, "java/json/send-batch");
    const std::vector<BatchMessage> messages = *read_batch(body);
    ASSERT_EQ(messages.size(), 3U);
    EXPECT_EQ(messages[1].body, "batch1");
    EXPECT_EQ(read_properties(messages[2].properties)->at("KEYS"), "b2");
    EXPECT_EQ(batch_of(messages), body);
  }
}

TEST(Batch, ErrorsNameTheMessageWhereTheBytesEnd) {
  const std::string body = batch_of({{.flag = -1,
                                      .body = "one",
                                      .properties = "a\x01"
                                                    "b"},
                                     {.body = ""}});
  EXPECT_EQ(read_batch(body)->at(0).flag, -1);
  const std::size_t first = 22 + 3 + 3;
  for (std::size_t size = 1; size < body.size(); ++size) {
    if (size == first) continue;
    EXPECT_EQ(error_of(read_batch(body.substr(0, size))),
              size < first ? "cut messages[0].size" : "cut messages[1].size")
        << size;
  }
  EXPECT_EQ(*read_batch(""), std::vector<BatchMessage>{});
}

TEST(Batch, RejectsLengthsThatDoNotFit) {
  const std::string good = batch_of({{.body = "one"}});
  const auto changed = [&](std::size_t at, char byte) {
    return std::string(good).replace(at, 1, 1, byte);
  };
  EXPECT_EQ(error_of(read_batch(changed(0, '\xFF'))), "out_of_range messages[0].size");
  EXPECT_EQ(error_of(read_batch(changed(3, 21))), "out_of_range messages[0].size");
  EXPECT_EQ(error_of(read_batch(changed(16, '\x80'))), "out_of_range messages[0].body");
  EXPECT_EQ(error_of(read_batch(changed(19, 4))), "cut messages[0].properties");
  EXPECT_EQ(error_of(read_batch(changed(19, 2))), "cut messages[0].properties");
  EXPECT_EQ(error_of(read_batch(good.substr(0, 3) + '\x1A' + good.substr(4) + 'x')),
            "surplus messages[0].size");
  const std::vector<BatchMessage> longest{{.body = {}, .properties = std::string(32767, 'p')}};
  EXPECT_EQ(*read_batch(batch_of(longest)), longest);
}

TEST(Compression, DecompressesTheOutputOfEveryLevel) {
  std::string body;
  for (int i = 0; i < 20000; ++i) body += std::to_string(i * 7919 % 1000);
  for (int level = 1; level <= 9; ++level) {
    const std::string small = *compress(body, level);
    EXPECT_LT(small.size(), body.size());
    EXPECT_EQ(*decompress(small, kZlibBody, body.size()), body);
  }
  EXPECT_EQ(*decompress(*compress(""), kZlibBody, 0), "");
  EXPECT_EQ(error_of(compress(body, 0)), "out_of_range level");
  EXPECT_EQ(error_of(compress(body, 10)), "out_of_range level");
}

TEST(Compression, WritesTheSameBytesAsJava) {
  const std::string body = body_of("5.4.0", "java/json/send-compressed");
  EXPECT_EQ(*compress(*decompress(body, kZlibBody, 1 << 20)), body);
}

TEST(Compression, DecompressesOnlyIfTheSysFlagSaysSo) {
  EXPECT_EQ(*decompress("plain", 0, 0), "plain");
  EXPECT_EQ(*decompress("plain", sys_flag::kPrepared, 0), "plain");
  EXPECT_EQ(*decompress(*compress("x"), sys_flag::kCompressed, 9), "x")
      << "a compressed body without a type is zlib data";
  EXPECT_EQ(error_of(decompress("x", sys_flag::kCompressed | sys_flag::kLz4, 9)),
            "illegal sys flag");
}

TEST(Compression, RejectsInvalidData) {
  const std::string small = *compress(std::string(1000, 'x'));
  EXPECT_EQ(error_of(decompress("not zlib", kZlibBody, 9)), "illegal body");
  for (std::size_t size = 0; size < small.size(); ++size)
    EXPECT_EQ(error_of(decompress(small.substr(0, size), kZlibBody, 1000)), "cut body") << size;
  EXPECT_EQ(*decompress(small + "x", kZlibBody, 1000), *decompress(small, kZlibBody, 1000))
      << "consumers ignore bytes after the data";
  EXPECT_EQ(error_of(decompress(small, kZlibBody, 999)), "out_of_range body");
}

TEST(Compression, LimitsTheMemoryForABodyThatExpandsEnormously) {
  const std::string bomb = *compress(std::string(64 << 20, '\0'), 9);
  test::LargestAllocation largest;
  EXPECT_EQ(error_of(decompress(bomb, kZlibBody, 100000)), "out_of_range body");
  EXPECT_LT(largest.bytes(), 200000U);
}

TEST(MessageProperties, HaveTheTagTheKeysTheIdAndWait) {
  const std::vector<std::string> keys{"k1", "k2"};
  std::string text = "old";
  const auto all = user_properties({{"colour", "red"}}, "paid", keys, {});
  EXPECT_EQ(write_message_properties(*all, "ID", false, text), std::nullopt);
  EXPECT_EQ(text, "KEYS\1k1 k2\2TAGS\1paid\2colour\1red\2UNIQ_KEY\1ID\2WAIT\1false\2");
}

TEST(MessageProperties, RefuseWhatNoBrokerAcceptsOrNoConsumerGets) {
  const std::string_view members[] = {"WAIT"};
  for (const std::string name : {"WAIT", "REAL_TOPIC", "__RMQ.TRANSIENT.x"})
    EXPECT_EQ(error_of(user_properties({{name, "1"}}, "", {}, members)),
              "illegal properties." + name);
  EXPECT_EQ(error_of(user_properties({{"a", "\xff"}}, "", {}, {})), "not_utf8 properties.a");
  for (const char* tag : {"*", "a||b", " a", "a|"})
    EXPECT_EQ(error_of(user_properties({}, tag, {}, {})), "illegal tags") << tag;
  for (const std::string key : {"", "two words"})
    EXPECT_EQ(error_of(user_properties({}, "", {&key, 1}, {})), "illegal keys") << key;

  std::string text;
  EXPECT_FALSE(write_message_properties({{"a", std::string(32742, 'x')}}, "ID", true, text));
  EXPECT_EQ(text.size(), 32767U);
  EXPECT_TRUE(write_message_properties({{"a", std::string(32743, 'x')}}, "ID", true, text));
}

TEST(MessageId, EqualsJavasIdForTheSameValues) {
  // The values and the id are from a recorded send.
  EXPECT_EQ(*message_id({.address = {192, 0, 2, 2}, .pid = 0x16BE9, .instance = 0x30946E09},
                        1796043704918, 3),
            "C00002026BE930946E09982422560003");
}

TEST(MessageId, CountsTimeFromTheStartOfTheMonth) {
  const ClientOrigin origin{.address = {10, 0, 0, 1}, .pid = 1, .instance = 2};
  EXPECT_EQ(message_id(origin, 0, 0)->substr(20), "000000000000") << "January 1970";
  EXPECT_EQ(message_id(origin, 1796083199999, 65535)->substr(20), "9A7EC7FFFFFF")
      << "the last millisecond of November 2026, with the highest counter";
  EXPECT_EQ(message_id(origin, 1796083200000, 0)->substr(20), "000000000000");
}

TEST(MessageId, AcceptsIpv6AddressesAndRejectsInvalidValues) {
  EXPECT_EQ(message_id({.address = std::vector<std::uint8_t>(16, 0xAB)}, 0, 1)->size(), 56U);
  EXPECT_EQ(error_of(message_id({.address = {1, 2, 3}}, 0, 0)), "out_of_range address");
  EXPECT_EQ(error_of(message_id({.address = {1, 2, 3, 4}}, -1, 0)), "out_of_range now");
}

}  // namespace
}  // namespace sidestep::protocol
