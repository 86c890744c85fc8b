#include "cli/adapter_command.h"

#include "cli/numbers.h"
#include "support/process_groups.h"

namespace sidestep::cli {

namespace {

CLI::Validator seconds() {
  return within(0.01, 86400.0, "a number of seconds from 0.01 to 86400")
      .description("SECONDS in [0.01 - 86400]");
}

}  // namespace

void AdapterCommand::add_to(CLI::App& command) {
  command.add_option("COMMAND", command_, "the adapter's command and its arguments, after --")
      ->required()
      ->type_name("");
  command.add_option("--start-timeout", start_timeout_, "time limit for the answer to hello")
      ->check(seconds())
      ->capture_default_str();
  command.add_option("--timeout", timeout_, "time limit for each case")
      ->check(seconds())
      ->capture_default_str();
  command
      .add_option("--memory-limit", memory_limit_mib_,
                  "memory that the adapter and its children may use, in MiB")
      ->check(CLI::Range(1, 1 << 20))
      ->capture_default_str();
  command.add_option("--line-limit", line_limit_mib_, "longest accepted answer, in MiB")
      ->check(CLI::Range(1, 4096))
      ->capture_default_str();
}

conform::AdapterOptions AdapterCommand::options() const {
  support::start_adapter_watchdog();
  conform::AdapterOptions options;
  options.command = command_;
  const auto milliseconds = [](double seconds) {
    return std::chrono::milliseconds(static_cast<std::int64_t>(seconds * 1000));
  };
  options.start_timeout = milliseconds(start_timeout_);
  options.timeout = milliseconds(timeout_);
  options.limits = {line_limit_mib_ << 20U, memory_limit_mib_ << 20U};
  return options;
}

}  // namespace sidestep::cli
