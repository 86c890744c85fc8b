// sidestep simulate: what clients do under load while brokers are in trouble.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <limits>
#include <memory>
#include <optional>

#include "check/text.h"
#include "cli/built_in.h"
#include "cli/commands.h"
#include "cli/numbers.h"
#include "cli/progress.h"
#include "cli/repeated_option.h"
#include "simulate/report.h"
#include "simulate/simulate.h"

namespace sidestep::cli {
namespace {

namespace fs = std::filesystem;

constexpr const char* kSimulateFooter =
    R"(The figures count from the first trouble on. Failed sends are among the times. Recovery: seconds after the last change until 99 % of each
second's messages are stored within 100 ms. A client is a revision (see: sidestep profiles). 5.5.0-off is the revision without isolation:
sendLatencyFaultEnable=false, which is the default of every Java release.
Scenarios and clients of your own: docs/simulator.md.
Example: sidestep simulate pause grey --client 5.5.0 --client 5.5.0-off)";

struct SimulateArguments {
  std::vector<std::string> scenarios, clients;
  std::string clients_file, summary_file, seconds_file;
  std::optional<std::int64_t> brokers, load;
  std::uint64_t seed = 1;
  bool list = false;
};

struct NamedScenario {
  std::string name;
  simulate::Scenario scenario;
};

std::string name_of(const std::string& file) { return fs::path(file).stem().string(); }

std::vector<NamedScenario> built_in() {
  std::vector<NamedScenario> all;
  for (const check::TextFile& file : built_in_scenarios()) all.push_back({name_of(file.name), simulate::read_scenario(file.text)});
  return all;
}

/// The scenarios asked for, each a file or a name; all that are compiled into the program if none is.
std::vector<NamedScenario> scenarios_of(const std::vector<std::string>& asked) {
  const std::vector<NamedScenario> known = built_in();
  if (asked.empty()) return known;
  std::vector<NamedScenario> found;
  std::error_code error;
  for (const std::string& name : asked) {
    const auto named = std::ranges::find(known, name, &NamedScenario::name);
    if (fs::is_regular_file(name, error))
      found.push_back({name_of(name), simulate::load_scenario(name)});
    else if (named != known.end())
      found.push_back(*named);
    else
      throw check::FormError(name + ": neither a file nor a scenario; see: sidestep simulate --list");
  }
  return found;
}

std::vector<simulate::ClientConfig> clients_of(const SimulateArguments& arguments) {
  std::vector<std::string> names = arguments.clients;
  if (names.empty() && arguments.clients_file.empty()) names = {"strict", "strict-off", "5.5.0", "5.5.0-off"};
  std::vector<simulate::ClientConfig> clients;
  for (const std::string& name : names) clients.push_back(simulate::client_named(name));
  if (arguments.clients_file.empty()) return clients;
  for (simulate::ClientConfig& client : simulate::load_clients(arguments.clients_file)) clients.push_back(std::move(client));
  return clients;
}

void list_scenarios(const std::vector<NamedScenario>& scenarios) {
  std::vector<std::vector<std::string>> rows{{"scenario", "what happens"}};
  for (const auto& [name, scenario] : scenarios) rows.push_back({name, scenario.about});
  std::cout << check::table(rows, 2);
}

void write_csv(const std::string& file, void (*write)(std::ostream&, const std::vector<simulate::SimulationRun>&),
               const std::vector<simulate::SimulationRun>& runs) {
  if (file.empty()) return;
  std::ofstream out(file);
  write(out, runs);
  if (!out.flush()) throw check::FormError(file + ": can't be written");
}

void run_simulate(const SimulateArguments& arguments) {
  const std::vector<NamedScenario> scenarios = scenarios_of(arguments.scenarios);
  if (arguments.list) return list_scenarios(scenarios);
  const std::vector<simulate::ClientConfig> clients = clients_of(arguments);
  Progress progress;
  std::vector<simulate::SimulationRun> all;
  for (auto [name, scenario] : scenarios) {
    scenario.brokers = arguments.brokers.value_or(scenario.brokers);
    scenario.load = arguments.load.value_or(scenario.load);
    std::vector<simulate::SimulationRun> runs;
    for (const simulate::ClientConfig& client : clients) {
      progress.at("runs", all.size() + runs.size(), scenarios.size() * clients.size());
      runs.push_back({name, scenario, client, simulate::simulate(scenario, client, arguments.seed)});
    }
    std::cout << name << ": " << scenario.about << "\n"
              << check::counted(static_cast<std::size_t>(scenario.brokers), "broker") << ", " << scenario.load << " % load, "
              << check::counted(static_cast<std::size_t>(scenario.producers), "producer") << "\n\n"
              << simulate::table(runs) << "\n";
    std::ranges::move(runs, std::back_inserter(all));
  }
  write_csv(arguments.summary_file, simulate::write_summaries, all);
  write_csv(arguments.seconds_file, simulate::write_seconds, all);
}

}  // namespace

void add_simulate(CLI::App& app, int& exit_code) {
  CLI::App* command = app.add_subcommand("simulate", "Compare clients under load while brokers are in trouble, in virtual time");
  const auto arguments = std::make_shared<SimulateArguments>();
  command->footer(kSimulateFooter);
  command->add_option("SCENARIO", arguments->scenarios, "names of scenarios, or files; default: every scenario")->type_name("");
  command->add_flag("--list", arguments->list, "list the scenarios");
  add_repeated(*command, "--client", arguments->clients, "a client; default: strict, strict-off, 5.5.0, 5.5.0-off")->type_name("NAME");
  command->add_option("--clients", arguments->clients_file, "a file with clients and their settings")->type_name("FILE");
  command->add_option("--brokers", arguments->brokers, "instead of the scenario's number of brokers")->type_name("N");
  command->add_option("--load", arguments->load, "instead of the scenario's load, in % of what the brokers can store")->type_name("N");
  command->add_option("--seed", arguments->seed, "the seed")
      ->check(within<std::uint64_t>(0, std::numeric_limits<std::uint64_t>::max(), "a whole number from 0 to 2^64 - 1"))
      ->capture_default_str();
  command->add_option("--csv", arguments->summary_file, "write the tables as CSV")->type_name("FILE");
  command->add_option("--seconds", arguments->seconds_file, "write a line for each second as CSV")->type_name("FILE");
  command->callback([arguments, &exit_code] {
    run_simulate(*arguments);
    exit_code = kExitSuccess;
  });
}

}  // namespace sidestep::cli
