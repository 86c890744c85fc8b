#include "core/executor/strict_steps.h"

#include "core/executor/steps.h"

namespace sidestep::core {

namespace {

SelectionView view_of(World& world, const ActivePublishInfo& from, bool is_retry) {
  world.strict_items.resize(world.names.size());
  world.marks.resize(world.names.size());
  return {from.turn.view(), world.strict_items.data(),     world.marks.data(),
          is_retry,         {world.now, world.selections}, world.settings.tolerance};
}

const char* describe_rank(const Rank& rank) {
  if (rank.health == Health::isolated)
    return rank.tried > 0 ? "tried, and isolated (ST-10, ST-14)" : "isolated (ST-10)";
  if (rank.tried > 0) return "tried (ST-14)";
  return rank.health == Health::doubtful ? "available, but not known to store promptly (ST-14)"
                                         : "available (ST-10)";
}

/// Notes the next queue of each broker, for `sidestep explain`.
void note_ranks(const SelectionView& view, std::uint32_t cursor, std::vector<ProbeNote>& notes) {
  const Millis threshold = threshold_of(view);
  for (std::uint32_t seat = 0; seat < view.turn.seats; ++seat) {
    const TurnBroker& broker = view.turn.brokers[seat];
    const Rank rank = rank_of(view, cursor, threshold, broker);
    notes.push_back({static_cast<std::int32_t>(cursor),
                     view.turn.entries[(cursor + rank.distance) % view.turn.size].position,
                     view.marks[broker.id].excluded
                         ? "no candidate: refused, or an attempt is open (ST-14)"
                         : describe_rank(rank)});
  }
}

/// The names of the list's brokers that are isolated.
std::vector<std::string> isolated_in(const World& world, const SelectionView& view) {
  const Millis threshold = threshold_of(view);
  std::vector<std::string> names;
  for (std::uint32_t seat = 0; seat < view.turn.seats; ++seat) {
    const BrokerId broker = view.turn.brokers[seat].id;
    if (is_isolated(view.table[broker], threshold, view.now))
      names.push_back(world.names.name(broker));
  }
  return names;
}

}  // namespace

Choice select_in_strict(World& world, ActivePublishInfo& from, bool is_retry,
                        std::vector<ProbeNote>& notes) {
  const SelectionView view = view_of(world, from, is_retry);
  if (view.turn.size == 0) return {};
  if (world.isolated) *world.isolated = isolated_in(world, view);
  Counter& counter = from.cursors[0];
  if (!counter.set) {  // [ST-13]
    counter = {static_cast<std::int32_t>(place_of(world.entropy.view().at(0), view.turn.size)),
               true};
    world.entropy.take(1);
  }
  const std::uint32_t cursor = place_of(counter.value, view.turn.size);
  const Choice choice = select_strict(view, cursor);
  if (choice.place != cursor) note_ranks(view, cursor, notes);
  if (choice.place != kNoPosition)
    notes.push_back({static_cast<std::int32_t>(cursor), view.turn.entries[choice.place].position,
                     "taken (ST-14)"});
  return choice;
}

QueueName take_place(const World& world, ActivePublishInfo& from, Choice choice) {
  from.cursors[0].value = static_cast<std::int32_t>(choice.next_cursor);
  const std::uint32_t position = from.turn.view().entries[choice.place].position;
  return queue_name_of(world, from, from.list[position], position);
}

Outcome select_queue_strict(World& world, const Select& event, std::vector<ProbeNote>& notes) {
  const auto mark_of = [&world](const std::string& name) -> Mark& {
    const BrokerId broker = world.names.id(name);
    world.marks.resize(world.names.size());
    return world.marks[broker];
  };
  std::int32_t attempt = 0;
  for (const std::string& name : event.tried) mark_of(name).tried = ++attempt;
  for (const std::string& name : event.refused) mark_of(name).excluded = true;
  ActivePublishInfo& from = *world.topics[event.topic].active;
  const Choice choice = select_in_strict(world, from, !event.tried.empty(), notes);
  for (const std::string& name : event.tried) mark_of(name) = {};
  for (const std::string& name : event.refused) mark_of(name) = {};
  if (choice.place == kNoPosition) return None{};
  ++world.selections;  // [ST-15]
  return Chosen{take_place(world, from, choice)};
}

Outcome observe_broker_strict(World& world, const Observe& event) {
  FaultItem& item = world.strict_item(world.names.id(*event.broker));
  item = record_attempt(item, {event.sent, world.selections});
  if (event.what != ObservationKind::handed_off)
    item = record_result(item, result_of(event.what, event.code), elapsed(event.sent, world.now),
                         world.now);
  return Done{};
}

void show_fault_items_strict(World& world, Snapshot& snapshot) {
  std::vector<bool> isolated(world.names.size());
  for (const auto& [name, topic] : world.topics) {
    for (const std::string& broker : isolated_in(world, view_of(world, *topic.active, false)))
      isolated[world.names.id(broker)] = true;
  }
  for (BrokerId broker = 0; broker < isolated.size(); ++broker) {
    const FaultItem& item = world.strict_item(broker);
    if (!is_present(item)) continue;
    snapshot.items[world.names.name(broker)] = {.until = std::nullopt,
                                                .latency = current_cost(item, world.now),
                                                .reachable = !is_failing(item),
                                                .available = !isolated[broker]};
  }
}

}  // namespace sidestep::core
