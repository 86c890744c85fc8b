#include "testing/evidence.h"

#include <algorithm>
#include <bit>
#include <span>

#include "support/text.h"

namespace sidestep::testing {

namespace {

constexpr std::size_t kTriesPerVariant = 6;
/// A long script that stays long is a series, of which no call can go.
constexpr std::size_t kMaxShorterScripts = 200;
constexpr std::size_t kShownAnswers = 6;
/// One period of Rounds has a selection for each of up to three topics, and an update.
constexpr std::size_t kMaxPeriod = 4;

/// The length of the shortest prefix that is immediately repeated, or else 1.
std::size_t leading_period(std::span<const Call> calls) {
  for (std::size_t period = 1; period <= kMaxPeriod && period < calls.size(); ++period) {
    const auto again = calls.subspan(period, std::min(period, calls.size() - period));
    if (std::ranges::equal(calls.first(again.size()), again)) return period;
    const auto* update = std::get_if<Update>(&calls[period]);
    const bool is_fast_response = update != nullptr && *update == Update{update->broker, kFast};
    if (!is_fast_response && !std::holds_alternative<Select>(calls[period])) break;
  }
  return 1;
}

std::string describe_call(const Call& call, const IsolationRule& rule) {
  if (const auto* select = std::get_if<Select>(&call))
    return (select->last.empty() ? "send to " : "retry after " + select->last + " in ") +
           select->topic;
  if (const auto* update = std::get_if<Update>(&call)) {
    return update->broker + (update->failed ? " fails" : " responds") + " after " +
           std::to_string(update->latency) + " ms" +
           (rule.is_modern && !update->reachable ? ", and is marked unreachable" : "");
  }
  if (const auto* wait = std::get_if<Wait>(&call)) return std::to_string(wait->time) + " ms pass";
  const auto& route = std::get<SetRoute>(call);
  std::vector<std::string> brokers;
  for (const Broker& broker : route.brokers) {
    const auto queues = static_cast<std::size_t>(broker.queues);
    brokers.push_back(brokers.empty() ? support::counted(queues, "queue") : std::to_string(queues));
    brokers.back() += " on " + broker.name;
  }
  return "topic " + route.topic + " has " + support::join(brokers, ", ");
}

std::string last_answers(std::span<const std::string> answers) {
  std::string words = answers.size() > kShownAnswers ? " ..." : "";
  for (const std::string& answer : answers.last(std::min(answers.size(), kShownAnswers)))
    words += " " + (queue_of(answer) ? answer : "(no queue)");
  return words;
}

/// Unlike Search::in(), it demands that each run fails. A port may start at a random queue, and a
/// regression test with too few selections would then pass by luck.
std::optional<Evidence> in_each_run(const Search& search, const Script& script) {
  std::optional<Evidence> found;
  for (std::size_t done = 0; done < kTriesPerVariant; ++done)
    if (found = search.in(script, 1); !found) break;
  return found;
}

/// Removes ever smaller chunks of calls, because one step of a scenario can be hundreds of them.
Evidence with_fewer_calls(const Search& search, Evidence evidence, std::size_t max_scripts) {
  for (std::size_t size = std::bit_floor(evidence.script.calls.size()); size > 0; size /= 2) {
    // From the end, because the calls after a violation can mostly go.
    for (std::size_t end = evidence.script.calls.size(); end >= size && max_scripts > 0;
         end -= size) {
      const std::vector<Call>& calls = evidence.script.calls;
      Scenario fewer{evidence.script.send_latency_fault_enable, {calls.begin(), calls.end()}};
      const auto chunk_end = fewer.steps.begin() + static_cast<std::ptrdiff_t>(end);
      fewer.steps.erase(chunk_end - static_cast<std::ptrdiff_t>(size), chunk_end);
      const std::optional<Script> script = script_of(fewer);
      if (!script) continue;
      --max_scripts;
      if (std::optional<Evidence> found = in_each_run(search, *script)) evidence = *found;
    }
  }
  return evidence;
}

}  // namespace

std::optional<Evidence> Search::in(const Script& script, std::size_t tries) const {
  for (std::size_t done = 0; done < tries; ++done) {
    const std::optional<Answers> answers = runner(script);
    if (!answers) continue;
    for (const GuaranteeViolation& violation : judge(rule, script, *answers))
      if (violation.guarantee == guarantee && (!accepts || accepts(script, violation)))
        return Evidence{script, *answers, violation};
  }
  return std::nullopt;
}

Evidence Search::shrink(Scenario scenario, Evidence evidence, std::size_t max_scenarios) const {
  std::vector<Scenario> variants = simpler_scenarios(scenario);
  // After a success the search resumes at the same index, since the earlier variants mostly fail
  // again.
  for (std::size_t next = 0, in_vain = 0; in_vain < variants.size() && max_scenarios > 0;) {
    const Scenario& variant = variants[next %= variants.size()];
    const std::optional<Script> script = script_of(variant);
    if (script) --max_scenarios;
    if (std::optional<Evidence> found = script ? in(*script, kTriesPerVariant) : std::nullopt) {
      evidence = std::move(*found);
      scenario = variant;
      variants = simpler_scenarios(scenario);
      in_vain = 0;
    } else {
      ++next;
      ++in_vain;
    }
  }
  return with_fewer_calls(*this, std::move(evidence), std::min(max_scenarios, kMaxShorterScripts));
}

std::vector<std::string> to_text(const Evidence& evidence, const IsolationRule& rule) {
  std::vector<std::string> lines;
  if (!evidence.script.send_latency_fault_enable)
    lines.emplace_back("sendLatencyFaultEnable is off");
  std::span<const Call> calls = std::span(evidence.script.calls).first(evidence.violation.call + 1);
  std::span<const std::string> answers = evidence.answers;
  while (!calls.empty()) {
    if (!std::holds_alternative<Select>(calls.front())) {
      lines.push_back(describe_call(calls.front(), rule));
      calls = calls.subspan(1);
      continue;
    }
    // Calls that repeat share one line.
    const std::size_t period = leading_period(calls);
    std::vector<std::string> parts;
    std::size_t length = 0, selections = 0;
    for (; length < calls.size() && calls[length] == calls[length % period]; ++length) {
      if (length < period) parts.push_back(describe_call(calls[length], rule));
      if (std::holds_alternative<Select>(calls[length])) ++selections;
    }
    const std::size_t turns = (length + period - 1) / period;
    lines.push_back((turns > 1 ? std::to_string(turns) + " times: " : "") +
                    support::join(parts, ", ") + " ->" + last_answers(answers.first(selections)));
    calls = calls.subspan(length);
    answers = answers.subspan(selections);
  }
  lines.push_back("^ " + evidence.violation.why);
  return lines;
}

void check_scenario(const Runner& runner, const IsolationRule& rule, const Scenario& scenario,
                    const ViolationFilter& counts) {
  const Script script = script_of(scenario).value();
  const std::optional<Answers> answers = runner(script);
  if (!answers) return;
  for (const GuaranteeViolation& violation : judge(rule, script, *answers)) {
    if (!counts(script, violation)) continue;
    const Search search{runner, rule, violation.guarantee, counts};
    const Evidence shrunk = search.shrink(scenario, {script, *answers, violation});
    const GuaranteeText& text = text_of(violation.guarantee);
    const std::string name(text.name), lines = lines_of(shrunk.script);
    std::string message = "the selector violates " + name + ": " + std::string(text.sentence) +
                          "\n    " + support::join(to_text(shrunk, rule), "\n    ");
    message += "\nTo repeat this scenario, pass these lines to Checker::replay():\n" + lines;
    throw Violation(message, name, lines);
  }
}

}  // namespace sidestep::testing
