(* The selection of the Java releases (spec/releases/selection.md). One function maps list, health, cursors, request and moment [SE-1] to a result and
   its effects [SE-2]. *)
From Coq Require Import ZArith List Bool.
From Sidestep Require Import Index Choices FaultTable.
Import ListNotations.
Open Scope Z_scope.

Definition queue : Type := broker * Z.

Record view := {
  queues : list queue;
  health : broker -> item;
  order : list broker;              (* read only by rows that pick: the argument `order` of `pick` *)
  write_nums : broker -> option Z } (* read only by rows that pick: the write queue number in this topic, or -1; None is a null error [SE-21] *).

Record request := {
  now : Z;
  last : option broker;
  reset : bool;
  switch_on : bool;
  tried : list broker;
  refused : list broker }.

(* The state of a caller slot: its cursor in the publish info, its counter for the pick, and its future random numbers. *)
Record cursors := { cursor : option Z; pick_cursor : option Z; random_numbers : list Z }.

(* The result of a selection: a queue, no queue, or a fault. *)
Inductive answer := Chosen (q : queue) | NoneChosen | Fault (f : fault).

Record selection := {
  result : answer;
  left : cursors;
  overwritten : option Z;   (* the position whose entry is replaced by the chosen queue *)
  evicted : option broker;  (* the broker whose fault item is removed *)
  caught : option fault }.  (* the fault that the selection caught inside; it has no effect and is only recorded *)

Definition selected (r : answer) (s : cursors) := {| result := r; left := s; overwritten := None; evicted := None; caught := None |}.

Definition size (l : list queue) : Z := Z.of_nat (length l).
Definition at_position (l : list queue) (p : Z) : option queue := if p <? 0 then None else nth_error l (Z.to_nat p).
(* The brokers of a list, each once. *)
Definition brokers_of (l : list queue) : list broker := nodup Pos.eq_dec (map fst l).
Definition is_last (r : request) (b : broker) : bool := match last r with Some l => same b l | None => false end.

Definition next (c : choices) (s : cursors) : Z * cursors :=
  let '(i, v, ds) := next_index (counter c) (cursor s) (random_numbers s) in
  (i, {| cursor := Some v; pick_cursor := pick_cursor s; random_numbers := ds |}).

Definition look (c : choices) (l : list queue) (i : Z) : option queue := at_position l (position_of (position c) i (size l)).

(* [SE-3] [SE-4] *)
Definition plain (c : choices) (l : list queue) (s : cursors) : answer * Z * cursors :=
  let (i, s) := next c s in
  (match l with
   | [] => Fault Arithmetic
   | _ => match look c l i with Some q => Chosen q | None => Fault IndexFault end
   end, position_of (position c) i (size l), s).
Definition plainly (c : choices) (v : view) (s : cursors) : selection :=
  let '(r, _, s) := plain c (queues v) s in selected r s.

(* [SE-6] [SE-7] The walk makes at most k probes on a copy of the index. *)
Inductive walked := Found (q : queue) | OutOfRange | Exhausted.
Fixpoint walk (c : choices) (l : list queue) (ok : broker -> bool) (k : nat) (i : Z) : walked :=
  match k with
  | O => Exhausted
  | S k => match look c l i with
           | None => OutOfRange
           | Some q => if ok (fst q) then Found q else walk c l ok k (wrap (i + 1))
           end
  end.

(* [SE-6] [SE-17] The pass makes at most k probes; each probe is a step of the counter. *)
Fixpoint filtered (c : choices) (l : list queue) (ok : broker -> bool) (k : nat) (s : cursors) : option answer * cursors :=
  match k with
  | O => (None, s)
  | S k => let (i, s) := next c s in
           match look c l i with
           | None => (Some (Fault IndexFault), s)
           | Some q => if ok (fst q) then (Some (Chosen q), s) else filtered c l ok k s
           end
  end.

