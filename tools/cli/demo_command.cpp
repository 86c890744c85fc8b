// sidestep demo: traffic leaves a slow broker and returns. The public classes run in virtual time,
// so a rule can use its real tables.
#include <CLI/CLI.hpp>
#include <iostream>
#include <map>
#include <memory>

#include "sidestep/send.h"
#include "sidestep/strict.h"
#include "tools/cli/commands.h"
#include "tools/cli/options.h"
#include "tools/common/text_layout.h"
#include "tools/tour/classic_trace.h"

namespace sidestep::cli {
namespace {

using namespace std::chrono_literals;

constexpr auto kRowDuration = 5s, kSlowFrom = 5s, kSlowTo = 15s, kDemoEnd = 50s;
constexpr auto kUsualLatency = 10ms, kDelay = 600ms;

Route demo_route() { return {{"a", 4}, {"b", 4}, {"c", 4}}; }

std::string phase_label(std::chrono::seconds from) {
  if (from == kSlowFrom) return "b responds " + std::to_string(kDelay.count()) + " ms late";
  return from == kSlowTo ? "b responds promptly again" : "";
}

/// Sends one message after the other, and counts them by broker. `make_send` returns a new Send of
/// any rule. The delay is far below the timeout, so each send needs only one attempt.
std::string traffic_table(const auto& make_send) {
  std::vector<std::vector<std::string>> rows{
      {"from", "what happens", "to a", "to b", "to c", "slow"}};
  Time now;
  for (auto from = 0s; from < kDemoEnd; from += kRowDuration) {
    std::map<std::string, int> messages;
    int slow = 0;
    while (now < Time(from + kRowDuration)) {
      auto send = make_send();
      const Step step = send.start(now);
      ++messages[step.broker];
      now += kUsualLatency;
      if (step.broker == "b" && from >= kSlowFrom && from < kSlowTo) {
        now += kDelay;
        ++slow;
      }
      send.report(step.attempt, AttemptOutcome::response, /*code=*/0, now);
    }
    rows.push_back({std::to_string(from.count()) + " s", phase_label(from)});
    for (const int count : {messages["a"], messages["b"], messages["c"], slow})
      rows.back().push_back(std::to_string(count));
  }
  return common::table(rows, /*left=*/2);
}

std::string strict_demo() {
  strict::Strategy strategy({.seed = 1});
  strategy.set_route("Orders", demo_route());
  return traffic_table([&] { return strict::Send(strategy, "Orders"); });
}

template <class Algorithm>
std::string java_demo(bool isolates) {
  MQFaultStrategy<Algorithm> strategy({.send_latency_fault_enable = isolates, .seed = 1});
  TopicPublishInfo<Algorithm> orders(strategy, demo_route());
  const std::string note = isolates ? "sendLatencyFaultEnable is on (Java's default: off).\n" : "";
  return note + traffic_table([&] { return Send(strategy, orders); });
}

std::string demo_of(const std::string& rule) {
  const bool isolates = !rule.ends_with("-off");
  if (rule == "strict") return strict_demo();
  if (rule == "classic" || rule == "classic-off") return java_demo<Classic>(isolates);
  if (rule == "modern" || rule == "modern-off") return java_demo<Modern>(isolates);
  throw std::invalid_argument(
      "--rule " + rule + ": no such rule; use classic, classic-off, modern, modern-off or strict");
}

void run_demo(const std::string& rule) {
  const std::string text = demo_of(rule);
  std::cout << "One thread sends to three brokers with the rule " << rule << ", in virtual time.\n"
            << text;
}

}  // namespace

void add_demo(CLI::App& app, int& /*exit_code*/) {
  CLI::App* command = app.add_subcommand("demo", "Watch traffic leave a slow broker and return");
  command->footer(R"(Examples:
  sidestep demo --rule classic
  sidestep demo --steps)");
  const auto rule = std::make_shared<std::string>("modern");
  command
      ->add_option("--rule", *rule,
                   "classic, modern, strict; without isolation: classic-off, modern-off")
      ->check(not_empty())
      ->capture_default_str()
      ->type_name("NAME");
  const CLI::Option* steps =
      command->add_flag("--steps")
          ->description("instead, trace three sends of classic with its fault table")
          ->excludes("--rule");
  command->callback([rule, steps] {
    if (*steps)
      tour::trace_classic_sends(std::cout);
    else
      run_demo(*rule);
  });
}

}  // namespace sidestep::cli
