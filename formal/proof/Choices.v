(* The independent choices of a rule, and the rows of the Java releases (spec/releases/rows.md, src/core/releases/choices.h, src/core/releases/selection_rows.h). *)
From Coq Require Import ZArith List Bool.
From Sidestep Require Import Index.
Import ListNotations.
Open Scope Z_scope.

Inductive probe_cost := LocalProbe | CounterProbe.
Inductive last_broker := LastRequired | LastIgnored | LastAvoided.
Inductive fallback_kind := PickOverwrite | PickCopy | Tiers.
Inductive update_kind := Overwrite | Extend.
Inductive availability := ByTime | ByTimeAndReachable.

Record choices := {
  counter : counter_kind;
  position : position_kind;
  off_probe : probe_cost;
  last_means : last_broker;
  fallback : fallback_kind;
  pick_shuffles : bool;
  pick_reachable : bool;
  writable_only : bool;
  static_topics : bool;
  installs_first : bool;
  update : update_kind;
  available_by : availability;
  short_latency_table : bool;
  detector : bool }.

Definition row_4_0_0 := {| counter := T1; position := AbsClamped; off_probe := LocalProbe; last_means := LastRequired;
  fallback := PickOverwrite; pick_shuffles := true; pick_reachable := false; writable_only := false; static_topics := false;
  installs_first := true; update := Overwrite; available_by := ByTime; short_latency_table := false; detector := false |}.
Definition row_4_8_0 := {| counter := T2; position := AbsClamped; off_probe := CounterProbe; last_means := LastIgnored;
  fallback := PickOverwrite; pick_shuffles := true; pick_reachable := false; writable_only := false; static_topics := false;
  installs_first := true; update := Overwrite; available_by := ByTime; short_latency_table := false; detector := false |}.
Definition row_4_9_0 := {| counter := T3; position := AbsClamped; off_probe := CounterProbe; last_means := LastIgnored;
  fallback := PickOverwrite; pick_shuffles := true; pick_reachable := false; writable_only := false; static_topics := false;
  installs_first := true; update := Overwrite; available_by := ByTime; short_latency_table := false; detector := false |}.
Definition row_4_9_3 := {| counter := T3; position := AbsClamped; off_probe := CounterProbe; last_means := LastIgnored;
  fallback := PickOverwrite; pick_shuffles := true; pick_reachable := false; writable_only := false; static_topics := false;
  installs_first := false; update := Overwrite; available_by := ByTime; short_latency_table := false; detector := false |}.
Definition row_4_9_4 := {| counter := T4; position := AbsClamped; off_probe := CounterProbe; last_means := LastIgnored;
  fallback := PickOverwrite; pick_shuffles := false; pick_reachable := false; writable_only := false; static_topics := false;
  installs_first := false; update := Overwrite; available_by := ByTime; short_latency_table := false; detector := false |}.
Definition row_4_9_8 := {| counter := T4; position := AbsClamped; off_probe := CounterProbe; last_means := LastIgnored;
  fallback := PickCopy; pick_shuffles := false; pick_reachable := false; writable_only := true; static_topics := false;
  installs_first := false; update := Overwrite; available_by := ByTime; short_latency_table := false; detector := false |}.
Definition row_5_0_0 := {| counter := T5; position := AbsClamped; off_probe := CounterProbe; last_means := LastIgnored;
  fallback := PickOverwrite; pick_shuffles := false; pick_reachable := false; writable_only := false; static_topics := true;
  installs_first := false; update := Overwrite; available_by := ByTime; short_latency_table := false; detector := false |}.
Definition row_5_1_0 := {| counter := T5; position := Remainder; off_probe := CounterProbe; last_means := LastIgnored;
  fallback := PickOverwrite; pick_shuffles := false; pick_reachable := false; writable_only := false; static_topics := true;
  installs_first := false; update := Overwrite; available_by := ByTime; short_latency_table := false; detector := false |}.
Definition row_5_1_1 := {| counter := T5; position := Remainder; off_probe := CounterProbe; last_means := LastAvoided;
  fallback := PickOverwrite; pick_shuffles := false; pick_reachable := false; writable_only := false; static_topics := true;
  installs_first := false; update := Overwrite; available_by := ByTime; short_latency_table := false; detector := false |}.
Definition row_5_1_4 := {| counter := T5; position := Remainder; off_probe := CounterProbe; last_means := LastAvoided;
  fallback := Tiers; pick_shuffles := true; pick_reachable := true; writable_only := false; static_topics := true;
  installs_first := false; update := Extend; available_by := ByTimeAndReachable; short_latency_table := true; detector := true |}.
Definition row_5_2_0 := {| counter := T5; position := Remainder; off_probe := CounterProbe; last_means := LastAvoided;
  fallback := Tiers; pick_shuffles := true; pick_reachable := true; writable_only := false; static_topics := true;
  installs_first := false; update := Extend; available_by := ByTime; short_latency_table := true; detector := true |}.
