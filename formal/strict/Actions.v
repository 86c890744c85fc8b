(* What each kind of action must satisfy, and why that gives the properties 4, 7 and 8. This file
   reads no function of the rule. *)
From Sidestep Require Import Basics Logs.

Section AtATransition.
Variable m : transition.
Notation s := (the_send (ghost m)).
Notation remaining := (time_left s (now m)).
Notation kind := (SendAction.kind (action m)).
Notation delay := (SendAction.timer_delay (action m)).
Notation summary := (SendAction.end_ (action m)).

(* The premise of `looks_up_first`. *)
Definition needs_route :=
  (SendEvent.kind (event m) =? SendEventKind.begin) && negb (is_named s) &&
  negb (SendRequest.cached (request s) =? Cached.queues) &&
  (SendRequest.timeout (request s) >=? 10).

(* The event does not end the send by itself. *)
Definition is_ordinary := is_oneway s && is_write (event m) = false /\ aborts (event m) = false.

Definition has_attempts_left :=
  reached (request s) (log s) < allowed (request s) /\ had_final_error (log s) = false.

Definition may_fail :=
  (has_open s = true -> remaining <= 0) /\ can_try_another_broker m = false /\
  has_reason_to_fail m = true.

Definition may_finish outcome code :=
  match status (log s) with
  | Some confirmed => outcome = SendOutcome.stored /\ code = confirmed
  | None =>
    outcome <> SendOutcome.stored /\ (outcome =? SendOutcome.written) = is_oneway s &&
    is_write (event m)
  end /\
  (outcome <> SendOutcome.stored -> outcome <> SendOutcome.written -> aborts (event m) = false ->
    may_fail).

(* The send may go on, with its next timer in `limit` ms. *)
Definition may_go_on limit :=
  is_ordinary /\
  match status (log s) with
  | Some code => negb (code =? 0) && SendRequest.retry_not_ok (request s)
  | None => true
  end = true /\
  0 < limit <= remaining /\
  (count (log s) = 0 \/ has_open s = true \/ has_attempts_left).

Inductive is_justified : Prop :=
| finishes : kind = SendActionKind.finish -> needs_route = false ->
    may_finish (SendSummary.outcome summary) (SendSummary.code summary) -> is_justified
| waits : kind = SendActionKind.wait -> needs_route = false -> may_go_on delay -> is_justified
| queries_route : kind = SendActionKind.route_query -> may_go_on delay -> is_justified
| starts_attempt : kind = SendActionKind.attempt -> needs_route = false -> may_go_on delay ->
    has_attempts_left -> (has_open s = true -> is_named s = false /\ has_waited m = true) ->
    (is_named s = true -> queue m = SendRequest.queue (request s)) ->
    is_justified.

Record send_properties : Prop := {
  keeps_accuracy : one_accurate_result m = true;
  keeps_ending : hopeless_send_ends m = true;
  keeps_looking_up : looks_up_first m = true;
  keeps_on_trying : keeps_trying m = true;
  keeps_reasons : fails_for_a_reason m = true;
  keeps_attempt_limit : attempts_are_bounded m = true;
  keeps_copy_limit : copies_are_bounded m = true;
  keeps_named_queue : named_queue_is_kept m = true;
  keeps_named_order : named_send_never_hedges m = true }.

(* Gives a goal for each property that says something about this kind of action. *)
Ltac each_property Fits Kind :=
  split; try match goal with Known : ?p m = true |- _ =>
    lazymatch goal with |- p m = true => exact Known end end;
  unfold one_accurate_result, hopeless_send_ends, looks_up_first, keeps_trying, fails_for_a_reason,
    attempts_are_bounded, copies_are_bounded, named_queue_is_kept, named_send_never_hedges, fails,
    chooses, does, send_at;
  rewrite ?Fits, ?Kind; cbn [Z.eqb Pos.eqb andb orb negb]; rewrite ?orb_true_r, ?orb_false_r,
  ?andb_true_r;
  try match goal with |- true = true => reflexivity end.

Lemma ignoring_keeps_properties : fits m = false -> kind = SendActionKind.ignore -> send_properties.
Proof. intros Fits Kind. each_property Fits Kind. Qed.

Lemma going_on_keeps_properties :
  fits m = true -> may_go_on delay ->
  kind = SendActionKind.wait \/ kind = SendActionKind.route_query \/
    kind = SendActionKind.attempt ->
  one_accurate_result m = true /\ hopeless_send_ends m = true.
Proof.
  intros Fits ([Written Aborts] & Status & Limit & Hope) Kind. split.
  - unfold one_accurate_result, send_at, does. rewrite Fits, Written, Aborts, Status. cbn [negb].
    clear - Limit Kind. arithmetic.
  - unfold hopeless_send_ends, has_attempts_left in *. clear - Hope. cbn. lia.
Qed.

Lemma justified_keeps_properties :
  fits m = true -> (chooses m = true -> has_untried_broker m = true -> moves_on m = true) ->
  is_justified -> send_properties.
Proof.
  intros Fits Moves
    [Kind Route [Result Fail]|Kind Route GoesOn|Kind GoesOn
    |Kind Route GoesOn [Left Final] Hedge Named].
  2-4: destruct (going_on_keeps_properties Fits GoesOn) as [Accurate Hope]; [auto|].
  all: try (apply negb_true_iff in Route; unfold needs_route in Route).
  - unfold may_fail in Fail. clear Moves.
    each_property Fits Kind; unfold ends_as; [|exact Route|clear Route; lia..].
    clear - Result. destruct (status _); [lia|]. rewrite <- (proj2 Result), eqb_reflx.
    apply proj1 in Result. lia.
  - each_property Fits Kind. exact Route.
  - each_property Fits Kind.
  - destruct GoesOn as (_ & Status & _). each_property Fits Kind; [exact Route|..].
    + apply implies_true. intros [_ Untried]%andb_prop. apply implies_true. intros Unnamed.
      unfold chooses, does in Moves. rewrite Kind in Moves. exact (Moves Unnamed Untried).
    + rewrite Final, !andb_true_iff.
      splits; [now apply Z.ltb_lt| |clear - Status; now destruct (status _) as [[]|]|reflexivity].
      destruct (has_open s) eqn:Open; [now apply Hedge|]. unfold has_waited, send_at.
      now rewrite Open.
    + clear - Left. pose proof (log_ranges (request s) (log s)). lia.
    + apply implies_true. intros ->%Named. now rewrite !Z.eqb_refl.
    + clear - Hedge. lia.
Qed.
End AtATransition.
