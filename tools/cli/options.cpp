#include "tools/cli/options.h"

#include <filesystem>
#include <iostream>
#include <sstream>

#include "sidestep/support/json/parse.h"
#include "tools/cli/list_file.h"
#include "tools/common/harness/process_groups.h"

namespace sidestep::cli {
namespace {

constexpr std::int64_t kMinTimeLimit = 10;  ///< ms
constexpr int kSecondsPerYear = 365 * 24 * 60 * 60;
constexpr std::size_t kMaxMemoryLimit = 1U << 20U;  ///< MiB

}  // namespace

CLI::Validator rate() {
  const auto complaint = [](const std::string& text) -> std::string {
    double value = -1;
    std::istringstream stream(text);
    stream >> value;
    const bool is_number = !stream.fail() && stream.eof();
    if (is_number && (value == 0 || (value >= 0.001 && value <= 1e9))) return "";
    return text + " is neither 0 nor a number of messages per second from 0.001 to 1000000000";
  };
  return {complaint, ""};
}

CLI::Validator time_limit() {
  return within<std::int64_t>(kMinTimeLimit, kMaxOptionMillis, "a number of ms");
}

CLI::Option* add_file(CLI::App& command, const std::string& name, std::string& file,
                      const std::string& description) {
  const auto complaint = [](const std::string& text) -> std::string {
    return text == "-" ? "this option needs a path; for one named -, write ./-" : "";
  };
  return command.add_option(name, file, description)
      ->check(not_empty())
      ->check(complaint)
      ->type_name("FILE");
}

CLI::Option* add_random(CLI::App& command, std::uint64_t& cases, std::uint64_t least,
                        std::uint64_t most, const std::string& description) {
  return command.add_option("--random", cases, description)
      ->check(within(least, most, "a number"))
      ->type_name("N");
}

void JudgeArguments::add_to(CLI::App& app) {
  app.add_option("COMMAND", command, "your program and its arguments, after --")
      ->required()
      ->type_name("");
  add_file(app, "--out", out, "save each failure in this folder")->type_name("DIR");
  add_file(app, "--junit", junit, "write a JUnit report");
  add_file(app, "--known-failures", known_failures_file,
           "the accepted failures, one per line; # starts a comment");
  add_file(app, "--write-known-failures", new_known_failures_file,
           "write the list that accepts the failures of this run");
  app.add_option("--seed", seed, "the seed of all random choices")
      ->check(within<std::uint64_t>(0, UINT64_MAX, "a seed"))
      ->capture_default_str()
      ->type_name("N");
  const auto set_time = [this](int seconds) { time = std::chrono::seconds(seconds); };
  app.add_option_function<int>("--time", set_time, "stop starting random cases after this time")
      ->check(within(1, kSecondsPerYear, "a number of seconds"))
      ->type_name("SECONDS");
  app.add_option("--timeout", timeout, "time limit for each response")
      ->check(time_limit())
      ->capture_default_str()
      ->type_name("MS");
  app.add_option("--memory-limit", memory_limit_mib,
                 "memory limit for the program and its children")
      ->check(within<std::size_t>(1, kMaxMemoryLimit, "a number of MiB"))
      ->capture_default_str()
      ->type_name("MIB");
}

void JudgeArguments::prepare(std::vector<std::string> reports) const {
  reports.push_back(junit);
  std::erase(reports, "");
  std::erase(reports, "-");
  for (const std::string& report : reports) {
    for (const std::string& list : {known_failures_file, new_known_failures_file})
      if (!list.empty() && common::same_file(report, list))
        throw InvalidInput(report + ": is a list of known failures, so name another report file");
    std::error_code ignored;  // the file may be missing, or a pipe
    std::filesystem::resize_file(report, 0, ignored);
  }
  for (const std::string& report : reports) common::check_writable_file(report);
  if (!new_known_failures_file.empty()) common::check_writable_file(new_known_failures_file);
  try {
    if (!out.empty()) common::check_writable_folder(out);
  } catch (const InvalidInput& error) {
    // The folder may be a default that the user has never typed.
    throw InvalidInput(std::string(error.what()) + ". Choose another folder with --out");
  }
  common::start_adapter_watchdog();
}

common::TextFile JudgeArguments::known_failures() const {
  common::TextFile list = read_list(known_failures_file);
  if (!list.name.empty() && !std::filesystem::exists(list.name))
    std::cerr << list.name << " does not exist yet, so no failure is known\n";
  return list;
}

}  // namespace sidestep::cli
