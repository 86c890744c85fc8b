(* What a choice means to the observer: the properties 1, 2, 3, 5, 6 and 9, and the part of 4 that
   is about the selection. *)
From Sidestep Require Import Basics Table Choices Items Logs Attempts.
Set Default Proof Using "All".

(* Why the send may revisit the broker b although the list has an untried one. *)
Definition is_good_choice m (reconnects : bool) b :=
  has_tried (the_send (ghost m)) b = true -> has_untried_broker m = true ->
  may_revisit m = true /\ has_open (the_send (ghost m)) || reconnects = true.

(* No queue has been passed over so often that the cursor cannot reach it in time. And a queue that
   has waited since the first attempt at another queue comes before that queue. *)
Definition is_due rotation (passed : reason -> Z -> Z) cursor :=
  let ahead := Spec.steps (queues rotation) (cursor mod queues rotation) in
  forall why q, 0 <= q < queues rotation ->
    passed why q + ahead q < queues rotation /\
    forall other, why = AsFastAfter other -> 0 <= other < queues rotation -> passed why q <> 0 ->
      ahead q < ahead other.

Record selection_properties m : Prop := {
  keeps_isolation : isolated_broker_is_never_chosen m = true;
  keeps_gaps : unhealthy_broker_is_avoided m = true;
  keeps_short_gap : failed_broker_is_skipped m = true;
  keeps_to_list : chosen_queue_exists m = true;
  keeps_single_share : no_double_share m = true;
  keeps_moving : chooses m = true -> has_untried_broker m = true -> moves_on m = true }.

Lemma without_choice m : chooses m = false -> selection_properties m.
Proof.
  intros None. split; unfold isolated_broker_is_never_chosen, unhealthy_broker_is_avoided,
    failed_broker_is_skipped,
    chosen_queue_exists, no_double_share; now rewrite None.
Qed.

(* The arguments of a selection agree with what the observer sees at the transition m. *)
Record sees {size m l table} : Prop := {
  sees_table : table_tracks size (tolerance m) table (ghost m);
  sees_attempts : attempts_track size (AttemptLog.attempts l) (the_send (ghost m));
  sees_rotation : is_rotation size (topic_list m) = true;
  sees_time : is_time (now m);
  sees_ends : is_counted (the_send (ghost m));
  sees_reconnects :
    AttemptLog.reconnects l = true -> needs_new_connection (log (the_send (ghost m))) = true;
  sees_isolated : forall b, isolated m b = Spec.isolated table (topic_list m) (now m) b }.
Arguments sees : clear implicits.

Section AtASelection.
Context {size : Z} {m : transition} {l : AttemptLog.t} {table : T.t}.
Hypothesis Sees : sees size m l table.
Notation s := (the_send (ghost m)).
Notation rotation := (topic_list m).
Notation Rotation := (is_rotation_ok _ _ (sees_rotation Sees)).
Notation known b := (brokers (ghost m) b).
Notation item b := (item_of table b).
Notation threshold := (Spec.threshold table rotation (now m)).
Notation is_isolated := (Spec.isolated table rotation (now m)).
Notation is_slot slot := (0 <= slot < slots rotation).

Lemma valid : can_select l table rotation (now m).
Proof.
  destruct Sees as [Table ?%attempts_size ? ? _ _ _].
  split; [lia|exact (table_is_in_range Table)|now rewrite (proj1 (table_totals Table))|assumption].
Qed.

Lemma same_tolerance : T.tolerance table = tolerance m /\ 1 <= tolerance m <= 1000000.
Proof. destruct (sees_table Sees). lia. Qed.

Lemma same_count : made l = count (log s).
Proof. apply (attempts_size (sees_attempts Sees)). Qed.

(* Adds how the item of broker b agrees with its ghost state. *)
Ltac know b :=
  pose proof (silence_range (item b) (now m)) as Silence;
  pose proof (same_silence (now m) (table_items (sees_table Sees) b)) as Silent;
  destruct (table_items (sees_table Sees) b)
    as (Range & (Tried & After & Asked & BusyAt & Errors) & Last & Both);
  pose proof (proj1 Range) as Costs.

(* ---- The threshold, as the observer sees it ---- *)

Lemma working_item b delay :
  working_delay m (known b) = Some delay ->
  F.last (item b) = R.stored /\ F.rejections (item b) = 0 /\
    Spec.expected_cost (item b) (now m) <= delay.
