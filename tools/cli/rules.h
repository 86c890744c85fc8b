// The three rules, as `list` and `explain` describe them.
#pragma once

namespace sidestep::cli {

struct RuleText {
  const char* name;
  const char* about;
  const char* page;
};

inline constexpr RuleText kRules[] = {
    {"classic", "the Java client 4.2.0, defects included", "spec/classic.md"},
    {"modern", "the Java client 5.5.1, defects included", "spec/modern.md"},
    {"strict", "our own rule, and the producer's default", "docs/rule.md"},
};

}  // namespace sidestep::cli