(* [SE-5] [SE-6] Latency switch off, up to 5.1.3. *)
Definition select_other (c : choices) (v : view) (r : request) (s : cursors) : selection :=
  let l := queues v in
  let other b := negb (is_last r b) in
  match last r, off_probe c with
  | None, _ => plainly c v s
  | _, LocalProbe =>
      let (i, s) := next c s in
      match walk c l other (length l) i with
      | Found q => selected (Chosen q) s
      | OutOfRange => selected (Fault IndexFault) s
      | Exhausted => plainly c v s
      end
  | _, CounterProbe =>
      match filtered c l other (length l) s with
      | (Some a, s) => selected a s
      | (None, s) => plainly c v s
      end
  end.

(* [SE-8] *)
Definition walk_takes (c : choices) (v : view) (r : request) (b : broker) : bool :=
  available c (health v b) (now r) &&
  match last_means c with
  | LastRequired => match last r with None => true | Some l => same b l end
  | LastIgnored => true
  | LastAvoided => negb (is_last r b)
  end.

(* [SE-12] [SE-13] [SE-14] *)
Definition redirect (c : choices) (v : view) (s : cursors) (b : broker) (w : Z) : selection :=
  match plain c (queues v) s with
  | (Chosen _, p, s) =>
      let (i, s) := next c s in
      {| result := Chosen (b, Z.rem i w); left := s; evicted := None; caught := None;
         overwritten := match fallback c with PickOverwrite => Some p | _ => None end |}
  | (r, _, s) => selected r s
  end.

Definition then_plain (c : choices) (v : view) (s : cursors) (gone : option broker) (f : option fault) : selection :=
  let p := plainly c v s in {| result := result p; left := left p; overwritten := None; evicted := gone; caught := f |}.

(* [SE-11] [SE-15] [SE-16] [SE-21] *)
Definition select_picked (c : choices) (v : view) (r : request) (s : cursors) : selection :=
  let '(picked, cursor', ds) := pick c (health v) (order v) (now r) (pick_cursor s) (random_numbers s) in
  let s := {| cursor := cursor s; pick_cursor := cursor'; random_numbers := ds |} in
  match picked with
  | PickFault f => then_plain c v s None (Some f)
  | PickedNone => then_plain c v s None None
  | Picked b =>
      match write_nums v b with
      | None => then_plain c v s None (Some NullFault)
      | Some w =>
          if w <=? 0 then then_plain c v s (Some b) None
          else let e := redirect c v s b w in
               match result e with
               | Chosen _ => e
               | NoneChosen => then_plain c v (left e) None None
               | Fault f => then_plain c v (left e) None (Some f)
               end
      end
  end.

(* [SE-7] [SE-10] Latency switch on, up to 5.1.3. The selection catches its own faults and then falls back to plain selection. *)
Definition select_walk (c : choices) (v : view) (r : request) (s : cursors) : selection :=
  let (i, s) := next c s in
  match walk c (queues v) (walk_takes c v r) (length (queues v)) i with
  | Found q => selected (Chosen q) s
  | OutOfRange => then_plain c v s None (Some IndexFault)
  | Exhausted => select_picked c v r s
  end.

(* [SE-18] [SE-20] From 5.1.4. *)
Definition tier (c : choices) (v : view) (r : request) (ok : item -> bool) (s : cursors) : option answer * cursors :=
  filtered c (queues v) (fun b => ok (health v b) && negb (is_last r b)) (length (queues v)) s.
Definition select_tiers (c : choices) (v : view) (r : request) (s : cursors) : selection :=
  if switch_on r then
    let s := if reset r then {| cursor := Some (reset_value (random_number (random_numbers s))); pick_cursor := pick_cursor s; random_numbers := tl (random_numbers s) |} else s in
    match tier c v r (fun it => available c it (now r)) s with
    | (Some a, s) => selected a s
    | (None, s) => match tier c v r reachable s with
                   | (Some a, s) => selected a s
                   | (None, s) => plainly c v s
                   end
    end
  else match tier c v r (fun _ => true) s with
       | (Some a, s) => selected a s
       | (None, s) => plainly c v s
       end.

Definition select (c : choices) (v : view) (r : request) (s : cursors) : selection :=
  match fallback c with
  | Tiers => select_tiers c v r s
  | _ => if switch_on r then select_walk c v r s else select_other c v r s
  end.
