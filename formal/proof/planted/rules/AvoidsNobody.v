(* A planted wrong rule: it never avoids any broker. Two forms of it break two promises. *)
From Coq Require Import ZArith List.
From Sidestep Require Import FaultTable Selection Observe StrictSelect Promises Witnesses.
Import ListNotations.
Open Scope Z_scope.

(* This selection looks at the attempts of the send, but not at the health of the brokers. *)
Definition ignores_health : selector := select_by (fun v b => (tried_last (marks v b), 0)).
Theorem S1_needs_health : ~ S1 ignores_health.
Proof.
  intro P. pose (v := {| listed_queues := [(a, 0); (b, 0)]; items := fun x => if same a x then isolated else fresh; marks := no_marks; at_moment := 0 |}).
  destruct (P v (standing_at 0) (a, 0) (b, 0) eq_refl) as [_ F]; [split; vm_compute; auto|].
  destruct (F eq_refl) as [_ G]. specialize (G eq_refl ltac:(vm_compute; discriminate)). apply G. reflexivity.
Qed.

(* This fault table forgets every observation. *)
Theorem S6_needs_blames : ~ S6 (fun it _ => it).
Proof.
  intro P. destruct (P short_steps []) as [H _]. destruct (H {| x_source := BySend; x_what := ConnectRefused; x_code := 0; x_sent := 0; x_seen := 0; x_cap := 1000 |}) as (_ & F & _).
  specialize (F eq_refl). discriminate F.
Qed.
