(* The attempts of a send agree with the ghost state. So do close(), finish() and record_stall(),
   which change them. *)
From Sidestep Require Import Basics Table Choices Items Logs.

Notation attempts_in st := (AttemptLog.attempts (Send.log st)).
Notation replace_attempts st new := (Send.set_log st (AttemptLog.set_attempts (Send.log st) new)).

(* The rule's attempt x agrees with the observer's attempt a, number i of the request r. *)
Definition same_attempt size r i (x : A.t) (a : attempt) :=
  Queue.broker (A.queue x) = target a /\ A.since x = since a /\
  (A.status x =? AttemptStatus.open) = is_open a /\
  A.stalled x = stalled a /\ A.is_revisit x = revisits a /\
  A.overdue_after x = hedging_delay_of r (attempt_timeout_of r) i a /\
  0 <= target a < size /\ is_time (since a) /\ is_time (A.overdue_after x).

Record attempts_ok {size xs r n} {ghost : Z -> attempt} : Prop := {
  attempts_size : size_of xs = n /\ 0 <= n < i32_end;
  each_attempt : forall i, 0 <= i < n -> same_attempt size r i (get xs i) (ghost i) }.
Arguments attempts_ok : clear implicits.
Notation attempts_track size xs s := (attempts_ok size xs (request s) (count (log s)) (attempts s)).

Lemma put_attempt {size xs r n ghost} i x a :
  attempts_ok size xs r n ghost -> same_attempt size r i x a ->
  attempts_ok size (put xs i x) r n (update ghost i a).
Proof.
  intros [Size Each] Same. split; [exact Size|]. intros j J. cbn. unfold update.
  destruct (Z.eqb_spec j i) as [->|]; auto.
Qed.

Lemma push_attempt {size xs r n ghost} x a :
  attempts_ok size xs r n ghost -> n + 1 < i32_end -> same_attempt size r n x a ->
  attempts_ok size (push_back xs x) r (n + 1) (update ghost n a).
Proof.
  intros [[<- ?] Each] ? Same. split; [cbn; lia|]. intros j J. cbn. unfold update.
  destruct (Z.eqb_spec j (size_of xs)) as [->|]; [easy|apply Each; lia].
Qed.

(* The observer does not tell a refusal from another end. *)
Lemma refuse_attempt {size xs r n ghost} i :
  attempts_ok size xs r n ghost -> is_open (ghost i) = false ->
  attempts_ok size (put xs i (A.set_status (get xs i) AttemptStatus.refused)) r n ghost.
Proof.
  intros [Size Each] Closed. split; [exact Size|]. intros j J%Each. cbn. unfold update.
  destruct (Z.eqb_spec j i) as [->|]; [|easy]. unfold same_attempt in *. now rewrite Closed.
Qed.

(* ---- The functions that read the attempts ---- *)

Lemma has_open_value l : value (has_open_attempt l) = Spec.has_open l.
Proof. apply has_open_spec. Qed.
#[global] Hint Rewrite has_open_value : values.
Lemma has_open_safe l : safe (has_open_attempt l).
Proof. apply has_open_spec. Qed.
#[global] Hint Resolve has_open_safe : safe.

(* Attempt i is open, and no other open attempt is newer. *)
Definition is_newest s i :=
  0 <= i < count (log s) /\ is_open (attempts s i) = true /\
  forall j, 0 <= j < count (log s) -> is_open (attempts s j) = true ->
    since (attempts s j) <= since (attempts s i).

Lemma newest_waits_least s i now : is_newest s i ->
  all (count (log s)) (fun j => is_open (attempts s j) ==>
    (elapsed_since (since (attempts s i)) now <=? elapsed_since (since (attempts s j)) now)) = true.
Proof. intros (_ & _ & Newest). apply all_true. intros j J. specialize (Newest j J). cbn. lia. Qed.

