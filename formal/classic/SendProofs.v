(* The send loop has no undefined behaviour: both calls keep the invariant of SendRunProofs.v. *)
From Sidestep Require Import Java SendStatements SendRunProofs Proofs.

Lemma selecting : selecting_keeps_order cpp is_strategy.
Proof.
  intros brokers allowed n s random now Order [Ok Brokers] _ Now. cbn [next_attempt cpp].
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

Definition send_is_defined := runs_are_defined _ _ selecting reporting.
