// A producer's counters in the text format of Prometheus.
#pragma once

#include <sidestep/producer/producer.h>

#include <algorithm>
#include <iomanip>
#include <sstream>
#include <string>

/// Servers choose the names of brokers, so a name may contain a line break.
inline std::string one_line(std::string name) {
  std::ranges::replace(name, '\n', ' ');
  return name;
}

inline std::string prometheus(const sidestep::producer::Counters& counters) {
  std::ostringstream out;
  out << "# TYPE rocketmq_failed_total counter\n";
  for (const auto& [kind, count] : counters.failed)
    out << "rocketmq_failed_total{kind=\"" << sidestep::producer::text(kind) << "\"} " << count
        << "\n";
  out << "# TYPE rocketmq_attempts_total counter\nrocketmq_attempts_total " << counters.attempts
      << "\n";
  out << "# TYPE rocketmq_in_flight gauge\nrocketmq_in_flight " << counters.in_flight
      << "\n# TYPE rocketmq_isolated gauge\n";
  for (const auto& broker : counters.isolated)
    out << "rocketmq_isolated{broker=" << std::quoted(one_line(broker)) << "} 1\n";
  // rocketmq_sent_ms_count is the number of sends without an error
  out << "# TYPE rocketmq_sent_ms histogram\n";
  for (std::size_t i = 0; i < counters.took.size(); ++i)
    out << "rocketmq_sent_ms_bucket{le=\"" << counters.kBounds[i] << "\"} " << counters.took[i]
        << "\n";
  out << "rocketmq_sent_ms_bucket{le=\"+Inf\"} " << counters.sent << "\n";
  out << "rocketmq_sent_ms_sum " << counters.total_time.count() << "\nrocketmq_sent_ms_count "
      << counters.sent << "\n";
  return out.str();
}
