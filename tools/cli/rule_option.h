// The option --rule of the commands that run a producer.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <string_view>

#include "producer/settings.h"

namespace sidestep::cli {

/// Takes the names that `sidestep simulate` has for Java clients. producer::check() refuses an
/// unknown release. `settings` must outlive `command`.
inline void add_rule_option(CLI::App& command, producer::Settings& settings) {
  const auto set = [&settings](const std::string& name) {
    constexpr std::string_view kOff = "-off";
    settings.latency_switch = !name.ends_with(kOff);
    settings.rule = settings.latency_switch ? name : name.substr(0, name.size() - kOff.size());
    if (settings.rule == "strict" && !settings.latency_switch)
      throw CLI::ValidationError(
          "--rule", "strict has no latency switch; name a Java release, such as 5.5.0-off");
  };
  command
      .add_option_function<std::string>(
          "--rule", set,
          "strict, or a Java release: 5.5.0 has sendLatencyFaultEnable on, 5.5.0-off has it off, "
          "as by default")
      ->default_str(settings.rule)
      ->type_name("NAME");
}

}  // namespace sidestep::cli
