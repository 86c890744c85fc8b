// What a result keeps of a send's earlier attempts, as pure functions: their records, and the cause
// of their failure.
#pragma once

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

#include "sidestep/client/result.h"
#include "sidestep/core/strict/errors.h"

namespace sidestep::client {

/// [PR-154] A send that waits for a broker makes three attempts a second, for as long as its
/// timeout. So only the first and the latest records stay, and those that may stand for a copy.
inline void drop_middle_records(std::vector<AttemptRecord>& records) {
  constexpr std::ptrdiff_t kKeptAtEachEnd = 10;
  if (std::ssize(records) <= 2 * kKeptAtEachEnd) return;
  const auto has_stored_nothing = [](const AttemptRecord& record) {
    return core::strict::meaning_of(record.outcome, record.code).copy == core::strict::Copy::none;
  };
  const auto latest = records.end() - kKeptAtEachEnd;
  records.erase(std::remove_if(records.begin() + kKeptAtEachEnd, latest, has_stored_nothing),
                latest);
}

inline bool is_timeout(AttemptOutcome what) {
  return what == AttemptOutcome::timed_out || what == AttemptOutcome::connect_timed_out;
}

inline constexpr std::string_view kBeforeThat = "; before that, ";

/// [PR-59] Adds why an earlier attempt has failed, unless `cause` is empty.
inline SendError with_earlier_cause(SendError error, const std::string& cause) {
  if (!cause.empty()) error.text.append(kBeforeThat).append(cause);
  return error;
}

/// [PR-59] The part of a failed send's error that says why an attempt has failed. It is empty if
/// there was none, or if each has only timed out or was cancelled.
inline std::string cause_of(const SendResult& result) {
  const auto has_cause = [](const AttemptRecord& record) {
    return !is_timeout(record.outcome) && record.outcome != AttemptOutcome::cancelled;
  };
  if (std::ranges::none_of(result.attempts, has_cause)) return {};
  const std::string& text = result.error->text;
  const std::size_t earlier = text.find(kBeforeThat);
  return earlier == text.npos ? text : text.substr(earlier + kBeforeThat.size());
}

}  // namespace sidestep::client
