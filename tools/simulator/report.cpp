#include "simulator/report.h"

#include <algorithm>
#include <iomanip>
#include <sstream>
#include <utility>

#include "support/text.h"
#include "util/text_layout.h"

namespace sidestep::simulator {

namespace {

constexpr std::size_t kShownBrokers = 8;

std::string with_digits(double value, int digits) {
  std::ostringstream text;
  text << std::fixed << std::setprecision(digits) << value;
  return text.str();
}

std::string with_digits(std::optional<double> value, int digits) {
  return value ? with_digits(*value, digits) : "";
}

std::string in_ms(Micros time) { return std::to_string((time + kMillisecond / 2) / kMillisecond); }

double share(const Summary& summary, std::size_t broker) {
  return summary.attempts == 0 ? 0
                               : 100.0 * static_cast<double>(summary.by_broker[broker]) /
                                     static_cast<double>(summary.attempts);
}

std::vector<std::string> labels(std::size_t brokers) {
  std::vector<std::string> cells{"client",  "failed %",    "attempts",       "p50 ms",
                                 "p90 ms",  "p99 ms",      "recovery s",     "stored twice %",
                                 "mean ms", "sends per s", "queues differ %"};
  for (std::size_t b = 0; b < brokers; ++b)
    cells.push_back("to " + broker_name(static_cast<std::int64_t>(b)) + " %");
  return cells;
}

std::vector<std::string> figures(const SimulationRun& run, std::size_t brokers) {
  const Summary& summary = run.summary;
  std::vector<std::string> cells{run.client.name,
                                 with_digits(summary.failed_percent(), 2),
                                 with_digits(summary.per_message(summary.attempts), 2),
                                 in_ms(summary.p50),
                                 in_ms(summary.p90),
                                 in_ms(summary.p99),
                                 summary.recovery ? std::to_string(*summary.recovery) : "never",
                                 with_digits(summary.stored_twice_percent(), 2),
                                 with_digits(summary.mean / kMillisecond, 1),
                                 with_digits(summary.per_second, 0),
                                 with_digits(summary.queues_differ, 1)};
  for (std::size_t b = 0; b < brokers; ++b) cells.push_back(with_digits(share(summary, b), 0));
  return cells;
}

/// Names come from the user.
std::string quoted(const std::string& text) {
  std::ostringstream out;
  out << std::quoted(text, '"', '"');
  return out.str();
}

void write_run(std::ostream& out, const ScenarioRuns& results, const SimulationRun& run) {
  out << quoted(results.name) << ',' << results.scenario.brokers << ',' << results.scenario.load
      << ',' << quoted(run.client.name);
}

void write_summary(std::ostream& out, const Summary& summary) {
  out << ',' << summary.messages << ',' << summary.failed << ',' << summary.attempts << ','
      << in_ms(summary.p50) << ',' << in_ms(summary.p90) << ',' << in_ms(summary.p99) << ','
      << (summary.recovery ? std::to_string(*summary.recovery) : "") << ','
      << with_digits(share(summary, 0), 1) << ','
      << (summary.stored_90 ? in_ms(*summary.stored_90) : "") << ',' << summary.copies << ','
      << summary.stored_twice << ',' << with_digits(summary.mean / kMillisecond, 3) << ','
      << with_digits(summary.per_second, 1) << ',' << with_digits(summary.queues_differ, 1);
}

void write_second(std::ostream& out, const SecondStats& second, std::size_t broker_columns) {
  std::vector<Micros> times = second.times();
  out << ',' << second.begun << ',' << second.failed.size();
  for (const double percent : {50, 90, 99}) out << ',' << in_ms(percentile(times, percent));
  for (const std::int64_t attempts : second.attempts) out << ',' << attempts;
  out << std::string(broker_columns - second.attempts.size(), ',');
}

std::string counted(std::int64_t n, const std::string& noun) {
  return support::counted(static_cast<std::size_t>(n), noun);
}

/// "60 % load, 20 producers", or "4 producers with 2 threads".
std::string senders(const Scenario& scenario) {
  const std::string producers = counted(scenario.producers, "producer");
  if (scenario.threads > 0) return producers + " with " + counted(scenario.threads, "thread");
  return std::to_string(scenario.load) + " % load, " + producers;
}

/// "3/1": the number of losses against each of kJavaClients.
std::string counts_of(const std::vector<Loss>& losses) {
  std::vector<std::string> counts;
  for (const std::string_view java : kJavaClients)
    counts.push_back(std::to_string(std::ranges::count(losses, java, &Loss::java)));
  return support::join(counts, "/");
}

std::string losses_report(const std::string& claim, const std::vector<Loss>& losses) {
  std::string report =
      "\n" + util::wrapped(claim + ", by over " + with_digits(kNoise, 1) + " points, in " +
                           counts_of(losses) + " scenarios (against " + kJavaClients[0] + "/" +
                           kJavaClients[1] + ").");
  for (const Loss& loss : losses) {
    const auto& [name, scenario] = *loss.scenario;
    report += "\n" + name + ": " + with_digits(loss.points, 2) + " points against " + loss.java +
              "\n" + util::wrapped(senders(scenario) + ": " + scenario.about, "  ");
  }
  return report;
}

}  // namespace

std::string scenario_report(const ScenarioRuns& results) {
  const Scenario& scenario = results.scenario;
  const std::size_t brokers = std::min(kShownBrokers, static_cast<std::size_t>(scenario.brokers));
  std::string report = util::wrapped(results.name + ": " + scenario.about) +
                       counted(scenario.brokers, "broker") + ", " + senders(scenario) + "\n";
  for (const SimulationRun& run : results.runs) report += isolation_note(run.client);
  // Each client has a column. Those that do not fit go to a further table.
  for (auto run = results.runs.begin(); run != results.runs.end();) {
    std::vector<std::vector<std::string>> rows;
    for (const std::string& label : labels(brokers)) rows.push_back({label});
    std::string table;
    for (; run != results.runs.end(); ++run) {
      const std::vector<std::string> column = figures(*run, brokers);
      for (std::size_t i = 0; i < rows.size(); ++i) rows[i].push_back(column[i]);
      const std::string wider = util::table(rows, 1);
      if (!table.empty() && wider.find('\n') > util::kTerminalColumns) break;
      table = wider;
    }
    report += "\n" + table;
  }
  return report;
}

std::string comparison_report(const std::vector<ClientScore>& scores) {
  std::vector<std::vector<std::string>> rows{
      {"client", "time x oracle", "failed %", "twice %", "fails more", "needless", "queues %"}};
  for (const ClientScore& score : scores) {
    rows.push_back({score.client, with_digits(score.time, 2), with_digits(score.failed_percent, 2),
                    with_digits(score.stored_twice_percent, 2), counts_of(score.more_failures),
                    counts_of(score.needless_duplicates),
                    score.queues_differ ? with_digits(score.queues_differ, 1) : "-"});
  }
  const ClientScore& first = scores.front();
  return util::table(rows, 1) +
         losses_report(first.client + " fails more messages", first.more_failures) +
         losses_report(first.client + " stores needless duplicates", first.needless_duplicates);
}

void write_summaries(std::ostream& out, const std::vector<ScenarioRuns>& all) {
  out << "scenario,brokers,load,client,messages,failed,attempts,p50_ms,p90_ms,p99_ms,recovery_s,"
         "share_of_a,stored_90_ms,"
         "copies,stored_twice,mean_ms,per_second,queues_differ,threads\n";
  for (const ScenarioRuns& results : all) {
    for (const SimulationRun& run : results.runs) {
      write_run(out, results, run);
      write_summary(out, run.summary);
      out << ',' << results.scenario.threads << '\n';
    }
  }
}

void write_seconds(std::ostream& out, const std::vector<ScenarioRuns>& all) {
  std::int64_t brokers = 0;
  for (const ScenarioRuns& results : all) brokers = std::max(brokers, results.scenario.brokers);
  out << "scenario,brokers,load,client,second,messages,failed,p50_ms,p90_ms,p99_ms";
  for (std::int64_t b = 0; b < brokers; ++b) out << ",to_" << broker_name(b);
  out << '\n';
  for (const ScenarioRuns& results : all) {
    for (const SimulationRun& run : results.runs) {
      for (std::size_t i = 0; i < run.seconds.size(); ++i) {
        write_run(out, results, run);
        out << ',' << i;
        write_second(out, run.seconds[i], static_cast<std::size_t>(brokers));
        out << '\n';
      }
    }
  }
}

}  // namespace sidestep::simulator
