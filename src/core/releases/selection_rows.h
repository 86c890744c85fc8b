// The choices of the Java releases in selection and fault table, oldest first.
// Spec: spec/releases/rows.md.
#pragma once

#include "choices.h"

namespace sidestep::core::selection_row {

// Each later row starts from an earlier one and sets what differs.
constexpr SelectionChoices r4_0_0() {
  SelectionChoices choices;
  choices.counter = CounterKind::abs_or_zero;
  choices.position = PositionKind::abs_clamped;
  choices.off_probe = Probe::local;
  choices.last = LastBroker::required;
  choices.fallback = Fallback::pick_overwrite;
  choices.pick_shuffles = true;
  choices.pick_reachable = false;
  choices.writable_only = false;
  choices.static_topics = false;
  choices.installs_first = true;
  choices.update = UpdateKind::overwrite;
  choices.availability = Availability::time;
  choices.short_latency_table = false;
  choices.detector = false;
  return choices;
}
constexpr SelectionChoices r4_8_0() {
  SelectionChoices choices = r4_0_0();
  choices.counter = CounterKind::abs_stored;
  choices.off_probe = Probe::counter;
  choices.last = LastBroker::ignored;
  return choices;
}
constexpr SelectionChoices r4_9_0() {
  SelectionChoices choices = r4_8_0();
  choices.counter = CounterKind::abs_returned;
  return choices;
}
constexpr SelectionChoices r4_9_3() {
  SelectionChoices choices = r4_9_0();
  choices.installs_first = false;
  return choices;
}
constexpr SelectionChoices r4_9_4() {
  SelectionChoices choices = r4_9_3();
  choices.counter = CounterKind::masked;
  choices.pick_shuffles = false;
  return choices;
}
constexpr SelectionChoices r4_9_8() {
  SelectionChoices choices = r4_9_4();
  choices.fallback = Fallback::pick_copy;
  choices.writable_only = true;
  return choices;
}
constexpr SelectionChoices r5_0_0() {
  SelectionChoices choices = r4_9_4();
  choices.counter = CounterKind::masked_any_start;
  choices.static_topics = true;
  return choices;
}
constexpr SelectionChoices r5_1_0() {
  SelectionChoices choices = r5_0_0();
  choices.position = PositionKind::remainder;
  return choices;
}
constexpr SelectionChoices r5_1_1() {
  SelectionChoices choices = r5_1_0();
  choices.last = LastBroker::avoided;
  return choices;
}
constexpr SelectionChoices r5_1_4() {
  SelectionChoices choices = r5_1_1();
  choices.fallback = Fallback::tiers;
  choices.pick_shuffles = true;
  choices.pick_reachable = true;
  choices.update = UpdateKind::extend;
  choices.availability = Availability::time_and_reachable;
  choices.short_latency_table = true;
  choices.detector = true;
  return choices;
}
constexpr SelectionChoices r5_2_0() {
  SelectionChoices choices = r5_1_4();
  choices.availability = Availability::time;
  return choices;
}

}  // namespace sidestep::core::selection_row
