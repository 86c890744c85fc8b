(* What one selection of modern.h does, in terms of the fault items. NAME_spec says what the C++ function of that name gives. *)
From Sidestep Require Export Java Statements StrategySpec.

(* ---- The counter ---- *)

Notation probed t k := (broker_at t (probe t k)).

Lemma wrapped_index x k : (wrapped x + k) mod 2^31 = (x + k) mod 2^31. Proof. unfold wrapped. by_division. Qed.
Lemma not_advanced t : is_i32 (counter t) -> advanced t 0 = t.
Proof. destruct t as [? ? [c]]. unfold advanced, wrapped. cbn. intros. do 2 f_equal. by_division. Qed.
(* Advancing by j probes and then by k is advancing by j + k. *)
Lemma advanced_twice t j k : advanced (advanced t j) k = advanced t (j + k).
Proof. unfold advanced. cbn. do 2 f_equal. unfold wrapped. by_division. Qed.
(* After j probes, probe number k is probe number j + k of the original topic. *)
Lemma probe_of_advanced t j k : probe (advanced t j) k = probe t (j + k).
Proof. unfold probe. cbn. now rewrite wrapped_index, Z.add_assoc. Qed.
Lemma probe_range t k : 0 < T.size t -> 0 <= probe t k < T.size t. Proof. apply Z.mod_pos_bound. Qed.
(* A valid topic stays valid with any counter. *)
Lemma counter_is_free start t x : is_topic start t -> is_i32 x -> is_topic start (with_counter t x).
Proof. intros (? & ? & ? & ?) ?. now do 3 (split; [easy|]). Qed.

(* Before the overflow, the probes walk through the list in its order. *)
Lemma probe_with_room t steps k : no_overflow (counter t) steps -> 0 <= k <= steps -> probe t k = (counter t mod 2^31 + k) mod T.size t.
Proof. unfold no_overflow, probe. intros. f_equal. by_division. Qed.
(* Before the overflow, the n probes after probe number m reach each position. *)
Lemma pass_is_whole t steps m pos : no_overflow (counter t) steps -> 0 <= m <= steps - T.size t -> 0 <= pos < T.size t ->
  exists k, m < k <= m + T.size t /\ probe t k = pos.
Proof.
  intros Room M P. destruct (round_is_whole (counter t mod 2^31 + m + 1) _ _ P) as (i & I & <-).
  exists (m + 1 + i). split; [lia|]. rewrite (probe_with_room t steps) by (easy || lia). f_equal. lia.
Qed.

(* without_sign_bit() gives the remainder modulo 2^31. *)
Lemma sign_bit_spec a : is_i32 a -> ensures (without_sign_bit a) (fun x => x = a mod 2^31).
Proof. cbn. intros. run; by_division. Qed.
Arguments without_sign_bit : simpl never.

(* A step adds 1 to the counter, and returns it without its sign bit. *)
Lemma increment_spec c : is_i32 c ->
  ensures (ThreadLocalIndex_increment_and_get (ThreadLocalIndex.make c)) (eq ((c + 1) mod 2^31, ThreadLocalIndex.make (wrapped (c + 1)))).
Proof.
  intros C. destruct (add_spec c 1 C) as [? _]; [lia|].
  assert (Sum : value (java_add c 1) = wrapped (c + 1)) by now apply add_value.
  destruct (sign_bit_spec _ (wrapped_is_int (c + 1))) as [? Index]. enter. cbn [ThreadLocalIndex.value]. rewrite Sum. execute.
  cbn. rewrite Index. f_equal. unfold wrapped. by_division.
Qed.

(* The plain selection makes the next probe, and takes its queue. *)
Lemma plain_spec t m : 0 < T.size t ->
  ensures (TopicPublishInfo_select_one_message_queue_0 (advanced t m)) (eq (probe t (m + 1), advanced t (m + 1))).
Proof.
  intros N. rewrite <- probe_of_advanced, <- advanced_twice. run. call increment_spec; [apply wrapped_is_int|]. intros ? <-. execute.
  f_equal. symmetry. apply Z.rem_mod_nonneg; [by_division|easy].
Qed.

(* A reset moves the counter to a random index below the largest int. *)
Lemma reset_spec t random : is_i32 random -> ensures (TopicPublishInfo_reset_index t random) (eq (was_reset t random)).
Proof.
  intros R. destruct (sign_bit_spec _ R) as [? Index]. run. run. unfold was_reset. cbn. rewrite Index, Z.rem_mod_nonneg by by_division. easy.
Qed.

(* ---- Passes ---- *)

Definition misses t (test : Z -> bool) from to := forall j, from < j < to -> test (probed t j) = false.
(* A pass that follows probe number m takes the first probe whose broker passes the test. *)
Definition finds t test m result := exists k, m < k <= m + T.size t /\
  result = (probe t k, advanced t k) /\ test (probed t k) = true /\ misses t test m k.

Lemma misses_one_more t test from to : misses t test from to -> test (probed t to) = false -> misses t test from (to + 1).
Proof. intros Seen ? j J. destruct (Z.eq_dec j to) as [->|]; [easy|apply Seen; lia]. Qed.

(* Both loops of modern.h are a search of this form. *)
Lemma search_spec t test m body otherwise (Q : Z * T.t -> Prop) : 0 < T.size t ->
  (forall i k next, (test (probed t (k + 1)) = true -> Q (probe t (k + 1), advanced t (k + 1))) ->
    (test (probed t (k + 1)) = false -> ensures (next (advanced t (k + 1))) Q) -> ensures (body i (advanced t k) next) Q) ->
  (forall result, finds t test m result -> Q result) ->
  (misses t test m (m + T.size t + 1) -> ensures (otherwise (advanced t (m + T.size t))) Q) ->
  ensures (search_loop 0 (T.size t) body (advanced t m) otherwise) Q.
