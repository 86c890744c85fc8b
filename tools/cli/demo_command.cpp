// sidestep demo: traffic leaves a slow broker and returns. The simulator runs it in virtual time,
// so a rule can use its real tables.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>

#include "cli/classic_trace.h"
#include "cli/commands.h"
#include "cli/options.h"
#include "simulator/simulate.h"
#include "util/text_layout.h"

namespace sidestep::cli {
namespace {

constexpr std::size_t kRowSeconds = 5;
constexpr std::size_t kSlowFrom = 5, kSlowTo = 15, kEnd = 50;  ///< seconds
constexpr std::int64_t kDelay = 600;                           ///< ms

simulator::Scenario slow_broker_scenario() {
  const simulator::Fault slow{.kind = simulator::FaultKind::slow,
                              .brokers = {"b"},
                              .from = kSlowFrom * 1000,
                              .to = kSlowTo * 1000,
                              .delay = kDelay};
  // One thread, because Java's rules spread messages evenly only within each thread [IX-10].
  return {.about = "the demo",
          .round_trip_us = 8000,
          .producers = 1,
          .threads = 1,
          .end = kEnd * 1000,
          .faults = {slow}};
}

std::string phase_label(std::size_t second) {
  if (second == kSlowFrom) return "b responds " + std::to_string(kDelay) + " ms late";
  return second == kSlowTo ? "b responds promptly again" : "";
}

/// Counts the messages of kRowSeconds seconds.
std::vector<std::string> row(const std::vector<simulator::SecondStats>& seconds, std::size_t from) {
  std::array<std::int64_t, 3> attempts{};
  std::size_t slow = 0, failed = 0;
  for (std::size_t i = from; i < from + kRowSeconds; ++i) {
    for (std::size_t b = 0; b < attempts.size(); ++b) attempts[b] += seconds[i].attempts[b];
    for (const simulator::Micros time : seconds[i].stored)
      slow += time >= kDelay * simulator::kMillisecond ? 1U : 0U;
    failed += seconds[i].failed.size();
  }
  std::vector<std::string> cells{std::to_string(from) + " s", phase_label(from)};
  for (const std::int64_t count : attempts) cells.push_back(std::to_string(count));
  cells.insert(cells.end(), {std::to_string(slow), std::to_string(failed)});
  return cells;
}

void run_demo(const std::string& rule) {
  const simulator::ClientConfig client = simulator::client_named(rule);
  const simulator::Statistics statistics = simulator::simulate(slow_broker_scenario(), client, 1);
  std::vector<std::vector<std::string>> rows{
      {"from", "what happens", "to a", "to b", "to c", "slow", "failed"}};
  for (std::size_t from = 0; from < kEnd; from += kRowSeconds)
    rows.push_back(row(statistics.seconds(), from));
  std::cout << "One thread sends to three brokers with the rule " << rule
            << ", in simulated time.\n"
            << simulator::isolation_note(client) << util::table(rows, 2);
}

}  // namespace

void add_demo(CLI::App& app, int& /*exit_code*/) {
  CLI::App* command = app.add_subcommand("demo", "Watch traffic leave a slow broker and return");
  const auto rule = std::make_shared<std::string>("strict");
  command
      ->add_option("--rule", *rule, "classic, modern, strict, or another rule from `sidestep list`")
      ->check(not_empty())
      ->capture_default_str()
      ->type_name("NAME");
  const CLI::Option* steps =
      command->add_flag("--steps")
          ->description("instead, trace three sends of classic with its fault table")
          ->excludes("--rule");
  command->callback([rule, steps] { *steps ? trace_classic_sends(std::cout) : run_demo(*rule); });
}

}  // namespace sidestep::cli
