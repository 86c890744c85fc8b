(* The fault table, the selection and the decision to hedge of spec/strict, with their own literal
   numbers, and the claim that the core computes the same results. -1 means "not set". *)
From Sidestep Require Import Machine Source Observer.

Module R := AttemptResult.
Module O := AttemptOutcome.

(* The fault item of broker b, the attempt with the index i, and the number of attempts. *)
Notation item_of table b := (get (FaultTable.items table) b).
Notation attempt_of log i := (get (AttemptLog.attempts log) i).
Notation made log := (size_of (AttemptLog.attempts log)).

Notation no_threshold := time_end (only parsing).
Notation no_position := 4294967295 (only parsing).

Module Spec.
Import FaultItem.

Definition one_of x values := existsb (Z.eqb x) values.

(* ---- The outcomes ---- *)

(* [ST-2] The table of outcomes, column by column. *)
Section Outcome.
Variables what code : Z.
Notation has_code codes := ((what =? O.broker_error) && one_of code codes).
Notation not_connected :=
  (one_of what [O.connect_refused; O.connect_timed_out; O.name_not_resolved]).
Notation broken := (one_of what [O.send_failed; O.undecodable; O.closed_fresh]).
Notation abandoned := (one_of what [O.timed_out; O.interrupted; O.cancelled]).

Definition result_of :=
  if what =? O.response then (if code =? 0 then R.stored else R.not_durable)
  else if has_code [2] then R.busy
  else if has_code [14] || not_connected || broken then R.failed
  else if one_of what [O.broker_error; O.no_address] then R.rejected
  else if abandoned then R.unanswered
  else R.none.

Definition copy_of :=
  if what =? O.response then Copy.certain
  else if has_code [1] || broken || (what =? O.closed_reused) || abandoned then Copy.possible
  else Copy.none.

Definition charge_of :=
  if not_connected || (what =? O.no_address) || has_code [1500] then Charge.never
  else if has_code [2; 14; 215] then Charge.unless_throttled
  else Charge.always.

Definition remedy_of :=
  if (what =? O.closed_reused) || has_code [1500] then Remedy.reconnect
  else if has_code [14; 29; 501] then Remedy.fresh_route
  else if has_code [16; 17; 204; 205] then Remedy.other_broker
  else if has_code [1; 2; 215] || not_connected || broken ||
          one_of what [O.response; O.no_address; O.timed_out]
  then Remedy.back_off
  else Remedy.none.

Definition meaning := Meaning.make result_of copy_of charge_of remedy_of.
End Outcome.

(* ---- The fault table ---- *)

(* [ST-1] A broker without any attempt. *)
Definition new_item := FaultItem.make R.none 0 0 0 (-1) 0 (-1) (-1).

Definition is_within span time now := negb (time =? -1) && (elapsed_since time now <? span).
Definition confirmed i := (last i =? R.stored) || (last i =? R.not_durable).
Definition failing i := (last i =? R.failed) || (last i =? R.busy).
Definition silence i now := if silent_since i =? -1 then 0 else waited (silent_since i) now.
Definition current_cost i now := Z.max (sustained_cost i) (silence i now).
Definition unsmoothed_cost i now := Z.max (last_cost i) (silence i now).
Definition expected_cost i now :=
  Z.max (if is_within 10000 (busy_at i) now then 500 else 0) (unsmoothed_cost i now).

(* [ST-3] The item after the start of an attempt. *)
Definition record_attempt i start count :=
  let i := set_selections (set_attempted_at i (Z.max (attempted_at i) start)) count in
  set_silent_since i (if silent_since i =? -1 then start else silent_since i).

Definition with_result i result latest sustained :=
  set_sustained_cost (set_last_cost (set_last i result) latest) sustained.

