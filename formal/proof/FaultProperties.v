(* Properties 8, 9 and 12, for the Java releases that have them. *)
From Coq Require Import ZArith List Bool Lia.
From Sidestep Require Import Index Choices FaultTable Selection World SendChoices Blame Properties FaultFacts.
Import ListNotations.
Open Scope Z_scope.

(* A Java release records nothing while the latency switch is off. *)
Section Switch_off.
  Variable v : release.

  Lemma record_off d it o : record v {| switch := false; detector_on := d |} it o = it.
  Proof. unfold record. reflexivity. Qed.
  Lemma history_off d it os : history v false d it os = it.
  Proof. unfold history. revert it. induction os as [|o os IH]; simpl; intro it; [reflexivity|]. rewrite record_off. apply IH. Qed.

  Theorem P8_off : P8 v false.
  Proof.
    split.
    - intros d os o it D. unfold earned in D. simpl in D. lia.
    - intro d. exists 0. intros os t n _ T0. cbv zeta. rewrite history_off. unfold available. cbn. unfold never. split; intro N; [lia|].
      destruct (available_by _); rewrite ?andb_true_r; apply Z.leb_le; lia.
  Qed.
  Theorem P8_off_back : P8_back v false. Proof. apply P8_off. Qed.
  Theorem P8_off_bounded : P8_bounded v false. Proof. apply P8_off. Qed.

  Theorem P9_off : P9 v false.
  Proof. intros d it b os o E _ _ before. rewrite record_off. lia. Qed.

  Theorem P12_off : P12 v false.
  Proof. intros d it o _. apply record_off. Qed.
End Switch_off.

Section Java.
  Variable v : release.
  Variable sw : bool.

  Lemma update_flags_or_not d it o : let st := {| switch := sw; detector_on := d |} in
    (record v st it o = it /\ earned v st o = 0) \/
    exists u, record v st it o = update_java (row v) (latency_table_of (row v)) it u /\ earned v st o = earned_java (latency_table_of (row v)) u /\
              u_now u = o_now o.
  Proof.
    cbv zeta. unfold record, earned. destruct (negb _); [auto|].
    destruct (update_flags _ _ _ _ _ _) as [[i r]|]; [|auto]. right. eexists. repeat split; reflexivity.
  Qed.

  Lemma earned_java_bounds l u : (l = long_latency_table \/ l = short_steps) -> 0 <= earned_java l u <= 600000.
  Proof.
    intro L. unfold earned_java. set (x := if u_isolation u then _ else _).
    pose proof (long_bounds x). pose proof (short_bounds x). destruct L; subst l; lia.
  Qed.
  Lemma latency_table_is c : latency_table_of c = long_latency_table \/ latency_table_of c = short_steps.
  Proof. unfold latency_table_of. destruct (short_latency_table c); auto. Qed.

  Lemma java_until d os it t : Forall (fun o => o_now o <= t) os -> 0 <= t -> isolated_until it <= t + 600000 ->
    isolated_until (history v sw d it os) <= t + 600000.
  Proof.
    unfold history. revert it. induction os as [|o os IH]; simpl; intros it F T0 U; [exact U|].
    inversion F as [|? ? Fo Fs]; subst. apply IH; [exact Fs|exact T0|].
    destruct (update_flags_or_not d it o) as [[-> _]|(u & -> & _ & N)]; [exact U|].
    pose proof (earned_java_bounds _ u (latency_table_is (row v))).
    destruct (update_until (row v) (latency_table_of (row v)) it u) as [->|[->| ->]]; lia.
  Qed.

  Theorem P8_java_bounded : available_by (row v) = ByTime -> P8_bounded v sw.
  Proof.
    intros T d. exists 600000. intros os t n F T0. cbv zeta. split; intro N.
    - pose proof (java_until d os fresh t F T0) as U. cbn in U. unfold never in U. specialize (U ltac:(lia)). cbv zeta in *. lia.
    - unfold available. rewrite T, andb_true_r. apply Z.leb_le. exact N.
  Qed.

  Section Extending.
    Hypothesis X : update (row v) = Extend.

    Lemma history_item d os : present (history v sw d fresh os) = true \/ history v sw d fresh os = fresh.
    Proof.
      assert (forall it, present it = true \/ it = fresh ->
        present (history v sw d it os) = true \/ history v sw d it os = fresh) as G; [|apply G; auto].
      unfold history. induction os as [|o os' IH]; simpl; intros it H; [exact H|]. apply IH.
      destruct (update_flags_or_not d it o) as [[-> _]|(u & -> & _ & _)]; [exact H|]. left. reflexivity.
    Qed.

    Theorem P8_extend_back : P8_back v sw.
    Proof.
      intros d os o it D. destruct (update_flags_or_not d it o) as [[-> _]|(u & -> & _ & _)]; [lia|].
      destruct (history_item d os) as [P|F]; [apply update_extends; assumption|].
      unfold it. rewrite F. unfold update_java. rewrite X. cbn. destruct (_ && _) eqn:B; [|unfold never; lia].
      apply andb_true_iff in B. unfold never. lia.
    Qed.

    Theorem P8_extend : available_by (row v) = ByTime -> P8 v sw.
    Proof. intro T. split; [exact P8_extend_back|exact (P8_java_bounded T)]. Qed.

    (* No observation ends an isolation early. *)
    Theorem P9_extend : P9 v sw.
    Proof.
      intros d it b os o E _ _ before.
      destruct (update_flags_or_not d before o) as [[-> _]|(u & -> & _ & _)]; [lia|].
      apply update_extends; [exact X|]. unfold before, history. simpl.
      assert (present (record v {| switch := sw; detector_on := d |} it b) = true) as P.
      { destruct (update_flags_or_not d it b) as [[_ Z]|(u' & -> & _ & _)]; [lia|reflexivity]. }
      revert P. generalize (record v {| switch := sw; detector_on := d |} it b) as it'. clear.
      intros it' P. induction os as [|o os IH] using rev_ind; simpl; [exact P|]. rewrite fold_left_app. simpl.
      unfold record at 1. destruct (negb _); [exact IH|]. destruct (update_flags _ _ _ _ _ _) as [[? ?]|]; [reflexivity|exact IH].
    Qed.
  End Extending.
End Java.
