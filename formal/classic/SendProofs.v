(* Proves statement 8 of Statements.v: both calls of the send loop keep the invariant of SendRunProofs.v. *)
From Sidestep Require Import Java Statements SendRunProofs Proofs.

Lemma selecting : selecting_keeps_order next_attempt is_strategy.
Proof.
  intros brokers allowed n s random now Order [Ok Brokers] _ Now. unfold next_attempt.
  destruct (times_total_spec _ _ _ _ Order). open_order. run; [exact Order|].
  call select_spec; [easy|]. intros [pos next] [[((_ & (_ & ? & _ & Size & Known) & _) & Pos & _) [Route _]] _].
  specialize (Known _ Pos). destruct Ok as (_ & (_ & _ & _ & ? & _) & _). rewrite Route in Size. execute. run. cbn. arithmetic.
Qed.

Lemma reporting : reporting_keeps_order is_strategy.
Proof.
  intros brokers allowed n s what code now Order [Ok Brokers] N Now. open_order. run.
  1: call update_is_good; [easy|lia|easy|]; intros next _; execute.
  all: call end_attempt_spec; intros ? (? & ? & ? & ->); execute; exact Order.
Qed.

Definition send_ends := runs_end _ _ selecting reporting.
Definition send_is_defined := runs_are_defined _ _ selecting reporting.