(* [ST-4] [ST-5] The item after the end of an attempt. *)
Definition record_result i result wait now :=
  let latency := Z.min wait 1000000 in
  let heard := set_silent_since i (-1) in
  let confirmation cost :=
    with_result (set_rejections heard 0) result cost (Z.min cost (last_cost i)) in
  let error item result := with_result item result (latency + 500) (latency + 500) in
  if result =? R.stored then confirmation latency
  else if result =? R.not_durable then confirmation (latency + 500)
  else if result =? R.none then heard
  else if result =? R.busy then error (set_busy_at heard now) R.busy
  else if result =? R.rejected then
    if rejections i <? 7 then set_rejections heard (rejections i + 1)
    else error (set_rejections heard 8) R.failed
  else if result =? R.unanswered then
    let total := Z.min (sustained_cost i + silence i now) 1000000 in
    if silence i now <? latency then i else with_result heard result total total
  else error heard result.

(* [ST-25] The item after the write of a oneway message. *)
Definition record_write i now :=
  if (last i =? R.failed) && negb (is_within 30000 (attempted_at i) now)
  then with_result i R.none 0 0
  else i.

(* [ST-7] The threshold that one broker sets, and that of a topic. *)
Definition threshold_from i now tolerance :=
  if failing i || (0 <? rejections i) then no_threshold else 2 * expected_cost i now + tolerance.

Definition threshold table rotation now :=
  loop 0 (slots rotation)
    (fun slot lowest =>
       let i := item_of table (broker_in rotation slot) in
       Z.min lowest (threshold_from i now (FaultTable.tolerance table)))
    no_threshold.

(* [ST-9] The duration of an isolation under the threshold t. *)
Definition duration i t now :=
  let excess := current_cost i now - (if failing i then 0 else t) in
  if (t =? no_threshold) || (excess <=? 0) then 0
  else Z.min (Z.quot ((t + excess) * excess) t) 30000.

(* [ST-10] An isolation ends once both its time and its selections have passed. *)
Definition is_isolated i t now count :=
  let d := duration i t now in
  is_within d (attempted_at i) now || (count - selections i <? Z.quot d 1000).

(* ---- The selection ---- *)

(* [ST-11] The two halves of the list take turns. *)
Definition slot_of i n :=
  let half := Z.quot (n + 1) 2 in
  if n <=? 3 then i else if i <? half then 2 * i else 2 * (i - half) + 1.

