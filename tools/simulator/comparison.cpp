#include "simulator/comparison.h"

#include <algorithm>
#include <cmath>

namespace sidestep::simulator {

namespace {

constexpr std::int64_t kModerateLoad = 60;  ///< %

const Summary& summary_of(const ScenarioRuns& results, const char* client) {
  return std::ranges::find(results.runs, client_named(client), &SimulationRun::client)->summary;
}

/// Threads that wait send fewer messages while sends are slow, so their throughput counts. The
/// limits keep the ratio finite.
double times_slower(const Scenario& scenario, const Summary& mine, const Summary& oracle) {
  if (scenario.threads > 0)
    return std::max(1.0, oracle.per_second) / std::max(1.0, mine.per_second);
  return std::max(1.0, mine.mean) / std::max(1.0, oracle.mean);
}

bool is_fault_free(const Scenario& scenario) {
  return scenario.faults.empty() && scenario.threads == 0 && scenario.load <= kModerateLoad;
}

std::optional<double> median(std::vector<double> values) {
  if (values.empty()) return std::nullopt;
  std::ranges::sort(values);
  return values[values.size() / 2];
}

void add_losses(ClientScore& score, const ScenarioRuns& results, const Summary& mine,
                const char* java) {
  const Summary& theirs = summary_of(results, java);
  const double more_failed = mine.failed_percent() - theirs.failed_percent();
  const double saved = std::max(0.0, -more_failed);
  const double needless = mine.stored_twice_percent() - theirs.stored_twice_percent() - saved;
  if (more_failed > kNoise) score.more_failures.push_back({&results, java, more_failed});
  if (needless > kNoise) score.needless_duplicates.push_back({&results, java, needless});
}

ClientScore score_of(const std::vector<ScenarioRuns>& results, std::size_t client) {
  ClientScore score{results.front().runs[client].client.name};
  const double weight = 1 / static_cast<double>(results.size());
  std::vector<double> differences;
  for (const ScenarioRuns& one : results) {
    const Summary& mine = one.runs[client].summary;
    score.time *= std::pow(times_slower(one.scenario, mine, summary_of(one, kOracle)), weight);
    score.failed_percent += weight * mine.failed_percent();
    score.stored_twice_percent += weight * mine.stored_twice_percent();
    for (const char* java : kJavaClients) add_losses(score, one, mine, java);
    if (is_fault_free(one.scenario) && mine.queues_differ)
      differences.push_back(*mine.queues_differ);
  }
  std::ranges::stable_sort(score.more_failures, std::greater(), &Loss::points);
  std::ranges::stable_sort(score.needless_duplicates, std::greater(), &Loss::points);
  score.queues_differ = median(differences);
  return score;
}

}  // namespace

std::vector<ClientConfig> with_baselines(std::vector<ClientConfig> clients) {
  for (const char* name : {kJavaClients[0], kJavaClients[1], kOracle})
    if (std::ranges::count(clients, client_named(name)) == 0) clients.push_back(client_named(name));
  return clients;
}

std::vector<ClientScore> compare(const std::vector<ScenarioRuns>& results) {
  std::vector<ClientScore> scores;
  for (std::size_t client = 0; client < results.front().runs.size(); ++client)
    scores.push_back(score_of(results, client));
  return scores;
}

}  // namespace sidestep::simulator
