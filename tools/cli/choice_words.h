// The words for a row's choices in `sidestep rules`. Their meaning: core/releases/choices.h,
// send_choices.h, validation_choices.h.
#pragma once

#include <string_view>

#include "core/rule.h"

namespace sidestep::cli {

constexpr std::string_view word(core::CounterKind choice) {
  using enum core::CounterKind;
  switch (choice) {
    case abs_or_zero: return "t1";
    case abs_stored: return "t2";
    case abs_returned: return "t3";
    case masked: return "t4";
    case masked_any_start: return "t5";
  }
  return "?";
}
constexpr std::string_view word(core::PositionKind choice) {
  using enum core::PositionKind;
  switch (choice) {
    case abs_clamped: return "abs_clamped";
    case remainder: return "remainder";
  }
  return "?";
}
constexpr std::string_view word(core::Probe choice) {
  using enum core::Probe;
  switch (choice) {
    case local: return "local";
    case counter: return "counter";
  }
  return "?";
}
constexpr std::string_view word(core::LastBroker choice) {
  using enum core::LastBroker;
  switch (choice) {
    case required: return "required";
    case ignored: return "ignored";
    case avoided: return "avoided";
  }
  return "?";
}
constexpr std::string_view word(core::Fallback choice) {
  using enum core::Fallback;
  switch (choice) {
    case pick_overwrite: return "pick_overwrite";
    case pick_copy: return "pick_copy";
    case tiers: return "tiers";
  }
  return "?";
}
constexpr std::string_view word(core::UpdateKind choice) {
  using enum core::UpdateKind;
  switch (choice) {
    case overwrite: return "overwrite";
    case extend: return "extend";
  }
  return "?";
}
constexpr std::string_view word(core::Availability choice) {
  using enum core::Availability;
  switch (choice) {
    case time: return "time";
    case time_and_reachable: return "time_and_reachable";
  }
  return "?";
}
constexpr std::string_view word(core::Budget choice) {
  using enum core::Budget;
  switch (choice) {
    case per_attempt: return "per_attempt";
    case total: return "total";
  }
  return "?";
}
constexpr std::string_view word(core::RouteQueryError choice) {
  using enum core::RouteQueryError;
  switch (choice) {
    case swallowed: return "swallowed";
    case unchecked: return "unchecked";
  }
  return "?";
}
constexpr std::string_view word(core::Dispatch choice) {
  using enum core::Dispatch;
  switch (choice) {
    case throws: return "throws";
    case caught: return "caught";
    case deferred: return "deferred";
  }
  return "?";
}
constexpr std::string_view word(core::OwnLimit choice) {
  using enum core::OwnLimit;
  switch (choice) {
    case dispatch: return "dispatch";
    case retried: return "retried";
    case final: return "final";
  }
  return "?";
}
constexpr std::string_view word(core::RetryTime choice) {
  using enum core::RetryTime;
  switch (choice) {
    case zero: return "zero";
    case remaining: return "remaining";
    case positive: return "positive";
  }
  return "?";
}
constexpr std::string_view word(core::GoAway choice) {
  using enum core::GoAway;
  switch (choice) {
    case error: return "error";
    case resent: return "resent";
    case send_error: return "send_error";
  }
  return "?";
}
constexpr std::string_view word(core::TemplateConflict choice) {
  using enum core::TemplateConflict;
  switch (choice) {
    case none: return "none";
    case tbw102: return "tbw102";
    case auto_create_topic_key: return "auto_create_topic_key";
  }
  return "?";
}
constexpr std::string_view word(core::ForbiddenTopics choice) {
  using enum core::ForbiddenTopics;
  switch (choice) {
    case none: return "none";
    case schedule: return "schedule";
    case system: return "six";
    case system_and_rocksdb: return "eight";
    case all: return "nine";
  }
  return "?";
}

}  // namespace sidestep::cli
