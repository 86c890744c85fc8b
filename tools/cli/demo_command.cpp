// sidestep demo: traffic leaves a slow broker and returns. Uses the test cluster.
#include <CLI/CLI.hpp>
#include <chrono>
#include <iostream>
#include <map>
#include <memory>
#include <mutex>
#include <thread>

#include "cli/commands.h"
#include "cli/options.h"
#include "cli/terminal.h"
#include "producer/producer.h"
#include "support/text.h"
#include "test_cluster/cluster.h"

namespace sidestep::cli {
namespace {

using namespace std::chrono_literals;
using test_cluster::Reaction;

constexpr int kRate = 100;                            ///< messages a second
constexpr int kSlowFrom = 2, kSlowTo = 5, kEnd = 11;  ///< seconds
constexpr producer::Millis kSlow = 250;

/// From now on broker b delays its answers by `delay` ms.
void slow_down(test_cluster::Cluster& servers, producer::Millis delay) {
  servers.with([delay](test_cluster::Cluster& s) {
    s.broker(1).react([delay](const protocol::Command&) {
      return Reaction{Reaction::Kind::serve, delay};
    });
  });
}

/// Counts messages by the second in which they were sent.
class CountsBySecond {
 public:
  void add(int second, const producer::SendResult& result) {
    const std::lock_guard lock(mutex_);
    SecondCounts& counts = seconds_[second];
    if (result.error)
      ++counts.failed;
    else
      ++counts.stored[result.queue.broker];
    counts.slowest = std::max(counts.slowest, result.time.total);
  }
  std::vector<std::string> row(int second, const std::string& what) {
    const std::lock_guard lock(mutex_);
    SecondCounts& counts = seconds_[second];
    std::vector<std::string> cells{std::to_string(second) + " s", what};
    for (const char* name : {"a", "b", "c"}) cells.push_back(std::to_string(counts.stored[name]));
    cells.push_back(std::to_string(counts.failed));
    cells.push_back(std::to_string(counts.slowest) + " ms");
    return cells;
  }

 private:
  struct SecondCounts {
    std::map<std::string, int> stored;
    int failed = 0;
    producer::Millis slowest = 0;
  };
  std::mutex mutex_;
  std::map<int, SecondCounts> seconds_;
};

std::string describe_second(int second) {
  if (second == kSlowFrom) return "b answers " + std::to_string(kSlow) + " ms late";
  if (second == kSlowTo) return "b answers promptly again";
  return "";
}

void send_for_a_second(producer::Producer& producer, CountsBySecond& seconds, int second) {
  const auto begin = std::chrono::steady_clock::now();
  for (int i = 0; i < kRate && !interrupted(); ++i) {
    std::this_thread::sleep_until(begin + i * (1000ms / kRate));
    producer.async_send(
        {.topic = "Demo", .body = "hello"}, {},
        [&seconds, second](const producer::SendResult& result) { seconds.add(second, result); });
  }
  std::this_thread::sleep_until(begin + 1000ms);
}

int run_demo(producer::Settings settings) {
  catch_interrupts();
  test_cluster::Cluster servers(3);
  servers.with([](test_cluster::Cluster& s) { s.publish("Demo", 2); });
  settings.name_servers = servers.name_servers();
  // The isolations of a Java release are shorter than usual here, so that the traffic returns
  // within the demo.
  if (!core::find_rule(settings.rule)->strict())
    settings.latency_table = core::LatencyTable{{100}, {2000}};
  CountsBySecond seconds;
  std::vector<std::vector<std::string>> rows{
      {"from", "what happens", "a", "b", "c", "failed", "slowest"}};
  {
    producer::Producer producer(settings);
    producer.start();
    std::cerr << "sending " << kRate << " messages a second to three brokers for " << kEnd
              << " s\n";
    for (int second = 0; second < kEnd && !interrupted(); ++second) {
      if (second == kSlowFrom) slow_down(servers, kSlow);
      if (second == kSlowTo) slow_down(servers, 0);
      send_for_a_second(producer, seconds, second);
    }
    while (producer.pending() > 0) std::this_thread::sleep_for(10ms);
  }
  for (int second = 0; second < kEnd; ++second)
    rows.push_back(seconds.row(second, describe_second(second)));
  std::cout << support::table(rows, 2);
  return kExitSuccess;
}

}  // namespace

void add_demo(CLI::App& app, int& exit_code) {
  CLI::App* command = app.add_subcommand("demo", "Watch traffic leave a slow broker and return");
  const auto settings = std::make_shared<producer::Settings>();
  add_rule(*command, *settings);
  command->callback([settings, &exit_code] { exit_code = run_demo(*settings); });
}

}  // namespace sidestep::cli
