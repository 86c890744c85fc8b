// sidestep simulate: what clients do under load while brokers are unhealthy.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <memory>
#include <optional>
#include <string_view>
#include <thread>

#include "cli/built_in.h"
#include "cli/commands.h"
#include "cli/options.h"
#include "cli/scenarios.h"
#include "cli/terminal.h"
#include "simulator/balancers.h"
#include "simulator/random_scenario.h"
#include "simulator/report.h"
#include "simulator/runner.h"

namespace sidestep::cli {
namespace {

namespace fs = std::filesystem;
using simulator::NamedScenario;

constexpr const char* kSimulateFooter =
    R"(Statistics start at the first fault. Percentiles include failed sends, and the mean counts
a failed send as its full timeout.
  recovery  seconds after the last change until each second's p99 is at most 100 ms
  twice     messages that are stored more than once
  queues    the fullest queue minus the emptiest one, in % of the average

--rule also accepts the load balancers round-robin, kafka, envoy and peak-ewma, which are
simplified versions of published algorithms in the send loop of strict, and oracle, which knows
the true state of every broker. classic-off and modern-off disable sendLatencyFaultEnable.
The default is strict, round-robin, modern and modern-off. Java's detector is not simulated, and
sendMsgMaxTimeoutPerRequest is unset unless --clients sets attempt_timeout.

--random runs the scenarios random-1, random-2 and so on of the seed, by default with strict and
all balancers. It compares each rule with modern-off, modern and the oracle, and lists the scenarios
in which the first rule does worse. Two columns count scenarios, against modern-off/modern:
  fails more  the rule fails more messages
  needless    it stores more duplicates, after allowing one for each send that it saves

To write your own scenarios and clients, see docs/run-a-simulation.md.
Examples: sidestep simulate pause grey --rule modern --rule modern-off
          sidestep simulate --random 300 --seed 7
          sidestep simulate random-12 --seed 7 --print)";

constexpr std::string_view kRandomPrefix = "random-";

struct SimulateArguments {
  std::vector<std::string> scenarios, clients;
  std::string clients_file, summary_file, seconds_file;
  std::optional<std::int64_t> brokers, load;
  std::uint64_t random = 0;  ///< the number of random scenarios
  std::uint64_t seed = 1;
  std::size_t jobs = std::max(1U, std::thread::hardware_concurrency());
  bool print = false;
};

std::string name_of(const std::string& file) { return fs::path(file).stem().string(); }

NamedScenario random_one(std::uint64_t seed, std::uint64_t number) {
  return {std::string(kRandomPrefix) + std::to_string(number),
          simulator::random_scenario(seed, number)};
}

/// `name`: a file, a built-in scenario, or a random one.
NamedScenario scenario_named(const std::string& name, std::uint64_t seed) {
  std::error_code error;
  if (fs::is_regular_file(name, error)) return {name_of(name), simulator::load_scenario(name)};
  if (std::optional<NamedScenario> found = find_scenario(name, seed)) return std::move(*found);
  throw InvalidInput(name + ": neither a file nor a scenario; see: sidestep list scenarios");
}

/// Whether a fault names a broker that the scenario does not have.
bool lacks_brokers(const NamedScenario& named) {
  const auto is_missing = [&](const std::string& broker) {
    return simulator::broker_number(broker) >= named.scenario.brokers;
  };
  return std::ranges::any_of(named.scenario.faults, [&](const simulator::Fault& fault) {
    return std::ranges::any_of(fault.brokers, is_missing);
  });
}

/// The requested scenarios. Defaults to all built-in ones, except those that need more brokers than
/// --brokers.
std::vector<NamedScenario> scenarios_of(const SimulateArguments& arguments) {
  std::vector<NamedScenario> found;
  for (std::uint64_t number = 1; number <= arguments.random; ++number)
    found.push_back(random_one(arguments.seed, number));
  for (const std::string& name : arguments.scenarios)
    found.push_back(scenario_named(name, arguments.seed));
  const bool asked = !found.empty();
  if (!asked) found = all_scenarios();
  for (auto& [name, scenario] : found) {
    scenario.brokers = arguments.brokers.value_or(scenario.brokers);
    scenario.load = arguments.load.value_or(scenario.load);
  }
  if (!asked) std::erase_if(found, lacks_brokers);
  return found;
}

std::vector<std::string> default_clients(const SimulateArguments& arguments) {
  if (arguments.random == 0) return {"strict", "round-robin", "modern", "modern-off"};
  std::vector<std::string> names = simulator::balancer_names();
  names.insert(names.begin(), {"strict", simulator::kJavaClients[0], simulator::kJavaClients[1]});
  return names;
}

std::vector<simulator::ClientConfig> clients_of(const SimulateArguments& arguments) {
  const bool asked = !arguments.clients.empty() || !arguments.clients_file.empty();
  const std::vector<std::string> names = asked ? arguments.clients : default_clients(arguments);
  std::vector<simulator::ClientConfig> clients;
  for (const std::string& name : names) clients.push_back(simulator::client_named(name));
  if (!arguments.clients_file.empty())
    std::ranges::move(simulator::load_clients(arguments.clients_file), std::back_inserter(clients));
  return arguments.random == 0 ? clients : simulator::with_baselines(clients);
}

void write_csv(const std::string& file,
               void (*write)(std::ostream&, const std::vector<simulator::ScenarioRuns>&),
               const std::vector<simulator::ScenarioRuns>& results) {
  if (file.empty()) return;
  std::ofstream out(file);
  write(out, results);
  if (!out.flush()) throw InvalidInput(file + ": cannot be written");
}

void print_scenarios(const std::vector<NamedScenario>& scenarios) {
  for (const auto& [name, scenario] : scenarios)
    std::cout << simulator::write_scenario(scenario) << "\n";
}

void run_simulate(const SimulateArguments& arguments) {
  const std::vector<NamedScenario> scenarios = scenarios_of(arguments);
  if (arguments.print) return print_scenarios(scenarios);
  Progress progress;
  const simulator::RunOptions options{
      .seed = arguments.seed,
      .jobs = arguments.jobs,
      .keep_seconds = !arguments.seconds_file.empty(),
      .progress = [&](std::size_t done, std::size_t all) { progress.at("runs", done, all); }};
  const std::vector<simulator::ScenarioRuns> results =
      simulator::run_all(scenarios, clients_of(arguments), options);
  if (arguments.random > 0) {
    for (const auto& run : results.front().runs) std::cout << simulator::isolation_note(run.client);
    std::cout << simulator::comparison_report(simulator::compare(results));
  } else {
    for (const simulator::ScenarioRuns& one : results)
      std::cout << simulator::scenario_report(one) << "\n";
  }
  write_csv(arguments.summary_file, simulator::write_summaries, results);
  write_csv(arguments.seconds_file, simulator::write_seconds, results);
}

}  // namespace

