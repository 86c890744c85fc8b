// Compares the rules on blocking sends in the scenarios of client/tests/fleet, and prints a
// Markdown table. In the current folder, it writes the shorter table of docs/rule.md to
// failures.md, and the input of faults.gp to faults.dat.
#include <cstdio>
#include <iomanip>
#include <sstream>

#include "client/tests/fleet/fleet.h"
#include "tools/common/files.h"

namespace {

using namespace sidestep;
using namespace std::chrono_literals;

constexpr std::uint32_t kSeeds = 3;
/// Absent: our producer, with `strict`.
using Settings = std::optional<fleet::JavaSettings>;
const std::vector<std::pair<const char*, Settings>> kRules = {
    {"`modern`, isolation off", fleet::JavaSettings{}},
    {"`classic`", fleet::JavaSettings{.is_classic = true, .isolates = true}},
    {"`modern`", fleet::JavaSettings{.isolates = true}},
    {"`modern`, 1 s limit", fleet::JavaSettings{.isolates = true, .attempt_timeout = 1s}},
    {"`strict`", std::nullopt},
};

auto run_with(const Settings& java, const fleet::Scenario& scenario, std::uint32_t seed) {
  return java ? run(scenario, *java, seed) : run(scenario, {}, core::strict::Mode::sync, seed);
}

/// Prints all metrics of a scenario. Returns the same row with only the failed sends.
std::string print_row(const fleet::Scenario& scenario) {
  std::ostringstream row;
  row << "| `" << scenario.name << "`: " << scenario.description << " |";
  std::printf("%s", row.str().c_str());
  for (const auto& [title, settings] : kRules) {
    std::vector<fleet::SendRecord> sends;
    for (std::uint32_t seed = 1; seed <= kSeeds; ++seed)
      std::ranges::move(run_with(settings, scenario, seed), std::back_inserter(sends));
    const auto [failed, duplicates, latency] = measure(sends);
    // No-break spaces keep a cell on one line.
    std::printf(" %.1f\u00a0·\u00a0%.1f\u00a0·\u00a0%.0f |", failed, duplicates, latency);
    row << " " << std::fixed << std::setprecision(1) << failed << " |";
  }
  std::printf("\n");
  return row.str() + "\n";
}

/// A block for each rule, with a line for each second: its time, and the messages for a, b and c.
std::string traffic(const fleet::Scenario& scenario) {
  std::ostringstream out;
  for (const auto& [title, settings] : kRules) {
    std::map<fleet::Millis, std::map<std::string, int>> seconds;
    for (const fleet::SendRecord& send : run_with(settings, scenario, /*seed=*/1))
      ++seconds[send.start / 1000][send.broker];
    for (auto& [second, stored] : seconds)
      out << second << " " << stored["a"] << " " << stored["b"] << " " << stored["c"] << "\n";
    out << "\n\n";
  }
  return out.str();
}

}  // namespace

int main() {
  std::string header = "| scenario |";
  for (const auto& [title, settings] : kRules) header += std::string(" ") + title + " |";
  header += "\n|---|--:|--:|--:|--:|--:|\n";
  std::printf("%s", header.c_str());

  std::string rows;
  for (const fleet::Scenario& scenario : fleet::kScenarios) {
    rows += print_row(scenario);
    if (scenario.name == "one_slow") common::write_file("faults.dat", traffic(scenario));
  }
  common::write_file("failures.md", header + rows);
}