Proof.
  intros N Body Found Missed. apply (ensures_search (fun i t' => t' = advanced t (m + i) /\ misses t test m (m + i + 1))); [lia| | |].
  - split; [now rewrite Z.add_0_r|intros j J; lia].
  - intros i ? next I [-> Seen] Next. apply Body; intros Test.
    + apply Found. exists (m + i + 1). split; [lia|easy].
    + apply Next. rewrite Z.add_assoc. split; [easy|now apply misses_one_more].
  - intros ? [-> Seen]. auto.
Qed.

Notation is_reachable f b := (value (LatencyFaultTolerance_is_reachable f b)).
Definition passes filter f last now b :=
  (if filter =? QueueFilter.available then available f b now else is_reachable f b) && negb (b =? last).

(* With sendLatencyFaultEnable on, a pass finds a queue, or it returns kNoQueue after n probes. *)
Lemma pass_spec s t m filter last now : is_topic s t -> let test := passes filter (table s) last now in
  ensures (TopicPublishInfo_select_one_message_queue_4 (advanced t m) filter last (table s) now) (fun result =>
    finds t test m result \/ result = (-1, advanced t (m + T.size t)) /\ misses t test m (m + T.size t + 1)).
Proof.
  intros ([N _] & ? & _ & Known) test. enter. apply (search_spec t test); [easy| |auto|intros; execute; auto].
  intros _ k next Take Skip. pose proof (probe_range t (k + 1) N) as P. specialize (Known _ P).
  execute. call plain_spec; [easy|]. intros ? <-. execute; auto.
Qed.

(* With sendLatencyFaultEnable off, a pass finds a queue of another broker, or one more probe follows. *)
Lemma other_spec s t last : is_topic s t -> let test b := negb (b =? last) in
  ensures (TopicPublishInfo_select_one_message_queue_1 (advanced t 0) last) (fun result =>
    finds t test 0 result \/ result = (probe t (T.size t + 1), advanced t (T.size t + 1)) /\ misses t test 0 (T.size t + 1)).
Proof.
  intros ([N _] & ? & _) test. enter. apply (search_spec t test); [easy| |auto|intros; call plain_spec; [easy|intros ? <-; auto]].
  intros _ k next Take Skip. pose proof (probe_range t (k + 1) N).
  execute. call plain_spec; [easy|]. intros ? <-. execute; auto.
Qed.

(* ---- A whole selection ---- *)

(* Whether probe number k takes a queue of the broker b, in a list of n. *)
Definition accepts s last now n k b :=
  if k <=? n then (negb (is_on s) || available (table s) b now) && negb (b =? last)
  else if is_on s && (k <=? 2 * n) then is_reachable (table s) b && negb (b =? last)
  else true.
(* Probe number k is the first that the selection accepts. *)
Definition stops_at s last now t k := 0 < k /\
  accepts s last now (T.size t) k (probed t k) = true /\ forall j, 0 < j < k -> accepts s last now (T.size t) j (probed t j) = false.
Definition at_first_probe s topic reset random := if is_on s && reset then was_reset topic random else topic.

Lemma first_probe_is_topic s topic reset random : is_topic s topic -> is_topic s (at_first_probe s topic reset random).
Proof. intros. unfold at_first_probe. by_cases; [apply counter_is_free; [|cbn; by_division]|]; easy. Qed.

Arguments LatencyFaultTolerance_is_available : simpl never. Arguments LatencyFaultTolerance_is_reachable : simpl never.
Arguments advanced : simpl never.

(* A selection takes the first probe that it accepts, and changes nothing but the counter. *)
Lemma select_spec s topic last reset random now : is_topic s topic -> is_i32 random -> let t := at_first_probe s topic reset random in
  ensures (select s topic last reset random now) (fun result =>
    exists k, result = (probe t k, S.set_tp_info s (advanced t k)) /\ stops_at s last now t k).
Proof.
  intros Topic R t. pose proof (first_probe_is_topic s topic reset random Topic) as Ok. fold t in Ok.
  pose proof Ok as ([N _] & _ & C & _). pose proof (fun k => probe_range t k N) as Range.
  assert (Start : at_first_probe s topic reset random = advanced t 0) by now rewrite not_advanced.
  clearbody t. unfold select, at_first_probe, stops_at, accepts in *. enter. statement.
  - replace (is_on s) with false in * by lia. cbn in Start. subst topic. execute. call (other_spec s); [easy|].
    intros ? [(k & K & -> & Test & Seen)|[-> Seen]]; execute; eexists; (split; [reflexivity|]); splits;
      try specialize (Seen j); cbn in *; arithmetic.
  - statement. apply ensures_then with (P := eq (S.set_tp_info s (advanced t 0))).
    { rewrite <- Start. replace (is_on s) with true by lia. execute; [call reset_spec; [easy|intros ? <-; execute]|]; now subst. }
    intros ? <-. execute. call (pass_spec s); [easy|]. unfold finds, misses, passes. cbn [Z.eqb].
    intros ? [(k & K & -> & Test & Seen)|[-> First]]; [specialize (Range k); execute; try lia|execute].
    { eexists. split; [reflexivity|]. splits; try specialize (Seen j); arithmetic. }
    call (pass_spec s); [easy|]. unfold finds, misses, passes. cbn [Z.eqb].
    intros ? [(k & K & -> & Test & Seen)|[-> Seen]]; [specialize (Range k); execute; try lia|execute].
    2: call plain_spec; [easy|]; intros ? <-; execute.
    all: eexists; split; [reflexivity|]; splits; try specialize (First j); try specialize (Seen j); arithmetic.
Qed.
