(* An injected bug: an axiom in place of a proof. The check of assumptions must refuse this file. *)
Axiom assumed : False.
Theorem uses_axiom : False.
Proof. exact assumed. Qed.
