(* What is proved about the C++ source of the rule. Properties.v has the properties, and History.v says what `always` means:
   at every moment of every history, with any number of brokers, queues, topics, sends and events. *)
From Sidestep Require Import Machine Source Producer Properties History.
From Sidestep Require Turns Sends Histories WholeSend.  (* not imported, so the proofs can't change the meaning of a word *)

Ltac by_induction := apply Histories.is_kept; intros m Kept; try (apply andb_true_iff; split; apply Kept); apply Kept.
Ltac as_no_waste := apply Histories.is_kept; intros m Kept;
  assert (Sends.wastes_nothing m = true) as [[? ?]%andb_prop ?]%andb_prop by apply Kept; assumption.

Theorem isolated_broker_is_never_chosen : always Properties.isolated_broker_is_never_chosen.  Proof. by_induction. Qed.
Theorem avoidance : always Properties.avoidance.                                              Proof. by_induction. Qed.
Theorem return_ : always Properties.return_.                                                  Proof. by_induction. Qed.
Theorem delivery : always Properties.delivery.                                                Proof. by_induction. Qed.
Theorem equal_shares : always Properties.equal_shares.                                        Proof. by_induction. Qed.
Theorem no_harm : always Properties.no_harm.                                                  Proof. by_induction. Qed.
Theorem copies : always Properties.copies.                                                    Proof. by_induction. Qed.
Theorem one_honest_result : always Properties.one_honest_result.                              Proof. by_induction. Qed.
Theorem chosen_queue_exists : always Properties.chosen_queue_exists.                          Proof. by_induction. Qed.
Theorem fails_for_a_reason : always Properties.fails_for_a_reason.                            Proof. by_induction. Qed.
Theorem no_double_share : always Properties.no_double_share.                                  Proof. by_induction. Qed.
Theorem named_queue_is_kept : always Properties.named_queue_is_kept.                          Proof. by_induction. Qed.
Theorem failed_broker_rests : always Properties.failed_broker_rests.                          Proof. by_induction. Qed.
Theorem any_stored_message_counts : always Properties.any_stored_message_counts.              Proof. as_no_waste. Qed.
Theorem no_needless_copy : always Properties.no_needless_copy.                                Proof. as_no_waste. Qed.
Theorem hopeless_send_ends : always Properties.hopeless_send_ends.                            Proof. as_no_waste. Qed.
Theorem stored_beside_a_prompt_broker : for_every_send Properties.stored_beside_a_prompt_broker.
Proof. exact WholeSend.is_stored. Qed.

(* No overflow, no division by 0 and no bad index. So the compiled code computes what the other theorems speak of. *)
Theorem no_undefined_behaviour : forall h, has_valid_tolerance h -> safe (run h).
Proof. apply Histories.run_spec. Qed.

(* The same for the two functions with which the caller builds a turn. *)
Theorem seats_are_safe : forall i n, 0 <= i < n -> n <= 65536 -> safe (seat_of i n).
Proof. apply Turns.seat_of_spec. Qed.
Theorem order_is_safe : forall brokers t p q, is_turn brokers t = true -> 0 <= p < Turn.size t -> 0 <= q < Turn.size t ->
  safe (comes_before t (get (Turn.entries t) p) (get (Turn.entries t) q)).
Proof. intros brokers t p q Ok%Turns.is_turn_ok. apply (Turns.comes_before_safe Ok). Qed.
