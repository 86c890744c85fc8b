(* What is proved about the C++ source of the modern algorithm. Invariant.v and Statements.v have the wording. *)
From Sidestep Require Import WholeSend.
From Sidestep Require Proofs SendProofs Shares.  (* not imported, so the proofs cannot change the meaning of a word *)

(* Far from the counter's overflow, the chosen broker is neither isolated nor the last one, if the list has such a broker. *)
Theorem isolated_broker_is_never_chosen : Invariant.isolated_broker_is_never_chosen.
Proof. exact Proofs.invariant_holds. Qed.

(* [GU-1] No valid update or selection crashes or hangs. *)
Theorem answers : Statements.answers.
Proof. exact Proofs.calls_are_safe. Qed.

(* [GU-2] The chosen queue is in the topic's list. The name has an underscore because `exists` is a keyword of Coq. *)
Theorem exists_ : Statements.exists_.
Proof. exact Proofs.queue_exists. Qed.

(* [GU-3] Far from the overflow, no isolated broker is chosen while an alternative exists. *)
Theorem avoids : Statements.avoids.
Proof. exact Proofs.isolated_is_avoided. Qed.

(* [GU-4] Far from the overflow, a retry leaves the last broker while an alternative exists. *)
Theorem moves_on : Statements.moves_on.
Proof. exact Proofs.last_is_left. Qed.

(* [GU-5] Far from the overflow, a reachable broker other than the last is preferred to one that is isolated and unreachable. *)
Theorem last_resort : Statements.last_resort.
Proof. exact Proofs.reachable_goes_first. Qed.

(* [GU-6] Far from the overflow, each of n queues gets one of n first attempts in a row, unless its broker is isolated meanwhile. *)
Theorem returns : Statements.returns.
Proof. exact Proofs.free_queues_return. Qed.

(* [GU-7] Far from the overflow, the queues get equal shares of first attempts while no broker of the list is isolated. *)
Theorem shares : Statements.shares.
Proof. exact Proofs.shares_are_equal. Qed.

(* [GU-7] During an isolation, the shares differ by at most 1 among the brokers that are not isolated, and within each broker. *)
Theorem shares_during_an_isolation : Statements.shares_during_an_isolation.
Proof. exact Shares.shares_differ_by_one. Qed.

(* `remove` and `pick_one_at_least` have no undefined behaviour, either. *)
Theorem no_undefined_behaviour : Statements.no_undefined_behaviour.
Proof. exact Proofs.the_rest_is_defined. Qed.

(* [SL-20] A send makes at most 1 + retries attempts, whatever their outcomes are and whatever other threads do. *)
Theorem send_ends_within_its_attempts : WholeSend.send_ends_within_its_attempts.
Proof. exact SendProofs.send_ends. Qed.

(* No call of a send has undefined behaviour. *)
Theorem send_has_no_undefined_behaviour : WholeSend.send_has_no_undefined_behaviour.
Proof. exact SendProofs.send_is_defined. Qed.

(* [SL-50] A transport error or an error code is recorded as a failure of the attempt's broker. *)
Theorem send_records_its_failures : WholeSend.send_records_its_failures.
Proof. exact SendProofs.failures_are_recorded. Qed.

(* While a broker is not isolated, a send fails at no broker twice, whatever other threads do. Premises: sendLatencyFaultEnable is on, the timeout
   is shorter than an error's isolation, the failures are transport errors or error codes, and the counter is far from its overflow. *)
Theorem send_fails_at_no_broker_twice : WholeSend.send_fails_at_no_broker_twice.
Proof. exact SendProofs.no_broker_fails_twice. Qed.