(* [ST-12] The keys are fractions, so each is multiplied by the other's denominator. *)
Definition comes_before a b brokers :=
  let key x other := (SortKey.index x * brokers + SortKey.slot x) * SortKey.queues other in
  (key a b <? key b a) || (key a b =? key b a) && (SortKey.slot a <? SortKey.slot b).

Definition has_open log :=
  any (made log) (fun i => AttemptState.status (attempt_of log i) =? AttemptStatus.open).

(* The number of the last attempt at broker b, or 0. *)
Definition last_attempt log b :=
  loop 0 (made log)
    (fun i found =>
       if Queue.broker (AttemptState.queue (attempt_of log i)) =? b then i + 1 else found)
    0.

(* [ST-14] Ranks are compared from left to right. *)
Definition is_better a b :=
  let by_ (part : Rank.t -> Z) tie := part a < part b \/ part a = part b /\ tie in
  by_ Rank.standing (by_ Rank.last_attempt (by_ Rank.health (Rank.cost a < Rank.cost b))).

(* The number of steps from one position of a rotation to another. *)
Definition steps size from to := if from <=? to then to - from else to - from + size.

Section Selection.
Variables (log : AttemptLog.t) (table : FaultTable.t) (rotation : Rotation.t) (now : Z).
Notation t := (threshold table rotation now).

Definition isolated b := is_isolated (item_of table b) t now (FaultTable.selections table).

Definition is_prompt b :=
  let i := item_of table b in
  (last i =? R.stored) && (rejections i =? 0) && (expected_cost i now <=? t).

(* [ST-14] 0 is good, 1 suspect and 2 isolated. *)
Definition health b := if isolated b then 2 else if (made log =? 0) || is_prompt b then 0 else 1.

(* [ST-14] [ST-29] 0 is preferred, 1 avoided, 2 refusing and 3 excluded. *)
Definition standing b :=
  let status := AttemptState.status (attempt_of log (last_attempt log b - 1)) in
  if last_attempt log b =? 0 then
    if isolated b && (has_open log || AttemptLog.reconnects log) then 1 else 0
  else if status =? AttemptStatus.open then 3
  else if (status =? AttemptStatus.refused) && (now <? AttemptLog.refusals_expire_at log) then 2
  else if isolated b then 1
  else 0.

Definition rank b :=
  Rank.make (standing b) (last_attempt log b) (health b)
    (if health b =? 0 then 0 else expected_cost (item_of table b) now).

Definition is_candidate position :=
  0 <= position < queues rotation /\ standing (broker_of rotation position) <> 3.

(* [ST-14] No queue has a better rank than the chosen one, and those before it have a worse one. *)
Definition is_best start chosen :=
  let rank_at position := rank (broker_of rotation position) in
  is_candidate chosen /\
  forall other, 0 <= other < queues rotation ->
    ~ is_better (rank_at other) (rank_at chosen) /\
    (steps (queues rotation) start other < steps (queues rotation) start chosen ->
     is_better (rank_at chosen) (rank_at other)).

(* [ST-13] [ST-15] The choice is the best candidate, if there is one. Only a first attempt moves the
   cursor. *)
Definition is_selection cursor choice :=
  let start := cursor mod queues rotation in
  let chosen := Choice.position choice in
  chosen = no_position /\ (forall other, ~ is_candidate other) \/
  is_best start chosen /\
  Choice.next_cursor choice = if made log =? 0 then (chosen + 1) mod queues rotation else start.
End Selection.

(* ---- Hedging ---- *)

(* [ST-39] The table after a send has timed out. *)
Definition after_timeout table timeout now :=
  let is_overload := timeout <=? 2 * FaultTable.recent_wait table + FaultTable.tolerance table in
  FaultTable.set_overloaded_at (FaultTable.set_recent_wait table (Z.min timeout 1000000))
    (if is_overload then now else FaultTable.overloaded_at table).

(* [ST-23] The estimate for a hedged request to the broker with the item b. *)
Definition cost_of_hedge b wait (is_long : bool) now :=
  let is_fresh := negb (last b =? R.none) && is_within (2 * wait) (attempted_at b) now in
  if is_long then (if is_fresh || confirmed b then unsmoothed_cost b now else silence b now)
  else if is_fresh then expected_cost b now
  else wait.

(* [ST-23] [ST-36] [ST-38] [ST-39] [ST-40] Whether a send that has waited for `wait` ms for the
   broker with the item a hedges to the broker with the item b. *)
Definition is_worth_hedging table a b wait attempt_timeout remaining now :=
  let tolerance := FaultTable.tolerance table in
  let exceeds usual := 2 * usual + tolerance <? wait in
  let lost :=
    confirmed a && (silent_since a =? -1) &&
    (2 * last_cost a + tolerance <? wait - elapsed_since (attempted_at a) now) in
  let stranded := (10000 <=? wait) && (unsmoothed_cost b now <=? tolerance) in
  let is_long := wait >=? 3 * Z.min attempt_timeout remaining in
  let is_urgent := is_long && (remaining <=? wait) in
  lost && confirmed b && (unsmoothed_cost b now <? remaining) ||
  (negb (is_within 10000 (FaultTable.overloaded_at table) now) || stranded) &&
  exceeds (FaultTable.recent_wait table) &&
  (negb (confirmed a) || is_urgent || exceeds (last_cost a)) &&
  exceeds (cost_of_hedge b wait is_long now).

End Spec.

(* ---- Valid arguments ---- *)

(* The rotation has at most 65,536 queues, and lists exactly the brokers of these queues. Their
   order does not matter. The brokers of the producer have the numbers 0 .. brokers - 1. *)
Definition is_rotation brokers t :=
  within 0 (queues t) 65537 &&
  within 0 (slots t) 65537 &&
  all (slots t) (fun slot =>
    within 0 (broker_in t slot) brokers &&
    any (queues t) (fun q => broker_of t q =? broker_in t slot)) &&
  all (queues t) (fun q =>
    within 0 (list_position_of t q) (queues t) && some_broker t (Z.eqb (broker_of t q))).

(* The sort key of a queue in such a list. *)
Definition key_in_range k :=
  0 <= SortKey.slot k < 65536 /\ 0 <= SortKey.index k < SortKey.queues k /\
  SortKey.queues k <= 65536.

(* The numbers of a fault item are in their ranges, after `count` selections. *)
Definition item_in_range count i :=
  0 <= FaultItem.sustained_cost i <= FaultItem.last_cost i /\
  FaultItem.last_cost i <= 1000500 /\
  0 <= FaultItem.rejections i <= 8 /\
  0 <= FaultItem.selections i <= count /\
  -1 <= FaultItem.attempted_at i < time_end /\
  -1 <= FaultItem.silent_since i < time_end /\
  -1 <= FaultItem.busy_at i < time_end.

(* So are those of a table. The rule keeps them there. *)
Definition table_in_range table :=
  (0 <= FaultTable.selections table < 2 ^ 63 /\
   1 <= FaultTable.tolerance table <= 1000000 /\
   0 <= FaultTable.recent_wait table <= 1000000 /\
   -1 <= FaultTable.overloaded_at table < time_end) /\
  forall b, item_in_range (FaultTable.selections table) (item_of table b).

(* The preconditions of select_for(). The log may hold any attempts. *)
Record can_select log table rotation now : Prop := {
  log_fits : 0 <= made log < 2 ^ 31;
  table_fits : table_in_range table;
  rotation_fits : is_rotation (size_of (FaultTable.items table)) rotation = true;
  time_fits : is_time now }.

(* ---- The claims. The functions inside `value` and `ensures` are the translated C++ ---- *)

Record fault_table_meets_specification : Prop := {
  same_new_item : FaultItem.default = Spec.new_item;
  same_meaning : forall what code, O.response <= what <= O.written ->
    value (meaning_of what code) = Spec.meaning what code;
  same_start : forall i start count,
    value (record_attempt i (Now.make start count)) = Spec.record_attempt i start count;
  same_update : forall i result wait now,
    R.none <= result <= R.unanswered -> FaultItem.rejections i <= 8 ->
    value (record_result i result wait now) = Spec.record_result i result wait now;
  same_write : forall table broker now b,
    item_of (value (table_after_write table broker now)) b =
    if b =? broker then Spec.record_write (item_of table broker) now else item_of table b;
  same_threshold : forall table rotation now, 0 <= slots rotation ->
    value (threshold_of table rotation now) = Spec.threshold table rotation now;
  same_duration : forall i t now, value (isolation i t now) = Spec.duration i t now;
  same_isolation : forall i t now count,
    value (is_isolated i t (Now.make now count)) = Spec.is_isolated i t now count }.

Record selection_meets_specification : Prop := {
  same_slot : forall i n, value (broker_slot_of i n) = Spec.slot_of i n;
  same_order : forall a b n, value (comes_before a b n) = Spec.comes_before a b n;
  same_choice : forall log table rotation now cursor, can_select log table rotation now ->
    ensures (select_for log table rotation cursor now)
      (Spec.is_selection log table rotation now cursor);
  one_best : forall log table rotation now start p q, 0 <= start < queues rotation ->
    Spec.is_best log table rotation now start p -> Spec.is_best log table rotation now start q ->
    p = q }.

Record hedging_meets_specification : Prop := {
  same_overload : forall table timeout now,
    value (table_after_timeout table timeout now) = Spec.after_timeout table timeout now;
  same_hedge : forall send table broker now, 0 <= FaultTable.recent_wait table ->
    let newest := value (newest_open (Send.log send)) in
    value (is_worth_hedging send table broker now) =
    Spec.is_worth_hedging table
      (item_of table (Queue.broker (AttemptState.queue newest))) (item_of table broker)
      (elapsed_since (AttemptState.since newest) now)
      (value (Source.attempt_timeout_of (Send.request send)))
      (SendRequest.timeout (Send.request send) - elapsed_since (Send.started send) now) now }.
