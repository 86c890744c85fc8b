(* What is claimed about the send loop of src/sidestep/core/modern_send.h. Read Invariant.v and formal/common/SendRuns.v first. *)
From Sidestep Require Export Statements SendRuns.

Notation next_attempt := Send_next_attempt.
(* A strategy with n brokers is valid after any valid history, with any valid topic. *)
Definition is_strategy n s := exists start history topic,
  is_new start /\ brokers start = n /\ Forall (is_valid start) history /\ is_topic start topic /\ s = S.set_tp_info (after start history) topic.
Definition send_ends_within_its_attempts := ends_within_its_attempts next_attempt is_strategy.
Definition send_has_no_undefined_behaviour := is_defined next_attempt is_strategy.

(* ---- A send fails at no broker twice ---- *)

(* The send reads the shared fault table as it is after the history h. *)
Definition attempt_after start h s topic random now :=
  value (Send_next_attempt (Send.set_strategy s (S.set_tp_info (after start h) topic)) random now).
Definition report_after start h s what code now := value (Send_report (Send.set_strategy s (after start h)) what code now).

(* An error code of the broker, or a transport error. *)
Definition is_remote_failure what := In what [ObservationKind.broker_error; ObservationKind.connect_refused;
  ObservationKind.connect_timed_out; ObservationKind.name_not_resolved; ObservationKind.send_failed; ObservationKind.closed_fresh;
  ObservationKind.closed_reused; ObservationKind.silent; ObservationKind.no_time; ObservationKind.flow_control].
Definition update_of s what now :=
  Update (last_broker s) (now - P.begin_timestamp_prev (progress s)) true (negb (what =? ObservationKind.broker_error)) now.

(* [SL-50] Reporting such a failure adds exactly this update to the history. *)
Definition send_records_its_failures := forall start h s what code now, is_remote_failure what ->
  Send.strategy (report_after start h s what code now) = after start (update_of s what now :: h).

(* The send s began at `first`, and has failed at the brokers `tried`. At each selection the broker `good` was in the list and not
   isolated, and the counter was far from its overflow. Other threads add any calls `before` and `during` each attempt. *)
Inductive failing (start : S.t) (route : list Z) (good first timeout : Z) : list call -> Send.t -> list Z -> Prop :=
| begins h s : P.begin_timestamp_first (progress s) = first -> P.timeout (progress s) = timeout -> last_broker s <> good ->
    failing start route good first timeout h s []
| fails_again before during topic random now what code later h s tried : failing start route good first timeout h s tried ->
    let reset := P.times (progress s) >? 0 in
    let result := attempt_after start (before ++ h) s topic random now in
    Forall (is_valid start) (Select topic (last_broker s) reset random now :: before ++ h) -> far_from_overflow topic reset random ->
    some_queue topic (eq good) -> ~ isolated start (before ++ h) good now ->
    (forall pos, 0 <= pos < T.size topic -> In (broker_at topic pos) route) ->
    fst result = true -> last_broker (snd result) <> good -> is_remote_failure what -> first <= later ->
    failing start route good first timeout (update_of (snd result) what later :: during ++ before ++ h)
      (report_after start (during ++ before ++ h) (snd result) what code later) (last_broker (snd result) :: tried).

(* With sendLatencyFaultEnable on and a timeout shorter than an error's isolation, such a send has failed at no broker twice.
   So if the route has k brokers, attempt k at the latest goes to `good`. *)
Definition send_fails_at_no_broker_twice := forall start route good first timeout isolation h s tried,
  is_new start -> is_on start = true -> earns start 10000 isolation -> 0 <= timeout < isolation -> In good route ->
  failing start route good first timeout h s tried -> NoDup tried /\ (length tried < length route)%nat.
