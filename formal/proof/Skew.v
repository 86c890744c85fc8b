(* The skew of the rules that walk on a copy of the index [SE-6] [SE-7]. The list is read as a circle. In n calls each accepted queue is
   chosen once, and once more for each skipped queue directly before it. Up to 5.1.3 with the latency switch on, the first healthy queue
   after an isolated broker therefore gets the share of that broker. Up to 4.7.1 with the switch off, the first queue after those of the
   last broker gets their share. From 4.8.0 on, every probe with the switch off is a step of the counter, and these selections are even. *)
From Coq Require Import ZArith List Bool Lia Permutation.
From Sidestep Require Import Index Choices FaultTable Selection World SendChoices Blame Properties JavaSelection Rounds Cycle JavaFar
  TiersFairness.
Import ListNotations.
Open Scope Z_scope.

(* The length of the run of `bad` distances that begins at d, counted up to k. *)
Fixpoint run_of (bad : nat -> bool) (k d : nat) : nat := match k with O => O | S k => if bad d then S (run_of bad k (S d)) else O end.
(* Whether all distances from 1 to d are bad. *)
Definition all_bad (bad : nat -> bool) (d : nat) : bool := forallb bad (seq 1 d).

Lemma all_bad_next bad d : all_bad bad (S d) = all_bad bad d && bad (S d).
Proof.
  unfold all_bad. assert (seq 1 (S d) = seq 1 d ++ [S d]) as ->.
  { replace (S d) with (d + 1)%nat at 1 by lia. rewrite seq_app. reflexivity. }
  rewrite forallb_app. simpl. rewrite andb_true_r. reflexivity.
Qed.

Lemma count_bad bad k d : length (filter (all_bad bad) (seq (S d) k)) = if all_bad bad d then run_of bad k (S d) else O.
Proof.
  revert d. induction k as [|k IH]; intro d; simpl; [destruct (all_bad bad d); reflexivity|].
  rewrite all_bad_next. destruct (all_bad bad d) eqn:A; simpl.
  - destruct (bad (S d)) eqn:B; simpl; rewrite IH, all_bad_next, A, B; reflexivity.
  - rewrite IH, all_bad_next, A. reflexivity.
Qed.

