(* Proves Statements.v. A lemma NAME_spec says what the C++ function of that name gives. *)
From Sidestep Require Import Java Statements StrategySpec.

(* ---- Counters and positions ---- *)

Lemma stepped_range c : is_i32 c -> 0 <= stepped c <= int_max /\ (0 <= c < int_max -> stepped c = c + 1).
Proof. unfold stepped. done. Qed.
(* java_abs() gives the absolute value, but leaves the smallest int as it is, like Java. *)
Lemma abs_spec a : is_i32 a -> ensures (java_abs a) (fun x => x = if a =? -2147483648 then a else Z.abs a).
Proof. cbn. intros. run; arithmetic. Qed.
Arguments java_abs : simpl never.

(* get_and_increment() steps the counter, and returns its new value. *)
Lemma increment_spec c : is_i32 (ThreadLocalIndex.value c) -> let x := stepped (ThreadLocalIndex.value c) in
  ensures (ThreadLocalIndex_get_and_increment c) (eq (x, ThreadLocalIndex.make x)).
Proof.
  intros C. destruct (add_spec _ 1 C) as [? Add]; [lia|]. cbn in C.
  destruct (abs_spec (value (java_add (ThreadLocalIndex.value c) 1))) as [? Abs]; [cbn; arithmetic|].
  unfold stepped. run; cbn; repeat f_equal; rewrite Abs, Add in *; arithmetic.
Qed.

Notation position t x := (TopicPublishInfo_position_of t x).
(* position_of() gives a position of the list: the remainder, if the index is not negative. *)
Lemma position_spec t x : 0 < T.size t -> is_i32 x -> ensures (position t x) (fun p => 0 <= p < T.size t /\ (0 <= x -> p = x mod T.size t)).
Proof.
  intros N X. destruct (abs_spec x X) as [? Abs]. pose proof (Z.rem_bound_abs (value (java_abs x)) (T.size t)).
  assert (0 <= x -> Z.rem (value (java_abs x)) (T.size t) = x mod T.size t /\ 0 <= x mod T.size t).
  { intros. replace (value (java_abs x)) with x by arithmetic. split; [apply Z.rem_mod_nonneg|apply Z.mod_pos_bound]; lia. }
  run; lia.
Qed.
Arguments TopicPublishInfo_position_of : simpl never.
(* Probe number i is at a position of the list: the remainder of x + i, unless this sum overflows. *)
Lemma probe_spec t x i : 0 < T.size t <= int_max -> 0 <= x <= int_max -> 0 <= i < T.size t -> safe (java_add x i) /\
  ensures (position t (value (java_add x i))) (fun p => 0 <= p < T.size t /\ (x + i <= int_max -> p = (x + i) mod T.size t)).
Proof.
  intros. destruct (add_spec x i) as [? ->]; [done..|]. split; [easy|]. call position_spec; [lia|done|].
  intros p [? Mod]. split; [lia|]. intros. destruct (_ <=? _) eqn:?; [apply Mod|]; lia.
Qed.

Lemma counter_ok n t x : topic_ok n t -> 0 <= x <= int_max -> topic_ok n (with_counter t x).
Proof. intros (? & ? & ? & ?) ?. split; [easy|]. do 2 (split; [done|]). easy. Qed.
(* The plain selection steps the counter, and takes the queue at its position. *)
Lemma plain_spec n t : topic_ok n t -> let x := stepped (counter t) in
  ensures (TopicPublishInfo_select_one_message_queue_0 t) (fun r => r = (x mod T.size t, with_counter t x) /\ 0 <= x mod T.size t < T.size t).
Proof.
  intros (N & _ & C & _) x. destruct (stepped_range _ C) as [X _]. fold x in X. run. call increment_spec; [easy|]. intros ? <-. fold x.
  destruct (position_spec (with_counter t x) x) as (? & ? & Mod); [done..|]. execute. cbn in *. now rewrite <- Mod.
Qed.

