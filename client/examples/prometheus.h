// A producer's counters in the text format of Prometheus. alerts.yml has rules for them.
#pragma once

#include <sidestep/client/producer.h>

#include <algorithm>
#include <iomanip>
#include <sstream>
#include <string>

/// `name="value"`. Servers choose the names of brokers, so a value may contain a line break.
inline std::string label(const char* name, std::string value) {
  std::ranges::replace(value, '\n', ' ');
  std::ostringstream out;
  out << name << '=' << std::quoted(value);
  return out.str();
}

inline std::string prometheus(const sidestep::client::Counters& counters) {
  std::ostringstream out;
  out.imbue(std::locale::classic());
  out.precision(15);
  std::string metric;
  const auto declare = [&](const std::string& name, const char* type, const char* help) {
    metric = "rocketmq_producer_" + name;
    out << "# HELP " << metric << ' ' << help << "\n# TYPE " << metric << ' ' << type << '\n';
  };
  const auto sample = [&](const std::string& labels, auto value, const char* suffix = "") {
    out << metric << suffix << (labels.empty() ? "" : '{' + labels + '}') << ' ' << value << '\n';
  };

  declare("pending_sends", "gauge", "Sends that have not ended.");
  sample("", counters.pending);

  // Each series starts at 0, because increase() would miss the first failure otherwise.
  declare("failed_sends_total", "counter", "Sends that ended with an error.");
  using sidestep::client::SendErrorKind;
  for (int number = 1; number <= static_cast<int>(SendErrorKind::forked); ++number) {
    const auto kind = static_cast<SendErrorKind>(number);
    sample(label("kind", name_of(kind)),
           counters.failed.contains(kind) ? counters.failed.at(kind) : 0);
  }

  declare("sends_total", "counter", "Sends that have succeeded.");
  sample("", counters.sent);

  using Seconds = std::chrono::duration<double>;
  declare("send_duration_seconds", "histogram", "Durations of the sends that have succeeded.");
  for (std::size_t i = 0; i < counters.latency_buckets.size(); ++i) {
    const Seconds bound = std::chrono::milliseconds(counters.kBounds[i]);
    out << metric << "_bucket{le=\"" << bound.count() << "\"} " << counters.latency_buckets[i]
        << '\n';
  }
  sample(label("le", "+Inf"), counters.sent, "_bucket");
  sample("", Seconds(counters.total_time).count(), "_sum");
  sample("", counters.sent, "_count");

  declare("attempts_total", "counter", "Attempts that have ended.");
  for (const auto& [name, broker] : counters.brokers)
    for (const auto& [status, count] : broker.attempts)
      sample(label("broker", name) + ',' + label("outcome", name_of(status)), count);

  declare("broker_isolated", "gauge", "Whether the producer avoids the broker.");
  for (const auto& [name, broker] : counters.brokers)
    sample(label("broker", name), broker.isolated);
  return out.str();
}
