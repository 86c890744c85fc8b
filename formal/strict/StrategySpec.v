(* The fault table, the selection and the decision to hedge of spec/strict, with their own literal
   numbers, and the claim that the core computes the same results. -1 means "not set". *)
From Sidestep Require Import Machine Source Producer.

Module Spec.
Import FaultItem.
Module R := AttemptResult.
Module O := AttemptOutcome.

Definition one_of x values := existsb (Z.eqb x) values.

(* ---- The fault table ---- *)

(* [ST-1] *)
Definition new_item := FaultItem.make R.none 0 0 0 (-1) 0 (-1) (-1).

Definition since time now := Z.max (now - time) 0.
Definition silence i now :=
  if silent_since i =? -1 then 0 else Z.min (since (silent_since i) now) 1000000.
Definition current_cost i now := Z.max (cost i) (silence i now).
Definition expected_cost i now := Z.max (latest i) (silence i now).
Definition confirmed i := one_of (last i) [R.stored; R.not_durable].
Definition failing i := one_of (last i) [R.connect_refused; R.unreachable; R.failed].
Definition stores_nothing i := failing i || (last i =? R.busy).
Definition was_busy i now := negb (busy_at i =? -1) && (now - busy_at i <? 10000).

(* [ST-2] *)
Definition result_of what code :=
  if what =? O.response then (if code =? 0 then R.stored else R.not_durable)
  else if what =? O.broker_error then
    if code =? 1 then R.system_error
    else if code =? 2 then R.busy
    else if code =? 14 then R.failed
    else R.message_error
  else if what =? O.connect_refused then R.connect_refused
  else if one_of what [O.connect_timed_out; O.name_not_resolved; O.send_failed] then R.unreachable
  else if one_of what [O.undecodable; O.closed_fresh] then R.failed
  else if one_of what [O.timed_out; O.interrupted; O.cancelled] then R.unanswered
  else R.neutral.

(* [ST-3] *)
Definition record_attempt i start count :=
  let i := set_selections (set_attempted_at i (Z.max (attempted_at i) start)) count in
  if silent_since i =? -1 then set_silent_since i start else i.

Definition with_result i result latest cost :=
  set_cost (set_latest (set_last i result) latest) cost.

(* [ST-4] [ST-5] *)
Definition record_result i result wait now :=
  let latency := Z.min wait 1000000 in
  let heard := set_silent_since i (-1) in
  let confirmation price :=
    with_result (set_message_errors heard 0) result price (Z.min price (latest i)) in
  let error item result := with_result item result (latency + 500) (latency + 500) in
  if result =? R.stored then confirmation latency
  else if result =? R.not_durable then confirmation (latency + 500)
  else if result =? R.neutral then heard
  else if result =? R.busy then error (set_busy_at heard now) R.busy
  else if result =? R.system_error then
    if failing i || (last i =? R.system_error) then error heard R.failed else set_last heard result
  else if result =? R.message_error then
    if message_errors i <? 7 then set_message_errors heard (message_errors i + 1)
    else error (set_message_errors heard 8) R.connect_refused
  else if result =? R.unanswered then
    let total := Z.min (cost i + silence i now) 1000000 in
    if silence i now <? latency then i else with_result heard result (Z.max (latest i) total) total
  else error heard result.

(* [ST-25] *)
Definition record_write i now :=
  let is_old := (attempted_at i =? -1) || (30000 <=? now - attempted_at i) in
  if one_of (last i) [R.connect_refused; R.unreachable] && is_old then with_result i R.none 0 0
  else i.

(* [ST-7] The threshold that one broker sets. *)
Notation no_threshold := time_end (only parsing).
Definition threshold_from i now tolerance :=
  if stores_nothing i || (0 <? message_errors i) then no_threshold
  else 2 * Z.max (expected_cost i now) (if was_busy i now then 500 else 0) + tolerance.

Definition is_steady i now tolerance :=
  confirmed i && (message_errors i =? 0) && negb (was_busy i now) &&
  (silence i now <=? 2 * latest i + tolerance).

