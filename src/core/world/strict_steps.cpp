#include "core/world/strict_steps.h"

#include <algorithm>
#include <set>

#include "core/rule/select.h"
#include "core/world/notes.h"
#include "core/world/steps.h"

namespace sidestep::core {

LadderView ladder_strict(const Settings& settings) {
  const LadderSteps steps = ladder_steps(settings, {kShortLadder.latency, kShortLadder.isolation, kShortLadder.size});
  return {steps.latency, steps.isolation, steps.size, settings.ladder ? settings.ladder->error : kShortLadder.error};
}

Mark& mark_of(std::vector<MarkedBroker>& marks, BrokerId broker) {
  const auto found = std::ranges::find(marks, broker, &MarkedBroker::broker);
  return found == marks.end() ? marks.emplace_back(MarkedBroker{broker, {}}).mark : found->mark;
}

Selection select_in_strict(World& world, ActivePublishInfo& from, const std::vector<MarkedBroker>& marks, std::vector<ProbeNote>& notes) {
  world.strict_items.resize(world.names.size());
  world.marks.resize(world.names.size());
  for (const MarkedBroker& marked : marks) world.marks[marked.broker] = marked.mark;
  SelectionView view;
  view.list = {from.list.data(), static_cast<std::uint32_t>(from.list.size()), from.blocks.ends.data(), from.blocks.brokers.data(),
               static_cast<std::uint32_t>(from.blocks.brokers.size())};
  view.table = {world.strict_items.data(), static_cast<std::uint32_t>(world.strict_items.size())};
  view.marks = marks.empty() ? nullptr : world.marks.data();
  NotesTrace trace{&notes};
  const Selection selection = select_strict(view, {world.now, counter_of(from.cursors, 0), world.entropy.view()}, trace);  // [IX-9]
  for (const MarkedBroker& marked : marks) world.marks[marked.broker] = {};
  if (selection.cursor.set) from.cursors[0] = selection.cursor;  // [SE-2]
  world.entropy.take(selection.drawn);
  return selection;
}

Outcome select_queue_strict(World& world, const Select& event, std::vector<ProbeNote>& notes) {
  std::vector<MarkedBroker> marks;
  std::uint32_t attempt = 0;
  for (const std::string& name : event.tried) mark_of(marks, world.names.id(name)).tried = ++attempt;
  for (const std::string& name : event.refused) mark_of(marks, world.names.id(name)).refused = true;
  ActivePublishInfo& from = *world.topics[event.topic].active;
  const Selection selection = select_in_strict(world, from, marks, notes);
  if (selection.kind == SelectionKind::none) return None{};
  return Chosen{queue_name_of(world, from, selection.queue, selection.position)};
}

Outcome observe_broker_strict(World& world, const Observe& event) {
  FaultItem& item = world.strict_item(world.names.id(*event.broker));
  if (event.probe) item = end_probe(item, world.now);
  const Source source = event.probe ? Source::probe : Source::send;
  item =
      update_strict(item, observe_strict(source, event.what, event.code, event.sent, world.now, event.cap, ladder_strict(world.settings)));
  return Done{};
}

Outcome detect_round_strict(World& world, const Detect& event) {
  Detected detected;
  const std::set<std::string_view> resolved(event.resolved.begin(), event.resolved.end());
  for (BrokerId broker = 0; broker < world.strict_items.size(); ++broker) {
    const std::string& name = world.names.name(broker);
    const Detection detection = detect_strict(world.strict_items[broker], world.now, resolved.contains(name));
    if (detection.probed) detected.probed.push_back(name);
    world.strict_items[broker] = detection.item;
  }
  std::ranges::sort(detected.probed);
  return detected;
}

void show_fault_items_strict(const World& world, Snapshot& snapshot) {
  const auto time_or_never = [](Millis t) { return t == kNever ? std::nullopt : std::optional(t); };
  for (BrokerId broker = 0; broker < world.strict_items.size(); ++broker) {
    const FaultItem& item = world.strict_items[broker];
    if (!item.present) continue;
    snapshot.items[world.names.name(broker)] = {.until = time_or_never(item.isolated_until),
                                                .blamed_at = time_or_never(item.blamed_at),
                                                .next_check = item.next_check,
                                                .reachable = item.reachable,
                                                .available = available(item, world.now),
                                                .probing = item.probing};
  }
}

}  // namespace sidestep::core
