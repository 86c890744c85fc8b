(* A fault item agrees with what the observer knows of its broker, and the table with the ghost
   state. *)
From Sidestep Require Import Basics Table.

(* An item agrees with the latest result that the observer has recorded. *)
Definition fits_last (r : result) last last_cost sustained :=
  match r with
  | Untried => last = R.none /\ last_cost = 0
  | Stored least most => last = R.stored /\ 0 <= least /\ least <= last_cost <= most
  | NotDurable => last = R.not_durable /\ 500 <= last_cost
  | Busy => last = R.busy /\ 500 <= sustained
  | Failed => last = R.failed /\ 500 <= sustained
  | Abandoned silence => last = R.unanswered /\ silence <= sustained
  | Unknown => last = R.none \/ last = R.failed
  end.

(* After a confirmation, the sustained cost also depends on the result before it. *)
Definition fits_both (r before : result) sustained :=
  match r, before with
  | Stored least _, Stored other most => Z.min least other <= sustained <= most
  | Stored _ _, Untried => sustained = 0
  | NotDurable, NotDurable => 500 <= sustained
  | _, _ => True
  end.

Definition item_ok count (i : F.t) (b : broker) :=
  item_in_range count i /\
  (tried_at b = F.attempted_at i /\ tried_after b = F.selections i /\
   unanswered_since b = F.silent_since i /\ busy_at b = F.busy_at i /\
   message_errors b = F.rejections i) /\
  fits_last (last b) (F.last i) (F.last_cost i) (F.sustained_cost i) /\
  fits_both (last b) (before b) (F.sustained_cost i).

Lemma new_item_ok count : 0 <= count -> item_ok count F.default new_broker.
Proof. unfold item_ok, item_in_range. cbn. lia. Qed.

Lemma item_ok_later count later i b : item_ok count i b -> count <= later -> item_ok later i b.
Proof. intros [Range Rest] ?. split; [clear Rest; unfold item_in_range in *; lia|exact Rest]. Qed.

Lemma same_silence {count i b} now : item_ok count i b -> silence_of b now = Spec.silence i now.
Proof. intros (_ & (_ & _ & Same & _) & _). unfold silence_of. now rewrite Same. Qed.

(* Takes `Ok : item_ok _ i b` apart, and expresses the numbers of b by those of i. *)
Ltac open_item Ok b :=
  destruct b as [newer older ? ? ? ? ?]; unfold item_ok, item_in_range in Ok; cbn in Ok;
  destruct Ok as (Range & (-> & -> & -> & -> & ->) & Last & Both).

(* Proves the parts of the goal `item_ok` that do not depend on the kind of result. *)
Ltac close_item :=
  unfold item_ok, item_in_range; cbn; split; [|split; [|split]];
  try solve [assumption|repeat split|arithmetic].

Lemma record_attempt_ok count i b time : item_ok count i b -> is_time time ->
  item_ok count (Spec.record_attempt i time count) (observe_start time count b).
Proof. intros Ok ?. open_item Ok b. close_item. Qed.

