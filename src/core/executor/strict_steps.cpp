#include "core/executor/strict_steps.h"

#include "core/executor/steps.h"

namespace sidestep::core {

namespace {

SelectionView view_of(ProducerState& producer, const ActivePublishInfo& from, bool is_retry) {
  producer.strict_items.resize(producer.names.size());
  producer.marks.resize(producer.names.size());
  return {from.turn.view(), producer.strict_items.data(),        producer.marks.data(),
          is_retry,         {producer.now, producer.selections}, producer.settings.tolerance};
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
std::vector<std::string> isolated_in(const ProducerState& producer, const SelectionView& view) {
  const Millis threshold = threshold_of(view);
  std::vector<std::string> names;
  for (std::uint32_t seat = 0; seat < view.turn.seats; ++seat) {
    const BrokerId broker = view.turn.brokers[seat].id;
    if (is_isolated(view.table[broker], threshold, view.now))
      names.push_back(producer.names.name(broker));
  }
  return names;
}

}  // namespace

Choice select_in_strict(ProducerState& producer, ActivePublishInfo& from, bool is_retry,
                        std::vector<ProbeNote>& notes) {
  const SelectionView view = view_of(producer, from, is_retry);
  if (view.turn.size == 0) return {};
  if (producer.isolated) *producer.isolated = isolated_in(producer, view);
  Counter& counter = from.cursors[0];
  if (!counter.set) {  // [ST-13]
    counter = {static_cast<std::int32_t>(place_of(producer.entropy.view().at(0), view.turn.size)),
               true};
    producer.entropy.take(1);
  }
  const std::uint32_t cursor = place_of(counter.value, view.turn.size);
  const Choice choice = select_strict(view, cursor);
  if (choice.place != cursor) note_ranks(view, cursor, notes);
  if (choice.place != kNoPosition)
    notes.push_back({static_cast<std::int32_t>(cursor), view.turn.entries[choice.place].position,
                     "taken (ST-14)"});
  return choice;
}

QueueName take_place(const ProducerState& producer, ActivePublishInfo& from, Choice choice) {
  from.cursors[0].value = static_cast<std::int32_t>(choice.next_cursor);
  const std::uint32_t position = from.turn.view().entries[choice.place].position;
  return queue_name_of(producer, from, from.list[position], position);
}

Outcome select_queue_strict(ProducerState& producer, const Select& event,
                            std::vector<ProbeNote>& notes) {
  const auto mark_of = [&producer](const std::string& name) -> Mark& {
    const BrokerId broker = producer.names.id(name);
    producer.marks.resize(producer.names.size());
    return producer.marks[broker];
  };
  std::int32_t attempt = 0;
  for (const std::string& name : event.tried) mark_of(name).tried = ++attempt;
  for (const std::string& name : event.refused) mark_of(name).excluded = true;
  ActivePublishInfo& from = *producer.topics[event.topic].active;
  const Choice choice = select_in_strict(producer, from, !event.tried.empty(), notes);
  for (const std::string& name : event.tried) mark_of(name) = {};
  for (const std::string& name : event.refused) mark_of(name) = {};
  if (choice.place == kNoPosition) return None{};
  ++producer.selections;  // [ST-15]
  return Chosen{take_place(producer, from, choice)};
}

Outcome observe_broker_strict(ProducerState& producer, const Observe& event) {
  FaultItem& item = producer.strict_item(producer.names.id(*event.broker));
  item = record_attempt(item, {event.sent, producer.selections});
  if (event.what != ObservationKind::handed_off)
    item = record_result(item, result_of(event.what, event.code), elapsed(event.sent, producer.now),
                         producer.now);
  return Done{};
}

void show_fault_items_strict(ProducerState& producer, Snapshot& snapshot) {
  std::vector<bool> isolated(producer.names.size());
  for (const auto& [name, topic] : producer.topics) {
    for (const std::string& broker : isolated_in(producer, view_of(producer, *topic.active, false)))
      isolated[producer.names.id(broker)] = true;
  }
  for (BrokerId broker = 0; broker < isolated.size(); ++broker) {
    const FaultItem& item = producer.strict_item(broker);
    if (!is_present(item)) continue;
    snapshot.items[producer.names.name(broker)] = {.until = std::nullopt,
                                                   .latency = current_cost(item, producer.now),
                                                   .reachable = !is_failing(item),
                                                   .available = !isolated[broker]};
  }
}

}  // namespace sidestep::core