Section Reading.
Set Default Proof Using "All".
Context {size : Z} (l : AttemptLog.t) (s : send).
Hypothesis Ok : attempts_track size (AttemptLog.attempts l) s.

Lemma same_open : Spec.has_open l = has_open s.
Proof.
  destruct Ok as [[Size _] Each]. unfold Spec.has_open. rewrite Size. apply any_same, Each.
Qed.

Lemma same_tried b : has_tried s b = negb (Spec.last_attempt l b =? 0).
Proof.
  destruct Ok as [Size Each]. destruct (last_attempt_is_last l b) as (K & Found & Later); [lia|].
  destruct (Z.eqb_spec (Spec.last_attempt l b) 0).
  - apply any_false. intros i I. destruct (Each i I) as [<- _]. specialize (Later i). lia.
  - apply any_true. exists (Spec.last_attempt l b - 1).
    destruct (Each (Spec.last_attempt l b - 1)) as [<- _]; lia.
Qed.

Lemma newest_open_spec : has_open s = true ->
  ensures (newest_open l) (fun x => exists i, is_newest s i /\ x = attempt_of l i).
Proof.
  intros (k & K & Open)%any_true. destruct Ok as [[Size ?] Each]. enter. rewrite Size. execute.
  apply (ensures_for _ (fun n x =>
    (forall j, 0 <= j < n -> is_open (attempts s j) = true -> since (attempts s j) <= A.since x) /\
    (n <= k /\ A.since x = 0 \/
     exists i, 0 <= i < count (log s) /\ is_open (attempts s i) = true /\ x = attempt_of l i)));
    [lia|split; [lia|now left]|..].
  - intros n x N [Older Found]. destruct (Each n N) as (_ & Since & Status & _ & _ & _ & _ & ? & _).
    execute; split.
    1, 3: intros j J; destruct (Z.eq_dec j n) as [->|]; [|specialize (Older j)]; lia.
    + right. exists n. splits; (easy || lia).
    + destruct Found as [|Found]; [left|now right]. destruct (Z.eq_dec n k) as [->|]; lia.
  - intros x [Older [|(i & I & ? & ->)]]; [lia|]. execute. exists i.
    destruct (Each i I) as (_ & Since & _). now rewrite Since in Older.
Qed.
End Reading.
Global Opaque newest_open.

(* ---- The functions that change them ---- *)

Lemma record_stall_spec size st table now r n ghost : attempts_ok size (attempts_in st) r n ghost ->
  ensures (EventHandler_record_stall (EventHandler.make st table now)) (fun this =>
    exists xs, this = EventHandler.make (replace_attempts st xs) table now /\
      attempts_ok size xs r n (fun i => let a := ghost i in changed a (since a) (is_open a) true)).
Proof.
  intros [[<- Size] Each]. enter. execute.
  apply
    (ensures_for _ (fun k this =>
      exists xs,
        this = EventHandler.make (replace_attempts st xs) table now /\
        size_of xs = size_of (attempts_in st) /\
        forall i,
          0 <= i ->
          let x := get (attempts_in st) i in
          get xs i = if i <? k then A.set_stalled x true else x));
    [apply Size|..].
  - exists (attempts_in st). splits; [now destruct st as [? ? ? ? []]|easy|cbn; now decide_ifs].
  - intros k this K (xs & -> & Same & Stalled). cbn in K. execute. eexists.
    splits; [reflexivity|exact Same|]. cbn. unfold update. rewrite !Stalled by lia.
    destruct (Z.eqb_spec i k) as [->|]; now decide_ifs.
  - intros this (xs & -> & Same & Stalled). execute. exists xs. split; [easy|split; [easy|]].
    intros i I. rewrite Stalled by lia. cbn. decide_ifs. specialize (Each i I).
    now unfold same_attempt in *.
Qed.

(* The result that close() records for an attempt. *)
Definition counted_result a result :=
  if revisits a && (result =? R.rejected) || stalled a && (result =? R.unanswered) then R.none
  else result.

