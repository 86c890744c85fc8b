(* How latency tables, observations and updates change a fault item. *)
From Coq Require Import ZArith List Bool Lia.
From Sidestep Require Import Index Choices FaultTable SendChoices Blame.
Import ListNotations.
Open Scope Z_scope.

Ltac cases := repeat match goal with |- context [if ?b then _ else _] => destruct b eqn:? end.

Lemma long_bounds x : 0 <= duration long_latency_table x <= 600000.
Proof. unfold duration, long_latency_table. cbn [fold_left steps fst snd]. cases; lia. Qed.
Lemma short_bounds x : 0 <= duration short_steps x <= 30000.
Proof. unfold duration, short_steps. cbn [fold_left steps fst snd]. cases; lia. Qed.

Lemma update_extends c l it u : update c = Extend -> present it = true -> isolated_until it <= isolated_until (update_java c l it u).
Proof.
  intros E P. unfold update_java. cbn. rewrite E, P. destruct ((0 <? _) && (isolated_until it <? _)) eqn:X; [|lia].
  apply andb_true_iff in X. lia.
Qed.

(* An update keeps the end, sets it to 0, or sets it to the moment of the update plus an isolation. *)
Lemma update_until c l it u : let e := isolated_until (update_java c l it u) in e = u_now u + earned_java l u \/ e = isolated_until it \/ e = 0.
Proof.
  unfold update_java. cbn. destruct (update c); [auto|]; destruct (_ && _); auto; destruct (present it); auto.
Qed.
