#include "conform/report/diagrams.h"

#include "conform/report/describe.h"
#include "core/executor.h"
#include "core/rule.h"

namespace sidestep::conform {
namespace {

/// The queue that an outcome is about.
const core::QueueName* queue_in(const core::Outcome& outcome) {
  if (const auto* chosen = std::get_if<core::Chosen>(&outcome)) return &chosen->queue;
  if (const auto* attempt = std::get_if<core::Attempt>(&outcome)) return &attempt->queue;
  return nullptr;
}

void add_label(StepDiagram& diagram, const core::Outcome& outcome, const char* words,
               bool wrong = false) {
  if (const core::QueueName* queue = queue_in(outcome))
    diagram.labels.push_back({*queue, words, wrong});
}

/// The topic that an event names, or the one before it.
std::string topic_after(const core::Event& event, std::string before) {
  if (const auto* route = std::get_if<core::SetRoute>(&event)) return route->topic;
  if (const auto* select = std::get_if<core::Select>(&event)) return select->topic;
  if (const auto* begin = std::get_if<core::Begin>(&event))
    return begin->message.topic.value_or("");
  return before;
}

void show_state(StepDiagram& diagram, const core::Snapshot& state, const std::string& topic) {
  if (const auto found = state.topics.find(topic); found != state.topics.end())
    diagram.queues = found->second.queues;
  for (const auto& [broker, item] : state.items)
    if (!item.available) diagram.isolated.insert(broker);
}

}  // namespace

std::vector<StepDiagram> diagrams_of(const Case& sent, const std::string& rule,
                                     const std::vector<core::Outcome>& outcomes,
                                     const Difference& difference) {
  core::Executor executor(*core::find_rule(rule), sent.settings);
  std::vector<StepDiagram> diagrams;
  std::string topic;
  bool any_queue = false;
  for (std::size_t i = 0; i <= difference.event; ++i) {
    const core::Event& event = sent.events[i];
    const core::Outcome expected = executor.step(event);
    topic = topic_after(event, std::move(topic));
    StepDiagram& diagram = diagrams.emplace_back();
    diagram.words = {describe(event)};
    show_state(diagram, std::get<core::Snapshot>(executor.step(core::Inspect{})), topic);
    any_queue |= !diagram.queues.empty();
    if (i == difference.event) {
      add_label(diagram, difference.expected, "expected");
      add_label(diagram, difference.got, "got", true);
    } else if (queue_in(expected) != nullptr && expected != outcomes[i]) {
      return {};
    } else {
      add_label(diagram, expected, "chosen");
    }
  }
  if (!any_queue) diagrams.clear();
  return diagrams;
}

}  // namespace sidestep::conform
