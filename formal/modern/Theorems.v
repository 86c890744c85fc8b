(* What is proved about the C++ source of the modern algorithm. Invariant.v and Statements.v have the wording. *)
From Sidestep Require Import Statements.
From Sidestep Require Proofs.  (* not imported, so the proofs can't change the meaning of a word *)

(* An isolated broker is never chosen while the list has a broker that is neither isolated nor the last one. *)
Theorem isolated_broker_is_never_chosen : Invariant.isolated_broker_is_never_chosen.
Proof. exact Proofs.invariant_holds. Qed.

(* [GU-1] No call crashes or hangs. *)
Theorem answers : Statements.answers.
Proof. exact Proofs.calls_are_safe. Qed.
(* [GU-2] The chosen queue is in the route. `exists` is a keyword of Coq. *)
Theorem exists_ : Statements.exists_.
Proof. exact Proofs.queue_exists. Qed.
(* [GU-3] No isolated broker is chosen while an alternative exists. *)
Theorem avoids : Statements.avoids.
Proof. exact Proofs.isolated_is_avoided. Qed.
(* [GU-4] A retry leaves the last broker while an alternative exists. *)
Theorem moves_on : Statements.moves_on.
Proof. exact Proofs.last_is_left. Qed.
(* [GU-5] A reachable broker goes before one that is isolated and unreachable. *)
Theorem last_resort : Statements.last_resort.
Proof. exact Proofs.reachable_goes_first. Qed.
(* [GU-6] Each queue of a broker that is not isolated gets messages. *)
Theorem returns : Statements.returns.
Proof. exact Proofs.free_queues_return. Qed.
(* [GU-7] While nothing is isolated, the queues get equal shares. *)
Theorem shares : Statements.shares.
Proof. exact Proofs.shares_are_equal. Qed.

(* `remove` and `pick_one_at_least` have no undefined behaviour, either. *)
Theorem no_undefined_behaviour : Statements.no_undefined_behaviour.
Proof. exact Proofs.the_rest_is_defined. Qed.
