// Options that take one value and can be repeated.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

namespace sidestep::cli {

/// Refuses an empty value.
inline CLI::Validator not_empty() {
  return {[](std::string& value) {
            return value.empty() ? std::string("must not be empty") : std::string();
          },
          "", "not empty"};
}

/// One value per use; otherwise CLI11 also consumes the arguments after `--`.
inline CLI::Option* add_repeated(CLI::App& command, const std::string& name,
                                 std::vector<std::string>& values, const std::string& description) {
  return command.add_option(name, values, description + "; repeatable")
      ->expected(1)
      ->allow_extra_args(false)
      ->take_all();
}

}  // namespace sidestep::cli
