(* What is proved about the C++ source of the classic algorithm. Statements.v has the wording. *)
From Sidestep Require Import Statements.
From Sidestep Require Proofs.  (* not imported, so the proofs can't change the meaning of a word *)

(* With the switch on, a first attempt goes to an available broker if the list has a queue of one. *)
Theorem first_attempts_avoid_isolated_brokers : Statements.first_attempts_avoid_isolated_brokers.
Proof. exact Proofs.first_attempt_is_good. Qed.
(* With the switch off, n first attempts in a row take each of n positions once. *)
Theorem first_attempts_take_turns : Statements.first_attempts_take_turns.
Proof. exact Proofs.turns_are_good. Qed.
(* With the switch off, a retry avoids the last broker if the list has another one. *)
Theorem retries_avoid_the_last_broker : Statements.retries_avoid_the_last_broker.
Proof. exact Proofs.retry_is_good. Qed.
(* An update isolates a broker for exactly the time that the two tables give. *)
Theorem updates_isolate_as_the_tables_say : Statements.updates_isolate_as_the_tables_say.
Proof. exact Proofs.update_is_good. Qed.
(* A selection changes no fault item, but may remove that of a broker of another topic. *)
Theorem selections_only_remove_items : Statements.selections_only_remove_items.
Proof. exact Proofs.items_are_kept. Qed.
(* A pick returns a broker of the better half of the fault table. *)
Theorem picks_from_the_better_half : Statements.picks_from_the_better_half.
Proof. exact Proofs.pick_is_good. Qed.
(* [GU-1] No call crashes or hangs. *)
Theorem no_undefined_behaviour : Statements.no_undefined_behaviour.
Proof. exact Proofs.all_is_defined. Qed.
(* [GU-2] The chosen queue is in the route, even if the selection overwrites the list. *)
Theorem chosen_queue_exists : Statements.chosen_queue_exists.
Proof. exact Proofs.queue_exists. Qed.
(* With the switch on, first attempts take the positions of the list in turn while nobody is isolated. *)
Theorem available_brokers_take_turns : Statements.available_brokers_take_turns.
Proof. exact Proofs.turns_with_the_switch_on. Qed.