std::vector<NamedScenario> all_scenarios() {
  std::vector<NamedScenario> all;
  for (const util::TextFile& file : built_in_scenarios())
    all.push_back({name_of(file.name), simulator::read_scenario(file.text)});
  return all;
}

std::optional<NamedScenario> find_scenario(const std::string& name, std::uint64_t seed) {
  for (NamedScenario& known : all_scenarios())
    if (known.name == name) return std::move(known);
  std::uint64_t number = 0;
  if (name.starts_with(kRandomPrefix))
    std::from_chars(name.data() + kRandomPrefix.size(), name.data() + name.size(), number);
  if (NamedScenario random = random_one(seed, number); random.name == name) return random;
  return std::nullopt;
}

void add_simulate(CLI::App& app, int& exit_code) {
  CLI::App* command =
      app.add_subcommand("simulate", "Compare rules under load while brokers are unhealthy");
  const auto arguments = std::make_shared<SimulateArguments>();
  command->footer(kSimulateFooter);
  command
      ->add_option("SCENARIO", arguments->scenarios,
                   "names of scenarios, or files; default: every scenario")
      ->type_name("");
  command->add_flag("--print", arguments->print, "print the scenarios as JSON and exit");
  add_repeated(*command, "--rule", arguments->clients, "see: sidestep list rules")
      ->type_name("NAME");
  add_file(*command, "--clients", arguments->clients_file, "rules with settings of your own");
  command->add_option("--brokers", arguments->brokers, "override the scenario's number of brokers")
      ->type_name("N");
  command
      ->add_option("--load", arguments->load, "override the scenario's load, in % of the capacity")
      ->type_name("N");
  add_seed(*command, arguments->seed);
  add_file(*command, "--csv", arguments->summary_file, "write the tables as CSV");
  add_file(*command, "--timeline", arguments->seconds_file, "write a line for each second as CSV");
  add_random(*command, arguments->random, 1, 100'000, "run N random scenarios and summarize them")
      ->excludes("SCENARIO", "--brokers", "--load", "--timeline");
  command->add_option("--jobs", arguments->jobs, "parallel runs; default: one per core")
      ->check(within<std::size_t>(1, 1024, "a number"))
      ->type_name("N");
  command->callback([arguments, &exit_code] {
    run_simulate(*arguments);
    exit_code = kExitSuccess;
  });
}

}  // namespace sidestep::cli
