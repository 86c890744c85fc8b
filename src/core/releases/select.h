// Selection in the Java releases, with their defects.
// Spec: spec/classic.md, spec/modern.md, spec/releases/selection.md (SE-3 .. SE-22).
#pragma once

#include "pick.h"

namespace sidestep::core {

/// A selection in progress: its inputs, and the result so far.
template <class Trace>
struct JavaSelection {
  const JavaSelectionView& view;
  const JavaSelectionRequest& request;
  const SelectionChoices& choices;
  Trace& trace;
  JavaSelectionResult result;

  constexpr std::int32_t size() const { return static_cast<std::int32_t>(view.list.size); }

  constexpr std::int32_t next() {
    const CounterStep step =
        next_index(result.cursor, choices.counter, request.random_numbers.at(result.drawn));
    result.cursor = step.counter;
    result.drawn += step.drawn;
    return step.index;
  }

  constexpr bool is_available(BrokerId broker) const {
    return available(view.table.data[broker], request.now, choices.availability);
  }

  constexpr void take(std::int32_t position) {
    result.position = static_cast<std::uint32_t>(position);
    result.queue = view.list.data[position];
  }
};

/// [SE-3] [SE-4] Takes the next queue in turn, whatever the health of its broker.
/// Java: TopicPublishInfo.selectOneMessageQueue().
template <class Trace>
constexpr void select_plain(JavaSelection<Trace>& selection) {
  selection.trace.rule(JavaReason::plain);
  const std::int32_t index = selection.next();
  if (selection.size() == 0) {
    selection.trace.rule(JavaReason::empty_list);
    selection.result.fault = JavaFault::arithmetic;
    return;
  }
  const std::int32_t position = position_of(index, selection.size(), selection.choices.position);
  selection.take(position);
  selection.trace.probe(index, selection.result.position, JavaReason::taken);
}

/// [SE-5] [SE-6] Latency switch off, up to 5.1.3: takes the first queue of another broker than the
/// last one.
/// Java: TopicPublishInfo.selectOneMessageQueue(lastBrokerName).
template <class Trace>
constexpr void select_other(JavaSelection<Trace>& selection) {
  if (selection.request.last == kNoBroker) return select_plain(selection);
  const bool local = selection.choices.off_probe == Probe::local;
  std::int32_t index = local ? selection.next() : 0;
  for (std::int32_t k = 0; k < selection.size(); ++k) {
    if (!local) index = selection.next();
    const std::int32_t position = position_of(index, selection.size(), selection.choices.position);
    const bool other = selection.view.list.data[position].broker != selection.request.last;
    selection.trace.probe(index, static_cast<std::uint32_t>(position),
                          other ? JavaReason::taken_other : JavaReason::is_last);
    if (other) return selection.take(position);
    if (local) index = wrap_add(index, 1);
  }
  select_plain(selection);
}

/// [SE-8] Whether the walk takes a queue of this broker, or why it does not.
template <class Trace>
constexpr JavaReason walk_reason(const JavaSelection<Trace>& selection, BrokerId broker) {
  if (!selection.is_available(broker)) return JavaReason::isolated;
  if (selection.request.last == kNoBroker) return JavaReason::taken_walk;
  const bool is_last = broker == selection.request.last;
  if (selection.choices.last == LastBroker::required && !is_last) return JavaReason::not_last;
  if (selection.choices.last == LastBroker::avoided && is_last) return JavaReason::is_last_of_walk;
  return JavaReason::taken_walk;
}

enum class WalkEnd : std::uint8_t { taken, index_fault, nothing_found };

/// [SE-7] The walk looks for an available broker in the list.
template <class Trace>
constexpr WalkEnd walk(JavaSelection<Trace>& selection) {
  std::int32_t index = selection.next();
  for (std::int32_t k = 0; k < selection.size(); ++k) {
    const std::int32_t position = position_of(index, selection.size(), selection.choices.position);
    if (position < 0) {  // [SE-10]: the copy of the index has overflowed
      selection.trace.probe(index, kNoPosition, JavaReason::out_of_range);
      return WalkEnd::index_fault;
    }
    const JavaReason reason = walk_reason(selection, selection.view.list.data[position].broker);
    selection.trace.probe(index, static_cast<std::uint32_t>(position), reason);
    if (reason == JavaReason::taken_walk) {
      selection.take(position);
      return WalkEnd::taken;
    }
    index = wrap_add(index, 1);
  }
  return WalkEnd::nothing_found;
}

/// [SE-12] [SE-14] Takes the next queue in turn, but with the picked broker and another queue id.
template <class Trace>
constexpr void redirect(JavaSelection<Trace>& selection, BrokerId broker, std::int32_t write_nums) {
  select_plain(selection);
  if (selection.result.fault != JavaFault::none) return;
  // [SE-13]: the id may be negative
  selection.result.queue = Queue{broker, selection.next() % write_nums};
  if (selection.choices.fallback == Fallback::pick_copy) {  // [SE-14]
    selection.trace.rule(JavaReason::copied);
    selection.result.position = kNoPosition;
  } else {
    selection.trace.rule(JavaReason::overwritten);
    selection.result.overwritten = selection.result.position;
  }
}

/// [SE-11] Picks a broker from the fault table, which holds the brokers of all topics. Returns true
/// if this gives a queue.
template <class Trace>
constexpr bool select_picked(JavaSelection<Trace>& selection) {
  // The topic's counter may have used some of the random numbers already.
  const RandomNumbers all = selection.request.random_numbers;
  const std::uint32_t used = selection.result.drawn < all.size ? selection.result.drawn : all.size;
  const RandomNumbers rest{all.data + used, all.size - used};
  const PickResult picked =
      pick(selection.view.table, selection.view.order, selection.request.pick_cursor, rest,
           selection.request.now, selection.choices);
  selection.result.pick_cursor = picked.counter;
  selection.result.drawn += picked.drawn;
  if (picked.fault != JavaFault::none) {
    selection.trace.rule(JavaReason::pick_fault);
    return false;
  }
  if (picked.broker == kNoBroker) {  // [SE-16]
    selection.trace.rule(JavaReason::picked_none);
    return false;
  }
  selection.trace.rule(JavaReason::picked);
  const std::int32_t write_nums = selection.view.write_nums[picked.broker];
  if (write_nums == kWriteNumsNull) {  // [SE-21]
    selection.trace.rule(JavaReason::null_error);
    return false;
  }
  if (write_nums > 0) {
    redirect(selection, picked.broker, write_nums);
    return selection.result.fault == JavaFault::none;  // an arithmetic fault is caught
  }
  selection.trace.rule(JavaReason::evicted);  // [SE-15]
  selection.result.evicted = picked.broker;
  return false;
}

/// [SE-7] Latency switch on, up to 5.1.3: the walk, then pick, then plain. Java catches errors in
/// the first two.
template <class Trace>
constexpr void select_walk(JavaSelection<Trace>& selection) {
  const WalkEnd end = walk(selection);
  if (end == WalkEnd::taken) return;
  if (end == WalkEnd::nothing_found && select_picked(selection)) return;
  selection.result.fault = JavaFault::none;
  select_plain(selection);
}

/// Which brokers a pass accepts. Java: TopicPublishInfo.QueueFilter.
enum class QueueFilter : std::uint8_t { none, available, reachable };

/// [SE-17] A pass, from 5.1.4. Returns true if it took a queue.
/// Java: TopicPublishInfo.selectOneMessageQueue(QueueFilter...).
template <class Trace>
constexpr bool select_filtered(JavaSelection<Trace>& selection, QueueFilter filter) {
  for (std::int32_t k = 0; k < selection.size(); ++k) {
    const std::int32_t index = selection.next();
    const std::int32_t position = position_of(index, selection.size(), selection.choices.position);
    const BrokerId broker = selection.view.list.data[position].broker;
    JavaReason reason = JavaReason::taken_pass;
    if (filter == QueueFilter::available && !selection.is_available(broker))
      reason = selection.request.now < selection.view.table.data[broker].isolated_until
                   ? JavaReason::isolated
                   : JavaReason::cut_off;
    else if (filter == QueueFilter::reachable && !selection.view.table.data[broker].reachable)
      reason = JavaReason::unreachable;
    else if (broker == selection.request.last)
      reason = JavaReason::is_last_of_pass;
    selection.trace.probe(index, static_cast<std::uint32_t>(position), reason);
    if (reason == JavaReason::taken_pass) {
      selection.take(position);
      return true;
    }
  }
  return false;
}

/// [SE-18] From 5.1.4: a pass for available brokers, a pass for reachable ones, then plain. With
/// the latency switch off, one pass for any broker, then plain.
template <class Trace>
constexpr void select_tiers(JavaSelection<Trace>& selection) {
  if (!selection.request.latency_switch) {
    if (!select_filtered(selection, QueueFilter::none)) select_plain(selection);
    return;
  }
  if (selection.request.reset) {  // [SE-20]
    selection.trace.rule(JavaReason::reset);
    selection.result.cursor =
        reset_counter(selection.request.random_numbers.at(selection.result.drawn));
    ++selection.result.drawn;
  }
  if (select_filtered(selection, QueueFilter::available)) return;
  selection.trace.rule(JavaReason::second_pass);
  if (!select_filtered(selection, QueueFilter::reachable)) select_plain(selection);
}

/// [SE-1] Selects a message queue as a Java release does.
/// Java: MQFaultStrategy.selectOneMessageQueue.
template <class Trace>
constexpr JavaSelectionResult select_java(const JavaSelectionView& view,
                                          const JavaSelectionRequest& request,
                                          const SelectionChoices& choices, Trace& trace) {
  JavaSelection<Trace> selection{view, request, choices, trace, JavaSelectionResult{}};
  selection.result.cursor = request.cursor;
  selection.result.pick_cursor = request.pick_cursor;
  if (choices.fallback == Fallback::tiers)
    select_tiers(selection);
  else if (request.latency_switch)
    select_walk(selection);
  else
    select_other(selection);
  return selection.result;
}

}  // namespace sidestep::core
