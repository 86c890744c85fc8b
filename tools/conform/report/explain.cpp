#include "conform/report/explain.h"

#include <algorithm>
#include <deque>
#include <map>

#include "conform/plan.h"
#include "core/executor.h"
#include "spec/format/describe.h"
#include "support/text.h"

namespace sidestep::conform {
namespace {

/// Executes a case for one rule and describes each step.
class Explainer {
 public:
  Explainer(const core::Rule& rule, const core::Settings& settings)
      : name_(rule.name), executor_(rule, settings) {}

  const std::string& name() const { return name_; }

  /// Executes an event and describes what happened.
  std::vector<std::string> step(const core::Event& event) {
    if (const auto* begin = std::get_if<core::Begin>(&event))
      send_topics_[begin->slot] = begin->message.topic.value_or("");
    const core::Snapshot before = state();
    const std::string topic = topic_of(event);
    const core::Outcome outcome = executor_.step(event);
    std::vector<std::string> lines;
    for (const core::ProbeNote& note : executor_.notes())
      lines.push_back(describe_probe(note, before, topic));
    if (!std::holds_alternative<core::Done>(outcome))
      lines.push_back("=> " + spec::describe(outcome));
    const std::string change = spec::describe_change(before, state());
    for (std::size_t at = 0; !change.empty() && at != std::string::npos;) {
      const std::size_t end = change.find('\n', at);
      lines.push_back("now " + change.substr(at, end - at));
      at = end == std::string::npos ? end : end + 1;
    }
    return lines;
  }

 private:
  /// Replaces the notes of the last step.
  core::Snapshot state() { return std::get<core::Snapshot>(executor_.step(core::Inspect{})); }

  std::string topic_of(const core::Event& event) const {
    if (const auto* select = std::get_if<core::Select>(&event)) return select->topic;
    std::int32_t slot = 0;
    if (const auto* begin = std::get_if<core::Begin>(&event)) slot = begin->slot;
    if (const auto* observe = std::get_if<core::Observe>(&event)) slot = observe->slot;
    if (const auto* timer = std::get_if<core::Timer>(&event)) slot = timer->slot;
    if (const auto* route = std::get_if<core::SetRoute>(&event)) slot = route->slot;
    const auto found = send_topics_.find(slot);
    return found == send_topics_.end() ? "" : found->second;
  }

  static std::string describe_probe(const core::ProbeNote& note, const core::Snapshot& before,
                                    const std::string& topic) {
    if (note.position == core::kNoPosition) return std::string(note.text);
    const auto found = before.topics.find(topic);
    std::string words =
        "index " + std::to_string(note.index) + ", position " + std::to_string(note.position);
    if (found != before.topics.end() && note.position < found->second.queues.size())
      words += ", queue " + spec::describe(found->second.queues[note.position]);
    return words.append(": ").append(note.text);
  }

  std::string name_;
  core::Executor executor_;
  std::map<std::int32_t, std::string> send_topics_;
};

/// The requirements of the case that apply to at least one of the rules.
std::vector<std::string> requirements_of_any(const spec::Case& c,
                                             const std::vector<const core::Rule*>& rules) {
  std::vector<std::string> ids = c.requirements;
  std::erase_if(ids, [&](const std::string& id) {
    return std::ranges::none_of(rules, [&](const core::Rule* rule) {
      const std::vector<std::string>& of_rule = requirements_of(c, rule->name);
      return std::ranges::find(of_rule, id) != of_rule.end();
    });
  });
  return ids;
}

std::string heading(const spec::Case& c, const std::vector<const core::Rule*>& rules) {
  std::string text = c.id + (c.group.empty() ? "" : "  (" + c.group + ")") + "\n";
  if (!c.why.empty()) text += c.why + "\n";
  const std::vector<std::string> requirements = requirements_of_any(c, rules);
  if (!requirements.empty()) text += "requirements: " + support::join(requirements, ", ") + "\n";
  if (!c.issue.empty()) text += "public report: " + c.issue + "\n";
  if (c.settings == core::Settings{} && rules.size() == 1 && rules.front()->strict())
    return text + "\n";
  return text + "settings: " + spec::describe(c.settings) + "\n\n";
}

/// Rules that behave alike in a step, and the description of the step.
struct Behaviour {
  std::vector<std::string> names, lines;
};

std::vector<Behaviour> step_all(std::deque<Explainer>& explainers, const core::Event& event) {
  std::vector<Behaviour> behaviours;
  for (Explainer& explainer : explainers) {
    const std::vector<std::string> lines = explainer.step(event);
    Behaviour* same = nullptr;
    for (Behaviour& behaviour : behaviours)
      if (behaviour.lines == lines) same = &behaviour;
    if (same == nullptr) same = &behaviours.emplace_back(Behaviour{{}, lines});
    same->names.push_back(explainer.name());
  }
  return behaviours;
}

}  // namespace

std::string explain(const spec::Case& c, const std::vector<const core::Rule*>& rules) {
  std::deque<Explainer> explainers;
  for (const core::Rule* rule : rules) explainers.emplace_back(*rule, c.settings);
  std::string text = heading(c, rules);
  std::size_t first_different_event = 0;
  for (std::size_t i = 0; i < c.events.size(); ++i) {
    text += std::to_string(i + 1) + ". " + spec::describe(c.events[i]) + "\n";
    const std::vector<Behaviour> behaviours = step_all(explainers, c.events[i]);
    if (behaviours.size() > 1 && first_different_event == 0) first_different_event = i + 1;
    for (const Behaviour& behaviour : behaviours) {
      if (behaviours.size() > 1) text += "   " + support::join(behaviour.names, ", ") + ":\n";
      for (const std::string& line : behaviour.lines)
        text += std::string(behaviours.size() > 1 ? "     " : "   ") + line + "\n";
    }
  }
  if (rules.size() == 1) return text + "\nexplained for " + explainers.front().name() + "\n";
  std::vector<std::string> names;
  names.reserve(explainers.size());
  for (const Explainer& explainer : explainers) names.push_back(explainer.name());
  return text + "\nexplained for " + support::join(names, ", ") + "; " +
         (first_different_event == 0
              ? "no difference"
              : "the first difference is at event " + std::to_string(first_different_event)) +
         "\n";
}

}  // namespace sidestep::conform
