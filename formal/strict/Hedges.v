(* is_worth_hedging() decides as StrategySpec.v says, and is safe. *)
From Sidestep Require Import Basics Table Choices Items Logs Attempts.
Set Default Proof Using "All".

(* ---- The request ---- *)

Definition request_in_range r :=
  - time_end < SendRequest.timeout r < time_end /\ SendRequest.attempt_timeout r < time_end /\
  0 <= SendRequest.retries r < i32_end.

Lemma allowed_value r :
  value (strict_attempts (SendRequest.mode r) (SendRequest.retries r)) = allowed r.
Proof. unfold strict_attempts, allowed. now by_cases. Qed.
Lemma attempt_timeout_value r : value (Source.attempt_timeout_of r) = attempt_timeout_of r.
Proof. simplify. rewrite allowed_value. apply Z.max_comm. Qed.
#[global] Hint Rewrite allowed_value : values.

(* All that safety needs to know about a request. *)
Lemma request_facts {r} :
  request_in_range r ->
  safe (strict_attempts (SendRequest.mode r) (SendRequest.retries r)) /\
    safe (Source.attempt_timeout_of r) /\ 1 <= allowed r <= 1 + SendRequest.retries r /\
    allowed r <= i32_end /\ 10 <= attempt_timeout_of r < time_end /\
    - time_end < SendRequest.timeout r < time_end.
Proof.
  unfold request_in_range. intros Range.
  assert (1 <= allowed r <= 1 + SendRequest.retries r) by (unfold allowed; arithmetic).
  assert (safe (strict_attempts (SendRequest.mode r) (SendRequest.retries r))) by check_safety.
  assert (Z.quot (SendRequest.timeout r) (allowed r) <= time_end - 1)
    by (apply Z.quot_le_upper_bound; lia).
  split; [assumption|split; [check_safety|unfold attempt_timeout_of; arithmetic]].
Qed.
Global Opaque strict_attempts Source.attempt_timeout_of.
#[global] Hint Rewrite attempt_timeout_value : values.

(* ---- The decision ---- *)

Lemma cost_of_hedge_value i wait is_long now :
  value (cost_of_hedge i wait is_long now) = Spec.cost_of_hedge i wait is_long now.
Proof. unfold Spec.cost_of_hedge. destruct is_long; now evaluate. Qed.
Lemma cost_of_hedge_safe count i wait is_long now :
  item_in_range count i -> is_time now -> is_time wait ->
  safe (cost_of_hedge i wait is_long now) /\ is_time (Spec.cost_of_hedge i wait is_long now).
Proof.
  intros Range Now ?. use_item Range Now. split; [check_safety|].
  unfold Spec.cost_of_hedge. destruct is_long, (_ && _), (Spec.confirmed i); cbn; lia.
Qed.
Global Opaque cost_of_hedge.
Arguments Spec.cost_of_hedge : simpl never.
#[global] Hint Rewrite cost_of_hedge_value : values.

Lemma exceeds_max a b tolerance wait :
  (2 * Z.max a b + tolerance <? wait) = (2 * a + tolerance <? wait) && (2 * b + tolerance <? wait).
Proof. lia. Qed.

Lemma hedging_agrees : hedging_meets_specification.
Proof.
  split; [exact timeout_value|]. intros send table broker now Recent.
  unfold Spec.is_worth_hedging. evaluate; revert Heqb; try revert Heqb0.
  all: rewrite ?Z.gtb_ltb, ?Z.geb_leb, ?exceeds_max.
  all: set (wait := Z.max (now - A.since _) 0); clearbody wait.
  all: repeat match goal with |- context [Z.max ?a ?b] => generalize (Z.max a b); intro end.
  all: generalize dependent (item_of table broker); intros b.
  all: repeat match goal with |- context [?a =? ?b] => destruct (a =? b); cbn [andb orb negb] end;
    arithmetic.
Qed.

Lemma is_worth_hedging_safe size st table s b now :
  attempts_track size (attempts_in st) s -> has_open s = true ->
  table_in_range table -> size_of (T.items table) = size -> 0 <= b < size ->
  request_in_range (Send.request st) -> is_time (Send.started st) -> is_time now ->
  0 <= SendRequest.timeout (Send.request st) ->
  safe (is_worth_hedging st table b now).
Proof.
  intros Attempts Open [Totals Items] Size B (_ & ? & _ & _ & ?)%request_facts ? Now ?.
  destruct (newest_open_spec _ _ Attempts Open) as (? & i & [I _] & Newest).
  destruct (each_attempt Attempts i I) as (Target & Since & _ & _ & _ & _ & ? & ? & _).
  destruct (item_facts (Items b) Now) as [? _], (Items (target (attempts s i)))
    as (? & ? & _ & _ & ? & _).
  pose proof (fun long =>
    cost_of_hedge_safe _ _ (Z.max (now - since (attempts s i)) 0) long _ (Items b) Now ltac:(lia))
    as Cost.
  apply ensures_safe. enter. rewrite Newest. do 2 statement. rewrite Target, Since.
  clear Open I Target Since.
  (* Safety does not depend on the conditions, which would only slow lia down. *)
  repeat first
    [simple apply ensures_need; [simplify; splits|]|simple apply ensures_if; intros _|statement].
  all: repeat match goal with Test : @eq bool _ _ |- _ => clear Test end.
  all: try match goal with |- context [?x >=? ?y] => specialize (Cost (x >=? y)); destruct Cost end.
  all: try match goal with |- context [if ?c then _ else _] => destruct c end.
  all: first [exact Logic.I|solve [auto 1 with safe nocore]|lia].
Qed.
Global Opaque is_worth_hedging.
