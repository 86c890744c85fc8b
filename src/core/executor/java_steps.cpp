#include "core/executor/java_steps.h"

#include <algorithm>
#include <set>

#include "core/executor/steps.h"
#include "core/releases/select.h"
#include "core/releases/send_update.h"
#include "core/routes/java_routes.h"

namespace sidestep::core {

namespace {

/// A reason in words, with its requirement.
const char* describe_reason(JavaReason reason) {
  switch (reason) {
    case JavaReason::taken: return "taken (SE-3)";
    case JavaReason::taken_other: return "taken: another broker than the last (SE-5)";
    case JavaReason::taken_walk: return "taken: available (SE-8)";
    case JavaReason::taken_pass: return "taken (SE-17)";
    case JavaReason::is_last: return "passed over: the last broker (SE-5)";
    case JavaReason::is_last_of_walk: return "passed over: the last broker (SE-8)";
    case JavaReason::is_last_of_pass: return "passed over: the last broker (SE-17)";
    case JavaReason::not_last: return "passed over: a retry stays on the last broker (SE-8)";
    case JavaReason::isolated: return "passed over: isolated (FT-9)";
    case JavaReason::cut_off:
      return "passed over: its isolation is over, but it was unreachable (FT-10)";
    case JavaReason::unreachable: return "passed over: unreachable (SE-18)";
    case JavaReason::out_of_range:
      return "index fault: the copy of the index wrapped below zero (SE-10)";
    case JavaReason::plain: return "plain round robin, whatever the health (SE-3)";
    case JavaReason::picked:
      return "nothing available: a broker is picked from the fault table of all topics (SE-11)";
    case JavaReason::picked_none: return "nothing to pick: the fault table is empty (SE-16)";
    case JavaReason::pick_fault: return "pick fails at a negative index (FT-24)";
    case JavaReason::evicted:
      return "the picked broker has no write queue in this topic: its fault item is removed "
             "(SE-15)";
    case JavaReason::overwritten:
      return "the shared list entry is overwritten with the picked broker (SE-12)";
    case JavaReason::copied: return "a new queue is made for the picked broker (SE-14)";
    case JavaReason::null_error:
      return "null error in the search for the write queue number (SE-21)";
    case JavaReason::empty_list: return "the list is empty (SE-4)";
    case JavaReason::reset: return "the counter is reset for a retry (SE-20)";
    case JavaReason::second_pass:
    default: return "none is available: a second pass takes what is reachable (SE-18)";
  }
}

/// Notes each probe and each step of a selection, for `sidestep explain`.
struct NotesTrace {
  std::vector<ProbeNote>* notes = nullptr;
  void probe(std::int32_t index, std::uint32_t position, JavaReason reason) const {
    notes->push_back({index, position, describe_reason(reason)});
  }
  void rule(JavaReason reason) const {
    notes->push_back({0, kNoPosition, describe_reason(reason)});
  }
};

/// What a selection needs for pick, apart from the fault items.
struct PickInputs {
  std::vector<BrokerId> order;           ///< the order of the items in the fault table
  std::vector<std::int32_t> write_nums;  ///< as in JavaSelectionView
};

/// Whether a selection may fall back to pick. If all brokers of the list are available, a first
/// selection takes the first queue that it sees.
bool may_pick(ProducerState& producer, const ActivePublishInfo& from, BrokerId last) {
  const SelectionChoices& choices = producer.rule->selection->choices;
  if (choices.fallback == Fallback::tiers || !producer.settings.latency_switch) return false;
  const auto is_available = [&](const Queue& queue) {
    return available(producer.java_items.at(queue.broker), producer.now, choices.availability);
  };
  if (last != kNoBroker || from.list.empty()) return true;
  return !std::ranges::all_of(from.list, is_available);
}

PickInputs pick_inputs(const ProducerState& producer, const PublishInfo& info) {
  const SelectionChoices& choices = producer.rule->selection->choices;
  PickInputs inputs{producer.pick_order(choices.pick_shuffles), {}};
  inputs.write_nums.reserve(producer.names.size());
  for (BrokerId b = 0; b < producer.names.size(); ++b) {
    const WriteQueueNums found = write_queue_nums_of(info, producer.names.name(b), choices);
    inputs.write_nums.push_back(found.null_error ? kWriteNumsNull : std::max(found.value, -1));
  }
  return inputs;
}

std::vector<std::string> unavailable_brokers(ProducerState& producer) {
  std::vector<std::string> names;
  for (const BrokerId broker : producer.java_items.by_name(producer.names)) {
    if (!available(producer.java_items.at(broker), producer.now,
                   producer.rule->selection->choices.availability))
      names.push_back(producer.names.name(broker));
  }
  return names;
}

Fault fault_of(JavaFault fault) {
  return {fault == JavaFault::arithmetic ? FaultKind::arithmetic : FaultKind::index, "",
          std::nullopt};
}

}  // namespace

JavaLatencyTable latency_table_java(const SelectionChoices& choices, const Settings& settings) {
  const JavaLatencyTable& standard =
      choices.short_latency_table ? kJavaShortLatencyTable : kJavaLongLatencyTable;
  if (!settings.latency_table) return standard;
  const LatencyTable& configured = *settings.latency_table;
  return {configured.latency.data(), configured.isolation.data(),
          static_cast<std::uint32_t>(configured.latency.size()), standard.error_latency};
}

void apply_update(ProducerState& producer, const Update& update) {
  if (!producer.settings.latency_switch) return;  // [FT-5]
  const SelectionChoices& choices = producer.rule->selection->choices;
  const JavaUpdate arguments{producer.now, update.latency, update.isolation, update.reachable};
  producer.java_items.put(
      update.broker, update_java(producer.java_items.at(update.broker), arguments,
                                 latency_table_java(choices, producer.settings), choices.update));
}

JavaSelectionResult select_in_java(ProducerState& producer, ActivePublishInfo& from,
                                   std::int32_t slot, BrokerId last, bool reset,
                                   std::vector<ProbeNote>& notes) {
  if (producer.isolated) *producer.isolated = unavailable_brokers(producer);
  // Ordering the table is slow and allocates, so it is done only if the selection may need it.
  const PickInputs pick =
      may_pick(producer, from, last) ? pick_inputs(producer, from.info) : PickInputs{};
  const JavaSelectionView view{
      .list = {from.list.data(), static_cast<std::uint32_t>(from.list.size())},
      .table = producer.java_items.table(producer.names.size()),
      .order = {pick.order.data(), static_cast<std::uint32_t>(pick.order.size())},
      .write_nums = pick.write_nums.data(),
  };
  const JavaSelectionRequest request{
      .now = producer.now,
      .cursor = counter_of(from.cursors, slot),
      .pick_cursor = counter_of(producer.pick_cursors, slot),
      .random_numbers = producer.entropy.view(),
      .last = last,
      .reset = reset,
      .latency_switch = producer.settings.latency_switch,
  };
  NotesTrace trace{&notes};
  const JavaSelectionResult selection =
      select_java(view, request, producer.rule->selection->choices, trace);
  from.cursors[slot] = selection.cursor;  // [SE-2]
  if (selection.pick_cursor.set) producer.pick_cursors[slot] = selection.pick_cursor;
  producer.entropy.take(selection.drawn);
  if (selection.overwritten != kNoPosition) from.list[selection.overwritten] = selection.queue;
  if (selection.evicted != kNoBroker) producer.java_items.remove(selection.evicted);
  return selection;
}

Outcome select_queue_java(ProducerState& producer, const Select& event,
                          std::vector<ProbeNote>& notes) {
  const BrokerId last = event.last ? producer.names.id(*event.last) : kNoBroker;
  const JavaSelectionResult selection = select_in_java(
      producer, *producer.topics[event.topic].active, event.slot, last, event.reset, notes);
  if (selection.fault != JavaFault::none) return fault_of(selection.fault);
  return Chosen{{producer.names.name(selection.queue.broker), selection.queue.id}};
}

Outcome observe_broker_java(ProducerState& producer, const Observe& event) {
  const UpdateFlags update =
      update_flags(event.what, Mode::sync, event.code, producer.rule->send->choices,
                   producer.settings.detector, event.explicit_queue);
  // An event with `isolation` is a direct call of updateFaultItem, which always updates.
  if (!update.updates && !event.isolation) return Done{};
  apply_update(producer, {producer.names.id(*event.broker), producer.now - event.sent,
                          event.isolation.value_or(update.isolation),
                          event.reachable.value_or(update.reachable)});
  return Done{};
}

Outcome detect_round_java(ProducerState& producer, const Detect& event) {
  Detected detected;
  // [DT-1] The release must have a detector, and the user must have turned it on.
  if (!producer.rule->selection->choices.detector || !producer.settings.detector) return detected;
  const std::set<std::string_view> resolved(event.resolved.begin(), event.resolved.end());
  const std::set<std::string_view> alive(event.alive.begin(), event.alive.end());
  for (const BrokerId broker : producer.java_items.by_name(producer.names)) {
    const std::string& name = producer.names.name(broker);
    const JavaDetection detection = detect_java(producer.java_items.at(broker), producer.now,
                                                resolved.contains(name), alive.contains(name));
    if (detection.probed) detected.probed.push_back(name);
    if (detection.removed) detected.removed.push_back(name);
    producer.java_items.put(broker, detection.item);
  }
  return detected;
}

Outcome pick_broker_java(ProducerState& producer) {
  const SelectionChoices& choices = producer.rule->selection->choices;
  const std::vector<BrokerId> order = producer.pick_order(choices.pick_shuffles);
  const TableOrder view{order.data(), static_cast<std::uint32_t>(order.size())};
  Counter& cursor = producer.pick_cursors[0];
  const PickResult picked = pick(producer.java_items.table(producer.names.size()), view, cursor,
                                 producer.entropy.view(), producer.now, choices);
  cursor = picked.counter;
  producer.entropy.take(picked.drawn);
  if (picked.fault != JavaFault::none) return fault_of(picked.fault);
  if (picked.broker == kNoBroker) return None{};
  return Picked{producer.names.name(picked.broker)};
}

void show_fault_items_java(ProducerState& producer, Snapshot& snapshot) {
  const Availability availability = producer.rule->selection->choices.availability;
  for (const BrokerId broker : producer.java_items.by_name(producer.names)) {
    const JavaFaultItem& item = producer.java_items.at(broker);
    snapshot.items[producer.names.name(broker)] = {
        .until = item.isolated_until,
        .latency = item.latency,
        .next_check = item.next_check,
        .reachable = item.reachable,
        .available = available(item, producer.now, availability)};
  }
  if (const Counter counter = counter_of(producer.pick_cursors, 0); counter.set)
    snapshot.pick_cursor = counter.value;
}

}  // namespace sidestep::core
