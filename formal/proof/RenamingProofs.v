(* Names and dates don't matter to strict: promise S11. *)
From Coq Require Import ZArith List Bool Lia.
From Sidestep Require Import Index FaultTable Selection World Properties Rounds Observe StrictSelect StrictWorld Promises SelectionProofs.
Import ListNotations.
Open Scope Z_scope.

(* ---- Names ---- *)

Section Names.
  Variable f : broker -> broker.
  Hypothesis F : forall a b, f a = f b -> a = b.
  Variables v v' : scene.
  Hypothesis R : renamed_by f v v'.

  Lemma brokers_renamed l : brokers_of (map (renamed_queue f) l) = map f (brokers_of l).
  Proof.
    unfold brokers_of. assert (map fst (map (renamed_queue f) l) = map f (map fst l)) as -> by (rewrite !map_map; reflexivity).
    induction (map fst l) as [|b bs IH]; [reflexivity|]. cbn.
    destruct (in_dec Pos.eq_dec b bs) as [I|I], (in_dec Pos.eq_dec (f b) (map f bs)) as [J|J]; try exact IH.
    - destruct J. apply in_map. exact I.
    - destruct I. apply in_map_iff in J. destruct J as (c & E & J). apply F in E. subst. exact J.
    - cbn. rewrite IH. reflexivity.
  Qed.

  Lemma count_renamed (g g' : broker -> bool) bs : (forall b, g' (f b) = g b) -> length (filter g' (map f bs)) = length (filter g bs).
  Proof. intro E. induction bs as [|b bs IH]; [reflexivity|]. cbn. rewrite E. destruct (g b); cbn; rewrite IH; reflexivity. Qed.

  Lemma needed_renamed : needed v' = needed v.
  Proof.
    destruct R as (L & T & I). unfold needed. rewrite L, T, brokers_renamed, map_length.
    assert (forall what : item -> Z -> bool, length (filter (fun b => what (items v' b) (at_moment v)) (map f (brokers_of (listed_queues v)))) =
      length (filter (fun b => what (items v b) (at_moment v)) (brokers_of (listed_queues v)))) as C
      by (intro what; apply count_renamed; intro b; rewrite (proj1 (I b)); reflexivity).
    rewrite !C. reflexivity.
  Qed.
  Lemma rank_renamed b : rank v' (f b) = rank v b.
  Proof. destruct R as (_ & T & I). unfold rank. rewrite needed_renamed, T, (proj1 (I b)), (proj2 (I b)). reflexivity. Qed.

  Definition renamed_entry (e : nat * queue) : nat * queue := (fst e, renamed_queue f (snd e)).
  Lemma scan_renamed p l : round_from p (numbered (map (renamed_queue f) l)) = map renamed_entry (round_from p (numbered l)).
  Proof.
    assert (forall l a, combine (seq a (length l)) (map (renamed_queue f) l) = map renamed_entry (combine (seq a (length l)) l)) as G.
    { clear. induction l as [|q t IH]; simpl; intro a; [reflexivity|]. rewrite IH. reflexivity. }
    unfold numbered. rewrite map_length, G. unfold round_from. rewrite map_app, skipn_map, firstn_map. reflexivity.
  Qed.
  Lemma best_renamed scan : best_of (fun b => has_refused (marks v' b)) (rank v') (map renamed_entry scan) =
    option_map renamed_entry (best_of (fun b => has_refused (marks v b)) (rank v) scan).
  Proof.
    unfold best_of. change None with (option_map renamed_entry None) at 1. generalize (@None (nat * queue)). induction scan as [|e scan IH]; [reflexivity|].
    intro x. cbn. rewrite <- IH. f_equal. unfold better_of. cbn. destruct R as (_ & _ & I). rewrite (proj2 (I _)).
    destruct (has_refused _); [reflexivity|]. destruct x as [y|]; [|reflexivity]. cbn. rewrite !rank_renamed. destruct (better _ _); reflexivity.
  Qed.

  Lemma select_renamed s : select_strict v' s = (option_map (renamed_queue f) (fst (select_strict v s)), snd (select_strict v s)).
  Proof.
    unfold select_strict, select_by. destruct R as (L & _ & _). rewrite L, scan_renamed, best_renamed.
    assert (size (map (renamed_queue f) (listed_queues v)) = size (listed_queues v)) as Sz by (unfold size; rewrite map_length; reflexivity).
    assert (start (map (renamed_queue f) (listed_queues v)) s = start (listed_queues v) s) as ->
      by (unfold start; rewrite Sz; destruct (listed_queues v); reflexivity).
    rewrite Sz. destruct (best_of _ _ _) as [[p q]|]; reflexivity.
  Qed.
End Names.

(* ---- Dates ---- *)

Section Dates.
  Variable k : Z.

  Definition moved (t t' : Z) : Prop := (t' = t + k /\ is_moment k t) \/ (t = never /\ t' = never).
  Definition same_later (it it' : item) : Prop :=
    moved (isolated_until it) (isolated_until it') /\ moved (blamed_at it) (blamed_at it') /\ moved (busy_at it) (busy_at it') /\
    reachable it' = reachable it /\ unanswered it' = unanswered it.

  Lemma observe_later l x : observe_strict l (later k x) =
    let o := observe_strict l x in {| seen_by := seen_by o; sent_at := sent_at o + k; seen_at := seen_at o + k; earns := earns o; reaches := reaches o;
      answered := answered o; busy := busy o; good := good o; no_answer := no_answer o |}.
  Proof.
    unfold observe_strict. assert (waited (later k x) = waited x) as -> by (unfold waited, later; cbn; f_equal; lia).
    cbn [later x_what x_source x_code x_sent x_seen x_cap]. destruct (x_what x), (x_code x =? 215); reflexivity.
  Qed.

  Lemma update_later it it' o : is_moment k (sent_at o) -> is_moment k (seen_at o) -> same_later it it' ->
    same_later (update_strict it o) (update_strict it' {| seen_by := seen_by o; sent_at := sent_at o + k; seen_at := seen_at o + k; earns := earns o;
      reaches := reaches o; answered := answered o; busy := busy o; good := good o; no_answer := no_answer o |}).
  Proof.
    intros S O (U & B & Bu & Re & Un).
    assert ((sent_at o + k <=? blamed_at it') = (sent_at o <=? blamed_at it)) as E
      by (unfold moved, is_moment, never in *; destruct (Z.leb_spec (sent_at o + k) (blamed_at it')), (Z.leb_spec (sent_at o) (blamed_at it)); auto; exfalso; lia).
    unfold update_strict. cbn [seen_by sent_at seen_at earns reaches answered busy good no_answer]. rewrite E, Re, Un.
    destruct (match reaches o with NoChange => true | _ => _ end); [unfold same_later; auto|].
    unfold same_later. cbn. unfold moved, is_moment, never in *.
    destruct (Z.ltb_spec 0 (earns o)), (good o), (busy o); repeat split; try lia.
  Qed.

  Lemma start_later l waits it it' t lim : is_moment k t -> 0 <= lim -> same_later it it' ->
    same_later (note_attempt l waits it t lim) (note_attempt l waits it' (t + k) lim).
  Proof.
    intros T S (U & B & Bu & Re & Un).
    assert ((isolated_until it' <=? t + k) = (isolated_until it <=? t)) as E
      by (unfold moved, is_moment, never in *; destruct (Z.leb_spec (isolated_until it') (t + k)), (Z.leb_spec (isolated_until it) t); auto; exfalso; lia).
    unfold note_attempt. rewrite E, Re. destruct (_ && (0 <? error l)) eqn:D; unfold same_later; auto.
    apply andb_true_iff in D. destruct D as [_ D]. apply Z.ltb_lt in D. cbn. repeat split; auto. left. unfold is_moment in *. lia.
  Qed.

  Lemma history_later l ds : Forall (has_moments k) ds ->
    same_later (item_after update_strict l ds) (item_after update_strict l (map (deed_later k) ds)).
  Proof.
    unfold item_after. induction ds as [|d ds IH] using rev_ind; intro M; [unfold same_later, moved; cbn; auto 10|].
    apply Forall_app in M. destruct M as [M X]. inversion X as [|? ? T _]; subst. rewrite map_app, !fold_left_app. cbn [map fold_left].
    destruct d as [x|waits t lim]; cbn [deed_later has_moments] in *; [|apply start_later; [apply T|apply T|exact (IH M)]]. destruct T as [S O].
    rewrite observe_later. apply update_later; [| |exact (IH M)]; unfold observe_strict; destruct (x_what x), (x_code x =? 215); assumption.
  Qed.
End Dates.

Theorem S11_holds : S11 select_strict update_strict.
Proof.
  split; [intros f v v' s F R; apply select_renamed; assumption|].
  intros l k seen v v' s (L & M & T & N & H).
  assert (forall b, same_later k (items v b) (items v' b)) as I by (intro b; destruct (H b) as (Ti & -> & ->); apply history_later; exact Ti).
  clear H. apply select_ext; [exact L|exact M|]. intro b.
  assert (forall b, health_of (items v' b) (at_moment v') = health_of (items v b) (at_moment v)) as He.
  { intro x. destruct (I x) as (U & _ & _ & R & _). unfold health_of. rewrite R, T. unfold moved, is_moment, never in *.
    destruct (Z.leb_spec (isolated_until (items v' x)) (at_moment v + k)), (Z.leb_spec (isolated_until (items v x)) (at_moment v)); auto; exfalso; lia. }
  assert (forall b, is_busy (items v' b) (at_moment v') = is_busy (items v b) (at_moment v)) as Bu.
  { intro x. destruct (I x) as (_ & _ & Bu & _ & _). unfold is_busy. rewrite T. unfold moved, is_moment, never, busy_lately in *.
    compare_numbers; auto; exfalso; lia. }
  assert (needed v' = needed v) as Ne.
  { unfold needed. rewrite L.
    assert (forall b, has_room (items v' b) (at_moment v') = has_room (items v b) (at_moment v)) as R by (intro x; unfold has_room; rewrite Bu, He; reflexivity).
    assert (forall b, strained (items v' b) (at_moment v') = strained (items v b) (at_moment v)) as S.
    { intro x. unfold strained. rewrite Bu. f_equal. destruct (I x) as (U & _). rewrite T. unfold moved, is_moment, never in *. compare_numbers; auto; exfalso; lia. }
    rewrite (filter_ext _ _ R), (filter_ext _ _ S). reflexivity. }
  unfold rank. rewrite M, He, Ne. reflexivity.
Qed.
