(* Each function of modern.h computes what StrategySpec.v specifies. *)
From Sidestep Require Import Selection.

Lemma defaults_agree : strategy_has_java_defaults.
Proof. repeat split. Qed.

(* ---- The fault table ---- *)

Lemma item_value f b latency duration reachable now :
  value (LatencyFaultTolerance_update_fault_item f b latency duration reachable now) =
  Spec.update_item f b latency duration reachable now.
Proof.
  unfold Spec.update_item, with_item. cbn. do 3 f_equal. unfold max_ms. by_cases; cbn; lia.
Qed.

Lemma pick_value f tie_breakers : 0 <= L.brokers f ->
  value (LatencyFaultTolerance_pick_one_at_least f tie_breakers) = Spec.pick f tie_breakers.
Proof.
  intros N. apply for_value; [easy|]. intros b best.
  change (is_reachable f b) with (Spec.is_reachable f b). evaluate. by_cases; cbn; lia.
Qed.

(* ---- The selection ---- *)

Lemma advanced_in_range t k : topic_in_range t -> topic_in_range (advanced t k).
Proof. intros [N _]. split; [exact N|apply wrapped_is_int]. Qed.

Lemma next_value t : topic_in_range t ->
  value (TopicPublishInfo_select_one_message_queue_0 t) = Spec.next_queue t.
Proof.
  intros [[N _] C]. rewrite <- (not_advanced t C) at 1. now rewrite <- (proj2 (plain_spec t 0 N)).
Qed.

(* Both loops over the list are a pass. *)
Lemma loop_value t wanted last body after : topic_in_range t ->
  (forall i t next, value (body i t next) =
     let (pos, t) := value (TopicPublishInfo_select_one_message_queue_0 t) in
     if wanted (broker_at t pos) && negb (broker_at t pos =? last) then (pos, t)
     else value (next t)) ->
  value (search_loop 0 (T.size t) body t after) = Spec.pass wanted last (fun t => value (after t)) t.
Proof.
  intros [N C] Body. rewrite <- (not_advanced t C) at 2. unfold Spec.pass.
  replace (advanced t (T.size t)) with (advanced t (Z.max 0 (T.size t))) by (f_equal; lia).
  apply (search_value (advanced t)). intros i next _.
  now rewrite Body, <- (proj2 (plain_spec t i (proj1 N))).
Qed.

Lemma pass_value wanted t filter last f now : topic_in_range t ->
  (forall b, wanted b =
     if filter =? QueueFilter.available then available f b now else is_reachable f b) ->
  value (TopicPublishInfo_select_one_message_queue_4 t filter last f now) =
  Spec.pass wanted last (fun t => (-1, t)) t.
Proof.
  intros Ok Wanted. apply loop_value; [easy|]. intros i u next. evaluate.
  destruct (value (_ u)). evaluate. rewrite Wanted. now destruct (_ && _).
Qed.

Lemma other_value t last : topic_in_range t ->
  value (TopicPublishInfo_select_one_message_queue_1 t last) =
  Spec.pass (fun _ => true) last Spec.next_queue t.
Proof.
  intros Ok. etransitivity; [apply (loop_value t (fun _ => true) last); [easy|]|].
  - intros i u next. evaluate. destruct (value (_ u)). now destruct (_ =? last).
  - unfold Spec.pass. now rewrite next_value by now apply advanced_in_range.
Qed.

(* A position is never kNoQueue. *)
Lemma probe_is_found t k : topic_in_range t -> (probe t k =? -1) = false.
Proof. intros [N _]. pose proof (probe_range t k). lia. Qed.

Local Opaque TopicPublishInfo_select_one_message_queue_0 TopicPublishInfo_reset_index.

Lemma select_value s last reset random now : topic_in_range (S.tp_info s) -> is_i32 random ->
  value (MQFaultStrategy_select_one_message_queue s last reset random now) =
  Spec.select s last reset random now.
Proof.
  intros Start R. unfold MQFaultStrategy_select_one_message_queue, Spec.select.
  destruct (is_on s); evaluate; [|rewrite other_value by easy; now destruct (Spec.pass _ _ _ _)].
  set (t := if reset then was_reset _ _ else _).
  assert (Ok : topic_in_range t) by (destruct reset; [split; [apply Start|cbn; by_division]|easy]).
  replace (value (if reset then _ else _)) with (S.set_tp_info s t)
    by (destruct reset; evaluate; [now rewrite <- (proj2 (reset_spec _ _ R))|now destruct s]).
  clearbody t. cbn. rewrite (pass_value (fun b => is_available (table s) b now)) by easy.
  unfold Spec.pass at 1 2. destruct (first_of _ _); cbn; [now rewrite probe_is_found|].
  apply (advanced_in_range _ (T.size t)) in Ok. set (u := advanced _ _) in *. clearbody u.
  rewrite (pass_value (Spec.is_reachable (table s))) by easy.
  unfold Spec.pass. destruct (first_of _ _); cbn; [now rewrite probe_is_found|].
  now rewrite next_value by now apply advanced_in_range.
Qed.

Lemma strategy_agrees : strategy_meets_specification.
Proof.
  split; [reflexivity..|exact item_value| |exact pick_value|exact select_value]. intros.
  unfold MQFaultStrategy_update_fault_item, Spec.update. rewrite duration_value, <- item_value.
  now destruct (is_on s).
Qed.
