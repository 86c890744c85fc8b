#include "sidestep/testing/evidence.h"

#include <algorithm>
#include <span>

#include "sidestep/support/shrink.h"
#include "sidestep/support/text.h"
#include "sidestep/testing/known_failures.h"

namespace sidestep::testing {

namespace {

constexpr std::size_t kTriesPerVariant = 6;
/// A long script that stays long is a series, of which no call can go.
constexpr std::size_t kMaxShorterScripts = 200;
constexpr std::size_t kMinChunkOfSteps = 4;
/// A saved scenario may have more steps. With a simpler route, most of them can go at once.
constexpr std::size_t kMaxStepsOneByOne = 1000;
constexpr std::size_t kShownAnswers = 6;
/// More brokers than these are summarized if they are all alike.
constexpr std::size_t kShownBrokers = 4;
/// One period of Rounds has a selection for each of up to three topics, and an update.
constexpr std::size_t kMaxPeriod = 4;
/// No Repeat has a longer turn.
constexpr std::size_t kMaxTurn = 14;

/// The length of the shortest prefix that is immediately repeated, or else 1.
std::size_t leading_period(std::span<const Call> calls, const Cluster& cluster) {
  for (std::size_t period = 1; period <= kMaxPeriod && period < calls.size(); ++period) {
    const auto again = calls.subspan(period, std::min(period, calls.size() - period));
    if (std::ranges::equal(calls.first(again.size()), again)) return period;
    const auto* update = std::get_if<Update>(&calls[period]);
    const bool is_fast_response = update != nullptr && *update == Update{update->broker, kFast};
    const bool is_selection = std::holds_alternative<Select>(calls[period]);
    if (!is_selection && !is_fast_response && !cluster.is_refresh(calls[period])) break;
  }
  return 1;
}

/// The length of the shortest prefix that occurs three times in a row, or else 0.
std::size_t repeated_period(std::span<const Call> calls) {
  const auto is_route = [](const Call& call) { return std::holds_alternative<SetRoute>(call); };
  for (std::size_t period = 1; period <= kMaxTurn && 3 * period <= calls.size(); ++period) {
    if (!std::ranges::equal(calls.first(2 * period), calls.subspan(period, 2 * period))) continue;
    // A new route reads better on a line of its own than as the first of its refreshes.
    const bool refreshes =
        is_route(calls.front()) && std::ranges::count_if(calls.first(period), is_route) == 1;
    return refreshes ? 0 : period;
  }
  return 0;
}

std::string each_of(std::size_t brokers, const std::string& first, const std::string& last) {
  return "each of " + std::to_string(brokers) + " brokers (" + first + " ... " + last + ")";
}

/// One call that stands for the first `length` calls in a description.
struct Summary {
  Call call;
  std::size_t length = 1;
};

/// Merges a long run of the same update for different brokers.
Summary leading_summary(std::span<const Call> calls) {
  const auto* first = std::get_if<Update>(&calls.front());
  if (first == nullptr) return {calls.front()};
  std::set<std::string> brokers;
  Update merged = *first;
  for (const Call& call : calls) {
    const auto* update = std::get_if<Update>(&call);
    if (update == nullptr) break;
    merged.broker = update->broker;
    if (*update != merged || !brokers.insert(update->broker).second) break;
  }
  if (brokers.size() <= kShownBrokers) return {calls.front()};
  merged.broker = each_of(brokers.size(), *brokers.begin(), *brokers.rbegin());
  return {merged, brokers.size()};
}

std::string describe_queues(const std::vector<Broker>& brokers) {
  const Broker& first = brokers.front();
  std::string text = support::counted(static_cast<std::size_t>(first.queues), "queue") + " on ";
  if (brokers.size() > kShownBrokers &&
      std::ranges::count(brokers, first.queues, &Broker::queues) == std::ssize(brokers))
    return text + each_of(brokers.size(), first.name, brokers.back().name);
  text += first.name;
  for (const Broker& broker : std::span(brokers).subspan(1))
    text += ", " + std::to_string(broker.queues) + " on " + broker.name;
  return text;
}

std::string describe_call(const Call& call, const IsolationRule& rule, const Cluster& cluster) {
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
  if (cluster.is_refresh(call)) return "refresh the unchanged route of " + route.topic;
  return "topic " + route.topic + " has " + describe_queues(route.brokers);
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

/// Removes chunks of at least `min_size` steps while the script `still_fails`. Only valid scenarios
/// count towards `max_scripts`.
void remove_chunks(Scenario& scenario, std::size_t min_size, std::size_t max_scripts,
                   const std::function<bool(const Script&)>& still_fails) {
  const auto first_failing =
      [&](const support::ShorterLists<Step>& candidates) -> std::optional<std::size_t> {
    for (std::size_t i = 0; i < candidates.size() && max_scripts > 0; ++i) {
      const std::optional<Script> script =
          script_of(Scenario{scenario.send_latency_fault_enable, candidates[i]});
      if (!script) continue;
      --max_scripts;
      if (still_fails(*script)) return i;
    }
    return std::nullopt;
  };
  support::shrink_list(scenario.steps, first_failing, min_size);
}

/// The steps up to the one that makes this call. A Repeat ends with the turn of the call, which
/// becomes single steps, so that the earlier turns can lose their selections.
Scenario up_to_call(const Scenario& scenario, std::size_t call) {
  Scenario prefix{scenario.send_latency_fault_enable, {}};
  bool has_single_calls = true;
  for (const Step& step : scenario.steps) {
    prefix.steps.push_back(step);
    // A saved scenario has thousands of such steps, too many to make the script of each prefix.
    has_single_calls &= std::holds_alternative<Call>(step);
    if (has_single_calls && prefix.steps.size() <= call) continue;
    const std::optional<Script> script = script_of(prefix);
    if (!script || script->calls.size() <= call) continue;
    if (const auto* repeat = std::get_if<Repeat>(&step)) {
      const std::size_t later_turns = (script->calls.size() - 1 - call) / repeat->turn.size();
      const int earlier_turns = repeat->times - 1 - static_cast<int>(later_turns);
      prefix.steps.pop_back();
      if (earlier_turns > 0) prefix.steps.emplace_back(Repeat{repeat->turn, earlier_turns});
      prefix.steps.insert(prefix.steps.end(), repeat->turn.begin(), repeat->turn.end());
    }
    break;
  }
  return prefix;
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
  const auto adopt = [&](std::optional<Evidence> found) {
    if (found) evidence = std::move(*found);
    return found.has_value();
  };
  const auto fails_once = [&](const Script& script) { return adopt(in(script, kTriesPerVariant)); };

  // A large cluster takes many steps, which would be slow to remove one by one.
  Scenario prefix = up_to_call(scenario, evidence.violation.call);
  if (fails_once(script_of(prefix).value())) scenario = std::move(prefix);
  remove_chunks(scenario, kMinChunkOfSteps, std::min(max_scenarios, kMaxShorterScripts),
                fails_once);

  std::vector<Simplification> changes = simplifications_of(scenario);
  // After a success the search resumes at the same index, since the earlier variants mostly fail
  // again.
  for (std::size_t next = 0, in_vain = 0; in_vain < changes.size() && max_scenarios > 0;) {
    next %= changes.size();
    Scenario variant = scenario;
    changes[next](variant);
    const std::optional<Script> script = script_of(variant);
    if (script) --max_scenarios;
    if (script && fails_once(*script)) {
      scenario = std::move(variant);
      if (scenario.steps.size() > kMaxStepsOneByOne) {
        const std::size_t scripts = std::min(max_scenarios, kMaxShorterScripts);
        remove_chunks(scenario, kMinChunkOfSteps, scripts, fails_once);
        max_scenarios -= scripts;
      }
      changes = simplifications_of(scenario);
      in_vain = 0;
    } else {
      ++next;
      ++in_vain;
    }
  }

  // One step of a scenario can be hundreds of calls.
  Scenario single_calls = scenario_of(evidence.script);
  remove_chunks(single_calls, /*min_size=*/1, std::min(max_scenarios, kMaxShorterScripts),
                [&](const Script& script) { return adopt(in_each_run(*this, script)); });
  return evidence;
}

std::vector<std::string> to_text(const Evidence& evidence, const IsolationRule& rule) {
  std::vector<std::string> lines;
  if (!evidence.script.send_latency_fault_enable)
    lines.emplace_back("sendLatencyFaultEnable is off");
  std::span<const Call> calls = std::span(evidence.script.calls).first(evidence.violation.call + 1);
  std::span<const std::string> answers = evidence.answers;
  Cluster cluster(rule, evidence.script.send_latency_fault_enable);  // to recognize a refresh
  while (!calls.empty()) {
    const bool is_series = std::holds_alternative<Select>(calls.front());
    const std::size_t period = is_series ? leading_period(calls, cluster) : repeated_period(calls);
    if (period == 0) {
      const Summary summary = leading_summary(calls);
      lines.push_back(describe_call(summary.call, rule, cluster));
      cluster.apply(calls.front());
      calls = calls.subspan(summary.length);
      continue;
    }
    // Calls that repeat share one line. Only a series may end within a turn.
    std::size_t length = 0;
    while (length < calls.size() && calls[length] == calls[length % period]) ++length;
    if (!is_series) length -= length % period;
    std::vector<std::string> parts;
    std::size_t selections = 0;
    for (std::size_t i = 0; i < length; ++i) {
      if (i < period) parts.push_back(describe_call(calls[i], rule, cluster));
      if (std::holds_alternative<Select>(calls[i])) ++selections;
      cluster.apply(calls[i]);
    }
    const std::size_t turns = (length + period - 1) / period;
    lines.push_back((turns > 1 ? std::to_string(turns) + " times: " : "") +
                    support::join(parts, ", ") +
                    (selections > 0 ? " ->" + last_answers(answers.first(selections)) : ""));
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
    const std::string entry = known_failure_of(rule, shrunk.script, shrunk.violation);
    message += "\nAs a known failure: " + entry;
    message += "\nTo repeat this scenario, pass these lines to Checker::replay():\n" + lines;
    throw Violation(message, name, lines, entry);
  }
}

}  // namespace sidestep::testing