(* The distances p - i, p - i - 1, ... modulo n are a permutation of 0 .. n - 1. *)
Lemma distances n c : (c < n)%nat -> Permutation (map (fun k => Z.to_nat ((Z.of_nat c - Z.of_nat k) mod Z.of_nat n)) (seq 0 n)) (seq 0 n).
Proof.
  intro C. apply NoDup_Permutation_bis.
  - rewrite NoDup_nth_error. intros i j I E. rewrite map_length, seq_length in I.
    rewrite !nth_error_map in E.
    assert (nth_error (seq 0 n) i = Some i) as Ni by (rewrite (nth_error_nth' _ 0%nat) by (rewrite seq_length; lia); rewrite seq_nth by lia; reflexivity).
    rewrite Ni in E. simpl in E. destruct (nth_error (seq 0 n) j) as [j'|] eqn:Nj; [|discriminate].
    assert (j < n)%nat as J by (rewrite <- (seq_length n 0); apply nth_error_Some; congruence).
    rewrite (nth_error_nth' _ 0%nat) in Nj by (rewrite seq_length; lia). rewrite seq_nth in Nj by lia. inversion Nj; subst j'. simpl in E.
    inversion E as [M]. clear E Ni Nj.
    pose proof (Z.mod_pos_bound (Z.of_nat c - Z.of_nat i) (Z.of_nat n) ltac:(lia)).
    pose proof (Z.mod_pos_bound (Z.of_nat c - Z.of_nat j) (Z.of_nat n) ltac:(lia)).
    assert ((Z.of_nat c - Z.of_nat i) mod Z.of_nat n = (Z.of_nat c - Z.of_nat j) mod Z.of_nat n) as E by lia.
    pose proof (Z_div_mod_eq_full (Z.of_nat c - Z.of_nat i) (Z.of_nat n)). pose proof (Z_div_mod_eq_full (Z.of_nat c - Z.of_nat j) (Z.of_nat n)).
    assert (Z.of_nat n * ((Z.of_nat c - Z.of_nat i) / Z.of_nat n - (Z.of_nat c - Z.of_nat j) / Z.of_nat n) = Z.of_nat j - Z.of_nat i) by lia.
    assert ((Z.of_nat c - Z.of_nat i) / Z.of_nat n - (Z.of_nat c - Z.of_nat j) / Z.of_nat n = 0) by nia. nia.
  - rewrite map_length. lia.
  - intros x I. apply in_map_iff in I. destruct I as (k & <- & _). apply in_seq.
    pose proof (Z.mod_pos_bound (Z.of_nat c - Z.of_nat k) (Z.of_nat n) ltac:(lia)). lia.
Qed.

(* A walk stops at the first accepted queue. *)
Lemma walk_first c l ok k i q : walk c l ok k i = Found q -> 0 <= i -> i + Z.of_nat k <= int_max ->
  exists j, 0 <= j < Z.of_nat k /\ look c l (i + j) = Some q /\ ok (fst q) = true /\
    forall j' q', 0 <= j' < j -> look c l (i + j') = Some q' -> ok (fst q') = false.
Proof.
  revert i. induction k as [|k IH]; intros i H I B; [discriminate|]. cbn [walk] in H.
  destruct (look c l i) as [q0|] eqn:Q; [|discriminate]. destruct (ok (fst q0)) eqn:O.
  - inversion H; subst. exists 0. rewrite Z.add_0_r. repeat split; auto; lia.
  - rewrite wrap_small in H by (unfold int_min, int_max in *; lia).
    destruct (IH (i + 1) H ltac:(lia) ltac:(lia)) as (j & J & L & O1 & F). exists (j + 1). replace (i + (j + 1)) with (i + 1 + j) by lia.
    repeat split; auto; try lia. intros j' q' J' L'. destruct (Z.eq_dec j' 0) as [->|Z0].
    + rewrite Z.add_0_r, Q in L'. inversion L'; subst. exact O.
    + apply (F (j' - 1) q'); [lia|]. replace (i + 1 + (j' - 1)) with (i + j') by lia. exact L'.
Qed.

Section Walking.
  Variable c : choices.
  Variable l : list queue.
  Hypothesis D : NoDup l.
  Variable ok : broker -> bool.
  Variables (p : nat) (q : queue).
  Hypothesis P : nth_error l p = Some q.
  Hypothesis G : ok (fst q) = true.
  Local Notation n := (length l).

  (* Whether the walk skips the queue that is e places before p. *)
  Definition before_is_bad (e : nat) : bool :=
    match nth_error l (Z.to_nat ((Z.of_nat p - Z.of_nat e) mod size l)) with Some q => negb (ok (fst q)) | None => false end.

  Lemma p_in : (p < n)%nat.
  Proof. apply nth_error_Some. rewrite P. discriminate. Qed.
  Lemma l_some : l <> [].
  Proof. intro E. pose proof p_in as H. rewrite E in H. simpl in H. lia. Qed.

  Definition distance (i : Z) : nat := Z.to_nat ((Z.of_nat p - i) mod size l).

  Lemma walk_takes_q i : 0 <= i -> i + Z.of_nat n <= int_max ->
    exists q', walk c l ok n i = Found q' /\ ok (fst q') = true /\ is_queue q q' = all_bad before_is_bad (distance i).
  Proof.
    intros I B. pose proof p_in as Pn. pose proof l_some as Ls. assert (0 < size l) as S by (unfold size; lia).
    assert (forall j, 0 <= j -> look c l (i + j) = nth_error l (Z.to_nat ((i + j) mod size l))) as Lk by (intros; apply look_far; [exact Ls|lia]).
    pose proof (Z.mod_pos_bound (Z.of_nat p - i) (size l) S) as Db.
    assert (look c l (i + Z.of_nat (distance i)) = Some q) as AtD.
    { unfold distance. rewrite Z2Nat.id by lia. rewrite Lk by lia. rewrite Zplus_mod_idemp_r. replace (i + (Z.of_nat p - i)) with (Z.of_nat p) by lia.
      rewrite Z.mod_small by (unfold size; lia). rewrite Nat2Z.id. exact P. }
    pose proof (walk_far c l ok n i Ls I B) as W. destruct (walk c l ok n i) as [q'| |] eqn:E; [|contradiction|].
    2: { specialize (W (Z.of_nat (distance i)) q ltac:(unfold distance, size in *; lia) AtD). congruence. }
    exists q'. split; [reflexivity|]. split; [exact W|].
    destruct (walk_first c l ok n i q' E I B) as (j & J & L & O & F).
    assert (forall e : nat, (e <= distance i)%nat ->
      nth_error l (Z.to_nat ((Z.of_nat p - Z.of_nat e) mod size l)) = look c l (i + (Z.of_nat (distance i) - Z.of_nat e))) as Back.
    { intros e Le. rewrite Lk by lia. f_equal. f_equal. unfold distance in *. rewrite Z2Nat.id by lia.
      replace (i + ((Z.of_nat p - i) mod size l - Z.of_nat e)) with ((i - Z.of_nat e) + (Z.of_nat p - i) mod size l) by lia.
      rewrite Zplus_mod_idemp_r. f_equal. lia. }
    assert (j <= Z.of_nat (distance i)) as Jd.
    { destruct (Z_le_gt_dec j (Z.of_nat (distance i))) as [H|H]; [exact H|]. specialize (F (Z.of_nat (distance i)) q ltac:(lia) AtD). congruence. }
    destruct (Z.eq_dec j (Z.of_nat (distance i))) as [Ej|Ej].
    - rewrite Ej in L. rewrite AtD in L. inversion L; subst q'.
      assert (is_queue q q = true) as -> by (unfold is_queue, same; rewrite Pos.eqb_refl, Z.eqb_refl; reflexivity).
      symmetry. unfold all_bad. apply forallb_forall. intros e He. apply in_seq in He. unfold before_is_bad. rewrite Back by lia.
      destruct (look c l (i + (Z.of_nat (distance i) - Z.of_nat e))) as [q2|] eqn:L2.
      + rewrite (F (Z.of_nat (distance i) - Z.of_nat e) q2); [reflexivity|lia|exact L2].
      + exfalso. rewrite Lk in L2 by lia. apply nth_error_None in L2.
        pose proof (Z.mod_pos_bound (i + (Z.of_nat (distance i) - Z.of_nat e)) (size l) S). unfold size in *. lia.
    - assert (is_queue q q' = false) as ->.
      { destruct (is_queue q q') eqn:Q; [|reflexivity]. exfalso. unfold is_queue, same in Q. apply andb_true_iff in Q. destruct Q as [Q1 Q2].
        apply Pos.eqb_eq in Q1. apply Z.eqb_eq in Q2. assert (q = q') as <- by (destruct q, q'; simpl in *; congruence).
        assert (In q l) as Iq by (eapply nth_error_In; eauto).
        pose proof AtD as A2. rewrite Lk in L, A2 by lia. rewrite NoDup_nth_error in D.
        assert (Z.to_nat ((i + j) mod size l) = Z.to_nat ((i + Z.of_nat (distance i)) mod size l)) as M.
        { apply D; [|congruence]. pose proof (Z.mod_pos_bound (i + j) (size l) S). unfold size in *. lia. }
        pose proof (Z.mod_pos_bound (i + j) (size l) S). pose proof (Z.mod_pos_bound (i + Z.of_nat (distance i)) (size l) S).
        assert ((i + j) mod size l = (i + Z.of_nat (distance i)) mod size l) as M2 by lia.
        pose proof (Z_div_mod_eq_full (i + j) (size l)). pose proof (Z_div_mod_eq_full (i + Z.of_nat (distance i)) (size l)).
        assert (Z.of_nat (distance i) < size l) by (unfold distance in *; lia).
        assert (size l * ((i + j) / size l - (i + Z.of_nat (distance i)) / size l) = j - Z.of_nat (distance i)) by lia.
        assert ((i + j) / size l - (i + Z.of_nat (distance i)) / size l = 0) by nia. nia. }
      symmetry. unfold all_bad. destruct (forallb before_is_bad (seq 1 (distance i))) eqn:A; [|reflexivity]. exfalso.
      rewrite forallb_forall in A. specialize (A (Z.to_nat (Z.of_nat (distance i) - j))). unfold before_is_bad in A.
      rewrite Back in A by lia. rewrite Z2Nat.id in A by lia. replace (Z.of_nat (distance i) - (Z.of_nat (distance i) - j)) with j in A by lia.
      rewrite L in A. rewrite O in A. simpl in A. assert (false = true) as X; [apply A; apply in_seq; lia|discriminate X].
  Qed.
End Walking.

(* ---- Selections that walk on a copy of the index ---- *)

Lemma over_and_over (f : nat -> bool) (g : nat -> nat) n m : (forall j, g (n + j)%nat = g j) ->
  length (filter f (map g (seq 0 (m * n)))) = (m * length (filter f (map g (seq 0 n))))%nat.
Proof.
  intro Again. induction m as [|m IH]; [reflexivity|]. cbn [Nat.mul]. rewrite seq_app, map_app, filter_app, app_length. f_equal.
  rewrite <- IH. assert (map g (seq (0 + n) (m * n)) = map g (seq 0 (m * n))) as ->; [|reflexivity].
  assert (forall k a, map g (seq (a + n) k) = map g (seq a k)) as S; [|apply S].
  induction k as [|k IHk]; intro a; [reflexivity|]. cbn [seq map]. rewrite (Nat.add_comm a n), Again. f_equal.
  rewrite <- (IHk (S a)). f_equal. f_equal. lia.
Qed.

Section Shares.
  Variables (v : release) (w : view) (r : request) (ok : broker -> bool).
  Local Notation l := (queues w).
  Local Notation n := (length l).
  Hypothesis D : NoDup l.
  (* Each selection starts its walk at the next value of the counter, and moves the counter by this one step. *)
  Hypothesis Walks : forall s y q, cursor s = Some y -> 0 <= y -> y + size l < int_max -> walk (row v) l ok n (y + 1) = Found q ->
    result (select (row v) w r s) = Chosen q /\ cursor (left (select (row v) w r s)) = Some (y + 1).

  (* The number of skipped queues directly before position p, with the list read as a circle. *)
  Definition passed_before (p : nat) : nat := run_of (before_is_bad l ok p) (n - 1) 1.

  Lemma shares p q s x m : nth_error l p = Some q -> ok (fst q) = true ->
    cursor s = Some x -> 0 <= x -> x + (Z.of_nat m + 1) * size l < int_max ->
    occurrences q (chosen_among (run v w r (m * n) s)) = (m * S (passed_before p))%nat.
  Proof.
    intros P G C X B.
    assert (p < n)%nat as Pn by (apply nth_error_Some; rewrite P; discriminate).
    assert (0 < size l) as Sz by (unfold size; lia).
    (* k more calls, starting from cursor y *)
    assert (forall k s y, cursor s = Some y -> 0 <= y -> y + Z.of_nat k + size l < int_max ->
      occurrences q (chosen_among (run v w r k s)) =
      length (filter (all_bad (before_is_bad l ok p)) (map (fun j => distance l p (y + 1 + Z.of_nat j)) (seq 0 k)))) as Run.
    { induction k as [|k IH]; intros s0 y Cy Y By; [reflexivity|]. cbn [run].
      destruct (walk_takes_q (row v) l D ok p q P G (y + 1) ltac:(lia) ltac:(unfold size in By; lia)) as (q' & Wk & _ & E).
      destruct (Walks s0 y q' Cy Y ltac:(lia) Wk) as [-> Cl].
      unfold chosen_among. cbn [flat_map]. fold (chosen_among (run v w r k (left (select (row v) w r s0)))).
      rewrite occurrences_app. rewrite (IH _ (y + 1) Cl) by lia.
      rewrite <- cons_seq. cbn [map filter]. replace (y + 1 + Z.of_nat 0) with (y + 1) by lia. rewrite <- E.
      unfold occurrences at 1. cbn [filter]. rewrite <- seq_shift, map_map.
      rewrite (map_ext (fun j => distance l p (y + 1 + 1 + Z.of_nat j)) (fun j => distance l p (y + 1 + Z.of_nat (S j)))) by (intro; f_equal; lia).
      destruct (is_queue q q'); reflexivity. }
    rewrite (Run (m * n)%nat s x C X) by (unfold size in *; nia).
    rewrite over_and_over.
    2: { intro j. unfold distance. f_equal. replace (Z.of_nat p - (x + 1 + Z.of_nat (n + j))) with (Z.of_nat p - (x + 1 + Z.of_nat j) + (-1) * size l)
           by (unfold size; lia). apply Z_mod_plus_full. }
    f_equal. pose (c0 := distance l p (x + 1)).
    assert (map (fun j => distance l p (x + 1 + Z.of_nat j)) (seq 0 n) =
      map (fun k => Z.to_nat ((Z.of_nat c0 - Z.of_nat k) mod Z.of_nat n)) (seq 0 n)) as ->.
    { apply map_ext. intro j. unfold c0, distance. f_equal.
      pose proof (Z.mod_pos_bound (Z.of_nat p - (x + 1)) (size l) Sz). rewrite Z2Nat.id by lia.
      unfold size. rewrite Zminus_mod_idemp_l. f_equal. lia. }
    assert (c0 < n)%nat as C0.
    { unfold c0, distance. pose proof (Z.mod_pos_bound (Z.of_nat p - (x + 1)) (size l) Sz). unfold size in *. lia. }
    assert (forall (f : nat -> bool) a b, Permutation a b -> length (filter f a) = length (filter f b)) as Pl
      by (intros f a b Pm; apply Permutation_length, filter_perm, Pm).
    rewrite (Pl _ _ _ (distances n c0 C0)).
    unfold passed_before. destruct n as [|k] eqn:En; [lia|]. cbn [seq filter].
    change (all_bad (before_is_bad l ok p) 0) with true. cbv iota. cbn [length]. rewrite count_bad.
    change (all_bad (before_is_bad l ok p) 0) with true. cbv iota. replace (S k - 1)%nat with k by lia. reflexivity.
  Qed.
End Shares.

Lemma walk_ext c l ok ok' k i : (forall b, ok b = ok' b) -> walk c l ok k i = walk c l ok' k i.
Proof.
  intro E. revert i. induction k as [|k IH]; intro i; [reflexivity|]. cbn [walk]. destruct (look c l i); [|reflexivity].
  rewrite E, IH. reflexivity.
Qed.

(* The rows that walk on a copy of the index while the latency switch is on. *)
Definition walks_on (c : choices) : bool := match fallback c with Tiers => false | _ => true end.

Section Switch_on.
  Variable v : release.
  Hypothesis Walks : walks_on (row v) = true.

  (* The number of unavailable queues directly before position p. *)
  Definition unavailable_before (w : view) (r : request) (p : nat) : nat :=
    passed_before w (fun b => available (row v) (health w b) (now r)) p.

  (* First attempts, in m rounds of n calls. *)
  Definition P7_skew_formula : Prop := forall w r s p q x m, switch_on r = true -> last r = None -> NoDup (queues w) ->
    nth_error (queues w) p = Some q -> is_available (row v) w r q = true ->
    cursor s = Some x -> 0 <= x -> x + (Z.of_nat m + 1) * size (queues w) < int_max ->
    occurrences q (chosen_among (run v w r (m * length (queues w)) s)) = (m * S (unavailable_before w r p))%nat.
  Theorem P7_skew : P7_skew_formula.
  Proof.
    intros w r s p q x m On La D P G C X B. unfold unavailable_before. apply (shares v w r _ D) with (x := x); auto.
    intros s0 y q' Cy Y By Wk.
    assert (fallback (row v) <> Tiers) as W by (unfold walks_on in Walks; destruct (fallback (row v)); congruence).
    assert (select (row v) w r s0 = select_walk (row v) w r s0) as ->.
    { unfold select. rewrite On. destruct (fallback (row v)); congruence. }
    unfold select_walk. rewrite (next_far _ s0 y Cy) by (unfold size, int_max in *; lia).
    rewrite (walk_ext _ _ _ (fun b => available (row v) (health w b) (now r))).
    - rewrite Wk. split; reflexivity.
    - intro b. unfold walk_takes, is_last. rewrite La. destruct (last_means (row v)); apply andb_true_r.
  Qed.
End Switch_on.

(* The rows that walk on a copy of the index while the latency switch is off. In the other rows every probe is a step of the counter
   [SE-6]. *)
Definition walks_off (c : choices) : bool :=
  match fallback c, off_probe c with Tiers, _ => false | _, LocalProbe => true | _, CounterProbe => false end.
Definition steps_off (c : choices) : bool :=
  match fallback c, off_probe c with Tiers, _ => true | _, LocalProbe => false | _, CounterProbe => true end.

Definition other_than (b : broker) (b' : broker) : bool := negb (same b' b).

Section Switch_off.
  Variable v : release.

  (* The number of queues of broker b directly before position p. *)
  Definition last_before (w : view) (b : broker) (p : nat) : nat := passed_before w (other_than b) p.

  (* Attempts whose last broker is b, in m rounds of n calls. *)
  Definition P7_skew_last_formula : Prop := forall w r s b p q x m, switch_on r = false -> last r = Some b -> NoDup (queues w) ->
    nth_error (queues w) p = Some q -> fst q <> b ->
    cursor s = Some x -> 0 <= x -> x + (Z.of_nat m + 1) * size (queues w) < int_max ->
    occurrences q (chosen_among (run v w r (m * length (queues w)) s)) = (m * S (last_before w b p))%nat.
  Theorem P7_skew_last : walks_off (row v) = true -> P7_skew_last_formula.
  Proof.
    intros Walks w r s b p q x m Off La D P G C X B. unfold last_before. apply (shares v w r _ D) with (x := x); auto.
    - intros s0 y q' Cy Y By Wk.
      assert (select (row v) w r s0 = select_other (row v) w r s0 /\ off_probe (row v) = LocalProbe) as [-> Pr].
      { unfold walks_off in Walks. unfold select. rewrite Off. destruct (fallback (row v)), (off_probe (row v)); split; congruence. }
      unfold select_other. rewrite La, Pr. rewrite (next_far _ s0 y Cy) by (unfold size, int_max in *; lia).
      rewrite (walk_ext _ _ _ (other_than b)) by (intro b'; unfold other_than, is_last; rewrite La; reflexivity).
      rewrite Wk. split; reflexivity.
    - unfold other_than, same. apply negb_true_iff, Pos.eqb_neq. exact G.
  Qed.

  (* If every probe is a step of the counter, the same selections are even. Each queue of another broker is chosen once in a round of these
     queues. *)
  Definition other_queues (w : view) (b : broker) : list queue := filter (fun q : queue => other_than b (fst q)) (queues w).
  Definition P7_last_even : Prop := forall w r s b q x m, switch_on r = false -> last r = Some b ->
    cursor s = Some x -> 0 <= x -> x + Z.of_nat (m * length (other_queues w b)) * size (queues w) < int_max ->
    occurrences q (chosen_among (run v w r (m * length (other_queues w b)) s)) = (m * occurrences q (other_queues w b))%nat.
  Theorem P7_stepwise_last_even : steps_off (row v) = true -> P7_last_even.
  Proof.
    intros Steps w r s b q x m Off La C X B. unfold other_queues in *. set (l := queues w) in *.
    set (ok := fun q : queue => other_than b (fst q)) in *.
    assert (exists a, a = length (filter ok l)) as [a Ea] by eauto. destruct a as [|a].
    { rewrite <- Ea, Nat.mul_0_r. symmetry in Ea. apply length_zero_iff_nil in Ea. rewrite Ea. simpl. unfold occurrences. simpl. lia. }
    assert (exists q1, In q1 l /\ ok q1 = true) as (q1 & I1 & O1).
    { destruct (filter ok l) as [|q1 t] eqn:F; [discriminate|]. exists q1. apply filter_In. rewrite F. left. reflexivity. }
    assert (l <> []) as N by (intro E; rewrite E in I1; exact I1).
    assert (0 < size l) as Sz by (unfold size; destruct l; [congruence|simpl; lia]).
    pose (place := fun s => match cursor s with Some x => place_of l x | None => O end).
    pose (fit := fun k s => exists x, cursor s = Some x /\ 0 <= x /\ x + Z.of_nat k * size l < int_max).
    assert (forall k s, fit (S k) s -> exists x j q0, cursor s = Some x /\ 0 <= x /\ 0 <= j < size l /\
      result (select (row v) w r s) = Chosen q0 /\ cursor (left (select (row v) w r s)) = Some (x + 1 + j) /\
      look (row v) l (x + 1 + j) = Some q0 /\ ok q0 = true /\
      (forall i q', 0 <= i < j -> look (row v) l (x + 1 + i) = Some q' -> ok q' = false)) as Call.
    { intros k s0 (y & Cy & Y & By). assert (y + size l < int_max) as B1 by nia.
      assert (exists ok', (forall b', ok' b' = other_than b b') /\
        select (row v) w r s0 = match filtered (row v) l ok' (length l) s0 with
                                | (Some a, s) => selected a s | (None, s) => plainly (row v) w s end) as (ok' & E & ->).
      { unfold steps_off in Steps. unfold select, select_other, select_tiers, tier. rewrite Off, La.
        destruct (fallback (row v)), (off_probe (row v)); try discriminate Steps;
          eexists; (split; [|reflexivity]); intro b'; unfold is_last; rewrite La; reflexivity. }
      pose proof (filtered_far (row v) l ok' (length l) s0 y N Cy Y B1) as F.
      destruct (filtered (row v) l ok' (length l) s0) as [[an|] s1].
      - destruct F as (j & q0 & -> & J & L & O & Cs & Fj). rewrite E in O. exists y, j, q0. fold (size l) in J.
        repeat split; auto; try lia. intros i q' I L'. specialize (Fj i q' I L'). rewrite E in Fj. exact Fj.
      - destruct F as [_ F]. exfalso. destruct (every_position l q1 (y + 1) I1 ltac:(lia)) as (j & J & L).
        specialize (F j q1 J (L _)). rewrite E in F. unfold ok in O1. congruence. }
    rewrite run_is_asked. rewrite <- (round_size_is ok l). rewrite (rounds l (fun e => ok (snd e)) cursors place _ _ fit).
    - rewrite occurrences_repeat, cycle_occurrences. reflexivity.
    - intro s0. unfold place. destruct (cursor s0) as [y|]; [|lia]. pose proof (place_in_list l y N). lia.
    - intros k s0 Ft. destruct (Call k s0 Ft) as (y & j & q0 & Cy & Y & J & _ & Cl & _). destruct Ft as (y' & C' & _ & By).
      rewrite Cy in C'. inversion C'; subst y'. exists (y + 1 + j). split; [exact Cl|]. split; [lia|]. nia.
    - intros k s0 e rest Ft Cc. destruct (Call k s0 Ft) as (y & j & q0 & Cy & Y & J & R & Cl & L & O & Fj).
      unfold place in *. rewrite Cy in Cc. rewrite Cl, R.
      destruct (pass_takes_head (row v) l ok y y e rest j q0 N Y eq_refl Cc J L O Fj) as [E1 E2]. rewrite E1. split; [reflexivity|exact E2].
    - exists x. split; [exact C|]. split; [exact X|]. rewrite round_size_is. exact B.
  Qed.
End Switch_off.

(* ---- The scenario of the known bug: the walk skips one block of queues ---- *)

Lemma run_of_exactly bad k fuel d : (k <= fuel)%nat -> (forall e, (d <= e < d + k)%nat -> bad e = true) ->
  ((k < fuel)%nat -> bad (d + k)%nat = false) -> run_of bad fuel d = k.
Proof.
  revert fuel d. induction k as [|k IH]; intros fuel d F B E.
  - destruct fuel; [reflexivity|]. cbn [run_of]. specialize (E ltac:(lia)). rewrite Nat.add_0_r in E. rewrite E. reflexivity.
  - destruct fuel as [|fuel]; [lia|]. cbn [run_of]. rewrite (B d) by lia. f_equal. apply IH; [lia|intros; apply B; lia|].
    intro L. replace (S d + k)%nat with (d + S k)%nat by lia. apply E. lia.
Qed.

Section Block.
  Variables (w : view) (ok : broker -> bool) (block others : list queue) (q : queue).
  Hypothesis L : queues w = block ++ q :: others.
  Hypothesis Block : forall q', In q' block -> ok (fst q') = false.
  Hypothesis Others : forall q', In q' (q :: others) -> ok (fst q') = true.

  Lemma behind_the_block : nth_error (queues w) (length block) = Some q /\ passed_before w ok (length block) = length block.
  Proof.
    rewrite L. split; [rewrite nth_error_app2, Nat.sub_diag by lia; reflexivity|].
    unfold passed_before. rewrite L. assert (length (block ++ q :: others) = S (length block + length others)) as Len by (rewrite app_length; simpl; lia).
    rewrite Len. apply run_of_exactly; [lia| |].
    - intros e E. unfold before_is_bad, size. rewrite Len. rewrite Z.mod_small by lia.
      rewrite nth_error_app1 by lia. destruct (nth_error block _) as [q'|] eqn:Q; [|apply nth_error_None in Q; lia].
      apply nth_error_In in Q. rewrite (Block q' Q). reflexivity.
    - intro Lt. unfold before_is_bad, size. rewrite Len.
      assert ((Z.of_nat (length block) - Z.of_nat (1 + length block)) mod Z.of_nat (S (length block + length others)) =
        Z.of_nat (length block + length others)) as -> by (symmetry; apply Zmod_unique with (q := -1); lia).
      rewrite Nat2Z.id. destruct (nth_error _ _) as [q'|] eqn:Q; [|reflexivity]. rewrite nth_error_app2 in Q by lia.
      apply nth_error_In in Q. rewrite (Others q' Q). reflexivity.
  Qed.

  Lemma farther_on q' : In q' others -> exists p, nth_error (queues w) p = Some q' /\ passed_before w ok p = 0%nat.
  Proof.
    intro I. apply In_nth_error in I. destruct I as [i I]. assert (i < length others)%nat as Li by (apply nth_error_Some; congruence).
    assert (length (queues w) = S (length block + length others)) as Len by (rewrite L, app_length; simpl; lia).
    exists (length block + S i)%nat. split.
    - rewrite L, nth_error_app2 by lia. replace (length block + S i - length block)%nat with (S i) by lia. exact I.
    - unfold passed_before. apply run_of_exactly; [lia|intros; lia|]. intros _. unfold before_is_bad, size. rewrite Len.
      rewrite Z.mod_small by lia. rewrite L. destruct (nth_error (block ++ _) _) as [q0|] eqn:Q; [|reflexivity].
      rewrite nth_error_app2 in Q by lia. apply nth_error_In in Q. rewrite (Others q0 Q). reflexivity.
  Qed.
End Block.

(* The k queues of the last broker come first in the list. In n selections the next queue is chosen k + 1 times, and every other queue
   once. *)
Theorem D3_behind_the_last_broker v w r s b block q others x m : walks_off (row v) = true -> switch_on r = false -> last r = Some b ->
  queues w = block ++ q :: others -> NoDup (queues w) ->
  (forall q', In q' block -> fst q' = b) -> (forall q', In q' (q :: others) -> fst q' <> b) ->
  cursor s = Some x -> 0 <= x -> x + (Z.of_nat m + 1) * size (queues w) < int_max ->
  let times q' := occurrences q' (chosen_among (run v w r (m * length (queues w)) s)) in
  times q = (m * S (length block))%nat /\ forall q', In q' others -> times q' = m.
Proof.
  intros Walks Off La L D Bl Ot C X B times.
  assert (forall q', In q' block -> other_than b (fst q') = false) as Bl'
    by (intros q' I; unfold other_than, same; rewrite (Bl q' I), Pos.eqb_refl; reflexivity).
  assert (forall q', In q' (q :: others) -> other_than b (fst q') = true) as Ot'
    by (intros q' I; unfold other_than, same; apply negb_true_iff, Pos.eqb_neq; exact (Ot q' I)).
  split.
  - destruct (behind_the_block w (other_than b) block others q L Bl' Ot') as [P R]. rewrite <- R.
    eapply P7_skew_last; eauto. apply Ot. left. reflexivity.
  - intros q' I. destruct (farther_on w (other_than b) block others q L Ot' q' I) as (p & P & R).
    transitivity (m * S (last_before w b p))%nat; [|unfold last_before; rewrite R; lia].
    eapply P7_skew_last; eauto. apply Ot. right. exact I.
Qed.
