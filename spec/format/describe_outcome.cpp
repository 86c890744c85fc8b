// Describes outcomes and states.
#include "spec/format/describe.h"
#include "spec/format/words.h"
#include "support/text.h"

namespace sidestep::spec {
namespace {

std::string describe_queues(const std::vector<core::QueueName>& queues) {
  std::vector<std::string> parts;
  parts.reserve(queues.size());
  for (const core::QueueName& queue : queues) parts.push_back(describe(queue));
  return parts.empty() ? "no queue" : support::join(parts, " ");
}

/// Only `strict` gives a limit.
std::string describe_limit(std::int64_t limit) {
  return limit == 0 ? "" : ", for at most " + std::to_string(limit) + " ms";
}

std::string describe_item(const core::ItemState& item) {
  std::string description = item.available ? "available" : "isolated";
  description += item.reachable ? ", reachable" : ", unreachable";
  if (item.until) description += ", until " + std::to_string(*item.until);
  if (item.latency != 0) description += ", latency " + std::to_string(item.latency);
  if (item.next_check != 0) description += ", next check " + std::to_string(item.next_check);
  return description;
}

std::string describe_state(const core::Snapshot& state) {
  std::vector<std::string> parts;
  for (const auto& [name, topic] : state.topics) {
    std::string description = "topic " + name + ": " + describe_queues(topic.queues);
    for (const auto& [slot, cursor] : topic.cursors)
      description += "; cursor of slot " + std::to_string(slot) + " " + std::to_string(cursor);
    parts.push_back(description);
  }
  for (const auto& [broker, item] : state.items)
    parts.push_back("broker " + broker + ": " + describe_item(item));
  if (state.pick_cursor) parts.push_back("pick's counter " + std::to_string(*state.pick_cursor));
  return parts.empty() ? "an empty state" : support::join(parts, "; ");
}

std::string describe_refresh(bool refresh) {
  return refresh ? ", and asks for a route refresh" : "";
}

struct OutcomeDescriber {
  std::string operator()(const core::Done&) const { return "done"; }
  std::string operator()(const core::Published& outcome) const {
    return describe_queues(outcome.queues) + (outcome.order ? ", ordered" : "") +
           (outcome.changed ? ", a new list" : ", the same list");
  }
  std::string operator()(const core::Chosen& outcome) const {
    return "queue " + describe(outcome.queue);
  }
  std::string operator()(const core::None&) const { return "none"; }
  std::string operator()(const core::Picked& outcome) const { return "broker " + outcome.broker; }
  std::string operator()(const core::Detected& outcome) const {
    return "probed: " + (outcome.probed.empty() ? "none" : support::join(outcome.probed, ", ")) +
           "; removed: " +
           (outcome.removed.empty() ? "none" : support::join(outcome.removed, ", "));
  }
  std::string operator()(const core::RouteQuery& outcome) const {
    return "the send asks for the route of topic " + outcome.topic +
           (outcome.from_template ? " (the template)" : "") + describe_limit(outcome.limit);
  }
  std::string operator()(const core::Attempt& outcome) const {
    return "attempt " + std::to_string(outcome.attempt) + " goes to queue " +
           describe(outcome.queue) + ", at most " + std::to_string(outcome.limit) + " ms" +
           describe_refresh(outcome.refresh);
  }
  std::string operator()(const core::Finished& outcome) const {
    std::string description =
        "the send ends: " + std::string(word(outcome.ending)) + " " + std::to_string(outcome.code) +
        " after " + support::counted(static_cast<std::size_t>(outcome.attempts), "request");
    if (!outcome.brokers.empty()) description += " to " + support::join(outcome.brokers, ", ");
    if (outcome.callbacks != 1) description += ", callbacks " + std::to_string(outcome.callbacks);
    if (outcome.fault) description += ", " + (*this)(*outcome.fault);
    if (outcome.route_query)
      description += ", the route query: " + std::string(word(*outcome.route_query));
    return description + describe_refresh(outcome.refresh);
  }
  std::string operator()(const core::Waiting& outcome) const {
    return "the send is still waiting" + describe_limit(outcome.limit) +
           describe_refresh(outcome.refresh);
  }
  std::string operator()(const core::Snapshot& outcome) const { return describe_state(outcome); }
  std::string operator()(const core::Fault& outcome) const {
    std::string description = "fault " + std::string(word(outcome.kind));
    if (!outcome.part.empty()) description += " in " + outcome.part;
    if (outcome.code) description += ", code " + std::to_string(*outcome.code);
    return description;
  }
};

using ItemStates = std::map<std::string, core::ItemState>;

void changed_items(const ItemStates& before, const ItemStates& after,
                   std::vector<std::string>& lines) {
  const auto line = [&](const std::string& broker, const std::string& description) {
    lines.push_back("broker " + broker + description);
  };
  for (const auto& [broker, item] : after) {
    const auto old = before.find(broker);
    if (old == before.end() || old->second != item) line(broker, ": " + describe_item(item));
  }
  for (const auto& [broker, item] : before)
    if (!after.contains(broker)) line(broker, ": fault item removed");
}

}  // namespace

std::string describe(const core::Outcome& outcome) {
  return std::visit(OutcomeDescriber{}, outcome);
}

std::string describe_change(const core::Snapshot& before, const core::Snapshot& after) {
  std::vector<std::string> lines;
  for (const auto& [name, topic] : after.topics) {
    const auto old = before.topics.find(name);
    if (old != before.topics.end() && old->second.queues != topic.queues)
      lines.push_back("list of topic " + name + ": " + describe_queues(topic.queues));
    for (const auto& [slot, cursor] : topic.cursors) {
      const bool same = old != before.topics.end() && old->second.cursors.contains(slot) &&
                        old->second.cursors.at(slot) == cursor;
      if (!same)
        lines.push_back("cursor of topic " + name +
                        (slot == 0 ? "" : ", slot " + std::to_string(slot)) + ": " +
                        std::to_string(cursor));
    }
  }
  changed_items(before.items, after.items, lines);
  if (after.pick_cursor && before.pick_cursor != after.pick_cursor)
    lines.push_back("pick's counter: " + std::to_string(*after.pick_cursor));
  return support::join(lines, "\n");
}

}  // namespace sidestep::spec
