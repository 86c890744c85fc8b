#include "tools/cli/options.h"

#include <boost/algorithm/string/trim.hpp>
#include <filesystem>
#include <iostream>
#include <sstream>

#include "sidestep/support/json/parse.h"
#include "sidestep/support/text.h"
#include "tools/common/files.h"
#include "tools/common/harness/process_groups.h"

namespace sidestep::cli {
namespace {

constexpr std::int64_t kMinTimeLimit = 10;  ///< ms
constexpr int kSecondsPerYear = 365 * 24 * 60 * 60;
constexpr std::size_t kMaxMemoryLimit = 1U << 20U;  ///< MiB

/// A line of a list of known failures, without its comment.
std::string entry_in(const std::string& line) {
  return boost::algorithm::trim_copy(line.substr(0, line.find('#')));
}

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

void JudgeArguments::prepare() const {
  if (!junit.empty()) common::check_writable_file(junit);
  if (!new_known_failures_file.empty()) common::check_writable_file(new_known_failures_file);
  try {
    if (!out.empty()) common::check_writable_folder(out);
  } catch (const InvalidInput& error) {
    // The folder may be a default that the user has never typed.
    throw InvalidInput(std::string(error.what()) + ". Choose another folder with --out");
  }
  common::start_adapter_watchdog();
}

std::set<std::string> JudgeArguments::known_failures() const {
  std::set<std::string> ids;
  if (known_failures_file.empty()) return ids;
  std::error_code error;
  if (!std::filesystem::exists(known_failures_file, error) && !error) {
    std::cerr << known_failures_file << " does not exist yet, so no failure is known\n";
    return ids;
  }
  std::istringstream lines(common::read_file(known_failures_file));
  for (std::string line; std::getline(lines, line);)
    if (const std::string entry = entry_in(line); !entry.empty()) ids.insert(entry);
  return ids;
}

void JudgeArguments::write_known_failures(const std::set<std::string>& entries) const {
  std::istringstream old_lines(std::filesystem::exists(new_known_failures_file)
                                   ? common::read_file(new_known_failures_file)
                                   : "# The failures that sidestep accepts with --known-failures.");
  std::string text;
  std::set<std::string> missing = entries;
  for (std::string line; std::getline(old_lines, line);)
    if (entry_in(line).empty() || missing.erase(entry_in(line)) > 0) text += line + "\n";
  for (const std::string& entry : missing) text += entry + "\n";
  common::save_file(new_known_failures_file, text);
  std::cerr << support::counted(entries.size(), "known failure") << " written to "
            << new_known_failures_file << "\n";
}

}  // namespace sidestep::cli
