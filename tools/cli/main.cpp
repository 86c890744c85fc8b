// The entry point of the command. The exit codes are defined in commands.h.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <exception>
#include <iostream>
#include <memory>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "tools/cli/commands.h"
#include "tools/cli/help_formatter.h"
#include "tools/cli/terminal.h"
#include "tools/common/harness/process_groups.h"

namespace sidestep::cli {
namespace {

#if WITH_PRODUCER
constexpr std::array kCommands{add_demo, add_check, add_conform, add_send, add_serve};
constexpr const char* kOtherCommands = "  sidestep check -- python3 my_program.py\n";
#else
constexpr std::array kCommands{add_demo, add_conform};
constexpr const char* kOtherCommands =
    "\nFor check, send and serve, build with -DSIDESTEP_PRODUCER=ON.\n";
#endif

/// A subcommand by its name; nullptr if there is none.
const CLI::App* subcommand(const CLI::App& app, const std::string& name) {
  const auto found =
      app.get_subcommands([&](const CLI::App* sub) { return sub->get_name() == name; });
  return found.empty() ? nullptr : found.front();
}

/// Throws CLI::ExtrasError for an unknown option. CLI11 would take the words after the option for
/// the COMMAND.
void refuse_unknown_options(const CLI::App* app, const std::vector<std::string>& words) {
  for (const std::string& word : words) {
    if (word == "--") return;
    if (const CLI::App* below = subcommand(*app, word)) app = below;
    const std::string name = word.substr(0, word.find('='));
    const bool known = app->get_option_no_throw(name) != nullptr || name == "--help";
    if (app->get_parent() != nullptr && name.starts_with("--") && !known)
      throw CLI::ExtrasError(app->get_name(), {name});
  }
}

/// The Levenshtein distance between two words.
std::size_t edit_distance(std::string_view one, std::string_view other) {
  std::vector<std::size_t> row(other.size() + 1);
  std::iota(row.begin(), row.end(), 0);
  for (const char letter : one) {
    std::size_t diagonal = row[0]++;
    for (std::size_t i = 1; i < row.size(); ++i) {
      const std::size_t replaced = diagonal + (letter == other[i - 1] ? 0 : 1);
      diagonal = std::exchange(row[i], std::min({replaced, row[i] + 1, row[i - 1] + 1}));
    }
  }
  return row.back();
}

/// Throws std::invalid_argument that suggests the most similar subcommand.
void refuse_unknown_verb(const CLI::App& app, const std::string& word) {
  if (word.starts_with('-') || subcommand(app, word) != nullptr) return;
  constexpr std::size_t kMaxTypos = 2;
  const auto distance = [&](const CLI::App* verb) { return edit_distance(word, verb->get_name()); };
  const CLI::App* nearest = std::ranges::min(app.get_subcommands({}), {}, distance);
  throw std::invalid_argument(word + ": no such command; " +
                              (distance(nearest) <= kMaxTypos
                                   ? "did you mean " + nearest->get_name() + "?"
                                   : "see: sidestep --help"));
}

/// Rewrites `help [COMMAND]` as `[COMMAND] --help`.
std::vector<std::string> with_help_as_option(std::vector<std::string> words) {
  if (words.empty() || words.front() != "help") return words;
  std::erase(words, "help");
  words.emplace_back("--help");
  return words;
}

int run(int argc, char** argv) {
  CLI::App app{"A reference for the RocketMQ producer's fault strategy, with tests for any client.",
               "sidestep"};
  app.formatter(std::make_shared<HelpFormatter>());
  app.set_version_flag("--version", "sidestep " PROJECT_VERSION);
  const std::string examples = R"(Examples:
  sidestep demo --steps
  sidestep conform --rule modern --clock -- python3 my_adapter.py
)";
  app.footer(examples + kOtherCommands +
             "\nRun `sidestep help COMMAND` for the options of a command.");
  app.require_subcommand(/*min=*/0, /*max=*/1);
  int exit_code = kExitSuccess;
  for (const auto add : kCommands) add(app, exit_code);
  try {
    const std::vector<std::string> words = with_help_as_option({argv + 1, argv + argc});
    if (!words.empty()) refuse_unknown_verb(app, words.front());
    refuse_unknown_options(&app, words);
    app.parse(std::vector<std::string>(words.rbegin(), words.rend()));  // CLI11 reads from the back
    if (app.get_subcommands().empty()) std::cout << app.help();
  } catch (const CLI::ExtrasError& error) {
    app.exit(error);
    const CLI::App* verb = subcommand(app, argv[1]);
    if (verb != nullptr && verb->get_option_no_throw("COMMAND") != nullptr)
      std::cerr << "If it is an option of your program, write -- before the program's name.\n";
    return kExitCouldNotRun;
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? kExitSuccess : kExitCouldNotRun;
  } catch (const std::exception& error) {
    std::cerr << "sidestep: " << error.what() << "\n";
    return kExitCouldNotRun;
  }
  return exit_code;
}

}  // namespace
}  // namespace sidestep::cli

int main(int argc, char** argv) {
  using namespace sidestep::cli;
  sidestep::common::kill_adapters_on_signal();
  PrintableStream out(std::cout), err(std::cerr);
  const int exit_code = run(argc, argv);
  if (out.finish()) return exit_code;
  std::cerr << "sidestep: standard output cannot be written\n";
  return kExitCouldNotRun;
}
