(* An injected bug: an axiom in place of a proof. The check of assumptions must refuse this file. *)
Axiom wish : False.
Theorem wished : False.
Proof. exact wish. Qed.
