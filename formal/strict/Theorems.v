(* What is proved about the C++ source of the rule. Properties.v has the exact wording, and
   docs/properties.md the numbering. `always` means at every transition of every history
   (History.v): any number of topics, sends and events, up to 65,536 queues a list. A broker has its
   share if, in a list of n queues, fewer than n first attempts in a row pass over any one of its
   queues. *)
From Sidestep Require Import Machine Source Properties History.
From Sidestep Require StrategySpec Invariant.

(* The proofs are not imported, so they cannot change the meaning of a name. *)
From Sidestep Require Table Rotations Choices SelectionProperties Hedges Actions Histories.

(* The central invariant, for one call of select_for() with any table and any earlier attempts. *)
Theorem selection_avoids_isolated_brokers : Invariant.selection_avoids_isolated_brokers.
Proof. exact Choices.select_for_avoids_isolated. Qed.

(* Any send loop that starts with a new table keeps it as that theorem assumes. *)
Theorem table_stays_in_range : Invariant.table_stays_in_range.
Proof. exact Table.changes_keep_range. Qed.

(* The rotation of any queue list meets the assumption that the other theorems make about it. *)
Theorem rotation_has_the_queues_of_its_list : Invariant.rotation_has_the_queues_of_its_list.
Proof. exact Rotations.rotation_is_built. Qed.

(* The fault table computes the items, thresholds and isolations of StrategySpec.v. *)
Theorem fault_table_meets_specification : StrategySpec.fault_table_meets_specification.
Proof. exact Table.fault_table_agrees. Qed.

(* The rotation has the order of StrategySpec.v, and a selection makes the one choice that it
   allows. *)
Theorem selection_meets_specification : StrategySpec.selection_meets_specification.
Proof. exact Choices.selection_agrees. Qed.

(* is_worth_hedging() decides as StrategySpec.v says. *)
Theorem hedging_meets_specification : StrategySpec.hedging_meets_specification.
Proof. exact Hedges.hedging_agrees. Qed.

(* Proves a property that is this part of what the induction of Histories.v shows. *)
Ltac by_induction part := apply Histories.is_kept; intros m []; apply part; assumption.

(* Property 1. A first attempt never chooses a broker that the rule counts as isolated.
   A retry does so only if each broker of the list is isolated or already tried. *)
Theorem isolated_broker_is_never_chosen : always Properties.isolated_broker_is_never_chosen.
Proof. by_induction SelectionProperties.keeps_isolation. Qed.

(* Property 2. While the list has a broker that is known to work, a failed or much slower broker
   gets a first attempt only after a gap. The gap since its latest attempt is at least 500 ms for a
   failed broker, and three times its latency, up to 30 s, for a slow one. *)
Theorem unhealthy_broker_is_avoided : always Properties.unhealthy_broker_is_avoided.
Proof. by_induction SelectionProperties.keeps_gaps. Qed.

(* Property 3. A broker has its share while it confirms within the tolerance. After 30 s and 30
   selections without an attempt, any broker gets one in the next round. *)
Theorem recovered_broker_gets_share : always Properties.recovered_broker_gets_share.
Proof. apply Histories.is_kept. intros m Kept. exact (Histories.of_shares m Kept _). Qed.

(* Property 4. While a send that names no queue has a route, time, attempts, an untried broker and
   only transient errors, it does not give up. It then chooses only untried brokers. As an
   exception, it may revisit a broker while each untried broker is isolated, if an attempt is open
   or it needs only a new connection. Nothing is claimed about how long it waits. *)
Theorem tries_every_broker : always Properties.tries_every_broker.
Proof.
  apply Histories.is_kept. intros m Kept%Histories.of_send. apply andb_true_intro.
  exact (conj (Actions.keeps_looking_up m Kept) (Actions.keeps_on_trying m Kept)).
Qed.

(* Property 5. A broker keeps its share while it is about as fast as the fastest, and has no message
   errors. *)
Theorem equal_shares : always Properties.equal_shares.
Proof. apply Histories.is_kept. intros m Kept. exact (Histories.of_shares m Kept _). Qed.

