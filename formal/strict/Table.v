(* The functions of errors.h and fault_table.h compute what StrategySpec.v says, and are safe for
   arguments in range. They keep the table in range. *)
From Sidestep Require Import Basics.

(* ---- Outcomes ---- *)

(* Splits cases on each comparison of `code` with a number. *)
Ltac each_code code :=
  repeat match goal with |- context [code =? ?n] => destruct (Z.eqb_spec code n) as [->|_] end.

Lemma meaning_value what code :
  O.response <= what <= O.written -> value (meaning_of what code) = Spec.meaning what code.
Proof.
  intros What. each_value what 0 What; try reflexivity.
  unfold Spec.meaning, Spec.result_of, Spec.copy_of, Spec.charge_of, Spec.remedy_of. cbn.
  unfold meaning_of_code. each_code code; reflexivity.
Qed.
Lemma meaning_safe what code : safe (meaning_of what code).
Proof. assert (safe (meaning_of_code code)) by check_safety. check_safety. Qed.
Lemma client_code_safe what : safe (client_code_of what).
Proof. check_safety. Qed.
Global Opaque meaning_of client_code_of.
#[global] Hint Resolve meaning_safe client_code_safe : safe.

(* ---- Costs ---- *)

Lemma silence_range i now : 0 <= Spec.silence i now <= 1000000.
Proof. unfold Spec.silence. cbn. arithmetic. Qed.
Lemma silence_value i now : value (silence i now) = Spec.silence i now.
Proof. unfold silence, Spec.silence. now evaluate. Qed.
Lemma silence_safe count i now : item_in_range count i -> is_time now -> safe (silence i now).
Proof. unfold item_in_range. intros. check_safety. Qed.
Global Opaque silence. Arguments Spec.silence : simpl never.
#[global] Hint Rewrite silence_value : values.

Lemma expected_cost_range count i now : item_in_range count i ->
  Z.max (F.last_cost i) (Spec.silence i now) <= Spec.expected_cost i now <= 1000500.
Proof.
  intros (? & ? & _). pose proof (silence_range i now). unfold Spec.expected_cost. cbn. arithmetic.
Qed.
Lemma expected_cost_value i now : value (expected_cost i now) = Spec.expected_cost i now.
Proof. now simplify. Qed.
Lemma expected_cost_safe count i now :
  item_in_range count i -> is_time now -> safe (expected_cost i now).
Proof. intros Range Now. pose proof (silence_safe _ _ _ Range Now). red in Range. check_safety. Qed.
Global Opaque expected_cost. Arguments Spec.expected_cost : simpl never.
#[global] Hint Rewrite expected_cost_value : values.

(* All that safety needs to know about an item. *)
Lemma item_facts {count i now} : item_in_range count i -> is_time now ->
  safe (silence i now) /\ safe (expected_cost i now) /\ 0 <= Spec.silence i now <= 1000000 /\
  0 <= Spec.expected_cost i now <= 1000500.
Proof.
  intros Range Now. pose proof (silence_range i now).
  pose proof (expected_cost_range _ _ now Range).
  splits; eauto using silence_safe, expected_cost_safe; lia.
Qed.

