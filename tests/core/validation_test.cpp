// <sidestep/validation.h>, in the order of spec/validation.md.
#include "sidestep/validation.h"

#include <gtest/gtest.h>

#include <cctype>

namespace sidestep {
namespace {

std::string verdict_on(std::string_view topic, std::int64_t body_size = 1) {
  const std::optional<MessageError> error = validate_message(topic, body_size);
  return error ? std::string(error->part) + " " + error->problem : "valid";
}

// [VA-1] [VA-3]
TEST(Validation, ChecksTheTopicBeforeTheBody) {
  EXPECT_EQ(verdict_on("", 0), "topic must not be blank");
}

// [VA-5] A retry topic is valid.
TEST(Validation, Report_1843_AllowsOnlyLettersDigitsAndFourSigns) {
  EXPECT_EQ(verdict_on("%RETRY%group"), "valid");
  for (int c = 0; c < 256; ++c) {
    const bool is_legal = std::isalnum(c) != 0 || c == '%' || c == '|' || c == '_' || c == '-';
    EXPECT_EQ(verdict_on(std::string{'x', static_cast<char>(c)}) == "valid", is_legal) << c;
  }
  EXPECT_EQ(verdict_on(" "), "topic contains ' ', which topic names may not have");
  EXPECT_EQ(verdict_on("\nT"), "topic contains the byte 0x0A, which topic names may not have");
  EXPECT_EQ(verdict_on("\xC3"), "topic contains the byte 0xC3, which topic names may not have");
  EXPECT_EQ(verdict_on(std::string(300, '.')),
            "topic contains '.', which topic names may not have");
}

// [VA-4]
TEST(Validation, Report_1110_RefusesALongTopic) {
  EXPECT_EQ(verdict_on(std::string(127, 't')), "valid");
  EXPECT_EQ(verdict_on(std::string(128, 't')), "topic must have at most 127 characters");
}

// [VA-7] [VA-8]
TEST(Validation, Report_1976_RefusesTheTemplateAndSystemTopics) {
  EXPECT_EQ(verdict_on("TBW102"), "topic is the template topic, which takes no messages");
  for (const char* topic :
       {"SCHEDULE_TOPIC_XXXX", "RMQ_SYS_TRANS_HALF_TOPIC", "RMQ_SYS_TRANS_OP_HALF_TOPIC",
        "TRANS_CHECK_MAX_TIME_TOPIC", "SELF_TEST_TOPIC", "OFFSET_MOVED_EVENT",
        "RMQ_SYS_ROCKSDB_TRANS_HALF_TOPIC", "RMQ_SYS_ROCKSDB_TRANS_OP_HALF_TOPIC",
        "RMQ_SYS_TRACE_TOPIC"})
    EXPECT_EQ(verdict_on(topic), "topic is reserved for RocketMQ itself") << topic;
  for (const char* similar : {"TBW10", "TBW1022", "tbw102", "SCHEDULE_TOPIC_XXX",
                              "SCHEDULE_TOPIC_XXXXX", "BenchmarkTest", "rmq_sys_x"})
    EXPECT_EQ(verdict_on(similar), "valid") << similar;
}

// [VA-11] [VA-12]
TEST(Validation, Report_Clients858_RefusesEmptyAndLargeBodies) {
  EXPECT_EQ(verdict_on("T", -1), "body must not be empty");
  EXPECT_EQ(verdict_on("T", 0), "body must not be empty");
  EXPECT_EQ(verdict_on("T", 4194304), "valid");
  EXPECT_EQ(verdict_on("T", 4194305), "body is larger than max_message_size, 4194304 bytes");
  EXPECT_TRUE(validate_message("T", 11, 10).has_value());
}

}  // namespace
}  // namespace sidestep
