#include "sidestep/protocol/signature.h"

#include <gtest/gtest.h>

namespace sidestep::protocol {
namespace {

TEST(Signature, CoversAllValuesInTheOrderOfTheirNamesThenTheBody) {
  EXPECT_EQ(signed_bytes({{"b", "2"},
                          {"Signature", "old"},
                          {"AccessKey", "me"},
                          {"a", "1"},
                          {"SecurityToken", "t"}},
                         "body"),
            "met12body");
  EXPECT_EQ(signed_bytes({}, ""), "");
}

}  // namespace
}  // namespace sidestep::protocol
