(* What is proved about the C++ source of the classic algorithm. Statements.v and SendStatements.v
   have the statements. *)
From Sidestep Require Import SendStatements.
(* The proofs are not imported, so they cannot change the meaning of a name. *)
From Sidestep Require StrategyAgreement SendSpecProofs Agreement Proofs SendProofs.

(* The fault table and the selection give the results and states of StrategySpec.v, with any
   counters and latency tables. *)
Theorem strategy_meets_specification : StrategySpec.strategy_meets_specification.
Proof. exact StrategyAgreement.strategy_agrees. Qed.

(* By default, sendLatencyFaultEnable is off and the latency tables are Java's. *)
Theorem strategy_has_java_defaults : StrategySpec.strategy_has_java_defaults.
Proof. exact StrategyAgreement.defaults_agree. Qed.

(* With sendLatencyFaultEnable on and the counter far from its overflow, a first attempt goes to an
   available broker if the list has one. *)
Theorem isolated_broker_is_never_chosen_on_first_attempts :
  Statements.isolated_broker_is_never_chosen_on_first_attempts.
Proof. exact Proofs.first_attempt_is_good. Qed.

(* With sendLatencyFaultEnable off and the counter far from its overflow, n first attempts in a row
   take each of n positions once. *)
Theorem first_attempts_take_turns : Statements.first_attempts_take_turns.
Proof. exact Proofs.turns_are_good. Qed.

(* With sendLatencyFaultEnable off and the counter far from its overflow, a retry avoids the last
   broker if the list has another one. *)
Theorem retries_avoid_the_last_broker : Statements.retries_avoid_the_last_broker.
Proof. exact Proofs.retry_is_good. Qed.

(* With sendLatencyFaultEnable on, an update isolates a broker for exactly the time that the two
   tables give. *)
Theorem updates_isolate_as_the_tables_say : Statements.updates_isolate_as_the_tables_say.
Proof. exact Proofs.update_is_good. Qed.

(* A selection changes no fault item, but may remove that of a broker on which the topic has no
   queue. *)
Theorem selections_only_remove_items : Statements.selections_only_remove_items.
Proof. exact Proofs.items_are_kept. Qed.

(* A pick returns a broker of the better half of the fault table, the only broker, or none for an
   empty table. *)
Theorem picks_from_the_better_half : Statements.picks_from_the_better_half.
Proof. exact Proofs.pick_is_good. Qed.

(* [GU-1] In a valid state, no selection, `is_available` or `remove` crashes or hangs, whatever the
   counters are. *)
Theorem no_undefined_behaviour : Statements.no_undefined_behaviour.
Proof. exact Proofs.all_is_defined. Qed.

(* [GU-2] If all queues of the list are in the route, so is the chosen queue, even if the selection
   overwrites the list. *)
Theorem chosen_queue_exists : Statements.chosen_queue_exists.
Proof. exact Proofs.queue_exists. Qed.

(* The returned queue is the one that the list has at the returned position afterwards. *)
Theorem queue_is_at_position : Statements.queue_is_at_position.
Proof. exact Proofs.queue_is_at_position. Qed.

(* With sendLatencyFaultEnable on and no broker of the list isolated, first attempts take the
   positions in turn until the counter overflows. *)
Theorem available_brokers_take_turns : Statements.available_brokers_take_turns.
Proof. exact Proofs.turns_with_the_switch_on. Qed.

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