Proof.
  know b. unfold working_delay. rewrite Silent. destruct (last _); try discriminate.
  destruct (_ || _) eqn:Works in |- *; intros [= <-]. clear Both. red in Range.
  unfold Spec.expected_cost. cbn in Last, Works |- *. arithmetic.
Qed.

Lemma baseline_limits_threshold slot : let i := item (broker_in rotation slot) in
  is_slot slot -> Spec.failing i || (0 <? F.rejections i) = false ->
  threshold <= 2 * Spec.expected_cost i (now m) + tolerance m /\ threshold <> no_threshold.
Proof.
  cbv zeta. intros Below%(proj1 (threshold_is_lowest valid)) Baseline. pose proof same_tolerance.
  unfold Spec.threshold_from in Below. rewrite Baseline in Below.
  pose proof
    (expected_cost_range _ _ (now m)
      (proj1 (table_items (sees_table Sees) (broker_in rotation slot)))).
  lia.
Qed.

Lemma working_is_a_baseline slot delay :
  is_slot slot -> working_delay m (known (broker_in rotation slot)) = Some delay ->
  threshold <= 2 * delay + tolerance m /\ threshold <> no_threshold.
Proof. intros S ?%working_item. destruct (baseline_limits_threshold slot S); cbn; lia. Qed.