(* ---- Pick ---- *)

Lemma count_less n (p q : Z -> bool) : 0 <= n -> (forall i, p i = true -> q i = true) ->
  0 <= count n p <= count n q /\ count n q <= n /\ forall i, 0 <= i < n -> p i = false -> q i = true -> count n p < count n q.
Proof.
  intros N Sub. pattern n. apply natlike_ind; [repeat change (count 0 _) with 0; splits; lia| |easy]. intros k K (? & ? & Less).
  rewrite <- Z.add_1_r, !count_last by lia. specialize (Sub k). splits; try (destruct (p k), (q k); lia).
  destruct (Z.eq_dec i k) as [->|]; [|specialize (Less i)]; destruct (p k), (q k); lia.
Qed.
(* In a strict total order, some element has exactly r others before it. So the last loop of pick finds a broker. *)
Lemma every_rank_is_taken (has : Z -> bool) (lt : Z -> Z -> bool) n : 0 <= n -> (forall a, lt a a = false) ->
  (forall a b, a <> b -> lt a b = negb (lt b a)) -> (forall a b c, lt a b = true -> lt b c = true -> lt a c = true) ->
  forall r, 0 <= r < count n has -> exists b, 0 <= b < n /\ has b = true /\ count n (fun a => has a && lt a b) = r.
Proof.
  intros N Strict Total Trans. pattern n. apply natlike_ind; [repeat change (count 0 _) with 0; lia| |easy]. intros k K IH r.
  rewrite <- Z.add_1_r, count_last by lia. set (rank b := count k (fun a => has a && lt a b)).
  assert (Order : forall a b, lt a b = true -> rank a <= rank b /\ (0 <= a < k -> has a = true -> rank a < rank b)).
  { intros a b AB. destruct (count_less k (fun c => has c && lt c a) (fun c => has c && lt c b)) as (? & _ & Less); [easy| |].
    - intros c. specialize (Trans c a b). lia.
    - specialize (Less a). specialize (Strict a). unfold rank. lia. }
  destruct (count_less k (fun a => has a && lt a k) has) as [Range _]; [lia..|]. fold (rank k) in Range. intros R.
  destruct (has k && (r =? rank k)) eqn:New; [exists k; rewrite count_last, Strict by lia; fold (rank k); arithmetic|].
  destruct (IH (if has k && (rank k <? r) then r - 1 else r)) as (b & B & ? & Rank); [arithmetic|]. exists b.
  rewrite count_last by lia. fold (rank b) in *. pose proof (Order b k). pose proof (Order k b). pose proof (Total b k ltac:(lia)).
  destruct (has k), (lt k b), (lt b k); cbn in *; arithmetic.
Qed.

