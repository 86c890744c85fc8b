// The layout of the options in --help.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

namespace sidestep::cli {

/// Shows only what the user types in the left column. CLI11 also puts defaults and constraints
/// there, where they look like syntax; here they follow the description.
class HelpFormatter final : public CLI::Formatter {
 public:
  std::string make_option_opts(const CLI::Option* option) const override;
  std::string make_option_desc(const CLI::Option* option) const override;
};

}  // namespace sidestep::cli