(* A report of the transport that does not end the whole send. *)
Definition is_report what :=
  O.response <= what <= O.written /\ what <> O.cancelled /\ what <> O.interrupted.

(* The table of outcomes agrees with the observer's feedback. *)
Lemma result_means a what code now : is_report what ->
  means (feedback_of a what code now) a now (counted_result a (Spec.result_of what code)).
Proof.
  intros (What & ? & ?). unfold feedback_of, counted_result, Spec.result_of.
  destruct a as [? ? ? ? is_revisit has_stalled].
  each_value what 0 What; try congruence; cbn; each_code code; destruct is_revisit, has_stalled;
    repeat split.
Qed.

Lemma observe_end_cases oneway feedback a now count b result : means feedback a now result ->
  observe_end oneway feedback a now count b =
  if oneway && (result =? R.none) then b
  else observe_feedback feedback a now (if oneway then observe_start (since a) count b else b).
Proof. destruct oneway, feedback as [[]| | |]; cbn; intros; unpack; now subst. Qed.

(* The handler differs from one with the send `st` only in its attempts and its table, and these
   agree with the ghost state g. *)
Definition tracks size tolerance st now g this := exists xs table,
  this = EventHandler.make (replace_attempts st xs) table now /\
  attempts_track size xs (the_send g) /\ table_tracks size tolerance table g.

(* close() does what the observer's `end_attempt` does. *)
Lemma close_spec size tolerance st table now g i what code :
  attempts_track size (attempts_in st) (the_send g) -> table_tracks size tolerance table g ->
  Send.request st = request (the_send g) -> is_time now -> 0 <= i < count (log (the_send g)) ->
  is_report what ->
  ensures (EventHandler_close (EventHandler.make st table now) i (Spec.result_of what code))
    (tracks size tolerance st now (end_attempt i what code now g)).
Proof.
  intros Attempts Table Request Now I What. pose proof (attempts_size Attempts).
  pose proof (each_attempt Attempts i I) as Same. unfold end_attempt. cbv zeta.
  set (a := attempts (the_send g) i) in *.
  apply (put_attempt i (A.set_status (get (attempts_in st) i) AttemptStatus.ended)
           (changed a (since a) false (stalled a))) in Attempts; [|now unfold same_attempt in *].
  destruct Same as (Target & Since & _ & Stalled & Revisits & _ & Broker & Start & _).
  pose proof (result_means a what code now What) as Means.
  rewrite (observe_end_cases _ _ _ _ _ _ _ Means). unfold is_oneway. rewrite <- Request.
  set (result := Spec.result_of what code) in *. set (feedback := feedback_of _ _ _ _) in *.
  clearbody a result feedback. pose proof (table_totals Table) as [Size _].
  pose proof (table_items Table (target a)) as [[Cost _] _].
  enter. do 6 statement. cbn [A.stalled A.is_revisit]. rewrite Target.
  (* The next two statements adjust the update. *)
  apply ensures_two with (P := fun update => exists wait,
    update = FaultUpdate.make (target a) (counted_result a result) wait /\ is_latency a now wait).
  { unfold counted_result. rewrite <- Stalled, <- Revisits, <- Since. clear - Broker Size Cost.
    execute; eexists; (split; [f_equal|cbn]; arithmetic). }
  intros ? (wait & -> & Wait).
  clear Stalled Revisits. rewrite <- Since in Start.
  destruct (table_after_start_spec Table _ _ Broker Start) as [? Started].
  destruct (update_fault_item_spec Started _ _ _ _ _ _ Broker Now Means Wait) as [? Oneway].
  destruct (update_fault_item_spec Table _ _ _ _ _ _ Broker Now Means Wait) as [? Usual].
  execute; do 2 eexists; (split; [reflexivity|split; [exact Attempts|]]).
  all: cbn [brokers selections]; rewrite Branch, ?Branch0.
  all: lazymatch goal with
       | |- table_ok _ _ (T.make _ _ _ _ _) _ _ =>
         eapply set_recent_wait_ok; [|clear - Wait; cbn in *; arithmetic]
       | _ => idtac
       end.
  4, 5: exact Usual.
  2, 3: apply (same_brokers Oneway); intros b; rewrite update_same, Since; unfold update;
    destruct (b =? _); reflexivity.
  apply (same_brokers Table). intros b. unfold update.
  destruct (Z.eqb_spec b (target a)) as [->|]; reflexivity.
Qed.

(* The outcome and the code of a send after set_result(). *)
Notation keeps_result st outcome :=
  ((Send.outcome st =? SendOutcome.stored) && negb (outcome =? SendOutcome.stored)).
Definition outcome_after st outcome := if keeps_result st outcome then Send.outcome st else outcome.
Definition code_after st outcome code := if keeps_result st outcome then Send.code st else code.
Arguments outcome_after st outcome /. Arguments code_after st outcome code /.

Lemma set_result_spec st table now outcome code (Q : EventHandler.t -> Prop) :
  Q (EventHandler.make
       (Send.set_code (Send.set_outcome st (outcome_after st outcome)) (code_after st outcome code))
       table now) ->
  ensures (EventHandler_set_result (EventHandler.make st table now) outcome code) Q.
Proof.
  unfold outcome_after, code_after. intros Holds. enter.
  execute; rewrite Branch in Holds; now destruct st.
Qed.

(* finish() abandons the open attempts, and reports the result after set_result(). *)
Lemma finish_spec size tolerance st table now g outcome code :
  attempts_track size (attempts_in st) (the_send g) -> table_tracks size tolerance table g ->
  Send.request st = request (the_send g) -> is_time now ->
  ensures (EventHandler_finish (EventHandler.make st table now) outcome code)
    (fun '(action, this) =>
      SendAction.kind action = SendActionKind.finish /\
      SendSummary.outcome (SendAction.end_ action) = outcome_after st outcome /\
      SendSummary.code (SendAction.end_ action) = code_after st outcome code /\
      Send.phase (EventHandler.send this) = SendPhase.done /\
      table_tracks size tolerance (EventHandler.table this) (abandon_attempts now g)).
Proof.
  intros Attempts Table Request Now. enter. execute. apply set_result_spec.
  generalize (outcome_after st outcome), (code_after st outcome code). intros o c. execute.
  pose proof (attempts_size Attempts) as [Size Count]. unfold abandon_attempts.
  set (abandon := fun i (n : ghost_state) => _).
  apply (ensures_for _ (fun k this => let later := loop 0 k abandon g in
    tracks size tolerance (Send.set_code (Send.set_outcome st o) c) now later this /\
    log (the_send later) = log (the_send g) /\ request (the_send later) = request (the_send g))).
  - cbn. lia.
  - split; [|easy]. exists (attempts_in st), table. split; [now destruct st as [? ? ? ? []]|easy].
  - intros k this K. cbn in K. cbv zeta. rewrite loop_last by lia. generalize (loop 0 k abandon g).
    intros later ((xs & t & -> & Each & Items) & Log & Same). rewrite <- Log in Size.
    pose proof (attempts_size Each). unfold abandon.
    destruct (each_attempt Each k) as (_ & _ & <- & _); [lia|]. execute; rewrite Branch.
    + call (close_spec size tolerance _ _ _ later k O.timed_out 0);
        [easy|easy|cbn; congruence|easy|lia|easy|].
      intros this (ys & u & -> & Closed & ?). pose proof (attempts_size Closed) as [Still _].
      cbn in Still.
      execute. split; [|easy]. now exists ys, u.
    + split; [|easy]. now exists xs, t.
  - intros this ((xs & t & -> & Each%attempts_size & Items) & _). cbn in Items.
    rewrite Size in Items.
    now execute.
Qed.
