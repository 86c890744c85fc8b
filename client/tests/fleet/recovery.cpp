// Checks on random scenarios that `strict` recovers from a fault where Java's default does, which
// is `modern` without isolation. Prints each scenario in which it does not.
// usage: fleet_recovery SEED    runs the scenarios with this seed and the following ones
#include <cstdio>

#include "client/tests/fleet/fleet.h"

namespace {

using namespace sidestep;
using namespace std::chrono_literals;

constexpr std::uint32_t kScenarioCount = 120;
/// Without load shedding, isolation can spread one broker's backlog: see docs/rule.md.
constexpr int kMostOverloaded = 1;
constexpr fleet::Millis kTail = 10000;

/// Failed sends in %: of all sends, and of those in the last kTail ms.
struct Failures {
  double all = 0, tail = 0;
};

Failures failures_of(const fleet::Scenario& scenario, std::vector<fleet::SendRecord> sends) {
  const double all = measure(sends).failed;
  std::erase_if(sends, [&](const auto& send) { return send.start < scenario.setup.end - kTail; });
  return {all, sends.empty() ? 0 : measure(sends).failed};
}

/// Long after the fault, many sends still fail, and clearly more than with Java's default.
bool stays_overloaded(Failures strict, Failures java) {
  return strict.tail > 10 && strict.tail > 1.5 * java.tail;
}

bool recovers(core::strict::Mode mode, const char* workload, std::uint32_t first_seed) {
  // Both rules get the same timeout.
  const fleet::JavaSettings java_settings{.timeout = mode == core::strict::Mode::async ? 30s : 3s};
  double strict_mean = 0, java_mean = 0;
  int overloaded = 0;
  for (std::uint32_t i = 0; i < kScenarioCount; ++i) {
    const std::uint32_t seed = first_seed + i;
    const fleet::Scenario scenario = fleet::random_scenario(seed);
    const Failures strict = failures_of(scenario, run(scenario, {}, mode, seed));
    const Failures java = failures_of(scenario, run(scenario, java_settings, seed));
    strict_mean += strict.all / kScenarioCount;
    java_mean += java.all / kScenarioCount;
    if (!stays_overloaded(strict, java)) continue;
    ++overloaded;
    std::printf("seed %u: %.0f %% of the last %s sends fail, and %.0f %% with Java's default: %s\n",
                seed, strict.tail, workload, java.tail, scenario.description.c_str());
  }
  std::printf(
      "%s sends: %.2f %% fail with strict, and %.2f %% with Java's default; only strict stays "
      "overloaded in %d of %u scenarios\n",
      workload, strict_mean, java_mean, overloaded, kScenarioCount);
  return strict_mean < java_mean && overloaded <= kMostOverloaded;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 2) {
    std::fputs("usage: fleet_recovery SEED\n", stderr);
    return 2;
  }
  const auto seed = static_cast<std::uint32_t>(std::stoul(argv[1]));
  const bool blocking_recovers = recovers(core::strict::Mode::sync, "blocking", seed);
  const bool async_recovers = recovers(core::strict::Mode::async, "async", seed);
  return blocking_recovers && async_recovers ? 0 : 1;
}
