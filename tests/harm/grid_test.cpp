// Is `strict` ever clearly worse than the Java client? Random scenarios can miss a small cluster in
// which it is, so this test enumerates them. It prints each configuration that shows harm.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <iomanip>
#include <iostream>
#include <sstream>

#include "clusters.h"
#include "run.h"

namespace sidestep::harm {
namespace {

using namespace std::chrono_literals;

/// Harm is 5 points more failed sends, or 5 points more duplicates that saved no send, or twice the
/// latency plus 100 ms.
bool is_harm(const Figures& ours, const Figures& java) {
  const double saved = std::max(0.0, java.failed - ours.failed);
  return ours.failed - java.failed > 5 || ours.duplicated - java.duplicated - saved > 5 ||
         ours.latency > 2 * java.latency + 100;
}

// ---- The grid ----

std::vector<Cluster> clusters() {
  const Cluster states{{Broker::stores, 5ms}, {Broker::stores, 300ms},
                       {Broker::stores, 1s},  {Broker::stores, 2s},
                       {Broker::silent},      {Broker::killed},
                       {Broker::busy, 200ms}, {Broker::loses_responses, 5ms}};
  return small_clusters(states);
}

/// A cluster stays as it is, or alternates with a healthy one, or its faults move on by one broker.
std::vector<Cluster> predecessors_of(const Cluster& cluster) {
  Cluster moved = cluster;
  std::ranges::rotate(moved, moved.begin() + 1);
  std::vector<Cluster> all{Cluster(cluster.size()), moved};
  std::erase(all, cluster);
  all.push_back(cluster);
  return all;
}

std::vector<Configuration> grid() {
  using enum Workload;
  std::vector<Configuration> all;
  for (const Cluster& second : clusters())
    for (const Cluster& first : predecessors_of(second))
      for (const Workload workload : {one_thread, eight_threads, sync_stream, async_stream, rare})
        for (const milliseconds timeout : {1s, 3s, 10s})
          all.push_back({first, second, workload, timeout});
  return all;
}

bool loses_responses(const Configuration& configuration) {
  return std::ranges::count(configuration.second, Broker::loses_responses, &Broker::kind) > 0;
}

// ---- The report ----

std::string describe(const Cluster& cluster) {
  constexpr std::array kKinds{"stores", "silent", "killed", "busy", "loses_responses"};
  std::string text;
  for (const auto& [kind, latency] : cluster) {
    text += text.empty() ? "[" : ", ";
    text += kind == Broker::stores ? std::to_string(latency.count()) + " ms" : kKinds.at(kind);
  }
  return text + "]";
}

std::string describe(const Configuration& configuration) {
  constexpr std::array kWorkloads{"1 thread", "8 threads", "sync stream", "async stream", "rare"};
  const auto& [first, second, workload, timeout] = configuration;
  return describe(first) + " then " + describe(second) + ", " +
         kWorkloads.at(static_cast<std::size_t>(workload)) + ", timeout " +
         std::to_string(timeout.count()) + " ms\n";
}

std::string describe(Client client, const Figures& figures) {
  constexpr std::array kClients{"Java, off", "Java, on", "strict, blocking", "strict, event loop"};
  std::ostringstream text;
  text << std::fixed << std::setprecision(1) << "  "
       << kClients.at(static_cast<std::size_t>(client)) << ": " << figures.failed << " % failed, "
       << figures.duplicated << " % duplicated, " << figures.latency << " ms\n";
  return text.str();
}

// ---- The comparison ----

/// Compares each transport of `strict` with both settings of Java. Returns a report for each
/// transport that does harm. Five more runs must confirm what the first run suggests.
std::vector<std::string> harm_in(const Configuration& configuration) {
  using enum Client;
  const std::array baselines{std::pair(java_off, measure(configuration, java_off)),
                             std::pair(java_on, measure(configuration, java_on))};
  std::vector<std::string> reports;
  for (const Client client : {strict_blocking, strict_event_loop}) {
    if (client == strict_blocking && configuration.workload == Workload::async_stream) continue;
    const Figures first_run = measure(configuration, client);
    for (const auto& [java, baseline] : baselines) {
      if (!is_harm(first_run, baseline)) continue;
      const Figures ours = measure(configuration, client, 5);
      const Figures theirs = measure(configuration, java, 5);
      if (!is_harm(ours, theirs)) continue;
      reports.push_back(describe(configuration) + describe(client, ours) + describe(java, theirs));
      break;
    }
  }
  return reports;
}

/// A configuration counts once for each transport.
int count_harm(bool (*is_included)(const Configuration&)) {
  int count = 0;
  for (const Configuration& configuration : grid()) {
    if (!is_included(configuration)) continue;
    for (const std::string& report : harm_in(configuration)) {
      std::cout << report;
      ++count;
    }
  }
  std::cout << count << " configurations show harm\n";
  return count;
}

TEST(Harm, TwoSteadyBrokersWithTheDefaultTimeout) {
  const auto is_included = [](const Configuration& c) {
    return c.first.size() == 2 && c.first == c.second && c.timeout == 3s && !loses_responses(c);
  };
  EXPECT_EQ(count_harm(is_included), 0);
}

// The rule counts speed, but not reliability. docs/rule.md lists this loss.
TEST(Harm, IsFoundWithALossyFastBrokerAndASlowOne) {
  const Cluster cluster{{Broker::loses_responses, 5ms}, {Broker::stores, 1s}};
  const std::vector<std::string> reports = harm_in({cluster, cluster, Workload::eight_threads});
  ASSERT_FALSE(reports.empty());
  std::cout << reports.back();
}

TEST(Harm, WholeGrid) {
  EXPECT_LE(count_harm([](const Configuration& c) { return !loses_responses(c); }), 10);
  EXPECT_LE(count_harm(loses_responses), 600) << "the known loss must not grow";
}

}  // namespace
}  // namespace sidestep::harm
