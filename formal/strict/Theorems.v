(* What is proved about the C++ source of the rule. Properties.v has the properties, and History.v says what `always` means:
   at every moment of every history, with any number of brokers, queues, topics, sends and events. *)
From Strict Require Import Machine Properties History Histories Symmetry.

Ltac by_induction := apply is_kept; intros m Kept; apply Kept.

Theorem isolated_broker_is_never_chosen : always Properties.isolated_broker_is_never_chosen.  Proof. by_induction. Qed.
Theorem avoidance : always Properties.avoidance.                                              Proof. by_induction. Qed.
Theorem return_ : always Properties.return_.                                                  Proof. by_induction. Qed.
Theorem delivery : always Properties.delivery.                                                Proof. by_induction. Qed.
Theorem equal_shares : always Properties.equal_shares.                                        Proof. by_induction. Qed.
Theorem no_harm : always Properties.no_harm.                                                  Proof. by_induction. Qed.
Theorem copies : always Properties.copies.                                                    Proof. by_induction. Qed.
Theorem one_honest_result : always Properties.one_honest_result.                              Proof. by_induction. Qed.
Theorem chosen_queue_exists : always Properties.chosen_queue_exists.                          Proof. by_induction. Qed.
Theorem names_and_dates_do_not_matter : History.names_and_dates_do_not_matter.                Proof. exact runs_alike. Qed.

(* No overflow, no division by 0 and no bad index. So the compiled code computes what the other theorems speak of. *)
Theorem no_undefined_behaviour : forall h, has_valid_tolerance h -> safe (run h).             Proof. apply run_spec. Qed.
