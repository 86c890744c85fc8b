(* What is claimed about the send loops of both classic_send.h and modern_send.h.
   Each rule says how it calls next_attempt, and which strategies are valid with a given number of brokers. *)
From Sidestep Require Export Names.

Module P := SendLoop.
Notation progress := Send.progress.
Notation last_broker s := (Queue.broker (P.mq (progress s))).

(* The caller's settings are in range, and no attempt was made. *)
Definition settings_ok p := is_time (P.begin_timestamp_first p) /\ is_time (P.timeout p) /\ 0 <= P.retry_times_when_send_failed p <= int_max.
Definition is_fresh s := settings_ok (progress s) /\ P.times (progress s) = 0.
Definition allowed_attempts s := if P.oneway (progress s) then 1 else 1 + P.retry_times_when_send_failed (progress s).

Section Runs.
Variables (next_attempt : Send.t -> Z -> Z -> checked (bool * Send.t)) (valid : Z -> S.t -> Prop).

(* The send `first` has become `s`, and next_attempt has returned true n times. Each call sees any valid strategy, so other threads
   may do anything in between. Attempts may end in any way, and the clock may go back. *)
Inductive send_run (brokers : Z) (first : Send.t) : Send.t -> Z -> Prop :=
| starts : is_fresh first -> send_run brokers first first 0
| selects s n strategy random now : send_run brokers first s n -> valid brokers strategy -> is_i32 random -> is_time now ->
    let result := value (next_attempt (Send.set_strategy s strategy) random now) in
    send_run brokers first (snd result) (if fst result then n + 1 else n)
| reports s n strategy what code now : send_run brokers first s n -> 0 < n -> valid brokers strategy -> is_time now ->
    send_run brokers first (value (Send_report (Send.set_strategy s strategy) what code now)) n.

(* [SL-20] `while (send.next_attempt(…))` ends after 1 + retries attempts at most, and after one for a oneway send. *)
Definition ends_within_its_attempts := forall brokers first s n, send_run brokers first s n -> n <= allowed_attempts first.

(* No call of a run has undefined behaviour. Nor has the end of a send to a named queue. *)
Definition is_defined := forall brokers first s n strategy random what code now,
  send_run brokers first s n -> valid brokers strategy -> is_i32 random -> is_time now ->
  safe (next_attempt (Send.set_strategy s strategy) random now) /\
  (0 < n -> safe (Send_report (Send.set_strategy s strategy) what code now)) /\
  safe (SendLoop_end_only_attempt (progress s) what code).
End Runs.

(* A send with a timeout of 3 s that begins at the time 0, for examples and counterexamples. *)
Definition new_progress retries := P.set_retry_times_when_send_failed P.default retries.
