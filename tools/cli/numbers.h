// Validates numbers on the command line. The error names the range in words.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <type_traits>

namespace sidestep::cli {

/// Accepts `min` to `max`. `description` is for example "a number of seconds from 0.01 to 86400".
/// Unlike CLI::Range it refuses nan, and -1 for an unsigned number.
template <class T>
CLI::Validator within(T min, T max, const std::string& description) {
  return {[=](std::string& text) {
            T value{};
            const bool negative = std::is_unsigned_v<T> && text.starts_with('-');
            const bool good =
                !negative && CLI::detail::lexical_cast(text, value) && value >= min && value <= max;
            return good ? std::string() : text + " is not " + description;
          },
          "", "within"};
}

/// Accepts a number of messages a second. 0 means that there is no limit.
inline CLI::Validator rate() {
  return {
      [](std::string& text) {
        double value = -1;
        const bool good = CLI::detail::lexical_cast(text, value) &&
                          (value == 0 || (value >= 0.001 && value <= 1e9));
        return good
                   ? std::string()
                   : text +
                         " is neither 0 nor a number of messages a second from 0.001 to 1000000000";
      },
      "", "rate"};
}

}  // namespace sidestep::cli