(* [ST-9] *)
Definition duration i t now :=
  let c := current_cost i now + (if stores_nothing i then t else 0) in
  let longest := if (last i =? R.connect_refused) && (silent_since i =? -1) then 2000 else 30000 in
  if (t =? no_threshold) || (c <=? t) then 0 else Z.min (Z.quot (c * (c - t)) t) longest.

(* [ST-10] *)
Definition is_isolated i t now :=
  let d := duration i t (Now.time now) in
  negb (attempted_at i =? -1) && (since (attempted_at i) (Now.time now) <? d) ||
  (Now.selections now - selections i <? Z.quot d 1000).

(* ---- The selection ---- *)

(* [ST-11] *)
Definition slot_of i n :=
  let half := Z.quot (n + 1) 2 in
  if n <=? 3 then i else if i <? half then 2 * i else 2 * (i - half) + 1.

(* [ST-12] The keys are fractions, so each is multiplied by the other's denominator. *)
Definition comes_before t a b :=
  let queues e := RotationBroker.queues (get (Rotation.brokers t) (RotationEntry.slot e)) in
  let key e := RotationEntry.index e * Rotation.slots t + RotationEntry.slot e in
  (key a * queues b <? key b * queues a) ||
  (key a * queues b =? key b * queues a) && (RotationEntry.slot a <? RotationEntry.slot b).

Section InAView.
Variable view : SelectionView.t.
Notation rotation := (SelectionView.rotation view).
Notation size := (Rotation.size rotation).
Notation now := (Now.time (SelectionView.now view)).
Notation broker_in slot := (RotationBroker.id (get (Rotation.brokers rotation) slot)).
Notation broker_at position :=
  (broker_in (RotationEntry.slot (get (Rotation.entries rotation) position))).
Notation tried b := (BrokerAttempts.tried (get (SelectionView.broker_attempts view) b)).

(* [ST-7] *)
Definition threshold :=
  let item slot := get (SelectionView.table view) (broker_in slot) in
  let has_steady :=
    any (Rotation.slots rotation)
      (fun slot => is_steady (item slot) now (SelectionView.tolerance view)) in
  loop 0 (Rotation.slots rotation)
    (fun slot lowest =>
       if has_steady && was_busy (item slot) now then lowest
       else Z.min lowest (threshold_from (item slot) now (SelectionView.tolerance view)))
    no_threshold.

(* [ST-37] *)
Definition is_rested b := (0 <? tried b) && (tried b <? SelectionView.rested view).

(* [ST-14] The rank of a queue of broker b, so many steps after the cursor. *)
Definition rank b distance :=
  let i := get (SelectionView.table view) b in
  let attempt := if is_rested b then 1 else tried b in
  let is_prompt := (last i =? R.stored) && (expected_cost i now <=? threshold) in
  if is_isolated i threshold (SelectionView.now view)
  then Rank.make attempt 2 (current_cost i now) distance
  else if SelectionView.is_retry view && negb is_prompt && negb (is_rested b)
  then Rank.make attempt 1 (expected_cost i now) distance
  else Rank.make attempt 0 0 distance.

(* Ranks are compared from left to right. *)
Definition is_no_worse a b :=
  let by_ (part : Rank.t -> Z) tie := part a < part b \/ part a = part b /\ tie in
  by_ Rank.tried (by_ Rank.health (by_ Rank.cost (Rank.distance a <= Rank.distance b))).

Definition is_candidate position :=
  0 <= position < size /\
  BrokerAttempts.excluded (get (SelectionView.broker_attempts view) (broker_at position)) = false.

(* [ST-14] [ST-15] The choice is the candidate with the best rank, or nothing if there is none. *)
Definition is_selection cursor choice :=
  let rank_at position := rank (broker_at position) ((position - cursor) mod size) in
  let chosen := Choice.position choice in
  let keeps_cursor := SelectionView.is_retry view && negb (is_rested (broker_at chosen)) in
  (forall other, ~ is_candidate other) /\ choice = Choice.make 4294967295 0 \/
  is_candidate chosen /\
  (forall other, is_candidate other -> is_no_worse (rank_at chosen) (rank_at other)) /\
  Choice.next_cursor choice = if keeps_cursor then cursor else (chosen + 1) mod size.

(* The rotation is valid, no item is ahead of the selection count, and only a retry has tried
   brokers. *)
Definition is_valid :=
  is_rotation (size_of (SelectionView.table view)) rotation = true /\
  forall b,
    selections (get (SelectionView.table view) b) <= Now.selections (SelectionView.now view) /\
    (SelectionView.is_retry view = false -> tried b = 0).
End InAView.

(* ---- Hedging ---- *)

(* [ST-23] [ST-36] [ST-38] [ST-39] [ST-40] Whether a send that has waited for `wait` ms for the
   broker with the item a hedges to the broker with the item b. *)
Definition is_worth_hedging table a b wait attempt_timeout remaining now :=
  let t := Z.min attempt_timeout remaining in
  let tolerance := FaultTable.tolerance table in
  let overloaded_at := FaultTable.overloaded_at table in
  let is_younger span := negb (attempted_at b =? -1) && (now - attempted_at b <? span) in
  let lost :=
    confirmed a && (silent_since a =? -1) &&
    (2 * latest a + tolerance <? wait - since (attempted_at a) now) in
  let stranded := (10000 <=? wait) && (expected_cost b now <=? tolerance) in
  let usual := confirmed a && (wait <=? 2 * latest a + tolerance) in
  let idle := (expected_cost b now <=? tolerance) && negb (was_busy b now) in
  let fast := negb (last b =? R.none) && (2 * expected_cost b now + tolerance <? wait) in
  let unknown := negb (confirmed b) && (silent_since b =? -1) && negb (is_younger wait) in
  let due := confirmed a && (Z.abs (wait - latest a) <=? expected_cost b now) in
  let hung := negb (confirmed a) && (2 * t <=? expected_cost a now) in
  if lost && confirmed b && (expected_cost b now <? remaining) then true
  else if negb (overloaded_at =? -1) && (now - overloaded_at <? 10000) && negb stranded then false
  else if wait <=? 2 * FaultTable.last_ack_latency table + tolerance then false
  else if usual && negb idle && (2 * wait <? remaining) then false
  else if 3 * t <=? wait then fast || unknown
  else fast && is_younger (2 * wait) && negb due && (hung || negb (was_busy b now)).

End Spec.

(* ---- The claims. The functions inside `value` are the translated C++ ---- *)

Record fault_table_meets_specification : Prop := {
  same_new_item : FaultItem.default = Spec.new_item;
  same_result : forall what code, value (result_of what code) = Spec.result_of what code;
  same_start : forall i start count,
    value (record_attempt i (Now.make start count)) = Spec.record_attempt i start count;
  same_update : forall i result wait now,
    AttemptResult.stored <= result <= AttemptResult.neutral -> FaultItem.message_errors i <= 8 ->
    value (record_result i result wait now) = Spec.record_result i result wait now;
  same_write : forall i now, value (record_write i now) = Spec.record_write i now;
  same_threshold : forall view, 0 <= Rotation.slots (SelectionView.rotation view) ->
    value (threshold_of view) = Spec.threshold view;
  same_duration : forall i t now, value (isolation i t now) = Spec.duration i t now;
  same_isolation : forall i t now, value (is_isolated i t now) = Spec.is_isolated i t now }.

Record selection_meets_specification : Prop := {
  same_slot : forall i n, value (broker_slot_of i n) = Spec.slot_of i n;
  same_order : forall t a b, value (comes_before t a b) = Spec.comes_before t a b;
  same_position : forall cursor size, 0 < size -> value (position_of cursor size) = cursor mod size;
  same_choice : forall view cursor choice,
    Spec.is_valid view -> 0 <= cursor < Rotation.size (SelectionView.rotation view) ->
    value (select_strict view cursor) = choice <-> Spec.is_selection view cursor choice }.

Definition hedging_meets_specification := forall state attempts table broker now,
  let newest := value (newest_open attempts now) in
  let item := get (FaultTable.items table) in
  value (is_worth_hedging state attempts table broker now) =
  Spec.is_worth_hedging table (item (Queue.broker (AttemptState.queue newest))) (item broker)
    (Spec.since (AttemptState.since newest) now) (SendState.attempt_timeout state)
    (SendRequest.timeout (SendState.request state) - Spec.since (SendState.started state) now) now.
