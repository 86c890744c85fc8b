(* What is proved about the C++ source of the classic algorithm. Statements.v has the wording. *)
From Sidestep Require Import Statements.
From Sidestep Require Proofs.  (* not imported, so the proofs can't change the meaning of a word *)

Theorem first_attempts_avoid_isolated_brokers : Statements.first_attempts_avoid_isolated_brokers.
Proof. exact Proofs.first_attempt_is_good. Qed.
Theorem first_attempts_take_turns : Statements.first_attempts_take_turns.
Proof. exact Proofs.turns_are_good. Qed.
Theorem retries_avoid_the_last_broker : Statements.retries_avoid_the_last_broker.
Proof. exact Proofs.retry_is_good. Qed.
Theorem updates_isolate_as_the_tables_say : Statements.updates_isolate_as_the_tables_say.
Proof. exact Proofs.update_is_good. Qed.
Theorem selections_only_remove_items : Statements.selections_only_remove_items.
Proof. exact Proofs.items_are_kept. Qed.
Theorem picks_from_the_better_half : Statements.picks_from_the_better_half.
Proof. exact Proofs.pick_is_good. Qed.
Theorem no_undefined_behaviour : Statements.no_undefined_behaviour.
Proof. exact Proofs.all_is_defined. Qed.
