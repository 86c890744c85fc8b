// Validation: every check on both sides of its limit, and the order of the checks.
#include "send_cases.h"

namespace sidestep::vectors {

namespace {

Draft checks(const std::string& id, const std::string& why, std::vector<std::string> requirements,
             const std::vector<core::Validate>& messages) {
  return draft(id, "validation", why, std::move(requirements), {messages.begin(), messages.end()});
}

core::Validate to(const std::string& topic, std::int64_t body = 1) {
  return {true, topic, body, 4194304};
}

std::string times(const std::string& unit, int n) {
  std::string text;
  for (int i = 0; i < n; ++i) text += unit;
  return text;
}

std::vector<Draft> unusual_characters() {
  const auto times = [](const std::string& unit, int n) {
    std::string text;
    for (int i = 0; i < n; ++i) text += unit;
    return core::Validate{true, text, 1, 4194304};
  };
  return {
      draft("strict lengths at the limits of UTF-8", "validation",
            "each character counts once or twice, whatever its number of bytes and its neighbours",
            {"VA-4", "VA-6"},
            {times("\u0800", 127), times("\u0800", 128), times("\u00e9x", 63), times("\u00e9x", 64),
             times("\uffff", 127), times("\U00010000", 63), times("\U00010000", 64)},
            For::strict),
      draft(
          "strict first letter", "validation",
          "a topic that differs from the template topic in its first or last character is accepted",
          {"VA-7"}, {times("XBW102", 1), times("TBW103", 1)}, For::strict),
      draft("strict letters like blanks", "validation",
            "a topic of capital letters is not blank, although the letter I ends with the same six "
            "bits as a tab",
            {"VA-3"}, {times("MILK", 1)}, For::strict),
  };
}

}  // namespace

std::vector<Draft> validation_cases() {
  std::vector<Draft> all;
  const core::Validate null_topic{true, std::nullopt, 1, 4194304};
  all.push_back(
      checks("fine", "a valid message is accepted", {"VA-1"}, {to("T"), to("%RETRY%group")}));
  all.push_back(checks("message", "a null message is refused before anything else is checked",
                       {"VA-2", "VA-13"},
                       {{false, std::nullopt, std::nullopt, 0}, {false, "T", 1, 10}}));
  all.push_back(checks("order",
                       "of several faults the first one in the order of the checks is reported",
                       {"VA-1", "VA-13"},
                       {{false, std::nullopt, std::nullopt, 0},
                        {true, std::nullopt, std::nullopt, 0},
                        {true, times(".", 300), std::nullopt, 0},
                        {true, times("x", 300), std::nullopt, 0},
                        {true, ".", std::nullopt, 0},
                        {true, "SCHEDULE_TOPIC_XXXX", std::nullopt, 0},
                        {true, "T", std::nullopt, 0},
                        {true, "T", 0, 0},
                        {true, "T", 1, 0},
                        {true, "T", 1, 1}}));
  all.push_back(checks(
      "blank", "a topic that is null, empty or only whitespace is refused as blank", {"VA-3"},
      {null_topic, to(""), to(" "), to("\t\n\v\f\r"), to("\x1c\x1d\x1e\x1f"), to("\u1680"),
       to("\u2000\u2006"), to("\u2008\u200a"), to("\u2028\u2029"), to("\u205f\u3000")}));
  all.push_back(
      checks("not blank",
             "a topic is not blank if it has a character that Java does not count as whitespace",
             {"VA-3", "VA-5"},
             {to("\u00a0"), to("\u2007"), to("\u202f"), to("\ufeff"), to("\u200b"), to("\u0085"),
              to("\x08"), to("\x0e"), to("\x1b"), to(" T"), to("T "), to("\u2000T")}));
  std::vector<core::Validate> lengths;
  for (const int n : {1, 126, 127, 128, 254, 255, 256}) lengths.push_back(to(times("x", n)));
  all.push_back(checks("length", "a topic may have up to 127 characters (up to 4.6.0: 255)",
                       {"VA-4"}, lengths));
  all.push_back(checks(
      "length in UTF-16 units",
      "the length of a topic counts UTF-16 units, so that a character above U+FFFF counts twice",
      {"VA-4", "VA-6"},
      {to(times("\u00e9", 127)), to(times("\u00e9", 128)), to(times("\u4e3d", 127)),
       to(times("\u4e3d", 128)), to(times("\U0001F600", 63)), to(times("\U0001F600", 64)),
       to(times("\U0001F600", 127)), to(times("\U0001F600", 128))}));
  all.push_back(checks("blank and long",
                       "a topic of 300 blanks is refused as blank, not as too long",
                       {"VA-1", "VA-3"}, {to(times(" ", 300)), to(times("\u2000", 300))}));
  std::vector<core::Validate> characters;
  for (char c = 1; c > 0 && c < 127; ++c) characters.push_back(to(std::string("x") + c));
  all.push_back(checks("characters",
                       "of the ASCII characters a topic may have letters, digits and % | _ - only",
                       {"VA-5"}, characters));
  all.push_back(checks(
      "characters at the ends",
      "a topic with a line break at either end is refused, and so is one that looks like a pattern",
      {"VA-5"}, {to("T\n"), to("\nT"), to("T\r\n"), to("^T$"), to("\u0391")}));
  all.push_back(checks("long and bad",
                       "a long topic with illegal characters is refused for its length, but up to "
                       "4.9.2 for its characters",
                       {"VA-6"}, {to(times(".", 128)), to(times(".", 256))}));
  all.push_back(checks(
      "template topic", "a message to the template topic is refused up to 4.7.0 and in strict",
      {"VA-1", "VA-7"},
      {to("TBW102"), to("TBW10"), to("TBW1022"), to("tbw102"), to("AUTO_CREATE_TOPIC_KEY")}));
  all.push_back(checks(
      "forbidden topics",
      "messages to system topics are refused: one topic from 4.7.1, six from 4.9.4, eight from "
      "5.4.0, nine in strict",
      {"VA-1", "VA-8", "VA-9", "VA-10", "VA-14"},
      {to("SCHEDULE_TOPIC_XXXX"), to("RMQ_SYS_TRANS_HALF_TOPIC"), to("RMQ_SYS_TRANS_OP_HALF_TOPIC"),
       to("TRANS_CHECK_MAX_TIME_TOPIC"), to("SELF_TEST_TOPIC"), to("OFFSET_MOVED_EVENT"),
       to("RMQ_SYS_ROCKSDB_TRANS_HALF_TOPIC"), to("RMQ_SYS_ROCKSDB_TRANS_OP_HALF_TOPIC"),
       to("RMQ_SYS_TRACE_TOPIC")}));
  all.push_back(
      checks("topics like forbidden ones",
             "a topic whose name only resembles that of a system topic is accepted",
             {"VA-1", "VA-8", "VA-9"},
             {to("SCHEDULE_TOPIC_XXX"), to("SCHEDULE_TOPIC_XXXXX"), to("schedule_topic_xxxx"),
              to("BenchmarkTest"), to("CHECKPOINT_TOPIC"), to("rmq_sys_x")}));
  all.push_back(checks("body",
                       "a body is refused if it is null, empty or larger than the maximum size",
                       {"VA-11", "VA-12", "VA-13"},
                       {{true, "T", std::nullopt, 4194304},
                        to("T", 0),

                        to("T", 4194304),
                        to("T", 4194305),
                        {true, "T", 1, 0},
                        {true, "T", 11, 10}}));
  all.push_back(draft("body of less than nothing", "validation",
                      "a body with a negative size is refused as empty", {"VA-11"},
                      {to("T", -1), to("T", INT64_MIN)}, For::strict));
  for (Draft& d : unusual_characters()) all.push_back(std::move(d));
  return all;
}

}  // namespace sidestep::vectors
