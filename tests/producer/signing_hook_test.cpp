#include "sidestep/producer/signing_hook.h"

#include <gtest/gtest.h>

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

TEST(SigningHook, RefusesAnEmptyKey) {
  EXPECT_THROW(signing_hook("", "secret"), std::invalid_argument);
  EXPECT_THROW(signing_hook("me", ""), std::invalid_argument);
}

}  // namespace
}  // namespace sidestep::producer
