(* Each function of classic.h computes what StrategySpec.v specifies. *)
From Sidestep Require Import Java Statements StrategySpec Proofs.

Lemma defaults_agree : strategy_has_java_defaults.
Proof. repeat split. Qed.

Lemma increment_value c : is_i32 (ThreadLocalIndex.value c) ->
  value (ThreadLocalIndex_get_and_increment c) =
  (stepped (ThreadLocalIndex.value c), ThreadLocalIndex.make (stepped (ThreadLocalIndex.value c))).
Proof. intros C. symmetry. now apply increment_spec. Qed.

(* ---- The fault table ---- *)

Lemma order_value f a b now :
  value (before f now a b) = Spec.is_less (Spec.keys f a now) (Spec.keys f b now).
Proof.
  rewrite before_value. unfold is_better, Spec.keys.
  repeat change (available f ?x now) with (is_available f x now).
  destruct (is_available f a now), (is_available f b now); cbn; lia.
Qed.

Lemma rank_value f b now : 0 <= L.brokers f ->
  value (LatencyFaultTolerance_rank_of f b now) = Spec.rank f b now.
Proof.
  intros N. apply for_value; [easy|]. intros a k. rewrite order_value. now destruct (_ && _).
Qed.

Lemma pick_value f now : table_in_range f ->
  value (LatencyFaultTolerance_pick_one_at_least f now) = Spec.pick f now.
Proof.
  intros [N C]. unfold LatencyFaultTolerance_pick_one_at_least, Spec.pick. evaluate.
  set (items := count _ _). replace (value (for_loop _ _ _ _)) with items
    by (symmetry; apply for_value; [easy|intros; now by_cases]).
  rewrite Z.quot_div_nonneg by (try eapply (count_less _ _ (fun _ => true)); easy).
  pose proof (stepped_range _ C). destruct (_ >? 0) eqn:Half; evaluate.
  1: rewrite increment_value by easy; evaluate; rewrite Z.rem_mod_nonneg by lia.
  all: unfold Spec.broker_of_rank; set (test := fun b => has_item f b && _).
  all: lazymatch goal with |- _ = (_, ?next) =>
         rewrite (search_value (fun _ => tt) test (fun b => (b, next))) end.
  1, 3: cbn; now destruct (first_of _ _).
  all: intros b next _; evaluate; rewrite rank_value by easy; change (_ && _) with (test b).
  all: now destruct (test b).
Qed.

(* ---- The selection ---- *)

Lemma step_in_range t : topic_in_range t -> topic_in_range (Spec.step t).
Proof. intros [N C%stepped_range]. split; done. Qed.

Lemma probe_value t x i : topic_in_range t -> is_i32 x -> 0 <= i < T.size t ->
  value (position t (value (java_add x i))) = Spec.position t (wrapped (x + i)).
Proof.
  intros [N _] X I. rewrite add_value by (easy || lia).
  unfold TopicPublishInfo_position_of, Spec.position. evaluate.
  rewrite (proj2 (abs_spec _ (wrapped_is_int _))). generalize (wrapped (x + i)). intros y.
  pose proof (Z.rem_nonpos y (T.size t)). pose proof (Z.mod_pos_bound (Z.abs y) (T.size t)).
  destruct (y =? _) eqn:?; rewrite ?(Z.rem_mod_nonneg (Z.abs y)) by lia; by_cases; cbn; lia.
Qed.

Lemma next_value t : topic_in_range t ->
  value (TopicPublishInfo_select_one_message_queue_0 t) = Spec.next_queue t.
Proof.
  intros [N C]. unfold TopicPublishInfo_select_one_message_queue_0, Spec.next_queue. evaluate.
  rewrite increment_value by easy. evaluate. f_equal. apply stepped_range in C.
  apply (position_spec (Spec.step t)); done.
Qed.

(* Both loops over the list are a scan. *)
Lemma scan_value {R} t (wanted : Z -> bool) (found : Z -> R) body after : topic_in_range t ->
  (forall i next, let pos := value (position t (value (java_add (counter t) i))) in
     value (body i tt next) =
     value (if wanted (broker_at t pos) then ret (found pos) else next tt)) ->
  value (search_loop 0 (T.size t) body tt after) =
  match Spec.scan t wanted with Some pos => found pos | None => value (after tt) end.
Proof.
  intros Ok Body. unfold Spec.scan. set (test := fun i => wanted _).
  pose (result i := found (Spec.position t (wrapped (counter t + i)))).
  rewrite (search_value (fun _ => tt) test result); [now destruct (first_of _ _)|].
  intros i next I. rewrite Body, probe_value by (easy || apply Ok). unfold test. now by_cases.
Qed.

Lemma other_value t last : topic_in_range t ->
  value (TopicPublishInfo_select_one_message_queue_1 t last) = Spec.other_queue t last.
Proof.
  intros Ok. unfold TopicPublishInfo_select_one_message_queue_1, Spec.other_queue.
  destruct (last =? none); [now apply next_value|]. evaluate. rewrite increment_value by apply Ok.
  apply step_in_range in Ok. rewrite <- next_value by easy. now apply (scan_value (Spec.step t)).
Qed.

Local Opaque ThreadLocalIndex_get_and_increment TopicPublishInfo_select_one_message_queue_0.
Local Opaque LatencyFaultTolerance_pick_one_at_least.

Lemma select_value s last now : table_in_range (table s) -> topic_in_range (S.tp_info s) ->
  value (select s last now) = Spec.select s last now.
Proof.
  intros Table Ok. unfold select, Spec.select. destruct (is_on s); evaluate.
  2: rewrite other_value by easy; now destruct (Spec.other_queue _ _).
  rewrite increment_value by apply Ok. evaluate. apply step_in_range in Ok.
  set (wanted := fun b => is_available _ b now && _). set (t := Spec.step _) in *.
  etransitivity; [now apply (scan_value t wanted (fun pos => (pos, S.set_tp_info s t)))|].
  destruct (Spec.scan t wanted); [easy|]. change (with_counter _ _) with t. clearbody t.
  unfold Spec.fallback. cbn. rewrite pick_value by easy. destruct (Spec.pick _ _) as [b f]. cbn.
  destruct (b =? none); cbn; [|destruct (_ >? 0) eqn:Queues; cbn]; rewrite next_value by easy.
  1, 3: reflexivity.
  destruct (step_in_range _ Ok) as [_ C]. cbn. rewrite increment_value by exact C. cbn.
  now rewrite Z.rem_mod_nonneg by (apply stepped_range in C; cbn in C; lia).
Qed.

Lemma strategy_agrees : strategy_meets_specification.
Proof.
  split; [reflexivity..| |exact pick_value|exact select_value]. intros.
  unfold MQFaultStrategy_update_fault_item, Spec.update. rewrite duration_value.
  now destruct (is_on s).
Qed.