(* Adds these facts, and the ranges of the item's numbers. *)
Ltac use_item Range Now :=
  destruct (item_facts Range Now) as (? & ? & ?);
  let Numbers := fresh "Numbers" in pose proof Range as Numbers; unfold item_in_range in Numbers.

(* ---- Transitions ---- *)

Lemma record_attempt_value i start count :
  value (record_attempt i (Now.make start count)) = Spec.record_attempt i start count.
Proof. unfold Spec.record_attempt. now evaluate. Qed.
Lemma record_attempt_safe i start : safe (record_attempt i start).
Proof. check_safety. Qed.

Lemma record_result_value i result wait now :
  R.none <= result <= R.unanswered -> F.rejections i <= 8 ->
  value (record_result i result wait now) = Spec.record_result i result wait now.
Proof.
  intros Result Few. unfold record_result, Spec.record_result, Spec.with_result.
  each_value result 0 Result; evaluate; try reflexivity; by_cases; f_equal; lia.
Qed.
Lemma record_result_safe count i result wait now :
  item_in_range count i -> is_time now -> 0 <= wait -> R.none <= result <= R.unanswered ->
  safe (record_result i result wait now).
Proof.
  intros Range Now Wait Result. use_item Range Now. each_value result 0 Result; check_safety.
Qed.
Global Opaque record_attempt record_result.
#[global] Hint Rewrite record_attempt_value : values.
#[global] Hint Resolve record_attempt_safe : safe.

Lemma write_value table broker now b :
  item_of (value (table_after_write table broker now)) b =
  if b =? broker then Spec.record_write (item_of table broker) now else item_of table b.
Proof.
  unfold Spec.record_write. evaluate; unfold update; now destruct (Z.eqb_spec b broker) as [->|].
Qed.

Lemma timeout_value table timeout now :
  value (table_after_timeout table timeout now) = Spec.after_timeout table timeout now.
Proof. unfold Spec.after_timeout. now evaluate. Qed.

(* ---- Ranges ---- *)

Lemma put_keeps_range table b i : table_in_range table -> item_in_range (T.selections table) i ->
  table_in_range (T.set_items table (put (T.items table) b i)).
Proof.
  intros [Totals Items] Item. split; [exact Totals|]. intros other. cbn. unfold update.
  now by_cases.
Qed.

Lemma record_result_range count i result wait now :
  item_in_range count i -> is_time now -> 0 <= wait ->
  item_in_range count (Spec.record_result i result wait now).
Proof.
  pose proof (silence_range i now). unfold item_in_range, Spec.record_result. intros. cbv zeta.
  by_cases; cbn; lia.
Qed.

Lemma changes_keep_range : table_stays_in_range.
Proof.
  split.
  { unfold table_in_range, item_in_range. cbn. split; intros; lia. }
  { intros table [Totals Items] ?. split; [cbn; lia|]. intros b. specialize (Items b).
    unfold item_in_range in *. cbn. lia. }
  - intros table b now Range [] Now. pose proof Range as [Totals Items]. specialize (Items b).
    red in Items. red. enter. execute. split; [reflexivity|]. apply (put_keeps_range _ _ _ Range).
    unfold item_in_range. cbn. arithmetic.
  - intros table b result latency now Range [] Now Result Latency.
    pose proof (proj2 Range b) as Item.
    pose proof (record_result_safe _ _ _ _ _ Item Now Latency Result). red. enter. execute.
    split; [reflexivity|]. apply (put_keeps_range _ _ _ Range).
    rewrite record_result_value by (easy || apply Item). now apply record_result_range.
  - intros table b now [Totals Items] [] Now. pose proof (Items b) as Item. red in Item.
    split; [check_safety|]. split; [cbn; now by_cases|].
    assert (Same : T.selections (value (table_after_write table b now)) = T.selections table)
      by (cbn; now by_cases).
    split; [cbn; by_cases; exact Totals|]. intros other. rewrite Same, write_value.
    unfold Spec.record_write. by_cases; try apply Items. unfold item_in_range. cbn. lia.
Qed.

(* ---- Isolation ---- *)

Notation is_threshold t := (1 <= t <= 5000000 \/ t%Z = no_threshold).

Lemma threshold_from_value i now tolerance :
  value (threshold_from i now tolerance) = Spec.threshold_from i now tolerance.
Proof. unfold Spec.threshold_from. evaluate; arithmetic. Qed.
Lemma threshold_from_safe count i now tolerance :
  item_in_range count i -> is_time now -> 1 <= tolerance <= 1000000 ->
  safe (threshold_from i now tolerance).
Proof. intros Range Now ?. use_item Range Now. check_safety. Qed.

Lemma isolation_value i t now : value (isolation i t now) = Spec.duration i t now.
Proof. unfold Spec.duration. now evaluate. Qed.
Lemma isolation_safe count i t now :
  item_in_range count i -> is_time now -> is_threshold t -> safe (isolation i t now).
Proof.
  intros Range Now ?. use_item Range Now.
  assert (Product : forall a b, 0 <= a <= 7000000 /\ 0 <= b <= 7000000 -> 0 <= a * b < i64_end)
    by (clear; nia).
  check_safety.
  all: match goal with |- context [?a * ?b] => specialize (Product a b) end; arithmetic.
Qed.
Global Opaque threshold_from isolation.
#[global] Hint Rewrite threshold_from_value isolation_value : values.

(* An isolation lasts at most 30 s, and has a minimum for a failing or a slow broker. *)
Lemma duration_bounds i t now : 1 <= t ->
  let d := Spec.duration i t now in
  let cost := Spec.current_cost i now in
  0 <= d <= longest_gap /\
  (d = 0 <-> t = no_threshold \/ cost <= 0 \/ Spec.failing i = false /\ cost <= t) /\
  (t <> no_threshold ->
     (Spec.failing i = true -> Z.min cost longest_gap <= d) /\
     (4 * t <= cost -> Z.min (3 * cost) longest_gap <= d) /\
     (5 * t <= cost -> Z.min (4 * cost) longest_gap <= d)).
Proof.
  intros Positive. unfold Spec.duration. cbv zeta. generalize (Spec.current_cost i now).
  intros cost.
  remember (cost - _) as excess eqn:Excess. set (d := Z.quot _ t).
  assert (0 < excess -> excess <= d /\ (3 * t <= excess -> 3 * (t + excess) <= d) /\
                        (4 * t <= excess -> 4 * (t + excess) <= d))
    by (clear Excess; splits; apply Z.quot_le_lower_bound; nia).
  clearbody d. by_cases; splits; lia.
Qed.

Lemma is_isolated_value i t now count :
  value (is_isolated i t (Now.make now count)) = Spec.is_isolated i t now count.
Proof. now simplify. Qed.
Lemma is_isolated_safe count i t now :
  item_in_range count i -> is_time now -> is_threshold t -> count < i64_end ->
  safe (is_isolated i t (Now.make now count)).
Proof.
  intros Range Now Threshold ?. pose proof (isolation_safe _ _ _ _ Range Now Threshold).
  red in Range. check_safety.
Qed.
Global Opaque is_isolated.
#[global] Hint Rewrite is_isolated_value : values.

Lemma threshold_value table rotation now : 0 <= slots rotation ->
  value (threshold_of table rotation now) = Spec.threshold table rotation now.
Proof. intros Slots. apply (for_value _ _ _ _ Slots). intros. now simplify. Qed.

Lemma fault_table_agrees : fault_table_meets_specification.
Proof.
  split; auto using meaning_value, record_attempt_value, record_result_value, write_value,
    threshold_value, isolation_value, is_isolated_value.
Qed.
