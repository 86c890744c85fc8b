// The public classes keep the guarantees in every scenario: `modern` all seven, and `classic` its
// part. Injected bug n makes `modern` break guarantee n.
#include <algorithm>

#include "fuzz/support/harness.h"
#include "proptests/guarantees/public_classes.h"

using namespace sidestep;
using namespace sidestep::testing;

namespace {

bool is_injected(Guarantee guarantee) { return fuzz::injected == static_cast<int>(guarantee) + 1; }

/// A port that gets one argument wrong.
Script with_injected_bug(Script script) {
  for (Call& call : script.calls) {
    if (auto* update = std::get_if<Update>(&call)) {
      if (is_injected(Guarantee::avoids) && update->latency == 1800) --update->latency;
      if (is_injected(Guarantee::last_resort)) update->reachable = true;
    }
    if (auto* select = std::get_if<Select>(&call); select && is_injected(Guarantee::moves_on))
      select->last.clear();
    if (auto* wait = std::get_if<Wait>(&call); wait && is_injected(Guarantee::returns))
      --wait->time;
  }
  return script;
}

/// A port that corrupts some correct answers.
Answers with_injected_bug(Answers answers) {
  if (is_injected(Guarantee::answers))
    std::ranges::replace(answers, "broker-i/0", std::string("null"));
  if (is_injected(Guarantee::exists))
    std::ranges::replace(answers, "broker-a/7", std::string("broker-a/8"));
  if (is_injected(Guarantee::shares)) {
    std::size_t seen = 0;
    for (std::string& response : answers)
      if (response == "broker-a/1" && ++seen % kRounds != 0) response = "broker-a/0";
  }
  return answers;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  for (const model::Behaviour rule : {model::modern, model::classic}) {
    const Runner right = guarantees::public_runner(rule, static_cast<std::uint32_t>(size));
    const Runner runner = [&](const Script& script) {
      const std::optional<Answers> answers = right(with_injected_bug(script));
      return answers ? std::optional(with_injected_bug(*answers)) : std::nullopt;
    };
    const Scenario scenario = scenario_of({data, size}, isolation_rule_of(rule), true);
    if (const auto broken = guarantees::broken_guarantee(rule, runner, scenario))
      throw fuzz::PropertyViolation(*broken);
  }
  return 0;
}