Notation before f now a b := (LatencyFaultTolerance_sorts_before f a b now).
(* sorts_before() follows `is_better`, and breaks a tie by the tie-breakers and then by the brokers' numbers. *)
Lemma before_value f now a b : value (before f now a b) = is_better f now a b || negb (is_better f now b a) &&
  ((get (L.tie_breakers f) a <? get (L.tie_breakers f) b) || (get (L.tie_breakers f) a =? get (L.tie_breakers f) b) && (a <? b)).
Proof.
  unfold is_better, LatencyFaultTolerance_sorts_before. generalize (LatencyFaultTolerance_is_available f a now).
  generalize (LatencyFaultTolerance_is_available f b now). intros [[] ?] [[] ?]; cbn; try easy; repeat (by_cases; cbn); lia.
Qed.
(* rank_of() counts the brokers with a fault item that sort before this broker. *)
Lemma rank_spec f b now : table_ok f -> 0 <= b < L.brokers f ->
  ensures (LatencyFaultTolerance_rank_of f b now) (eq (count (L.brokers f) (fun a => has_item f a && value (before f now a b)))).
Proof.
  intros (? & ? & ? & _) B. run. set (test a := has_item f a && _). apply (ensures_for _ (fun i k => count i test = k)); [easy..| |now split].
  intros i k I <-. rewrite count_last by lia. destruct (count_less i test test) as (? & ? & _); [easy..|]. fold (test i).
  assert (Safe : ensures (before f now i b) (fun _ => True)) by now run. apply ensures_need; [split; [done|intros; apply Safe]|].
  destruct (test i); execute; lia.
Qed.
Arguments LatencyFaultTolerance_sorts_before : simpl never. Arguments LatencyFaultTolerance_rank_of : simpl never.

(* pick_one_at_least() gives a broker of the better half, the only broker, or none for an empty table. It changes no fault item. *)
Lemma pick_spec f now : table_ok f -> let items := count (L.brokers f) (fun b => has_item f b) in
  ensures (LatencyFaultTolerance_pick_one_at_least f now) (fun '(b, f') => 
    (table_ok f' /\ L.brokers f' = L.brokers f /\ L.fault_item_table f' = L.fault_item_table f) /\
    if items =? 0 then b = none else 0 <= b < L.brokers f /\ has_item f b = true /\
    count (L.brokers f) (fun a => has_item f a && is_better f now a b) < Z.max 1 (items / 2)).
Proof.
  intros Ok items. pose proof Ok as (N & ? & ? & C). set (has b := has_item f b) in *. run.
  apply (ensures_for _ (fun i k => count i has = k)); [easy..| |].
  { intros i k I <-. rewrite count_last by lia. destruct (count_less i has has) as (? & ? & _); [easy..|]. execute; unfold has; arithmetic. }
  intros ? <-. fold items. destruct (count_less (L.brokers f) (fun _ => false) has) as (Items & _ & Some); [easy..|]. fold items in Items, Some.
  statement. statement. statement. rewrite Z.quot_div_nonneg by lia.
  apply ensures_then with (P := fun '(f', r) => 0 <= r < Z.max 1 (items / 2) /\ exists c, is_i32 c /\
    f' = L.set_which_item_worst f (ThreadLocalIndex.make c)).
  { statement; [|statement; split; [lia|]; eexists; split; [apply C|now destruct f as [? ? ? []]]].
    execute. call increment_spec; [easy|]. intros ? <-. destruct (stepped_range _ C) as [X _]. execute.
    pose proof (Z.rem_bound_pos _ (items / 2) (proj1 X)). split; [lia|]. eexists. split; [|reflexivity]. done. }
  intros [f' r] (R & c & ? & ->). set (f' := L.set_which_item_worst _ _). assert (Ok' : table_ok f') by (unfold table_ok; done).
  assert (Half : items / 2 <= items) by (apply Z.div_le_upper_bound; lia). set (rank b := count (L.brokers f) (fun a => has a && value (before f now a b))).
  apply (ensures_search (fun i _ => forall b, 0 <= b < i -> has b = true -> rank b <> r)); [easy|lia| |].
  - intros b [] next B Seen Next. destruct (rank_spec f' b now Ok' B) as [? Rank]. change (rank b = value (LatencyFaultTolerance_rank_of f' b now)) in Rank.
    rewrite <- Rank. cbn in B. execute; fold (has b) in *.
    + split; [easy|]. specialize (Some b). replace (items =? 0) with false by lia. splits; try (fold (has b); lia).
      enough (count (L.brokers f) (fun a => has a && is_better f now a b) <= rank b) by (unfold has in *; lia).
      apply count_less; [easy|]. intros a. rewrite before_value. lia.
    + apply Next. intros a A. destruct (Z.eq_dec a b) as [->|]; [lia|apply Seen; lia].
  - intros [] Seen. execute. split; [easy|]. destruct (items =? 0) eqn:?; [easy|exfalso].
    destruct (every_rank_is_taken has (fun a b => value (before f now a b)) (L.brokers f)) with (r := r) as (b & ? & ? & ?);
      [easy| | | |fold items; lia|now apply (Seen b)]; clear; intros *; rewrite !before_value; unfold is_better;
      repeat match goal with |- context [available ?f ?b ?t] => destruct (available f b t) end; cbn; lia.
Qed.

(* Statement 4 follows from `pick_spec`. *)
Lemma pick_is_good : picks_from_the_better_half.
Proof. intros f now Ok items. call pick_spec; [easy|]. now intros [b f'] [[] ?]. Qed.

(* ---- Selection ---- *)

Ltac probe t x i := let Safe := fresh in destruct (probe_spec t x i) as (? & Safe & ? & ?); [done..|]; cbn in Safe.

(* Far from the overflow, a retry with sendLatencyFaultEnable off avoids the last broker if the list has another one.
   The invariant of the loop: all queues that were probed belong to the last broker. *)
Lemma other_spec n t last : topic_ok n t -> ensures (TopicPublishInfo_select_one_message_queue_1 t last) (fun '(pos, t') =>
  (topic_ok n t' /\ keeps_route t t') /\ 0 <= pos < T.size t' /\
  (far_from_overflow t -> last <> none -> some_queue t (fun b => b <> last) -> broker_at t' pos <> last)).
Proof.
  intros Ok. pose proof Ok as (N & ? & C & _). destruct (stepped_range _ C) as [X Far]. run.
  { call (plain_spec n); [easy|]. intros ? [-> ?]. split; [split; [now apply counter_ok|easy]|done]. }
  call increment_spec; [easy|]. intros ? <-. set (x := stepped _) in *. execute. pose proof (counter_ok n t x Ok X) as Ok'.
  apply (ensures_search (fun i _ => forall j, 0 <= j < i -> x + j <= int_max -> broker_at t ((x + j) mod T.size t) = last)); [done|lia| |].
  - intros i [] next I Seen Next. probe (with_counter t x) x i. cbn in * |-. execute; [split; [easy|done]|].
    apply Next. intros j J ?. destruct (Z.eq_dec j i) as [->|]; [rewrite <- H3|apply Seen]; lia.
  - intros [] Seen. call (plain_spec n); [easy|]. intros ? [-> ?]. destruct (stepped_range x) as [? _]; [done|]. split; [split; [now apply counter_ok|easy]|split; [easy|]].
    intros [] _ (p & P & Other). destruct (round_is_whole x _ p P) as (j & ? & <-). destruct Other. apply Seen; cbn; lia.
Qed.

(* A selection keeps the state valid. Far from the overflow, it avoids the brokers that the statements 1 and 2 name.
   The invariant of the loop: in a first attempt, all queues that were probed are isolated. The three cases at the end are those
   after the pick: no broker, a broker of the topic, and a broker of another topic. *)
Lemma select_spec s last now : ok s -> ensures (select s last now) (fun '(pos, s') =>
  ((ok s' /\ 0 <= pos < size s' /\ keeps_items s s') /\ keeps_route (S.tp_info s) (S.tp_info s')) /\
  (far_from_overflow (S.tp_info s) -> if is_on s
   then last = none -> some_queue (S.tp_info s) (fun b => available (table s) b now = true) -> available (table s) (broker_at (S.tp_info s') pos) now = true
   else last <> none -> some_queue (S.tp_info s) (fun b => b <> last) -> broker_at (S.tp_info s') pos <> last)).
Proof.
  intros (Table & Ok & Levels). pose proof Ok as (N & ? & C & ? & Known). destruct (stepped_range _ C) as [X Far].
  enter. destruct (is_on s) eqn:On; cbn [negb]; execute; [|call other_spec; [apply Ok|]; 
    intros [pos t'] ([] & ? & ?); execute; split; [split; [split; [|split; [|left]]|]|]; easy].
  call increment_spec; [easy|]. intros ? <-. set (x := stepped _) in *. set (t := S.tp_info s) in *. execute.
  pose proof (fun y => counter_ok _ t y Ok) as Ok'.
  apply (ensures_search (fun i _ => last = none -> forall j, 0 <= j < i -> x + j <= int_max ->
    available (table s) (broker_at t ((x + j) mod T.size t)) now = false)); [done|lia| |].
  - intros i [] next I Seen Next. probe (with_counter t x) x i. pose proof (Known _ H3). pose proof Table as (_ & ? & _). cbn in * |-. execute.
    + split; [split; [split; [split; [|split; [apply Ok'|]]|split; [|left]]|]; easy|done].
    + apply Next. intros ? j J ?. destruct (Z.eq_dec j i) as [->|]; [rewrite <- H4; cbn|apply Seen]; lia.
  - intros [] Seen. apply ensures_then with (P := fun '(pos, s') => (ok s' /\ 0 <= pos < size s' /\ keeps_items s s') /\ keeps_route t (S.tp_info s')); cycle 1.
    { intros [pos s'] ?. split; [easy|]. intros [] First (p & P & Free). destruct (round_is_whole x _ p P) as (j & ? & <-).
      rewrite Seen in Free; cbn; lia. }
    clear Seen Far. destruct (stepped_range x) as [Y _]; [done|]. destruct (stepped_range (stepped x)) as [? _]; [done|].
    execute. call pick_spec; [easy|]. intros [b f] [(Table' & Same & Items) B]. cbn in Same, Items, B. pose proof Table' as (? & ? & ? & ?). execute.
    3: run. all: call (plain_spec (L.brokers (table s))); [exact (Ok' x X)|]; intros ? [-> Pos]; cbn in Pos; execute.
    + split; [|easy]. split; [split; [|split]|split; [|left; cbn; now rewrite Items]]; try easy. cbn. rewrite Same. now apply Ok'.
    + call increment_spec; [done|]. intros ? <-. execute. split; cycle 1.
      { split; [easy|]. intros Exist p P. specialize (Exist p P). cbn. unfold update. destruct (p =? _); [|easy]. apply Z.rem_bound_pos; cbn; lia. }
      split; [split; [|split]|split; [|left; cbn; now rewrite Items]]; try easy. split; [easy|]. do 3 (split; [done|]).
      cbn. unfold update. intros p P. specialize (Known p P). by_cases; cbn; lia.
    + split; [|easy]. split; [split; [|split]|split]; try easy; [cbn; rewrite Same; now apply Ok'|].
      intros a. cbn. rewrite Items. unfold update. fold t. destruct (Z.eqb_spec a b) as [->|]; [right; split; [easy|lia]|now left].
Qed.

(* Statement 5: a selection, `is_available` and `remove` have no undefined behaviour, and keep the state valid. *)
Lemma all_is_defined : no_undefined_behaviour.
Proof.
  split.
  - intros s last now Ok. call select_spec; [easy|]. now intros [] [[[]]].
  - intros f b now Ok B. pose proof Ok as (_ & ? & _). split; [done|]. run. exact Ok.
Qed.
(* Statement 3: a selection may remove a fault item, but changes none. *)
Lemma items_are_kept : selections_only_remove_items.
Proof. intros s last now Ok. call select_spec; [easy|]. now intros [] [[(_ & _ & ?)]]. Qed.
(* Statement 6: the chosen position is in the list, and the queues of the list stay in the route. *)
Lemma queue_exists : chosen_queue_exists.
Proof. intros s last now Ok. call select_spec; [easy|]. now intros [] [[(_ & ? & _)]]. Qed.
(* Statement 1: under its conditions, a first attempt goes to an available broker. *)
Lemma first_attempt_is_good : first_attempts_avoid_isolated_brokers.
Proof. intros s now Ok On ? ?. call select_spec; [easy|]. rewrite On. intros [] []. auto. Qed.
(* Statement 2: under its conditions, a retry avoids the last broker. *)
Lemma retry_is_good : retries_avoid_the_last_broker.
Proof. intros s last now Ok Off ? ? ?. call select_spec; [easy|]. rewrite Off. intros [] []. auto. Qed.

(* With sendLatencyFaultEnable off, or if nobody is isolated, each first attempt steps the counter once and takes the queue at its position. *)
Lemma attempts_follow_the_counter time s k : let c := counter (S.tp_info s) in ok s -> 0 <= c -> 0 <= k < int_max - c ->
  (is_on s = true -> forall i, 0 <= i <= k -> nobody_is_isolated s (time i)) -> fst (first_attempt time s k) = (c + k + 1) mod size s.
Proof.
  intros c ((_ & ? & _) & Ok & _) C K Free. set (state i := S.set_tp_info s (with_counter (S.tp_info s) (c + i))).
  assert (Step : forall i, 0 <= i <= k -> value (select (state i) none (time i)) = ((c + i + 1) mod size s, state (i + 1))).
  { intros i I. symmetry. enough (G : ensures (select (state i) none (time i)) (eq ((c + i + 1) mod size s, state (i + 1)))) by apply G.
    assert (Next : stepped (c + i) = c + i + 1) by (unfold stepped; arithmetic). unfold state. rewrite Z.add_assoc. run.
    - run. call (plain_spec (L.brokers (table s))); [apply counter_ok; [easy|lia]|]. intros ? [-> _]. execute. cbn. now rewrite Next.
    - call increment_spec; [done|]. intros ? <-. cbn [ThreadLocalIndex.value T.send_which_queue S.tp_info S.set_tp_info T.set_send_which_queue].
      rewrite Next. execute. destruct Ok as (N & ? & _ & _ & Known).
      apply (ensures_search (fun j _ => j = 0)); [done|easy| |cbn; lia]. intros ? [] next _ -> _.
      destruct (probe_spec (with_counter (S.tp_info s) (c + i + 1)) (c + i + 1) 0) as (? & ? & P & Pos); [done..|]. cbn in * |-.
      specialize (Free ltac:(lia) i I _ P). specialize (Known _ P). cbn in Free. execute; [|lia]. now rewrite Pos, Z.add_0_r by lia. }
  unfold first_attempt. replace (loop _ _ _ _) with (state k); [now rewrite Step by lia|].
  apply (loop_rule (fun i s' => state i = s')); [lia|unfold state, c; rewrite Z.add_0_r; now destruct s as [? [? ? ? []]]|].
  intros m ? M <-. now rewrite Step by lia.
Qed.

(* Statement 7: under its conditions, first attempts take the positions in turn. *)
Lemma turns_with_the_switch_on : available_brokers_take_turns.
Proof. repeat intro. now apply attempts_follow_the_counter. Qed.

(* Statement 2: under its conditions, n first attempts in a row take n different positions. *)
Lemma turns_are_good : first_attempts_take_turns.
Proof.
  intros time s j k Ok Off Far J K. unfold far_from_overflow in Far. rewrite !attempts_follow_the_counter by (assumption || lia).
  set (c := counter (S.tp_info s)). intros Same.
  assert (Zero : (c + k + 1 - (c + j + 1)) mod size s = 0) by now rewrite Zminus_mod, Same, Z.sub_diag.
  rewrite Z.mod_small in Zero; lia.
Qed.

(* ---- Updates ---- *)

(* Statement 3: with sendLatencyFaultEnable on, an update isolates a broker as the tables say. With sendLatencyFaultEnable off, it changes nothing. *)
Lemma update_is_good : updates_isolate_as_the_tables_say.
Proof.
  intros s b latency isolation now Ok B Now. pose proof Ok as ((? & ? & _) & _ & Levels).
  destruct (duration_spec s (if isolation then 30000 else latency) Levels) as (? & ? & Earns).
  enter. destruct (is_on s); cbn [negb]; execute; [|easy]. run. split; [exact Ok|]. cbn. unfold update. split; [intros; by_cases; (easy || lia)|].
  eexists. split; [exact Earns|]. intros time. rewrite Z.eqb_refl. cbn. lia.
Qed.
