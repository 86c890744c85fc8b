#include "simulate/report.h"

#include <algorithm>
#include <iomanip>
#include <sstream>

#include "check/text.h"

namespace sidestep::simulate {

namespace {

constexpr std::size_t kMaxBrokerColumns = 8;  ///< brokers that the table shows

std::string with_digits(double value, int digits) {
  std::ostringstream text;
  text << std::fixed << std::setprecision(digits) << value;
  return text.str();
}

std::string in_ms(Time time) { return std::to_string((time + kMillisecond / 2) / kMillisecond); }

double share(const Summary& summary, std::size_t broker) {
  return summary.attempts == 0 ? 0 : 100.0 * static_cast<double>(summary.by_broker[broker]) / static_cast<double>(summary.attempts);
}

std::vector<std::string> head(std::size_t brokers) {
  std::vector<std::string> cells{"client", "failed %", "attempts", "p50 ms", "p90 ms", "p99 ms", "recovery s"};
  for (std::size_t b = 0; b < brokers; ++b) cells.push_back(broker_name(static_cast<std::int64_t>(b)) + " %");
  return cells;
}

std::vector<std::string> row(const SimulationRun& run, std::size_t brokers) {
  const Summary summary = summarize(run.played, run.seconds);
  std::vector<std::string> cells{run.client.name,
                                 with_digits(summary.failed_percent(), 2),
                                 with_digits(summary.attempts_per_message(), 2),
                                 in_ms(summary.p50),
                                 in_ms(summary.p90),
                                 in_ms(summary.p99),
                                 summary.recovery ? std::to_string(*summary.recovery) : "never"};
  for (std::size_t b = 0; b < brokers; ++b) cells.push_back(with_digits(share(summary, b), 0));
  return cells;
}

/// Names come from the user.
std::string quoted(const std::string& text) {
  std::ostringstream out;
  out << std::quoted(text, '"', '"');
  return out.str();
}

void write_run(std::ostream& out, const SimulationRun& run) {
  out << quoted(run.scenario) << ',' << run.played.brokers << ',' << run.played.load << ',' << quoted(run.client.name);
}

}  // namespace

std::string table(const std::vector<SimulationRun>& runs) {
  const std::size_t brokers = std::min(kMaxBrokerColumns, static_cast<std::size_t>(runs.front().played.brokers));
  std::vector<std::vector<std::string>> rows{head(brokers)};
  for (const SimulationRun& run : runs) rows.push_back(row(run, brokers));
  return check::table(rows, 1);
}

void write_summaries(std::ostream& out, const std::vector<SimulationRun>& runs) {
  out << "scenario,brokers,load,client,messages,failed,attempts,p50_ms,p90_ms,p99_ms,recovery_s,share_of_a,stored_90_ms\n";
  for (const SimulationRun& run : runs) {
    const Summary summary = summarize(run.played, run.seconds);
    write_run(out, run);
    out << ',' << summary.messages << ',' << summary.failed << ',' << summary.attempts << ',' << in_ms(summary.p50) << ','
        << in_ms(summary.p90) << ',' << in_ms(summary.p99) << ',' << (summary.recovery ? std::to_string(*summary.recovery) : "") << ','
        << with_digits(share(summary, 0), 1) << ',' << (summary.stored_90 ? in_ms(*summary.stored_90) : "") << '\n';
  }
}

void write_seconds(std::ostream& out, const std::vector<SimulationRun>& runs) {
  std::int64_t brokers = 0;
  for (const SimulationRun& run : runs) brokers = std::max(brokers, run.played.brokers);
  out << "scenario,brokers,load,client,second,messages,failed,p50_ms,p90_ms,p99_ms";
  for (std::int64_t b = 0; b < brokers; ++b) out << ",to_" << broker_name(b);
  out << '\n';
  for (const SimulationRun& run : runs) {
    for (std::size_t i = 0; i < run.seconds.size(); ++i) {
      const SecondStats& second = run.seconds[i];
      std::vector<Time> times = second.times();
      write_run(out, run);
      out << ',' << i << ',' << second.begun << ',' << second.failed.size();
      for (const double percent : {50, 90, 99}) out << ',' << in_ms(percentile(times, percent));
      for (std::int64_t b = 0; b < brokers; ++b) {
        out << ',';
        if (b < run.played.brokers) out << second.attempts[static_cast<std::size_t>(b)];
      }
      out << '\n';
    }
  }
}

}  // namespace sidestep::simulate