(* The observer's bound for about as fast lies between the tolerance and the threshold. *)
Lemma about_as_fast_is_below : 1 <= tolerance m /\ tolerance m <= about_as_fast m <= threshold.
Proof.
  pose (is_slower f slot := let i := item (broker_in rotation slot) in
                            F.last i = R.failed \/ f <= Spec.expected_cost i (now m)).
  assert (0 <= fastest m <= 1000000 /\ forall slot, is_slot slot -> is_slower (fastest m) slot)
    as [Fastest Lowest].
  { apply
      (loop_rule (fun n f => 0 <= f <= 1000000 /\ forall slot, 0 <= slot < n -> is_slower f slot));
      [apply Rotation|split; [lia|intros; lia]|].
    intros n f _ [F Lowest]. know (broker_in rotation n). unfold least_time. rewrite Silent.
    split; [lia|]. intros slot S. apply (expected_cost_range _ _ (now m)) in Range.
    destruct (Z.eq_dec slot n) as [->|]; [|specialize (Lowest slot ltac:(lia))];
      unfold is_slower in *; cbv zeta in *; [|clear - Lowest; lia].
    clear - Last Range Costs. unfold has_failed. destruct (last _); cbn in Last; lia. }
  pose proof same_tolerance. unfold about_as_fast.
  destruct (threshold_is_lowest valid) as (_ & [->|(slot & Slower%Lowest & ->)]); [lia|].
  unfold is_slower, Spec.threshold_from in *. cbn. arithmetic.
Qed.

(* ---- Who is isolated ---- *)

(* ST-10 in the observer's terms. *)
Lemma isolated_until_gap b : let d := Spec.duration (item b) threshold (now m) in
  is_isolated b = negb (has_gap m (known b) d (Z.quot d 1000)).
Proof.
  know b. destruct (table_totals (sees_table Sees)) as (_ & _ & Counted).
  unfold Spec.isolated, Spec.is_isolated, has_gap. rewrite Tried, After, Counted. clear. cbn. lia.
Qed.

Lemma shorter_gap b d time number :
  has_gap m b d (Z.quot d 1000) = true -> time <= d -> number <= Z.quot time 1000 ->
  has_gap m b time number = true.
Proof. pose proof (Z.quot_le_mono time d 1000). unfold has_gap. lia. Qed.

Lemma entitled_is_not_isolated why b : is_entitled m why (known b) = true -> is_isolated b = false.
Proof.
  pose proof about_as_fast_is_below as Below. know b.
  assert (Latest : forall bound, 0 <= bound <= threshold ->
            was_within m bound (known b) (last (known b)) = true -> is_isolated b = false).
  { intros bound Bound. unfold was_within. rewrite Silent. intros Within.
    apply (cheap_is_not_isolated valid). clear - Bound Within Last Costs.
    destruct (last _); cbn in *; lia. }
  pose proof (Latest (tolerance m) ltac:(lia)) as Prompt.
  specialize (Latest (about_as_fast m) ltac:(lia)).
  destruct why; cbn [is_entitled]; rewrite ?orb_true_iff, ?andb_true_iff;
    [intros [Gap|[]]|intros []|intros [[]|Before]|intros []]; auto; clear Latest Prompt.
  - destruct (duration_bounds (item b) threshold (now m)) as [? _]; [lia|].
    rewrite isolated_until_gap, (shorter_gap _ _ _ _ Gap); [reflexivity|lia..].
  - apply (cheap_is_not_isolated valid). unfold was_within in Before. rewrite Silent in Before.
    clear - Before Last Both Below.
    destruct (last _); try discriminate; destruct (before _); cbn in *; lia.
Qed.

(* A broker that is not isolated has had the gap that `unhealthy_broker_is_avoided` demands. *)
Lemma has_gaps b slot : is_slot slot -> is_isolated b = false ->
  if_working m (broker_in rotation slot) (fun delay => has_gap_against m delay (known b)) = true.
Proof.
  rewrite isolated_until_gap, negb_false_iff. intros S Gap. unfold if_working.
  destruct (working_delay _ _) as [delay|] eqn:Works; [|reflexivity].
  destruct (working_is_a_baseline slot delay S Works) as [Low Exists].
  destruct (duration_bounds (item b) threshold (now m)) as (_ & _ & Bounds);
    [pose proof about_as_fast_is_below; lia|].
  destruct (Bounds Exists) as (Failing & Slow & Slower). know b.
  assert (Late : lateness m (known b) <= Spec.current_cost (item b) (now m)).
  { unfold lateness, has_failed. rewrite Silent. clear - Last Both Costs.
    destruct (last _); try destruct (before _); cbn in *; lia. }
  unfold has_gap_against. rewrite !andb_true_iff.
  splits; apply implies_true; intros Case; apply (shorter_gap _ _ _ _ Gap);
    try (reflexivity || discriminate).
  - clear - Case Failing Last. unfold has_failed in Case. destruct (last _); try discriminate.
    cbn in *. lia.
  - clear - Case Slower Late Low. lia.
  - clear - Case Slow Late Low. lia.
Qed.

Lemma has_short_gap b slot : is_slot slot -> is_isolated b = false ->
  may_work (known (broker_in rotation slot)) = true -> stores_nothing (known b) = true ->
  has_gap m (known b) short_gap 0 = true.
Proof.
  rewrite isolated_until_gap, negb_false_iff. intros S Gap Works Nothing.
  destruct (baseline_limits_threshold slot S) as [_ Exists].
  { know (broker_in rotation slot). unfold may_work, has_stored, has_no_result in Works.
    clear - Works Last Errors. destruct (last _); cbn in *; lia. }
  destruct (duration_bounds (item b) threshold (now m)) as (_ & _ & Bounds);
    [pose proof about_as_fast_is_below; lia|].
  destruct (Bounds Exists) as [Failing _]. apply (shorter_gap _ _ _ _ Gap); [|discriminate]. know b.
  clear - Nothing Failing Last. unfold stores_nothing, has_failed in Nothing.
  destruct (last _); try discriminate; cbn in *; lia.
Qed.

Lemma fast_is_good b delay : working_delay m (known b) = Some delay -> delay <= about_as_fast m ->
  is_isolated b = false /\ Spec.is_prompt table rotation (now m) b = true.
Proof.
  intros ?%working_item ?. pose proof about_as_fast_is_below. know b.
  apply (expected_cost_range _ _ (now m)) in Range.
  split; [apply (cheap_is_not_isolated valid); cbn|unfold Spec.is_prompt]; lia.
Qed.

(* ---- The choice ---- *)

Lemma untried_iff b : has_tried s b = false <-> Spec.last_attempt l b = 0.
Proof. rewrite (same_tried l s (sees_attempts Sees)). lia. Qed.

(* A tried broker is excluded if and only if its last attempt is open. *)
Lemma tried_standing b : has_tried s b = true -> exists i, 0 <= i < count (log s) /\
  is_open (attempts s i) = (Spec.standing l table rotation (now m) b =? 3).
Proof.
  rewrite (same_tried l s (sees_attempts Sees)), negb_true_iff. intros Tried.
  destruct (rank_range valid b) as (_ & Range & _). rewrite same_count in Range.
  exists (Spec.last_attempt l b - 1). split; [lia|].
  destruct (each_attempt (sees_attempts Sees) (Spec.last_attempt l b - 1)) as (_ & _ & <- & _);
    [lia|].
  unfold Spec.standing. rewrite Tried. by_cases; reflexivity.
Qed.

(* The selection finds nothing only if each broker has an open attempt. *)
Lemma no_candidate : (forall q, ~ Spec.is_candidate l table rotation (now m) q) ->
  has_untried_broker m = false /\ (has_open s = false -> slots rotation = 0).
Proof.
  intros None. assert (All : forall slot, is_slot slot ->
    has_tried s (broker_in rotation slot) = true /\ has_open s = true).
  { intros slot (_ & q & Q & <-)%(queue_of_slot Rotation). specialize (None q).
    unfold Spec.is_candidate in None.
    destruct (has_tried _ _) eqn:Tried.
    - destruct (tried_standing _ Tried) as (i & ?). split; [reflexivity|]. apply any_true. exists i.
      lia.
    - apply untried_iff in Tried. unfold Spec.standing in None. rewrite Tried in None. cbn in None.
      arithmetic. }
  split; [apply any_false; intros slot [Tried _]%All; cbn; now rewrite Tried|].
  specialize (All 0). pose proof (sizes Rotation). lia.
Qed.

Context {cursor p : Z}.
Hypothesis Best : Spec.is_best l table rotation (now m) (cursor mod queues rotation) p.
Notation chosen := (broker_of rotation p).

(* `beats_untried` in the observer's terms. *)
Lemma beats slot :
  let b := broker_in rotation slot in
  is_slot slot -> has_tried s b = false ->
  (is_isolated b && (has_open s || AttemptLog.reconnects l) = false ->
      has_tried s chosen = false) /\
    (is_isolated b = false ->
      is_isolated chosen = false /\
        (count (log s) <> 0 -> Spec.is_prompt table rotation (now m) b = true ->
          Spec.is_prompt table rotation (now m) chosen = true)).
Proof.
  cbv zeta. intros (_ & q & Q & <-)%(queue_of_slot Rotation).
  rewrite !untried_iff, <- same_count, <- (same_open l s (sees_attempts Sees)).
  exact (beats_untried valid Best q Q).
Qed.

Lemma retry_prefers_stored : count (log s) <> 0 -> has_fast_untried_broker m = true ->
  has_stored_ok (known chosen) = true.
Proof.
  intros Retry (slot & S & [Untried%negb_true_iff Fast]%andb_prop)%any_true.
  destruct (working_delay _ _) as [delay|] eqn:Works; [apply Z.leb_le in Fast|discriminate].
  destruct (fast_is_good _ _ Works Fast) as [Free Prompt].
  pose proof (proj2 (proj2 (beats slot S Untried) Free) Retry Prompt) as Good.
  know (broker_of rotation p). clear - Good Last. unfold Spec.is_prompt in Good.
  unfold has_stored_ok. destruct (last _); cbn in Last; lia.
Qed.

Lemma choice_is_good : is_good_choice m (AttemptLog.reconnects l) chosen.
Proof.
  pose proof Best as [[P Candidate] _]. intros Tried.
  intros (slot & S & Untried%negb_true_iff)%any_true. destruct (beats slot S Untried) as [Hope _].
  split; [|lia]. unfold may_revisit. rewrite !andb_true_iff. cbn [send_at]. splits.
  - destruct (tried_standing _ Tried) as (i & I & ?).
    apply Z.ltb_lt, (counted_closed i (sees_ends Sees) I). lia.
  - pose proof (sees_reconnects Sees). lia.
  - apply all_true. intros other Other. rewrite (sees_isolated Sees).
    destruct (has_tried s (broker_in rotation other)) eqn:New; [reflexivity|].
    destruct (beats other Other New) as [? _]. lia.
Qed.

Hypothesis Uses : chooses m = true /\ queue m = queue_at rotation p /\ position m = p.

Lemma choice_moves_on : has_untried_broker m = true -> moves_on m = true.
Proof.
  destruct Uses as (_ & Queue & _). unfold moves_on. rewrite Queue. fold chosen. intros Untried.
  apply andb_true_intro. split; apply implies_true.
  - intros Tried. apply (choice_is_good Tried Untried).
  - intros [Retry%negb_true_iff%Z.eqb_neq Fast]%andb_prop. exact (retry_prefers_stored Retry Fast).
Qed.

Hypothesis Due : is_due rotation (passed_over m) cursor.
Notation ahead := (Spec.steps (queues rotation) (cursor mod queues rotation)).

(* A first attempt skips no queue that is entitled to its share. *)
Lemma entitled_comes_later why q : is_first m = true -> 0 <= q < queues rotation ->
  is_entitled m why (known (broker_of rotation q)) = true -> ahead p <= ahead q.
Proof.
  intros First%Z.eqb_eq Q Free%entitled_is_not_isolated.
  apply (first_is_nearest valid Best); [rewrite same_count|..]; assumption.
Qed.

Lemma choice_has_properties : selection_properties m.
Proof.
  pose proof Uses as (Chooses & Queue & Position). pose proof (proj1 (proj1 Best)) as P.
  assert (First : is_first m = true -> is_isolated chosen = false)
    by
      (intros ?%Z.eqb_eq; apply (first_is_not_isolated valid Best); rewrite same_count; assumption).
  split; [..|intros _; exact choice_moves_on]; apply implies_true.
  all: rewrite Chooses, ?Queue, ?Position; fold chosen; cbn [andb send_at].
  - rewrite (sees_isolated Sees). intros Bad. apply andb_true_intro.
    split; [clear - First Bad; lia|].
    apply every_broker_true. intros slot S. rewrite (sees_isolated Sees).
    destruct (has_tried _ _) eqn:Untried; [reflexivity|]. apply not_false_is_true.
    intros [? _]%(proj2 (beats slot S Untried)). congruence.
  - intros Free%First. apply every_broker_true. intros slot S. exact (has_gaps _ _ S Free).
  - intros Free%First. apply every_broker_true. intros slot S. apply implies_true.
    intros [Works Nothing]%andb_prop. exact (has_short_gap _ _ S Free Works Nothing).
  - destruct (slot_of_queue Rotation p P) as [? _]. lia.
  - intros IsFirst. apply all_true. intros q Q.
    pose proof (entitled_comes_later AsFast q IsFirst Q) as Later.
    pose proof (proj2 (Due (AsFastAfter p) q Q) p eq_refl P) as InOrder. clear - Later InOrder. lia.
Qed.

(* After the choice, each queue is still reached in time and in order. *)
Lemma choice_keeps_shares : is_due rotation (passed_over_now m)
  (if made l =? 0 then (p + 1) mod queues rotation else cursor mod queues rotation).
Proof.
  pose proof Uses as (Chooses & _ & Position). pose proof (proj1 (proj1 Best)) as P.
  rewrite same_count. change (count (log s) =? 0) with (is_first m). intros why q Q.
  destruct (Due why q Q) as [InTime InOrder]. pose proof (entitled_comes_later why q) as Later.
  unfold passed_over_now. rewrite Chooses, Position. cbn [negb]. clear - P Q InTime InOrder Later.
  assert (Bound : forall x, 0 <= x mod queues rotation < queues rotation)
    by (intros; apply Z.mod_pos_bound; lia).
  destruct (_ || _) eqn:Owes.
  { split; [|easy]. set (next := if is_first m then _ else _). specialize (Bound next).
    clear - Bound Q. unfold Spec.steps. arithmetic. }
  rewrite !orb_false_iff, negb_false_iff, Z.eqb_neq in Owes. destruct Owes as [[Other _] Entitled].
  destruct (is_first m); rewrite Zmod_mod.
  2: destruct why; cbn; rewrite ?Z.add_0_r; exact (conj InTime InOrder).
  specialize (Later eq_refl Q Entitled). specialize (Bound cursor).
  assert (Moves : forall x, 0 <= x < queues rotation ->
    0 <= ahead x < queues rotation /\ (ahead x = ahead p <-> x = p) /\
    Spec.steps (queues rotation) ((p + 1) mod queues rotation) x =
    ahead x - ahead p - 1 + if ahead p <? ahead x then 0 else queues rotation).
  { rewrite (mod_wraps (p + 1)) by lia. clear - Bound P. unfold Spec.steps. intros. arithmetic. }
  destruct (Moves p P) as [? _], (Moves q Q) as (? & ? & ->). split.
  - clear Entitled InOrder. destruct why; arithmetic.
  - intros other -> Range. specialize (InOrder other eq_refl Range).
    destruct (Moves other Range) as (? & ? & ->). clear Entitled. arithmetic.
Qed.
End AtASelection.
