(* What is proved about the C++ source of the rule. Properties.v has the properties, and History.v says what `always` means:
   at every moment of every history, with any number of brokers, queues, topics, sends and events. *)
From Strict Require Import Machine Source Observer Properties History Histories Turns.

Theorem P1_isolated_broker_is_never_chosen : always isolated_broker_is_never_chosen. Proof. apply is_kept. intros m Kept. apply Kept. Qed.
Theorem P2_avoidance : always avoidance.                     Proof. apply is_kept. intros m Kept. apply Kept. Qed.
Theorem P3_return : always return_.                          Proof. apply is_kept. intros m Kept. apply Kept. Qed.
Theorem P4_delivery : always delivery.                       Proof. apply is_kept. intros m Kept. apply Kept. Qed.
Theorem P5_equal_shares : always equal_shares.               Proof. apply is_kept. intros m Kept. apply Kept. Qed.
Theorem P6_no_harm : always no_harm.                         Proof. apply is_kept. intros m Kept. apply Kept. Qed.
Theorem P7_copies : always copies.                           Proof. apply is_kept. intros m Kept. apply Kept. Qed.
Theorem P8_one_honest_result : always one_honest_result.     Proof. apply is_kept. intros m Kept. apply Kept. Qed.
Theorem P9_chosen_queue_exists : always chosen_queue_exists. Proof. apply is_kept. intros m Kept. apply Kept. Qed.

(* No overflow, no division by 0 and no bad index. So the compiled code computes what the other theorems speak of. *)
Theorem no_undefined_behaviour : forall h, has_valid_tolerance h -> safe (run h). Proof. apply run_spec. Qed.
