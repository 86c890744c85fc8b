// The options that several commands have. Each is defined once, so that it has one meaning and one
// unit.
#pragma once

#include <CLI/CLI.hpp>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/common/files.h"

namespace sidestep::cli {

/// The upper limit of the options in ms: one day.
inline constexpr std::int64_t kMaxOptionMillis = 86'400'000;

/// Accepts a decimal integer from `min` to `max`; `what` describes it, as in "a number of seconds".
/// Unlike CLI::Range, it rejects -1 for an unsigned type, overflow, and leading zeros, which CLI11
/// would read as octal.
template <class T>
CLI::Validator within(T min, T max, const std::string& what) {
  const auto complaint = [=](const std::string& text) -> std::string {
    T value{};
    const char* const end = text.data() + text.size();
    const std::from_chars_result parsed = std::from_chars(text.data(), end, value);
    const bool is_number = parsed.ec == std::errc{} && parsed.ptr == end;
    if (is_number && text != std::to_string(value)) return text + " must not have a leading zero";
    if (is_number && value >= min && value <= max) return "";
    return text + " is not " + what + " from " + std::to_string(min) + " to " + std::to_string(max);
  };
  return {complaint, ""};
}

/// Accepts a number of messages per second. 0 means that there is no limit.
CLI::Validator rate();
inline CLI::Validator not_empty() {
  return {[](const std::string& text) { return text.empty() ? "must not be empty" : ""; }, ""};
}

/// One value per use; otherwise CLI11 also consumes the arguments after `--`.
inline CLI::Option* add_repeated(CLI::App& command, const std::string& name,
                                 std::vector<std::string>& values, const std::string& description) {
  return command.add_option(name, values, description + "; repeatable")
      ->expected(1)
      ->allow_extra_args(false)
      ->take_all();
}
/// An option whose value is a path. It refuses `-`, which users would expect to mean stdout.
CLI::Option* add_file(CLI::App& command, const std::string& name, std::string& file,
                      const std::string& description);
/// --random: a number of random cases, from `least` to `most`.
CLI::Option* add_random(CLI::App& command, std::uint64_t& cases, std::uint64_t least,
                        std::uint64_t most, const std::string& description);

/// What `check` and `conform` have in common: both start a user's program and judge it.
struct JudgeArguments {
  std::vector<std::string> command;
  std::string junit, known_failures_file, new_known_failures_file, out;
  std::int64_t timeout = 0;  ///< ms
  std::size_t memory_limit_mib = 2048;
  std::uint64_t seed = 1;
  std::optional<std::chrono::seconds> time;

  /// The values that the members have now are shown as the defaults.
  void add_to(CLI::App& app);
  /// Empties the files of `junit` and the other `reports`, so that no earlier result looks current.
  /// Reports an unwritable file before the run, so that no result is lost. From now on a watchdog
  /// ends the user's program together with this one. Throws InvalidInput.
  void prepare(std::vector<std::string> reports) const;
  /// The file of --known-failures. A missing one counts as empty, which is said on stderr.
  common::TextFile known_failures() const;
};

/// Accepts a time limit in ms.
CLI::Validator time_limit();

}  // namespace sidestep::cli
