(* What is proved about the C++ source of the rule. Properties.v has the exact wording, and
   docs/properties.md the numbering. `always` means at every transition of every history
   (History.v): any number of topics, sends and events, up to 65,536 queues a list. A broker has its
   share if, in a list of n queues, fewer than n first attempts in a row pass over any one of its
   queues. *)
From Sidestep Require Import Machine Source Producer Properties History.
From Sidestep Require StrategySpec.

(* The proofs are not imported, so they cannot change the meaning of a name. *)
From Sidestep Require Rotations Sends Histories Copies WholeSend StrategyAgreement.

(* The fault table computes the items, thresholds and isolations of StrategySpec.v. *)
Theorem fault_table_meets_specification : StrategySpec.fault_table_meets_specification.
Proof. exact StrategyAgreement.fault_table_agrees. Qed.

(* The rotation has the order of StrategySpec.v, and a selection makes the one choice that it
   allows. *)
Theorem selection_meets_specification : StrategySpec.selection_meets_specification.
Proof. exact StrategyAgreement.selection_agrees. Qed.

(* is_worth_hedging() decides as StrategySpec.v says. *)
Theorem hedging_meets_specification : StrategySpec.hedging_meets_specification.
Proof. exact StrategyAgreement.hedging_agrees. Qed.

(* Proves a property that the induction of Histories.v covers. *)
Ltac by_induction := apply Histories.is_kept; intros m Kept; apply Kept.

(* The same for a part of `efficiency_properties`. *)
Ltac by_efficiency := apply Histories.is_kept; intros m Kept;
  assert (Sends.efficiency_properties m = true) as Parts by apply Kept;
  repeat (apply andb_prop in Parts as [Parts Last]; try exact Last; clear Last; try exact Parts).

(* Property 1. A first attempt never chooses a broker that the rule counts as isolated.
   A retry does so only if each broker of the list is isolated or already tried. *)
Theorem isolated_broker_is_never_chosen : always Properties.isolated_broker_is_never_chosen.
Proof. by_induction. Qed.

(* Property 2. While the list has a broker that is known to work, a failed or much slower broker
   gets a first attempt only after a gap. The gap since its latest attempt is at least 500 ms for a
   failed broker, and three times its latency, up to 30 s, for a slow one. *)
Theorem avoidance : always Properties.avoidance.
Proof. by_induction. Qed.

(* Property 3. A broker has its share while it confirms within the tolerance. After 30 s and 30
   selections without an attempt, any broker gets one in the next round. *)
Theorem return_ : always Properties.return_.
Proof. by_induction. Qed.

(* Property 4. While a send that names no queue has a route, time, attempts, an untried broker and
   only transient errors, it does not give up. It then chooses only untried brokers, and waits only
   for a reason that Properties.v lists. As an exception, it may back off and return to a broker
   while an attempt is open and each untried broker is isolated, but not surely worth a hedge. *)
Theorem tries_every_broker : always Properties.tries_every_broker.
Proof.
  apply Histories.is_kept. intros m Kept. do 2 (apply andb_true_iff; split; [|apply Kept]).
  apply Kept.
Qed.

(* Property 5. A broker keeps its share while it is about as fast as the fastest, and has no message
   errors. *)
Theorem equal_shares : always Properties.equal_shares.
Proof. by_induction. Qed.

(* Property 6. One system error, one slow response or a few message errors do not cost a fast broker
   its share. *)
Theorem outlier_keeps_share : always Properties.outlier_keeps_share.
Proof. by_induction. Qed.

(* Property 7. At most 1 + retries attempts may reach a broker, not counting resends after the code
   1500 and, with `retry_until_timeout`, attempts that get the code 2, 14 or 215. A hedged request
   waits for the hedging delay. No attempt follows the status OK or an error that is not
   transient. *)
Theorem attempts_are_bounded : always Properties.attempts_are_bounded.
Proof. by_induction. Qed.

(* Property 7. At most 1 + retries attempts can store a message, with and without the option
   `retry_until_timeout`. This assumes that an attempt stores nothing if it gets no connection, has
   no address, or gets the code 2, 14, 215 or 1500. All other attempts count, including
   open ones, those with the code 1, and those with any store status. *)
