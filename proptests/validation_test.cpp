// Step 1 of a send. Spec: spec/validation.md.
#include "sidestep/validation.h"

#include <cctype>

#include "proptests/generators.h"

namespace sidestep::proptests {
namespace {

// [VA-3] [VA-4] [VA-5] The lengths lie on both sides of each limit.
RC_GTEST_PROP(Validation, accepts_exactly_the_legal_topics, ()) {
  const auto length = *one_of<std::size_t>({1, 0, 2, 127, 128}).as("length");
  const auto position = *between<std::size_t>(0, 127).as("position");

  std::string topic(length, 'a');
  for (int byte = 0; byte < 256; ++byte) {
    if (length > 0) topic[position % length] = static_cast<char>(byte);
    const bool is_sign = byte == '%' || byte == '|' || byte == '_' || byte == '-';
    const bool is_legal = length >= 1 && length <= 127 && (is_sign || std::isalnum(byte) != 0);
    if (validate_message(topic, 1).has_value() == is_legal)
      RC_FAIL("wrong for " + rc::toString(topic));
  }
}

// [VA-1] [VA-7] [VA-8] [VA-11] [VA-12] The order of the checks decides which error is reported.
RC_GTEST_PROP(Validation, names_the_first_wrong_part, ()) {
  const auto topic = *one_of<std::string>({"orders", "", "TBW102", "SELF_TEST_TOPIC"}).as("topic");
  const auto limit = *one_of<std::int64_t>({1, 1024, 4194304, 1LL << 32}).as("limit");
  const auto size = *around({1, limit}).as("size");

  const std::string_view expected = topic != "orders"          ? "topic"
                                    : size < 1 || size > limit ? "body"
                                                               : "";
  RC_ASSERT(validate_message(topic, size, limit).value_or(MessageError{}).part == expected);
}

}  // namespace
}  // namespace sidestep::proptests