(* Property 6. One slow response or a few message errors do not cost a fast broker its share. *)
Theorem outlier_keeps_share : always Properties.outlier_keeps_share.
Proof. apply Histories.is_kept. intros m Kept. exact (Histories.of_shares m Kept _). Qed.

(* Property 7. At most 1 + retries attempts may reach a broker, not counting those that get the code
   1500 or, with `retry_until_timeout`, the code 2, 14 or 215. A hedged request
   waits for the hedging delay. No attempt follows the status OK or an error that is not
   transient. *)
Theorem attempts_are_bounded : always Properties.attempts_are_bounded.
Proof. by_induction Actions.keeps_attempt_limit. Qed.

(* Property 7. At most 1 + retries attempts can store a message, with and without the option
   `retry_until_timeout`. This assumes that an attempt stores nothing if it gets no connection, has
   no address, or gets the code 2, 14, 215 or 1500. All other attempts count, including
   open ones, those with the code 1, and those with any store status. *)
Theorem copies_are_bounded : always Properties.copies_are_bounded.
Proof. by_induction Actions.keeps_copy_limit. Qed.

(* Property 8. A send ends at most once, and never asks to wait beyond its timeout.
   It ends as stored if and only if it has received a confirmation. *)
Theorem one_accurate_result : always Properties.one_accurate_result.
Proof. by_induction Actions.keeps_accuracy. Qed.

(* Property 9. A queue that the rule chooses is in the topic's list. *)
Theorem chosen_queue_exists : always Properties.chosen_queue_exists.
Proof. by_induction SelectionProperties.keeps_to_list. Qed.

(* Property 4. A send fails only if it is cancelled or interrupted, or for a reason that
   `has_reason_to_fail` lists. *)
Theorem fails_for_a_reason : always Properties.fails_for_a_reason.
Proof. by_induction Actions.keeps_reasons. Qed.

(* Property 5. No queue gets two first attempts while another queue waits whose broker stays about
   as fast as the fastest, and has no message errors. *)
Theorem no_double_share : always Properties.no_double_share.
Proof. by_induction SelectionProperties.keeps_single_share. Qed.

(* Property 9. If the user names a queue, each attempt goes to this queue. *)
Theorem named_queue_is_kept : always Properties.named_queue_is_kept.
Proof. by_induction Actions.keeps_named_queue. Qed.

(* Property 9, ST-24. Such a send starts no attempt while another is open. *)
Theorem named_send_never_hedges : always Properties.named_send_never_hedges.
Proof. by_induction Actions.keeps_named_order. Qed.

(* Property 2. A failed or busy broker gets no first attempt within 500 ms of its latest attempt,
   while another broker may work. *)
Theorem failed_broker_is_skipped : always Properties.failed_broker_is_skipped.
Proof. by_induction SelectionProperties.keeps_short_gap. Qed.

(* Property 8. A send without an open attempt ends at once if no attempt is left, or an error was
   not transient. *)
Theorem hopeless_send_ends : always Properties.hopeless_send_ends.
Proof. by_induction Actions.keeps_ending. Qed.

(* With a valid tolerance, no history causes an overflow, a division by 0 or a bad index.
   So the C++ code computes what the other theorems speak of. *)
Theorem no_undefined_behaviour :
  forall h,
  has_valid_tolerance h ->
  safe (run h).
Proof. intros h Valid. exact (proj1 (Histories.run_spec h Valid)). Qed.

(* broker_slot_of(), with which rotation_of() sorts a rotation, has no undefined behaviour for up to
   65,536 brokers. *)
Theorem slots_are_safe :
  forall i n,
  0 <= i < n ->
  n <= 65536 ->
  safe (broker_slot_of i n).
Proof. exact Choices.broker_slot_of_safe. Qed.

(* comes_before(), with which it sorts, has no undefined behaviour for up to 65,536 queues. *)
Theorem order_is_safe :
  forall a b brokers,
  StrategySpec.key_in_range a ->
  StrategySpec.key_in_range b ->
  0 <= brokers <= 65536 ->
  safe (comes_before a b brokers).
Proof. exact Choices.comes_before_safe. Qed.