Theorem copies_are_bounded : always Properties.copies_are_bounded.
Proof. exact Copies.limit_is_kept. Qed.

(* Property 8. A send ends at most once, and never asks to wait beyond its timeout.
   It ends as stored if and only if it has received a confirmation. *)
Theorem one_accurate_result : always Properties.one_accurate_result.
Proof. by_induction. Qed.

(* Property 9. A queue that the rule chooses is in the topic's list. *)
Theorem chosen_queue_exists : always Properties.chosen_queue_exists.
Proof. by_induction. Qed.

(* Property 4. A send fails only if it is cancelled or interrupted, or for a reason that
   `has_reason_to_fail` lists. *)
Theorem fails_for_a_reason : always Properties.fails_for_a_reason.
Proof. by_induction. Qed.

(* Property 5. No queue gets two first attempts while another queue waits whose broker stays about
   as fast as the fastest, and has no message errors. *)
Theorem no_double_share : always Properties.no_double_share.
Proof. by_induction. Qed.

(* Property 9. If the user names a queue, each attempt goes to this queue. *)
Theorem named_queue_is_kept : always Properties.named_queue_is_kept.
Proof. by_induction. Qed.

(* Property 9, ST-24. Such a send starts no attempt, not even a resend, while another is open. *)
Theorem named_send_never_hedges : always Properties.named_send_never_hedges.
Proof. by_efficiency. Qed.

(* Property 2. A failed or busy broker gets no first attempt within 500 ms of its latest attempt,
   while another broker may work. *)
Theorem failed_broker_is_skipped : always Properties.failed_broker_is_skipped.
Proof. by_induction. Qed.

(* Property 4. Under the conditions of `tries_every_broker` and some more, a send waits only for a
   limited time before it hedges, if there is no overload and each untried broker has stored its
   latest message, with any status. *)
Theorem any_stored_message_counts : always Properties.any_stored_message_counts.
Proof. by_efficiency. Qed.

(* Property 7. Unless a response is lost, a send hedges only after an unusually long wait, and never
   to a broker that is known to be about as slow. *)
Theorem no_needless_hedge : always Properties.no_needless_hedge.
Proof. by_efficiency. Qed.

(* Property 7, ST-39. A timeout that follows another one or a slow confirmation is a sign of an
   overload. For the next 10 s, no send hedges, unless its response is lost, or it has waited for
   10 s and the other broker may be idle. *)
Theorem no_hedge_during_overload : always Properties.no_hedge_during_overload.
Proof. by_efficiency. Qed.

(* Property 8. A send without an open attempt ends at once if no attempt is left, or an error was
   not transient. The one exception is a resend after the code 1500. *)
Theorem hopeless_send_ends : always Properties.hopeless_send_ends.
Proof. by_efficiency. Qed.

(* Property 10. If one of up to three brokers confirms within 25 ms, a send can only end as stored.
   This holds under the strong conditions of `delivery_premises`: for example, no timer is late. *)
Theorem stored_if_one_broker_is_fast : for_every_send Properties.stored_if_one_broker_is_fast.
Proof. exact WholeSend.is_stored. Qed.

(* With a valid tolerance, no history causes an overflow, a division by 0 or a bad index.
   So the C++ code computes what the other theorems speak of. *)
Theorem no_undefined_behaviour :
  forall h,
  has_valid_tolerance h ->
  safe (run h).
Proof. apply Histories.run_spec. Qed.

(* broker_slot_of(), with which the caller builds a rotation, has no undefined behaviour for up to
   65,536 brokers. *)
Theorem slots_are_safe :
  forall i n,
  0 <= i < n ->
  n <= 65536 ->
  safe (broker_slot_of i n).
Proof. apply Rotations.broker_slot_of_spec. Qed.

(* comes_before(), with which the caller sorts a rotation, has no undefined behaviour for any two
   queues of a valid rotation. *)
Theorem order_is_safe :
  forall brokers t p q,
  is_rotation brokers t = true ->
  0 <= p < Rotation.size t ->
  0 <= q < Rotation.size t ->
  safe (comes_before t (get (Rotation.entries t) p) (get (Rotation.entries t) q)).
Proof.
  intros brokers t p q Ok%Rotations.is_rotation_ok. apply (Rotations.comes_before_safe Ok).
Qed.
