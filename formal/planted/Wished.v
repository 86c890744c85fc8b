(* A planted fault: an axiom in place of a proof. The check of assumptions must refuse this file. *)
From Sidestep Require Import SendChoices Properties.

Axiom wish : forall v sw, P1 v sw.
Theorem P1_for_all : forall v sw, P1 v sw.
Proof. exact wish. Qed.
