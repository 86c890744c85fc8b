(* Names and dates do not matter: two runs go through the same statements, side by side. *)
From Sidestep Require Import Basics History Items Turns Attempts Histories.

(* If the first run is safe, the two values are related. *)
Definition both {A} (one other : checked A) (Q : A -> A -> Prop) := safe one -> Q (value one) (value other).

Section Rules.
Context {A : Type} (Q : A -> A -> Prop).
Lemma both_ret a a' : Q a a' -> both (ret a) (ret a') Q. Proof. now intros ? ?. Qed.
Lemma both_need (P P' : Prop) rest rest' : (P -> both rest rest' Q) -> both (need P rest) (need P' rest') Q. Proof. intros H [? ?].
now apply H. Qed.
Lemma both_let {B} (b b' : B) rest rest' : (forall x x', x = b -> x' = b' -> both (rest x) (rest' x') Q) ->
  both (bind (ret b) rest) (bind (ret b') rest') Q.
Proof. intros H [_ ?]. now apply H. Qed.
Lemma both_bind {B} (first first' : checked B) rest rest' : both first first' (fun b b' => both (rest b) (rest' b') Q) ->
  both (bind first rest) (bind first' rest') Q.
Proof. intros H [? ?]. now apply H. Qed.
Lemma both_if (c c' : bool) one one' other other' :
  c' = c -> (c = true -> both one one' Q) -> (c = false -> both other other' Q) ->
    both (if c then one else other) (if c' then one' else other') Q.
Proof. intros ->. destruct c; auto. Qed.
Lemma both_then one other (P : A -> A -> Prop) : both one other P -> (forall a a', P a a' -> Q a a') -> both one other Q. Proof.
unfold both. auto. Qed.
Lemma both_for n body body' s s' :
  0 <= n -> Q s s' -> (forall i s s', 0 <= i < n -> Q s s' -> both (body i s) (body' i s') Q) ->
    both (for_loop 0 n body s) (for_loop 0 n body' s') Q.
Proof.
  intros N First Next. apply (loop_rule (fun n code => both code (for_loop 0 n body' s') Q)); [lia|now intros ?|].
  intros i code I Before [Safe Safe']. unfold for_loop. rewrite loop_last by lia. now apply Next; [|apply Before|].
Qed.
End Rules.

Lemma for_value {A} n body body' (s : A) : (forall i s, value (body' i s) = value (body i s)) ->
  value (for_loop 0 n body' s) = value (for_loop 0 n body s).
Proof.
  intros Same. destruct (Z_lt_le_dec n 0); [destruct n; try lia; reflexivity|].
  apply (loop_rule (fun n code => value code = value (for_loop 0 n body s))); [lia|reflexivity|].
  intros i code I Before. unfold for_loop in *. rewrite loop_last by lia. cbn. now rewrite Same, Before.
Qed.

Lemma all_ext n test other : (forall i, other i = test i) -> all n other = all n test.
Proof. intros Same. apply eq_true_iff_eq. rewrite !all_true. now setoid_rewrite Same. Qed.

Lemma same_span a b later : a + later - (b + later) = a - b. Proof. lia. Qed.
#[local] Hint Rewrite same_span : values.

Section Moved.
Set Default Proof Using "All".
Variables (rename : Z -> Z) (later : Z).
Hypothesis Later : 0 <= later.
Hypothesis Distinct : forall a b, rename a = rename b -> a = b.

(* ---- Fault items ---- *)

Definition moved_time t := if t =? -1 then -1 else t + later.
Definition moved_item i :=
  FaultItem.set_busy_at (FaultItem.set_silent_since (FaultItem.set_attempted_at i (moved_time (FaultItem.attempted_at i)))
                                                    (moved_time (FaultItem.silent_since i))) (moved_time (FaultItem.busy_at i)).
Definition has_times i := -1 <= FaultItem.attempted_at i /\ -1 <= FaultItem.silent_since i /\ -1 <= FaultItem.busy_at i.
Definition items_alike i i' := i' = moved_item i /\ has_times i.

Lemma is_never t : -1 <= t -> (moved_time t =? -1) = (t =? -1). Proof. unfold moved_time. arithmetic. Qed.
Lemma same_silence t now : -1 <= t -> silent_for (moved_time t) (now + later) = silent_for t now.
Proof. unfold silent_for, moved_time. cbn. arithmetic. Qed.

Ltac same_conditions := simplify; cbn; rewrite ?same_silence, ?is_never by (cbn; lia).
Ltac both_items f := intros; match goal with Times : has_times ?i |- _ => destruct i; unfold has_times in Times; cbn in Times end;
  unfold f, items_alike, has_times, moved_item; same_conditions;
  repeat (match goal with |- context [value (if ?c then _ else _)] => destruct c eqn:?;
    try (exfalso; unfold moved_time in *; arithmetic) end; same_conditions);
  try reflexivity; try (split; [f_equal|]); unfold moved_time in *; arithmetic.

Lemma attempt_moves i time count : has_times i -> 0 <= time ->
  items_alike (value (record_attempt i (Now.make time count))) (value (record_attempt (moved_item i) (Now.make (time + later) count))).
Proof. both_items record_attempt. Qed.
Lemma result_moves i result wait now : has_times i -> 0 <= now ->
  items_alike (value (record_result i result wait now)) (value (record_result (moved_item i) result wait (now + later))).
Proof.
  intros Times Now. unfold record_result. rewrite !silence_value.
  cbn [moved_item FaultItem.set_busy_at FaultItem.set_silent_since FaultItem.silent_since]. rewrite same_silence by apply Times.
  assert (Moved : now + later = moved_time now) by (unfold moved_time; arithmetic). rewrite Moved. destruct i, Times as (? & ? & ?).
  repeat match goal with |- context [result =? ?k] => destruct (Z.eqb_spec result k) as [->|_] | |- context [?k =? result] =>
    destruct (Z.eqb_spec k result) as [<-|_] end.
  all: cbn; repeat (match goal with |- context [if ?c then _ else _] =>
         lazymatch c with context [if _ then _ else _] => fail | _ => destruct c end end; cbn).
  all: (split; [reflexivity|repeat split; cbn; try assumption; clear - Now; lia]).
Qed.
Lemma hand_over_moves i now : has_times i ->
  items_alike (value (record_hand_over i now)) (value (record_hand_over (moved_item i) (now + later))).
Proof. both_items record_hand_over. Qed.
Lemma same_beside i now tolerance : has_times i ->
  value (threshold_beside (moved_item i) (now + later) tolerance) = value (threshold_beside i now tolerance).
Proof. both_items threshold_beside. Qed.
Lemma same_steady i now tolerance : has_times i ->
  value (is_steady (moved_item i) (now + later) tolerance) = value (is_steady i now tolerance).
Proof. both_items is_steady. Qed.
Lemma same_busy i now : has_times i -> value (was_busy (moved_item i) (now + later)) = value (was_busy i now).
Proof. both_items was_busy. Qed.
Lemma same_isolation i t now : has_times i -> value (isolation (moved_item i) t (now + later)) = value (isolation i t now).
Proof. both_items isolation. Qed.
Lemma same_isolated i t now count : has_times i ->
  value (is_isolated (moved_item i) t (Now.make (now + later) count)) = value (is_isolated i t (Now.make now count)).
Proof. intros Times. unfold is_isolated. cbn [value need bind ret Now.time]. rewrite (same_isolation _ _ _ Times). destruct Times. simplify.
unfold moved_time. arithmetic. Qed.
Lemma same_hanging i patience now : has_times i ->
  value (seems_to_hang (moved_item i) patience (now + later)) = value (seems_to_hang i patience now).
Proof. both_items seems_to_hang. Qed.
Lemma same_faster i hangs wait patience now tolerance : has_times i ->
  value (is_much_faster (moved_item i) hangs wait patience (now + later) tolerance) = value (is_much_faster i hangs wait patience now tolerance).
Proof. both_items is_much_faster. Qed.
Arguments moved_item : simpl never. Arguments is_much_faster : simpl never. Arguments seems_to_hang : simpl never.

Definition tables_alike (items items' : Z -> FaultItem.t) := forall b, items_alike (items b) (items' (rename b)).
Lemma update_renamed {A} (f : Z -> A) key a b : update f (rename key) a (rename b) = if b =? key then a else f (rename b).
Proof. unfold update. destruct (Z.eqb_spec b key), (Z.eqb_spec (rename b) (rename key)) as [?%Distinct|]; congruence. Qed.
Lemma tables_change items items' b i i' : tables_alike items items' -> items_alike i i' ->
  tables_alike (update items b i) (update items' (rename b) i').
Proof. intros Tables Items other. rewrite update_renamed. unfold update. now destruct (other =? b). Qed.

(* ---- The selection ---- *)

Lemma same_choice turn items items' marks marks' retry now count tolerance cursor :
  tables_alike (get items) (get items') -> (forall b, get marks' (rename b) = get marks b) ->
  value (select_strict (SelectionView.make (moved_turn rename turn) items' marks' retry (Now.make (now + later) count) tolerance) cursor) =
  value (select_strict (SelectionView.make turn items marks retry (Now.make now count) tolerance) cursor).
Proof.
  intros Tables Marks. assert (Items := fun b => proj1 (Tables b)). assert (Times := fun b => proj2 (Tables b)).
  assert (Silence : forall b, silence_in (moved_item (get items b)) (now + later) = silence_in (get items b) now)
    by (intros; apply same_silence, Times).
  set (view' := SelectionView.make _ items' _ _ _ _). set (view := SelectionView.make _ items _ _ _ _).
  assert (Threshold : value (threshold_of view') = value (threshold_of view)).
  { assert (Steady : value (has_steady_broker view') = value (has_steady_broker view)).
    { unfold has_steady_broker. cbn. apply for_value. intros. cbn. now rewrite Items, same_steady. }
    unfold threshold_of. cbn -[was_busy]. apply for_value. intros. cbn -[was_busy].
    rewrite Steady, Items, same_busy by auto. by_cases; [reflexivity|]. cbn. now rewrite same_beside. }
  assert (Rank : forall t seat, value (rank_of view' cursor t (get (Turn.brokers (moved_turn rename turn)) seat)) =
    value (rank_of view cursor t (get (Turn.brokers turn) seat))).
  { intros. unfold rank_of. simplify. rewrite Items, Marks, same_isolated by auto.
    by_cases; simplify; rewrite ?Silence; try reflexivity; unfold moved_item; cbn; now by_cases. }
  Arguments threshold_of : simpl never. Arguments rank_of : simpl never.
  unfold select_strict. cbn in Rank. simplify. rewrite Items, Marks, Silence. unfold moved_item. cbn. by_cases; [reflexivity|]. cbn.
  rewrite Threshold.
  lazymatch goal with |- value (let (_, _) := value ?one in _) = value (let (_, _) := value ?other in _) =>
    replace (value one) with (value other) end.
  - destruct (value (for_loop _ _ _ _)) as [[[] ?] ?]; [|reflexivity]. cbn. now rewrite Items.
  - apply for_value. intros seat [[? ?] ?]. cbn. rewrite Marks. by_cases; [reflexivity|]. cbn. rewrite Rank. now repeat (by_cases; cbn).
Qed.
Arguments select_strict : simpl never.

(* ---- The send ---- *)

Definition moved_attempt x := A.set_since (A.set_queue x (moved_queue rename (A.queue x))) (A.since x + later).
Definition attempts_alike n (made made' : Z -> A.t) := forall i, 0 <= i < n -> made' i = moved_attempt (made i) /\ 0 <= A.since (made i).
Lemma attempts_change n n' made made' i x x' :
  attempts_alike n made made' -> n' = n \/ n' = n + 1 /\ i = n -> x' = moved_attempt x -> 0 <= A.since x ->
    attempts_alike n' (update made i x) (update made' i x').
Proof. intros Alike N -> ? j J. unfold update. by_cases; [auto|apply Alike; lia]. Qed.

(* A new state has the time 0 in three members. They are set before they matter. *)
Definition sends_alike (begun : bool) st made st' made' := exists request started timer resume,
  st' = S.set_resume_at (S.set_timer_at (S.set_started (S.set_request st request) started) timer) resume /\
  (if begun then request = moved_request rename (S.request st) /\ started = S.started st + later else True) /\
    attempts_alike (S.attempts st) made made' /\
  0 <= S.attempts st /\ (timer = S.timer_at st + later \/ S.attempts st = 0) /\
    (resume = S.resume_at st + later \/ resume = 0 /\ S.resume_at st = 0).

Definition alike begun (this this' : StrictSend.t) :=
  sends_alike begun (StrictSend.state this) (get (StrictSend.attempts this)) (StrictSend.state this') (get (StrictSend.attempts this')) /\
  tables_alike (get (FaultTable.items (StrictSend.table this))) (get (FaultTable.items (StrictSend.table this'))) /\
  FaultTable.selections (StrictSend.table this') = FaultTable.selections (StrictSend.table this) /\
  (FaultTable.tolerance (StrictSend.table this') = FaultTable.tolerance (StrictSend.table this) /\
   FaultTable.usual_wait (StrictSend.table this') = FaultTable.usual_wait (StrictSend.table this)) /\
  StrictSend.now this' = StrictSend.now this + later /\ 0 <= StrictSend.now this.

Definition same_result (r r' : SendAction.t * StrictSend.t) :=
  fst r' = fst r /\ alike true (snd r) (snd r') /\ (SendAction.kind (fst r) = SendActionKind.attempt -> 0 < attempts_made (snd r)).

Ltac open_both Alike :=
  lazymatch type of Alike with alike _ ?this ?this' =>
    destruct this as [[] [? made] [[? items] ? ? ?] now], this' as [? [? made'] [[? items'] ? ? ?] ?];
    let State := fresh in let Begun := fresh in let Counted := fresh in let Tolerance := fresh in let Clock := fresh in
    pose proof Alike as ((? & ? & ? & ? & State & Begun & Attempts & Numbers) & Tables & Counted & Tolerance & Clock & Time);
    cbn in State, Begun, Attempts, Numbers, Tables, Counted, Tolerance, Clock, Time; destruct Tolerance;
      try (lazymatch type of Begun with _ /\ _ => destruct Begun end); subst
  end.

(* Writes what the second run reads in terms of the first. *)
Ltac translate := simplify; repeat match goal with
  | Attempts : attempts_alike _ _ ?made' |- context [?made' ?i] => rewrite (proj1 (Attempts i ltac:(lia))); simplify
  | Tables : tables_alike _ ?items' |- context [?items' (rename ?b)] => rewrite (proj1 (Tables b))
  end.
Ltac side_by_side := repeat lazymatch goal with
  | |- both (need _ _) _ _ => simple apply both_need; intros _
  | |- both (bind (ret _) _) _ _ =>
    simple apply both_let; let x := fresh in let x' := fresh in let E := fresh in let E' := fresh in intros x x' E E'; simplify_in E;
      simplify_in E'; subst x x'
  | |- both (bind _ _) _ _ => simple apply both_bind
  | |- both (if _ then _ else _) _ _ => simple apply both_if; [translate; try reflexivity; try arithmetic|branch|branch]
  | |- both (ret _) _ _ => simple apply both_ret; cbv beta iota
  | |- both (let _ := _ in _) _ _ => cbv zeta
  end.
Ltac enter_both := lazymatch goal with |- both ?one ?other ?Q =>
  let f := head_of one in let one := eval unfold f in one in let other := eval unfold f in other in change (both one other Q) end.

Ltac same_attempts := first [eassumption | eapply attempts_change; [same_attempts|lia|translate; unfold moved_attempt; cbn; try reflexivity;
  f_equal; arithmetic|
  simplify; first [lia | match goal with Attempts : attempts_alike _ _ _ |- _ => apply Attempts; lia end]]].
Ltac still_alike :=
  unfold alike, sends_alike; cbn; split;
    [do 4 eexists; split; [reflexivity|]; split; [try (split; [reflexivity|lia]); constructor|split; [same_attempts|simplify; lia]]|];
  split; [try assumption|splits; try reflexivity; translate; arithmetic].

Lemma open_attempt_alike begun this this' number : alike begun this this' ->
  value (StrictSend_open_attempt this' number) = value (StrictSend_open_attempt this number) /\
    value (StrictSend_open_attempt this number) <= attempts_made this.
Proof.
  intros Alike. open_both Alike. unfold StrictSend_open_attempt. cbn.
  lazymatch goal with |- value (for_loop 0 _ ?body' _) = value (for_loop 0 _ ?body _) /\ _ =>
    apply (loop_rule (fun n code => value (for_loop 0 n body' 0) = value code /\ value code <= n)); [lia|now split|] end.
  intros i code I [Same Below]. unfold for_loop in *. rewrite loop_last by lia. cbn. rewrite Same. translate. by_cases; cbn; lia.
Qed.

Lemma newest_alike this this' : alike true this this' ->
  both (StrictSend_newest_open this) (StrictSend_newest_open this') (fun x x' => A.since x' = A.since x + later /\ A.limit x' = A.limit x /\
    0 <= A.since x /\ A.queue x' = moved_queue rename (A.queue x)).
Proof.
  intros Alike. destruct (open_attempt_alike _ _ _ 0 Alike) as [Same Below]. enter_both. rewrite Same. clear Same. open_both Alike.
  cbn in Below. side_by_side.
  eapply both_then; [apply both_for with (Q := fun i i' => i' = i /\ i < attempts); cbn; [lia..|]|].
  - intros i newest ? I [-> ?]. apply both_need. intros Reads. cbn in Reads. unpack.
    assert (A.open (made i) = true -> 0 <= newest) by (intros Opened; repeat match goal with H : _ = true ->
      _ |- _ => specialize (H Opened) end; lia).
    apply both_bind, both_if; [translate; destruct (A.open (made i)); [translate|]|intros _; side_by_side..]; lia.
  - intros i ? [-> ?]. apply both_need. intros Reads. cbn in Reads. side_by_side. translate. splits; auto. apply Attempts. lia.
Qed.

Definition goes_on_alike this next next' := alike true next next' /\ attempts_made next = attempts_made this.

Lemma close_alike this this' i result : alike true this this' -> 0 <= i < attempts_made this ->
  both (StrictSend_close this i result) (StrictSend_close this' i result) (goes_on_alike this).
Proof.
  intros Alike I. open_both Alike. cbn in I. clear Alike. destruct (Attempts i I) as [Moved Since].
  enter_both. side_by_side; try (enter_both; side_by_side); (split; [|reflexivity]); still_alike.
  all: rewrite Moved; simplify; repeat apply tables_change; try assumption; translate.
  all: try rewrite (proj1 (attempt_moves _ _ _ (proj2 (Tables _)) Since)); try apply result_moves; try apply attempt_moves;
    try apply Tables; try assumption.
  all: split; [reflexivity|apply attempt_moves; [apply Tables|assumption]].
Qed.

Lemma finish_alike this this' ending code : alike true this this' ->
  both (StrictSend_finish this ending code) (StrictSend_finish this' ending code) same_result.
Proof.
  intros Alike. assert (attempts_made this' = attempts_made this /\ 0 <= attempts_made this) as [Made ?] by (open_both Alike; cbn; lia).
  assert (Open : S.open (StrictSend.state this') = S.open (StrictSend.state this)) by now open_both Alike.
  unfold attempts_made in Made.
  enter_both. side_by_side. rewrite Made, Open. clear Open. eapply both_then; [apply both_for with (Q := goes_on_alike this); [assumption|now split|]|].
  - intros i one other I [Next Count]. fold (attempts_made this) in I. rewrite <- Count in I.
    pose proof (close_alike _ _ i R.unanswered Next I) as Close.
    unfold goes_on_alike. rewrite <- Count. clear Alike Made Count H. open_both Next. cbn in I. side_by_side; [|now split].
    eapply both_then; [exact Close|]. intros. now side_by_side.
  - clear Alike Made H. intros one other [Next _]. open_both Next.
    side_by_side; (split; [reflexivity|split; [still_alike|discriminate]]).
Qed.

(* Runs to the end, into each function that has no lemma. `call` knows the lemmas. *)
Ltac follow call := repeat (side_by_side; lazymatch goal with
  | |- both (StrictSend_finish _ _ _) _ ?Q => eapply both_then; [apply finish_alike; still_alike|try exact (fun _ _ H => H)]
  | |- both _ _ _ => first [call | enter_both]
  | |- same_result _ _ => split; [simplify; try reflexivity; f_equal; lia|split; [still_alike|cbn; lia]]
  | _ => idtac
  end).
Ltac no_lemma := idtac; fail.
Ltac record_start := apply tables_change;
  [assumption|translate; apply attempt_moves; [match goal with Tables : tables_alike _ _ |- _ => apply Tables end|assumption]].

(* Goes past the first conditions of safety that mention newest_open(), and learns from them that an attempt is open. *)
Ltac learn_newest Newest :=
  simple apply both_need; let Safe := fresh in intros Safe; cbn in Safe; unpack;
  lazymatch goal with Guard : ?test = true -> safe (StrictSend_newest_open _) |- _ =>
    let Known := fresh "Known" in pose proof (fun H => Newest (Guard H)) as Known; cbv beta in Known end;
  repeat match goal with H : context [safe _] |- _ => clear H | H : _ = true -> _ <= _ < _ |- _ => clear H end.

(* Both runs find the same copies worth making. *)
Lemma worth_a_copy_alike this this' broker : alike true this this' ->
  both (StrictSend_is_worth_a_copy this broker) (StrictSend_is_worth_a_copy this' (rename broker))
       (fun is_worth is_worth' => is_worth' = is_worth).
Proof.
  intros Alike [Safe _]. destruct (newest_alike _ _ Alike Safe) as (Since & _ & _ & Queue). clear Safe.
  unfold StrictSend_is_worth_a_copy. revert Since Queue.
  generalize (value (StrictSend_newest_open this)), (value (StrictSend_newest_open this')). intros x x' Since Queue.
  open_both Alike. simplify. rewrite Queue. translate.
  rewrite Since, !same_span, same_hanging, same_faster; [reflexivity|apply Tables..].
Qed.

Lemma selected_alike this this' queue tried : alike true this this' ->
  both (StrictSend_selected this queue tried) (StrictSend_selected this' (moved_queue rename queue) tried) same_result.
Proof.
  intros Alike. pose proof (worth_a_copy_alike _ _ (Queue.broker queue) Alike) as Worth. open_both Alike. clear Alike.
  enter_both. apply both_need. intros Safe.
  apply both_if; [|intros _; clear Worth Safe; follow no_lemma; record_start..].
  cbn in Safe |- *. destruct (open >? 0); [|reflexivity]. cbn. f_equal. exact (Worth (Safe eq_refl)).
Qed.

Lemma next_alike this this' : alike true this this' -> both (StrictSend_next this) (StrictSend_next this') same_result.
Proof.
  intros Alike. pose proof (newest_alike _ _ Alike) as Newest. open_both Alike. clear Alike. unfold both in Newest. enter_both.
  apply both_need; intros _. apply both_if; [reflexivity|intros _; clear Newest; follow no_lemma|intros _]. learn_newest Newest.
  apply both_let. intros rest rest' -> E. simplify_in E.
  lazymatch goal with |- context [if ?c then ?a - ?b else 0] => replace rest' with (if c then a - b else 0)
    by (subst; simplify; cbn in Known; arithmetic); generalize (if c then a - b else 0) end.
  clear E Known. intros rest.
  follow ltac:(idtac; lazymatch goal with |- both (StrictSend_selected _ _ _) _ _ => apply selected_alike; still_alike end).
Qed.

Ltac next := idtac; lazymatch goal with |- both (StrictSend_next _) _ _ => apply next_alike; still_alike end.

Lemma begin_alike this this' r : alike false this this' ->
  both (StrictSend_begin this r) (StrictSend_begin this' (moved_request rename r)) same_result.
Proof. intros Alike. open_both Alike. clear Alike. follow next. intros [? ?] [? ?] (Same & ? & ?). cbn in Same. subst. side_by_side.
now split. Qed.

Definition with_names e r q := SendEvent.set_queue (SendEvent.set_request e r) q.

Lemma looked_up_alike this this' e r q : alike true this this' ->
  both (StrictSend_looked_up this e) (StrictSend_looked_up this' (with_names e r q)) same_result.
Proof.
  intros Alike. open_both Alike. enter_both. side_by_side.
  - clear Alike. follow no_lemma. intros [? ?] [? ?] (Same & ? & ?). cbn in Same. subst. side_by_side. now split.
  - eapply both_then; [apply both_for with (Q := fun one other => alike true one other /\ attempts_made one = attempts);
      [cbn; lia|now split|]|].
    + cbn [StrictSend.state S.attempts]. clear - Later Distinct. intros i one other I [Alike <-]. open_both Alike. cbn in I. side_by_side.
      split; [still_alike|reflexivity].
    + clear - Later Distinct. intros one other [Alike _]. open_both Alike. follow next.
  - follow next.
Qed.

Lemma note_failure_alike this this' i what code : alike true this this' -> 0 <= i < attempts_made this ->
  both (StrictSend_note_failure this i what code) (StrictSend_note_failure this' i what code) (alike true).
Proof. intros Alike I. open_both Alike. clear Alike. cbn in I. follow no_lemma; still_alike. Qed.

Lemma observed_alike this this' e r q : alike true this this' ->
  both (StrictSend_observed this e) (StrictSend_observed this' (with_names e r q)) same_result.
Proof.
  intros Alike Safe. destruct (open_attempt_alike _ _ _ (SendEvent.attempt e) Alike) as [Same Below]. revert Safe.
  change (both (StrictSend_observed this e) (StrictSend_observed this' (with_names e r q)) same_result).
  enter_both. change (SendEvent.attempt (with_names e r q)) with (SendEvent.attempt e). rewrite Same. clear Same. revert Below.
  generalize (value (StrictSend_open_attempt this (SendEvent.attempt e))). intros number Below.
  apply both_need; intros _. apply both_if; [reflexivity|intros _; open_both Alike; follow no_lemma|intros _].
  apply both_need; intros _. apply both_let. intros ? ? -> ->. apply both_if; [reflexivity|intros _..]; apply both_need; intros Reads.
  - enter_both. apply both_need. intros Index. assert (I : 0 <= number - 1 < attempts_made this) by (cbn in Index; lia).
    clear Reads Index Below. open_both Alike. clear Alike. cbn in I.
    side_by_side; [next|]. eapply both_then; [apply close_alike; [still_alike|exact I]|]. intros one other [Alike Made]. cbn in Made.
    rewrite <- Made in I. clear - Later Distinct Alike I.
    open_both Alike. cbn in I. follow no_lemma. translate. apply tables_change; [assumption|apply hand_over_moves, Tables].
  - assert (I : 0 <= number - 1 < attempts_made this) by (cbn in Reads; lia). clear Reads Below.
    pose proof (close_alike _ _ _ (value (result_of (SendEvent.what e) (SendEvent.code e))) Alike I) as Close.
    open_both Alike. cbn in I. apply both_let. intros x ? X ->. cbn [StrictSend.attempts get] in *. rewrite (proj1 (Attempts _ I)), <- X.
    side_by_side. eapply both_then; [exact Close|].
    intros one other [Next Made]. cbn in Made. rewrite <- Made in I. clear - Later Distinct Next I. open_both Next. clear Next. cbn in I.
    follow ltac:(idtac; lazymatch goal with |- both (StrictSend_note_failure _ _ _ _) _ _ => eapply both_then;
      [apply note_failure_alike; [still_alike|exact I]|intros; now apply next_alike] end).
    record_start.
Qed.

Definition has_begun st := negb (S.phase st =? SendPhase.idle).
Lemma alike_less begun this this' : alike true this this' -> alike begun this this'.
Proof. intros [(? & ? & ? & ? & ? & ? & ?) ?]. split; [do 4 eexists; destruct begun; eauto|assumption]. Qed.
Definition same_step (r r' : SendAction.t * StrictSend.t) :=
  fst r' = fst r /\ alike (has_begun (StrictSend.state (snd r))) (snd r) (snd r') /\ (SendAction.kind (fst r) = SendActionKind.attempt ->
    0 < attempts_made (snd r)).

Lemma held_up_alike begun this this' : alike begun this this' ->
  both (StrictSend_mark_held_up this) (StrictSend_mark_held_up this') (alike begun).
Proof.
  intros Alike. assert (attempts_made this' = attempts_made this /\ 0 <= attempts_made this) as [Made ?] by (open_both Alike; cbn; lia).
  unfold attempts_made in Made.
  enter_both. side_by_side. rewrite Made. eapply both_then; [apply both_for with (Q :=
    fun one other => alike begun one other /\ attempts_made one = attempts_made this); [assumption|now split|]|].
  - fold (attempts_made this). clear Alike Made H. intros i one other I [Alike Made]. rewrite <- Made in *. clear Made.
    destruct begun; open_both Alike; cbn in I; side_by_side; (split; [still_alike|reflexivity]).
  - intros ? ? []. now side_by_side.
Qed.

Lemma step_alike this this' e r q :
  (SendEvent.kind e = SendEventKind.begin -> r = moved_request rename (SendEvent.request e)) ->
  (SendEvent.kind e = SendEventKind.selected -> SendEvent.selection e = SelectResult.queue -> q = moved_queue rename (SendEvent.queue e)) ->
  alike (has_begun (StrictSend.state this)) this this' ->
    both (StrictSend_step this e) (StrictSend_step this' (with_names e r q)) same_step.
Proof.
  intros Request Queue Alike. assert (Fits : value (StrictSend_fits this' (with_names e r q)) = value (StrictSend_fits this e) /\
                               (value (StrictSend_fits this e) = true -> SendEvent.kind e = SendEventKind.begin \/
                                 has_begun (StrictSend.state this) = true)).
  { destruct (open_attempt_alike _ _ _ (SendEvent.attempt e) Alike) as [Same _]. unfold StrictSend_fits, has_begun. revert Same.
    open_both Alike. cbn. intros ->. by_cases; cbn; lia. }
  destruct Fits as [Same Begun]. enter_both. rewrite Same. clear Same. apply both_need; intros _.
  destruct (value (StrictSend_fits this e)); cbn [negb]; [|now side_by_side].
  specialize (Begun eq_refl). revert Alike Begun. generalize (has_begun (StrictSend.state this)). intros begun Alike Begun.
  apply both_need; intros _. apply both_bind, both_then with (P := alike begun).
  - pose proof (held_up_alike _ _ _ Alike) as Held. open_both Alike. destruct (Z.eq_dec attempts 0) as [->|].
    + by_cases; intros _; exact Alike.
    + side_by_side; [|exact Alike]. eapply both_then; [exact Held|]. intros. now side_by_side.
  - clear Alike. intros one other Alike.
    apply both_then with (P := same_result); [|intros ? ? (? & ? & ?); split; [|split; [apply alike_less|]]; assumption].
    side_by_side; [rewrite Request by lia; apply begin_alike; destruct begun; [apply alike_less|]; exact Alike|destruct Begun as [?| ->];
      [lia|]..].
    all: try first [now apply looked_up_alike|rewrite Queue by lia; now apply selected_alike|now apply observed_alike|now apply next_alike].
    open_both Alike. follow no_lemma.
Qed.
Opaque StrictSend_step select_strict.

(* ---- The caller, and histories ---- *)

Definition turns_alike turn turn' := turn' = moved_turn rename turn \/ turn = no_queues /\ turn' = no_queues.
Definition same_reply r r' := same_step (next_action r, stepped r) (next_action r', stepped r') /\ next_cursor r' = next_cursor r.

Lemma marks_alike begun this this' : alike begun this this' ->
  both (marks_of this) (marks_of this') (fun marks marks' => forall b, marks' (rename b) = marks b).
Proof.
  intros Alike. open_both Alike. apply both_for; [apply Numbers|reflexivity|]. intros i marks marks' I Marks _ b. cbn in I. translate.
  rewrite update_renamed. unfold update. now by_cases.
Qed.

Lemma select_and_step_alike this this' turn turn' cursor : alike (has_begun (StrictSend.state this)) this this' -> turns_alike turn turn' ->
  both (select_and_step this turn cursor) (select_and_step this' turn' cursor) same_reply.
Proof.
  intros Alike Turns. unfold select_and_step. apply both_bind. eapply both_then; [exact (marks_alike _ _ _ Alike)|].
  intros marks marks' Marks. cbv beta zeta.
  assert (Step : forall e q choice isolated isolated', SendEvent.kind e = SendEventKind.selected ->
    (SendEvent.selection e = SelectResult.queue -> q = moved_queue rename (SendEvent.queue e)) ->
    let finish isolated := fun '(action, next) =>
      ret (Build_reply action next (if SendAction.kind action =? SendActionKind.attempt then choice else cursor) isolated) in
    both (bind (StrictSend_step this e) (finish isolated))
      (bind (StrictSend_step this' (with_names e (SendEvent.request e) q)) (finish isolated')) same_reply).
  { intros e q ? ? ? Kind Queue finish. apply both_bind. eapply both_then; [apply step_alike; auto; lia|]. intros [? ?] [? ?] Same _.
    split; [exact Same|]. destruct Same as [Same _]. cbn in *. now rewrite Same. }
  destruct Turns as [->|[-> ->]];
    [|intros (_ & _ & Safe); exact (Step (value send_none_selected) Queue.default _ _ _ eq_refl ltac:(easy) Safe)].
  apply both_bind, both_then with (P := fun choice choice' => choice' = choice).
  - intros _. change (Turn.size (moved_turn rename turn)) with (Turn.size turn). by_cases; [reflexivity|]. clear Step. open_both Alike.
    cbn [value bind need]. apply same_choice; assumption.
  - intros choice ? ->. destruct (Choice.place choice =? _); intros [_ Safe];
      [exact (Step (value send_none_selected) Queue.default _ _ _ eq_refl ltac:(easy) Safe)|].
    cbn [moved_turn Turn.set_brokers Turn.brokers Turn.entries get TurnBroker.set_id TurnBroker.id]. rewrite Marks.
    exact (Step (value (send_selected _ _)) _ _ _ _ eq_refl (fun _ => eq_refl) Safe).
Qed.

Lemma drive_alike this this' turn turn' cursor e :
  alike (has_begun (StrictSend.state this)) this this' -> turns_alike turn turn' ->
    both (drive this turn cursor e) (drive this' turn' cursor (moved_event rename e)) same_reply.
Proof.
  intros Alike Turns. assert (S.phase (StrictSend.state this') = S.phase (StrictSend.state this)) as Phase by now open_both Alike.
  unfold drive. cbv zeta. apply both_bind. intros _. apply both_bind, both_then with (P := same_step).
  - apply both_if; [cbn; now rewrite Phase|intros _ _; now split|intros _; now apply step_alike].
  - intros [action next] [? next'] Same. pose proof Same as (Action & Next & _). cbn in Action. subst.
    side_by_side; [now apply select_and_step_alike|now split].
Qed.

Definition worlds_alike w w' :=
  tables_alike (get (FaultTable.items (table_of w))) (get (FaultTable.items (table_of w'))) /\
  (FaultTable.selections (table_of w') = FaultTable.selections (table_of w) /\
   FaultTable.usual_wait (table_of w') = FaultTable.usual_wait (table_of w)) /\
  (forall name, turns_alike (turn_of (topics w name)) (turn_of (topics w' name)) /\
    cursor_of (topics w' name) = cursor_of (topics w name)) /\
  forall id, let c := callers w id in let c' := callers w' id in
    sends_alike (has_begun (state_of c)) (state_of c) (made c) (state_of c') (made c').

Variables (brokers_ tolerance_ : Z).
Hypothesis Tolerance : 1 <= tolerance_ <= 1000000.
Hypothesis Brokers : forall b, within 0 (rename b) brokers_ = within 0 b brokers_.

Lemma formed_alike w w' x : world_ok brokers_ tolerance_ w -> world_ok brokers_ tolerance_ w' -> worlds_alike w w' ->
  can_be_moved later x ->
  is_well_formed w' (moved rename later x) = is_well_formed w x.
Proof.
  intros ((Size & _ & Counted & _) & _) ((Size' & _ & Counted' & _) & _) (_ & [Selections _] & _ & Callers) Can. unfold is_well_formed.
  rewrite Size, Size', <- Counted, <- Counted', Selections.
  destruct x as [name turn cursor|b|id name time e]; cbn -[within]; [|reflexivity|].
  - unfold is_turn. cbn -[within]. do 3 f_equal. apply all_ext. intros seat. now rewrite Brokers.
  - destruct (Callers id) as (? & ? & ? & ? & -> & _). rewrite Brokers. cbn -[within].
    replace (within 0 (time + later) _) with (within 0 time (2 ^ 61)) by (cbn in *; lia). reflexivity.
Qed.

Lemma happen_alike w w' x : world_ok brokers_ tolerance_ w -> world_ok brokers_ tolerance_ w' -> worlds_alike w w' ->
  can_be_moved later x ->
  both (happen w x) (happen w' (moved rename later x)) (fun r r' => worlds_alike (fst r) (fst r') /\
    Forall2 (acts_alike rename) (snd r) (snd r')).
Proof.
  intros Ok Ok' Worlds Can. unfold happen, after_reply. rewrite (formed_alike w w' x) by assumption.
  destruct (is_well_formed w x); cbn [negb]; [|intros _; split; [exact Worlds|constructor]].
  destruct Worlds as (Tables & Selections & Topics & Callers). destruct x as [name turn cursor|b|id name time e]; cbn [moved]; cbv zeta.
  - intros _. split; [|constructor]. do 2 (split; [assumption|]). split; [|exact Callers]. intros other. cbn. unfold update.
    by_cases; [split; [now left|reflexivity]|apply Topics].
  - intros _. split; [|constructor]. split; [|now split]. apply tables_change; [assumption|now split].
  - destruct (Topics name) as [Turns ->]. apply both_bind. eapply both_then; [apply drive_alike; [|exact Turns]|].
    { split; [apply Callers|]. split; [assumption|]. destruct Ok as ((_ & Same & _) & _), Ok' as ((_ & Same' & _) & _). cbn in *.
      lia. }
    intros r r' ((Action & (Sends & Items & Counted & [_ Usual] & _) & Made) & Cursor) _. cbn [fst snd value ret] in *. split.
    + split; [assumption|]. split; [now split|]. split; intros other; cbn [topics callers]; unfold update; destruct (other =? _); auto; apply Callers.
    + repeat constructor; [exact Action|]. cbn. intros Attempt. destruct Sends as (? & ? & ? & ? & State & _ & Attempts & _).
      unfold last_queue, attempts_made in *.
      rewrite State. cbn. now rewrite (proj1 (Attempts (S.attempts (StrictSend.state (stepped r)) - 1) ltac:(lia))).
Qed.

Lemma play_alike xs : Forall (can_be_moved later) xs -> forall w w', world_ok brokers_ tolerance_ w -> world_ok brokers_ tolerance_ w' ->
  worlds_alike w w' ->
  Forall2 (acts_alike rename) (value (play w xs)) (value (play w' (map (moved rename later) xs))).
Proof.
  induction 1 as [|x xs Can _ IH]; intros w w' Ok Ok' Worlds; [constructor|]. cbn [play map bind need value].
  destruct (happen_spec _ _ w x Tolerance Ok) as [Safe Next], (happen_spec _ _ w' (moved rename later x) Tolerance Ok') as [_ Next'],
    (happen_alike w w' x Ok Ok' Worlds Can Safe).
  destruct (value (happen w x)), (value (happen w' _)). cbn. apply Forall2_app; [assumption|now apply IH].
Qed.
End Moved.

Lemma runs_alike : names_and_dates_do_not_matter.
Proof.
  intros h rename later Tolerance Later Can Distinct Brokers.
  apply (play_alike rename later Later Distinct (broker_count h) (tolerance_setting h)); try assumption; try exact (new_world_ok h).
  split; [now split|]. split; [now split|]. split; [split; [now right|reflexivity]|]. intros id. do 4 eexists. split; [reflexivity|].
  unfold attempts_alike. cbn. splits; lia.
Qed.
