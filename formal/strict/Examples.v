(* No theorem is vacuous. For each, a history meets its conditions, so that the property forbids
   some action at the last transition. *)
From Sidestep Require Import Machine Source Observer Properties History StrategySpec Invariant.

(* The brokers a and b have one queue each. *)
Notation a := 0. Notation b := 1.
Definition two_brokers :=
  value (unsorted_rotation_of (array_of (Queue.make a 0) [Queue.make b 0])).

(* A send with default options and cached queues begins. *)
Definition begins id time :=
  Event id 0 time (value (send_begin (SendRequest.set_cached SendRequest.default Cached.queues))).

(* The transport reports on an attempt of the send; `sees` is about its first one. *)
Definition reports attempt id time what code :=
  Event id 0 time (value (send_observed what code attempt)).
Definition sees := reports 1.

(* A send whose first attempt is confirmed. *)
Definition stored id time latency :=
  [begins id time; sees id (time + latency) AttemptOutcome.response 0].

(* Broker a is not available, and the retry goes to b. *)
Definition a_fails :=
  [begins 1 0; sees 1 5 AttemptOutcome.broker_error 14; reports 2 1 10 AttemptOutcome.response 0].

(* The action that makes an attempt at this queue. *)
Definition attempt_at queue :=
  (SendAction.set_timer_delay (SendAction.set_kind SendAction.default SendActionKind.attempt) 1000,
   Queue.make queue 0).

(* The action that ends the send with this outcome. *)
Definition ends_with outcome :=
  (SendAction.set_end_ (SendAction.set_kind SendAction.default SendActionKind.finish)
     (SendSummary.set_outcome SendSummary.default outcome),
   Queue.default).

(* The last transition of the history would break the property with this other action, if each queue
   had been passed over once before. *)
Definition forbids property (other : SendAction.t * Queue.t) inputs :=
  match rev (value (run (Build_history 3 25 (Route 0 two_brokers 0 :: inputs)))) with
  | m :: _ =>
    negb
      (property
         (Build_transition (now m) (tolerance m) (topic_list m) (event m) (fits m) (ghost m)
            (fun _ _ => 1) (fst other) (snd other) (Queue.broker (snd other)) (isolated m)))
  | [] => false
  end =
  true.

Example failed_broker_is_isolated :
  forbids isolated_broker_is_never_chosen (attempt_at a) (a_fails ++ [begins 2 100]).
Proof. now vm_compute. Qed.

Example failed_broker_is_avoided :
  forbids unhealthy_broker_is_avoided (attempt_at a) (a_fails ++ [begins 2 1000]).
Proof. now vm_compute. Qed.

Example avoided_broker_recovers :
  forbids recovered_broker_gets_share (attempt_at b)
    (a_fails ++ flat_map (fun i => stored (Z.of_nat i) 100 5) (seq 2 29) ++ [begins 31 30000]).
Proof. now vm_compute. Qed.

Example send_tries_the_other_broker :
  forbids tries_every_broker (ends_with SendOutcome.broker_error) (firstn 2 a_fails).
Proof. now vm_compute. Qed.

Example slow_brokers_share :
  forbids equal_shares (attempt_at b) (stored 1 0 800 ++ stored 2 800 900 ++ [begins 3 1700]).
Proof. now vm_compute. Qed.

Example one_slow_response_costs_no_share :
  forbids outlier_keeps_share (attempt_at b) (stored 1 0 900 ++ stored 2 900 5 ++ [begins 3 905]).
Proof. now vm_compute. Qed.

Example no_hedge_within_the_attempt_timeout :
  forbids attempts_are_bounded (attempt_at b) [begins 1 0; Event 1 0 999 (value send_timer)].
Proof. now vm_compute. Qed.

Example confirmation_is_reported :
  forbids one_accurate_result (ends_with SendOutcome.client_error) (stored 1 0 5).
Proof. now vm_compute. Qed.

Example third_queue_does_not_exist : forbids chosen_queue_exists (attempt_at 2) [begins 1 0].
Proof. now vm_compute. Qed.

Example send_has_no_reason_to_fail :
  forbids fails_for_a_reason (ends_with SendOutcome.broker_error) (firstn 2 a_fails).
Proof. now vm_compute. Qed.

Example queue_gets_no_second_turn :
  forbids no_double_share (attempt_at a) (stored 1 0 5 ++ [begins 2 5]).
Proof. now vm_compute. Qed.

(* A send to the queue of broker a begins. *)
Definition named_send_begins :=
  let request := SendRequest.set_explicit_queue SendRequest.default true in
  Event 1 0 0 (value (send_begin (SendRequest.set_queue request (Queue.make a 0)))).

Example named_queue_is_not_left : forbids named_queue_is_kept (attempt_at b) [named_send_begins].
Proof. now vm_compute. Qed.

Example named_queue_is_not_hedged :
  forbids named_send_never_hedges (attempt_at a)
    [named_send_begins; Event 1 0 1000 (value send_timer)].
Proof. now vm_compute. Qed.

Example failed_broker_waits :
  forbids failed_broker_is_skipped (attempt_at a) (a_fails ++ [begins 2 100]).
Proof. now vm_compute. Qed.

(* The action that waits for 100 ms. *)
Definition waits :=
  (SendAction.set_timer_delay (SendAction.set_kind SendAction.default SendActionKind.wait) 100,
   Queue.default).

Example final_error_ends_the_send :
  forbids hopeless_send_ends waits [begins 1 0; sees 1 5 AttemptOutcome.broker_error 13].
Proof. now vm_compute. Qed.

(* A send without retries that waits for busy brokers gets this code. *)
Definition waiting_send_gets code :=
  let r := SendRequest.set_retries (SendRequest.set_cached SendRequest.default Cached.queues) 0 in
  [Event 1 0 0 (value (send_begin (SendRequest.set_retry_until_timeout r true)));
   sees 1 5 AttemptOutcome.broker_error code].

Example system_error_may_be_a_copy :
  forbids copies_are_bounded (attempt_at b) (waiting_send_gets 1).
Proof. now vm_compute. Qed.

Example throttling_is_no_reason_to_fail :
  forbids fails_for_a_reason (ends_with SendOutcome.broker_error) (waiting_send_gets 2).
Proof. now vm_compute. Qed.

(* The premise of the theorems about select_for() holds for a new producer's first attempt. *)
Example new_producer_can_select :
  can_select AttemptLog.default (new_table 2 25) two_brokers 0.
Proof. split; now vm_compute. Qed.

(* `safe` can be false: this call overflows. *)
Example safety_is_a_demand : ~ safe (elapsed (-1) (2 ^ 63 - 1)).
Proof. intros [[[_ Overflow] _] _]. discriminate. Qed.
