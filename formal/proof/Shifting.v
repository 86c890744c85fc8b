(* Property 13 for times: if everything happens k ms later, each fault item has the same meaning at its later moment. *)
From Coq Require Import ZArith List Bool Lia.
From Sidestep Require Import Index Choices FaultTable Selection World SendChoices Blame Properties FaultFacts FaultProperties Renaming.
Import ListNotations.
Open Scope Z_scope.

Section Shift.
  Variable k : Z.

  Definition moment_moved (t t' : Z) : Prop := (t' = t + k /\ a_time k t) \/ (t = never /\ t' = never).
  (* In a rule that extends isolations [FT-7], an end that was never moved on stays 0. Such an isolation is over at any time. *)
  Definition moved (c : choices) (it it' : item) : Prop :=
    reachable it' = reachable it /\ latency it' = latency it /\ present it' = present it /\
    (moment_moved (isolated_until it) (isolated_until it') \/ (update c = Extend /\ isolated_until it <= 0 /\ isolated_until it' <= 0)).

  Lemma fresh_moved c : moved c fresh fresh.
  Proof. unfold moved, moment_moved. simpl. repeat split; auto. Qed.

  Ltac bools := repeat match goal with
    | |- context [?a <=? ?b] => destruct (Z.leb_spec a b)
    | |- context [?a <? ?b] => destruct (Z.ltb_spec a b)
    end.

  Lemma available_moved c it it' t : moved c it it' -> a_time k t -> available c it' (t + k) = available c it t.
  Proof.
    intros (R & _ & _ & U) T. unfold available. rewrite R. f_equal. unfold moment_moved, a_time, never in *.
    destruct U as [U|[_ U]]; bools; auto; exfalso; lia.
  Qed.

  Lemma picked_before_moved c a a' b b' t : update c <> Extend -> moved c a a' -> moved c b b' -> a_time k t ->
    picked_before (t + k) a' b' = picked_before t a b.
  Proof.
    intros X A B T. assert (moment_moved (isolated_until a) (isolated_until a')) as Ua
      by (destruct A as (_ & _ & _ & [U|[U _]]); [exact U|contradiction]).
    assert (moment_moved (isolated_until b) (isolated_until b')) as Ub
      by (destruct B as (_ & _ & _ & [U|[U _]]); [exact U|contradiction]).
    destruct A as (_ & La & _). destruct B as (_ & Lb & _). unfold picked_before. rewrite La, Lb.
    assert ((isolated_until a' <=? t + k) = (isolated_until a <=? t)) as ->
      by (unfold moment_moved, a_time, never in *; bools; auto; exfalso; lia).
    assert ((isolated_until b' <=? t + k) = (isolated_until b <=? t)) as ->
      by (unfold moment_moved, a_time, never in *; bools; auto; exfalso; lia).
    assert ((isolated_until a' <? isolated_until b') = (isolated_until a <? isolated_until b)) as ->
      by (unfold moment_moved, a_time, never in *; bools; auto; exfalso; lia).
    reflexivity.
  Qed.

  Definition times (o : observation) : Prop := a_time k (o_sent o) /\ a_time k (o_now o).

  Lemma update_moved c l it it' u u' : 0 <= earned_java l u -> moved c it it' ->
    a_time k (u_now u) -> u_now u' = u_now u + k -> u_latency u' = u_latency u -> u_isolation u' = u_isolation u -> u_reachable u' = u_reachable u ->
    moved c (update_java c l it u) (update_java c l it' u').
  Proof.
    intros D (R & La & Pr & U) T N Lt I Rc.
    assert (earned_java l u' = earned_java l u) as E by (unfold earned_java; rewrite Lt, I; reflexivity).
    unfold moved, update_java. cbn. rewrite E, N, Lt, Rc, Pr. destruct (update c) eqn:X.
    - repeat split; auto. left. left. unfold a_time in *. lia.
    - repeat split; auto. unfold moment_moved, a_time, never in *.
      destruct U as [U|[_ U]]; destruct (present it); bools; simpl; try (left; lia); try (right; split; [reflexivity|lia]); exfalso; lia.
  Qed.

  Lemma record_moved v st it it' o : moved (row v) it it' -> times o -> moved (row v) (record v st it o) (record v st it' (shifted k o)).
  Proof.
    intros M T. unfold record. destruct (negb _); [exact M|]. simpl. destruct (update_flags _ _ _ _ _ _) as [[i r]|]; [|exact M].
    apply update_moved; try reflexivity; [apply earned_java_bounds, latency_table_is|exact M|apply T|simpl; lia].
  Qed.

  Lemma history_moved v sw d os : Forall times os -> moved (row v) (history v sw d fresh os) (history v sw d fresh (map (shifted k) os)).
  Proof.
    unfold history. generalize (fresh_moved (row v)). generalize fresh at 1 3 as it. generalize fresh as it'.
    induction os as [|o os IH]; simpl; intros it' it M F; [exact M|]. inversion F; subst. apply IH; [|assumption].
    apply record_moved; assumption.
  Qed.
End Shift.

Lemma renamed_id e : renamed (fun b => b) e = e.
Proof. destruct e as [a s o g x]. unfold renamed. simpl. destruct a as [[b i]| |]; destruct g; reflexivity. Qed.

Section Row.
  Variable v : release.
  Variable sw : bool.
  (* A release that extends isolations never uses the pick. *)
  Hypothesis X : update (row v) = Extend -> fallback (row v) = Tiers.

  Theorem P13_times_holds : P13_times v sw.
  Proof.
    intros d k w w' r s hs T F Q O N H H'.
    assert (forall b, moved k (row v) (health w b) (health w' b)) as M by (intro b; rewrite H, H'; apply history_moved; exact (F b)).
    rewrite <- (renamed_id (select (row v) w r s)).
    apply (select_anew (row v) (fun b => b) (fun a b e => e)); simpl; auto; try (rewrite map_id; auto).
    - rewrite Q. rewrite <- (map_id (queues w)) at 1. apply map_ext. intros [b i]. reflexivity.
    - destruct (last r); reflexivity.
    - intro b. apply available_moved; [apply M|exact T].
    - intro b. apply M.
    - destruct (update (row v)) eqn:E; [right|left; auto]; intros a b; apply (picked_before_moved k (row v)); auto; congruence.
  Qed.

  Theorem P13_holds : P13 v sw.
  Proof. split; [apply P13_names_holds|exact P13_times_holds]. Qed.
End Row.
