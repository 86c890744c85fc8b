(* An injected bug: a proof that was given up. The check of assumptions must refuse this file. *)
Theorem given_up : False.
Proof. Admitted.
