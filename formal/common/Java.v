(* Lemmas that the proofs about classic.h and modern.h share. NAME_spec says what the C++ function of that name gives. *)
From Sidestep Require Export Names.

Ltac run := enter; execute.
Ltac call lemma := eapply ensures_then; [apply lemma|].
Ltac done := cbn in *; unpack; splits; try solve [assumption | reflexivity | arithmetic | auto].

Notation with_counter t x := (T.set_send_which_queue t (ThreadLocalIndex.make x)).

(* Java's addition wraps around. *)
Lemma add_spec a b : is_i32 a -> 0 <= b <= int_max ->
  ensures (java_add a b) (fun x => x = if a + b <=? int_max then a + b else a + b - 4294967296).
Proof. cbn. intros. run; arithmetic. Qed.
#[global] Arguments java_add : simpl never.

(* n probes in a row reach each of n positions. *)
Lemma round_is_whole x n p : 0 <= p < n -> exists i, 0 <= i < n /\ (x + i) mod n = p.
Proof. exists ((p - x) mod n). split; [apply Z.mod_pos_bound; lia|]. rewrite Zplus_mod_idemp_r, Zplus_minus. now apply Z.mod_small. Qed.

(* Counting one more number adds 1 if this number passes the test. *)
Lemma count_last n test : 0 <= n -> count (n + 1) test = count n test + if test n then 1 else 0.
Proof. intros. unfold count. rewrite loop_last by lia. arithmetic. Qed.

(* The search from the last level down finds the duration for the latency. *)
Lemma duration_spec s latency : levels_ok s ->
  ensures (MQFaultStrategy_compute_not_available_duration s latency) (fun d => is_time d /\ table_lookup s latency d).
Proof.
  intros (? & ? & ? & Times). enter. apply ensures_call. run.
  apply (ensures_search (fun k _ => forall j, S.levels s - k <= j < S.levels s -> latency < get (S.latency_max s) j)); [easy|lia| |].
  - intros k [] next K Seen Next. execute.
    + split; [apply Times; lia|]. exists (S.levels s - 1 - k). splits; [lia|lia|apply Seen; lia|arithmetic].
    + apply Next. intros j J. destruct (Z.eq_dec j (S.levels s - 1 - k)) as [->|]; [|apply Seen]; lia.
  - intros [] Seen. execute. split; [lia|]. exists (-1). splits; [lia|lia|apply Seen; lia|easy].
Qed.
#[global] Arguments MQFaultStrategy_compute_not_available_duration : simpl never.
