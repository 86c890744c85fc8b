(* An injected bug: an unfinished proof. The check of assumptions must refuse this file. *)
Theorem unfinished : False.
Proof. Admitted.
