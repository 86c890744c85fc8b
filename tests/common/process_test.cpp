// Whatever a child process does, the caller gets a line or the reason why there is none.
#include "tools/common/harness/process.h"

#include <gtest/gtest.h>

namespace sidestep::common {
namespace {

using namespace std::chrono_literals;

std::string first_reply(const std::string& script, std::chrono::milliseconds timeout = 60s) {
  Process process({"sh", "-c", script}, {.line = 1000, .memory = 20U << 20U});
  return process.receive(timeout).text;
}

TEST(ChildProcess, ReturnsALineWithoutItsEnd) {
  EXPECT_EQ(first_reply(R"(printf 'a\r\nb\n')"), "a");
}

TEST(ChildProcess, DescribesAnExit) {
  EXPECT_EQ(first_reply("exit 3"), "exited with 3");
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "signal 9", first_reply("kill -9 $$"));
  EXPECT_EQ(first_reply("exec sleep 60 >&-"), "closed its stdout but did not exit");
}

TEST(ChildProcess, DescribesAClosedStdin) {
  Process process({"sh", "-c", "exec <&-; echo closed; exec sleep 60"}, {});
  ASSERT_EQ(process.receive(60s).text, "closed");
  process.send("request\n");
  EXPECT_EQ(process.receive(60s).text, "closed its stdin but did not exit");
}

TEST(ChildProcess, APartialLineIsNoReply) {
  EXPECT_EQ(first_reply("printf partial; sleep 60", 100ms), "did not respond within 100 ms");
}

TEST(ChildProcess, LimitsTheLengthOfALine) {
  EXPECT_EQ(first_reply("cat /dev/zero"), "wrote a line of more than 1000 bytes");
}

TEST(ChildProcess, LimitsTheMemoryOfItsChildren) {
  // tail keeps its input in memory, because it is a single line.
  EXPECT_EQ(first_reply("(head -c 50000000 /dev/zero; sleep 60) | tail"),
            "used more than 20 MiB of memory");
}

TEST(ChildProcess, AMissingCommandIsAnError) {
  EXPECT_THROW(Process({"no-such-command-here"}, {}), StartError);
  EXPECT_THROW(Process({"/no/such/file"}, {}), StartError);
}

}  // namespace
}  // namespace sidestep::common