(* `result` is the rule's name for the feedback that the observer has recorded. *)
Definition means feedback (a : attempt) now result :=
  match feedback with
  | Result (Stored least most) =>
    result = R.stored /\ most = waited (since a) now /\ least = if stalled a then 0 else most
  | Result NotDurable => result = R.not_durable
  | Result Busy => result = R.busy
  | Result Failed => result = R.failed
  | Result _ => False
  | MessageError => result = R.rejected
  | Unanswered => result = R.unanswered /\ stalled a = false
  | Nothing => result = R.none
  end.

Lemma means_range feedback a now result :
  means feedback a now result -> R.none <= result <= R.unanswered.
Proof. destruct feedback as [[]| | |]; cbn; lia. Qed.

(* The rule's latency is the attempt's wait, or less after a stall. *)
Notation is_latency a now wait :=
  ((if stalled a then 0 else elapsed_since (since a) now) <= wait <= elapsed_since (since a) now).

Lemma record_result_ok count i b feedback a now result wait :
  item_ok count i b -> is_time now -> means feedback a now result -> is_latency a now wait ->
  item_ok count (Spec.record_result i result wait now) (observe_feedback feedback a now b).
Proof.
  intros Ok Now Means Wait. unfold observe_feedback. rewrite (same_silence now Ok).
  pose proof (silence_range i now). open_item Ok b. cbn in Wait.
  assert (0 <= wait) by (clear - Wait; arithmetic).
  destruct feedback as [[]| | |]; cbn in Means; try easy; unpack; subst; cbn.
  all: by_cases; try (exfalso; lia); close_item.
  all: destruct newer; try exact I; cbn in Last; clear Both; lia.
Qed.

Lemma record_write_ok count i b now :
  item_ok count i b -> item_ok count (Spec.record_write i now) (observe_write b).
Proof.
  intros Ok. open_item Ok b. unfold Spec.record_write, observe_write.
  destruct (negb _); by_cases; destruct newer; cbn in Last; try (exfalso; clear Both; lia);
    close_item.
Qed.

(* ---- The table ---- *)

(* The table has `size` items, and agrees with these parts of the ghost state. *)
Record table_ok {size tolerance t} {known : Z -> broker} {counted} : Prop := {
  table_totals :
    size_of (T.items t) = size /\ T.tolerance t = tolerance /\ T.selections t = counted;
  table_ranges :
    0 <= counted < i64_end /\ 1 <= tolerance <= 1000000 /\ 0 <= T.recent_wait t <= 1000000 /\
    -1 <= T.overloaded_at t < time_end;
  table_items : forall b, item_ok counted (item_of t b) (known b) }.
Arguments table_ok : clear implicits.
Notation table_tracks size tolerance t g := (table_ok size tolerance t (brokers g) (selections g)).

Section Transitions.
Set Default Proof Using "All".
Context {size tolerance : Z} {t : T.t} {known : Z -> broker} {counted : Z}.
Hypothesis Ok : table_ok size tolerance t known counted.
Notation agrees_with other := (fun next => table_ok size tolerance next other counted).

Lemma table_is_in_range : table_in_range t.
Proof.
  destruct Ok as [Totals ? Items]. split; [lia|]. destruct Totals as (_ & _ & ->). apply Items.
Qed.

Lemma same_brokers other : (forall b, other b = known b) -> agrees_with other t.
Proof. intros Same. split; [apply Ok..|]. intros b. rewrite Same. apply Ok. Qed.

Lemma put_item b i new : item_ok counted i new ->
  agrees_with (update known b new) (T.set_items t (put (T.items t) b i)).
Proof.
  intros Item. split; [apply Ok..|]. intros other. cbn. unfold update. by_cases; [easy|apply Ok].
Qed.

Lemma table_after_start_spec b time : 0 <= b < size -> is_time time ->
  ensures (table_after_start t b time)
    (agrees_with (update known b (observe_start time counted (known b)))).
Proof.
  intros B Time. pose proof (table_totals Ok) as (? & _ & Counted). enter. execute.
  apply put_item. rewrite Counted. apply record_attempt_ok; [apply Ok|easy].
Qed.

Lemma update_fault_item_spec b feedback a now result wait :
  0 <= b < size -> is_time now -> means feedback a now result -> is_latency a now wait ->
  ensures (update_fault_item t (FaultUpdate.make b result wait) now)
    (agrees_with (update known b (observe_feedback feedback a now (known b)))).
Proof.
  intros B Now Means Wait. pose proof (table_totals Ok) as [? _].
  pose proof (table_items Ok b) as Item.
  pose proof (means_range _ _ _ _ Means) as Result.
  pose proof
    (record_result_safe _ _ result wait now (proj1 Item) Now ltac:(cbn in *; arithmetic) Result).
  enter. execute. apply put_item. rewrite record_result_value by (easy || apply Item).
  now apply record_result_ok.
Qed.

Lemma table_after_write_spec b now : 0 <= b < size -> is_time now ->
  ensures (table_after_write t b now) (agrees_with (update known b (observe_write (known b)))).
Proof.
  intros B Now. pose proof Ok as [Totals Ranges Items]. split; [|split].
  - destruct (Items b) as [Range _]. red in Range. check_safety.
  - cbn. by_cases; exact Totals.
  - cbn. by_cases; exact Ranges.
  - intros other. rewrite write_value. unfold update. by_cases; auto using record_write_ok.
Qed.

Lemma table_after_timeout_spec timeout now : 0 <= timeout -> is_time now ->
  ensures (table_after_timeout t timeout now) (agrees_with known).
Proof.
  intros ? ?. pose proof Ok as [Totals Ranges Items]. split; [check_safety|].
  rewrite timeout_value. split; [cbn; arithmetic..|exact Items].
Qed.

Lemma set_recent_wait_ok wait : 0 <= wait <= 1000000 ->
  agrees_with known (T.set_recent_wait t wait).
Proof. intros. pose proof Ok as [Totals Ranges Items]. split; [cbn; lia..|exact Items]. Qed.

Lemma count_selection_ok :
  counted + 1 < i64_end ->
  table_ok size tolerance (T.set_selections t (T.selections t + 1)) known (counted + 1).
Proof.
  intros. pose proof Ok as [Totals Ranges Items]. split; [cbn; lia..|].
  intros b. apply (item_ok_later _ _ _ _ (Items b)). lia.
Qed.
End Transitions.
Global Opaque table_after_start update_fault_item.
Global Opaque table_after_write table_after_timeout.
