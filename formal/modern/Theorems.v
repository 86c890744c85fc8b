(* What is proved about the C++ source of the modern algorithm. Invariant.v, Statements.v and
   SendStatements.v have the statements. *)
From Sidestep Require Import SendStatements.
(* The proofs are not imported, so they cannot change the meaning of a name. *)
From Sidestep Require StrategyAgreement SendSpecProofs Agreement Selection Proofs SendProofs
  Shares RoundRobin.

(* The fault table and the selection give the results and states of StrategySpec.v, with any
   counters and latency tables. *)
Theorem strategy_meets_specification : StrategySpec.strategy_meets_specification.
Proof. exact StrategyAgreement.strategy_agrees. Qed.

(* By default, sendLatencyFaultEnable is off and the latency tables are Java's. *)
Theorem strategy_has_java_defaults : StrategySpec.strategy_has_java_defaults.
Proof. exact StrategyAgreement.defaults_agree. Qed.

(* Far from the counter's overflow, the chosen broker is neither isolated nor the last one, if the
   list has such a broker. *)
Theorem isolated_broker_is_never_chosen : Invariant.isolated_broker_is_never_chosen.
Proof. exact Proofs.invariant_holds. Qed.

(* [GU-1] No valid update or selection crashes or hangs. *)
Theorem no_undefined_behaviour : Statements.no_undefined_behaviour.
Proof. exact Proofs.calls_are_safe. Qed.

(* [GU-2] The chosen queue is in the topic's list. *)
Theorem chosen_queue_exists : Statements.chosen_queue_exists.
Proof. exact Proofs.queue_exists. Qed.

(* The returned queue is the one at the returned position. *)
Theorem queue_is_at_position : Statements.queue_is_at_position.
Proof. exact Selection.queue_is_at_position. Qed.

(* [GU-3] Far from the overflow, no isolated broker is chosen while a reachable eligible broker
   exists. *)
Theorem isolated_broker_is_avoided : Statements.isolated_broker_is_avoided.
Proof. exact Proofs.isolated_is_avoided. Qed.

(* [GU-4] Far from the overflow, a retry leaves the last broker while a reachable eligible broker
   exists. *)
Theorem retries_avoid_the_last_broker : Statements.retries_avoid_the_last_broker.
Proof. exact Proofs.last_is_left. Qed.

(* [GU-5] Far from the overflow, a reachable broker other than the last is preferred to an isolated
   one that is unreachable or the last. *)
Theorem last_resort_is_reachable : Statements.last_resort_is_reachable.
Proof. exact Proofs.reachable_goes_first. Qed.

(* [GU-6] Far from the overflow, each of n queues gets one of n first attempts in a row, unless its
   broker is isolated meanwhile. *)
Theorem available_queues_get_messages : Statements.available_queues_get_messages.
Proof. exact Proofs.free_queues_return. Qed.

(* [GU-7] Far from the overflow, the queues get equal shares of first attempts while no broker of
   the list is isolated. *)
Theorem equal_shares : Statements.equal_shares.
Proof. exact Proofs.shares_are_equal. Qed.

(* [GU-7] During an isolation, the shares differ by at most 1 among the brokers that are not
   isolated, and within each broker. *)
Theorem equal_shares_during_an_isolation : Statements.equal_shares_during_an_isolation.
Proof. exact Shares.shares_differ_by_one. Qed.

(* `remove` and `pick_one_at_least` have no undefined behaviour, either. *)
Theorem remove_and_pick_are_defined : Statements.remove_and_pick_are_defined.
Proof. exact Proofs.the_rest_is_defined. Qed.

(* The send loop makes the selections, attempts and updates of SendSpec.v and returns its result,
   whatever the outcomes are and whatever other threads do. *)
Theorem send_meets_specification : SendStatements.send_meets_specification.
Proof. exact Agreement.send_agrees. Qed.

(* [SL-12] A send to a named queue ends after one attempt, with the result of SendSpec.v. *)
Theorem named_queue_send_meets_specification : SendRuns.named_queue_send_meets_specification.
Proof. exact SendSpecProofs.named_queue_agrees. Qed.

(* The options of a send default to Java's. *)
Theorem send_has_java_defaults : SendStatements.send_has_java_defaults.
Proof. exact Agreement.defaults_agree. Qed.

(* A send returns "stored" only with a store status that a broker gave to one of its attempts. *)
Theorem stored_requires_a_store_status : SendStatements.stored_requires_a_store_status.
Proof. exact (SendSpecProofs.stored_is_confirmed _ _ Agreement.send_agrees). Qed.

(* [SL-20] A send makes at most 1 + retries attempts. *)
Theorem send_ends_within_its_attempts : SendStatements.send_ends_within_its_attempts.
Proof. exact (SendSpecProofs.attempts_are_bounded _ _ Agreement.send_agrees). Qed.

(* [SL-30] A send returns a client error only when no attempt is left, and a broker error only for a
   code that is not retried. *)
Theorem send_uses_its_retries : SendStatements.send_uses_its_retries.
Proof. exact (SendSpecProofs.retries_are_used _ _ Agreement.send_agrees). Qed.

(* No call of a send has undefined behaviour. *)
Theorem send_has_no_undefined_behaviour : SendStatements.send_has_no_undefined_behaviour.
Proof. exact SendProofs.send_is_defined. Qed.

(* [SL-21] No attempt's time limit reaches beyond the timeout of the send. *)
Theorem attempts_end_within_the_timeout : SendStatements.attempts_end_within_the_timeout.
Proof. exact Agreement.timeout_is_kept. Qed.

(* With sendLatencyFaultEnable off, a send tries no broker twice before it has tried them all.
   Premises: each broker's queues are adjacent, and the counter is the send's own and far from its
   overflow. *)
Theorem send_tries_all_brokers_before_repeating :
  SendStatements.send_tries_all_brokers_before_repeating.
Proof. exact RoundRobin.all_brokers_come_first. Qed.

(* While a broker is not isolated, a send fails at no broker twice, whatever other threads do.
   Premises: sendLatencyFaultEnable is on, the timeout is shorter than an error's isolation, the
   failures are transport errors or error codes, and the counter is far from its overflow. *)
Theorem send_fails_at_no_broker_twice : SendStatements.send_fails_at_no_broker_twice.
Proof. exact SendProofs.no_broker_fails_twice. Qed.
