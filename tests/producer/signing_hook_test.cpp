#include "sidestep/producer/signing_hook.h"

#include <gtest/gtest.h>

#include <cstdlib>

namespace sidestep::producer {
namespace {

// [TP-13] The signed bytes and the key are those of the second test case of RFC 2202.
TEST(SigningHook, SignsTheValuesOfAllFieldsAndTheBody) {
  protocol::Command request{.ext = {{"b", "ya want "}, {"a", "do "}}, .body = "for nothing?"};
  signing_hook("what ", "Jefe")(request);
  EXPECT_EQ(request.ext, (protocol::ExtFields{{"AccessKey", "what "},
                                              {"Signature", "7/zfauXrL6LSdBbV8YTfnCWafHk="},
                                              {"a", "do "},
                                              {"b", "ya want "}}));
}

// [TP-7] [TP-13] The handlers of exit() run in reverse order, so OpenSSL's would come first.
TEST(SigningHookDeathTest, SignsWhileTheProcessExits) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");  // a new process, which has not used OpenSSL
  const auto sign = [] {
    protocol::Command request;
    signing_hook("me", "secret")(request);
  };
  EXPECT_EXIT((std::atexit(sign), sign(), std::exit(0)), testing::ExitedWithCode(0), "");
}

TEST(SigningHook, RefusesAnEmptyKey) {
  EXPECT_THROW(signing_hook("", "secret"), std::invalid_argument);
  EXPECT_THROW(signing_hook("me", ""), std::invalid_argument);
}

}  // namespace
}  // namespace sidestep::producer
